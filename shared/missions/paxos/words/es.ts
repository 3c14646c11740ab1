import { formatList } from '../../../i18n/format.ts'
import { spanish as positions } from '../positions/words-es.ts'
import type { Message, Report } from '../types.ts'
import { spanish as invariants } from './claims-es.ts'
import type { PaxosWords } from './en.ts'
import { spanish as facts } from './facts-es.ts'
import { gates, proposal } from './gates-es.ts'
import { debrief } from './hindsight-es.ts'
import { lesson } from './lesson-es.ts'

function letter(from: string, message: Message): string {
  const { flight, number } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} pide: promete el ${number}, vuelo ${flight}`
    case 'accept':
      return `${from} pide: acepta ${proposal(message)}, vuelo ${flight}`
    case 'promise':
      return `${from} promete el ${number}, vuelo ${flight}`
    case 'accepted':
      return `${from} aceptó ${proposal(message)}, vuelo ${flight}`
    case 'no':
      return `${from} dice no al ${number}, vuelo ${flight}`
    case 'chosen':
      return `${from} dice: se eligió ${gates[message.gate]} para el vuelo ${flight}`
  }
}

const youAccepted = (report: Report): string =>
  report === null ? 'no aceptaste nada' : `aceptaste ${proposal(report)}`

const screen: PaxosWords['screen'] = {
  youAre: 'propones y aceptas',
  flight: flight => `vuelo ${flight}`,
  operation: (flight, wish) => `puerta del vuelo ${flight}, quiere ${gates[wish]}`,
  replied: (flight, gate) => `vuelo ${flight}: ${gates[gate]}`,
  letter,
  onDisk: ({ promised, accepted }) =>
    promised === 0 ? 'No has prometido nada.' : `Prometiste el ${promised} y ${youAccepted(accepted)}.`,
  reported: report => (report === null ? 'No había aceptado nada.' : `Había aceptado ${proposal(report)}.`),
  hasPromised: number => `Su promesa es el ${number}.`,
  wants: wish => `El cliente quiere ${gates[wish]}.`,
  promised: (count, of, number) => `Promesas al ${number}: ${count} de ${of}.`,
  waitFor: majority => `Espera a tener ${majority}.`,
  beaten: (promised, number) => `El ${promised} superó a tu ${number}.`,
  rest: 'Descansa, para que tu rival termine.',
  restAnyway: 'Descansa aunque este cliente se vaya: otro número frenaría también a tu rival.',
  askAgain: 'Pide otra vez.',
  proven: one => `Una mayoría trajo ${proposal(one)}: está elegida.`,
  leavesIn: (flight, time) => `Tu cliente del vuelo ${flight} se va en ${time}.`,
  accepted: (count, of, one) => `${count} de ${of} ${count === 1 ? 'aceptó' : 'aceptaron'} ${proposal(one)}.`,
  toldChosen: one => `Otro nodo dice que una mayoría aceptó ${proposal(one)}.`,
  promisedNow: (count, of, number, reports) =>
    `${count} de ${of} te prometieron el ${number}, y ${reports === 0 ? 'ninguno' : reports} ${reports > 1 ? 'habían' : 'había'} aceptado una puerta.`,
  tryEnds: flight => `tu intento del vuelo ${flight} termina`,
  restEnds: flight => `tu descanso del vuelo ${flight} termina`,
  rested: (flight, time) => `Vuelo ${flight}: sin mayoría tras ${time}.`,
  badge: slot =>
    slot === null
      ? 'aún sin promesa'
      : `vuelo ${slot.flight}: ${slot.accepted === null ? `prometió el ${slot.promised}` : proposal(slot.accepted)}`,
  flights: {
    title: 'Tus últimos vuelos',
    head: ['Vuelo', 'Promesa', 'Aceptada', 'Elegida'],
    none: 'Aún no has prometido nada.',
    proposal: ({ gate, number }) => `${gates[gate]} ${number}`,
    gate: gate => (gate === null ? '?' : gates[gate]),
  },
}

const drawing: PaxosWords['drawing'] = {
  notAsked: flight => `Vuelo ${flight}: aún no has preguntado a nadie.`,
  promised: (flight, count, of, number) =>
    `Vuelo ${flight}: promesas al ${number}, ${count} de ${of}. Habían aceptado:`,
  accepted: (flight, count, of, gate) =>
    `Vuelo ${flight}: ${count} de ${of} ${count === 1 ? 'aceptó' : 'aceptaron'} ${gate}.`,
  told: (flight, gate, number) => `Vuelo ${flight}: se eligió ${gate} con el ${number}.`,
  nothing: 'nada',
  before: number => `hasta ${number}`,
  number: number => `con el ${number}`,
  silent: 'calla',
  no: 'no',
  has: promised => `tiene ${promised}`,
  inBoth: nodes => `${formatList(nodes, 'y')}: en ambas mayorías`,
  unseen: 'Quienes no han prometido quizá ya eligieron una puerta.',
  noneAccepted: 'Una mayoría no había aceptado nada: ningún número menor gana.',
  tooFew: 'Muy pocos habían aceptado para elegir una puerta antes que tú.',
  did: 'Una mayoría trae el mismo número: esa puerta está elegida.',
  mayHave: '¿Eligieron ya los nodos del recuadro punteado? No puedes saberlo.',
  needs: majority => `Una puerta se elige cuando ${majority} la aceptan con un mismo número.`,
  beaten: (promised, number) => `Demasiados prometieron más: el ${promised} superó a tu ${number}.`,
  proven: (gate, number) => `Las promesas lo mostraron: se eligió ${gate} con el ${number}.`,
  notAllowed: gate => `Tus promesas no permitían ${gate}. Puede haber dos puertas.`,
  broken: (number, promised) => `Aceptaste el ${number} tras prometer el ${promised}. Puede haber dos puertas.`,
  staysChosen: 'Toda mayoría posterior tiene un nodo que la aceptó.',
  noFlight: 'Nadie te ha pedido aún una promesa.',
  numbers: flight => `Vuelo ${flight}: los números que has visto.`,
  yourPromise: 'tu promesa',
  asks: node => `${node} pide`,
  from: node => `de ${node}`,
}

const keys: PaxosWords['keys'] = {
  promise: 'Prometer',
  number: number => `el ${number}`,
  accept: 'Aceptar',
  no: 'Decir no',
  promised: number => (number === 0 ? 'no tienes' : `tienes ${number}`),
  prepare: 'Pedir promesas',
  withNumber: number => `con el número ${number}`,
  propose: 'Proponer',
  gate: 'Puerta',
  gates: { north: 'Propón norte', south: 'Propón sur', west: 'Propón oeste' },
  fewPromises: 'Aún no ha prometido una mayoría. Pulsa otra vez para proponer de todos modos.',
  answer: 'Decírselo al cliente',
  forEver: gate => `${gate}, para siempre`,
  fewAccepted: 'Aún no hay mayoría para tu número. Pulsa otra vez para decirlo de todos modos.',
  again: 'Pedir otra vez',
  againWith: (flight, number) => `vuelo ${flight}, con el ${number}`,
  tell: 'Decir: elegida',
  toRivals: nodes => `a ${formatList(nodes, 'y')}`,
  setRest: 'Ajusta tu descanso',
  rest: 'Descanso entre intentos',
  jitter: 'Extra al azar, hasta',
  restPrice: 'más corto: los rivales se frenan',
}

export const spanish: PaxosWords = {
  title: '¿Qué puerta, para siempre?',
  lesson,
  gates,
  screen,
  drawing,
  keys,
  refusals: {
    'answered-already': () => 'Ya respondiste a esta carta.',
    'asked-already': () => 'Ya pediste promesas para este vuelo.',
    'ask-first': () => 'Pide promesas primero.',
    'proposed-already': () => 'Este número ya tiene su puerta. Otra puerta necesita un número nuevo.',
    'propose-first': () => 'Propón una puerta primero.',
    'nothing-open': () => 'Ningún intento tuyo espera una mayoría.',
    'nothing-to-tell': () => 'No conoces ninguna puerta elegida para este vuelo.',
  },
  ideas: {
    'my-value': 'Una mayoría me lo prometió, así que puedo proponer lo que quiere mi cliente.',
    'one-is-enough': 'Alguien ha aceptado mi puerta. Los demás también lo harán.',
    'ack-before-disk': 'Respondo enseguida. El disco puede esperar.',
    'last-letter-wins': 'La última carta en llegar es la más nueva, así que la acepto.',
    'any-gate': 'Si nadie ha aceptado una puerta, vale cualquiera.',
    'no-rest': 'Cuanto antes vuelva a pedir, antes gano.',
  },
  rules: {
    'promise-plain': 'Promete un número de una ronda posterior: tras el 14, del 21 en adelante.',
    'accept-plain': 'Acepta la primera puerta de un vuelo, si su número es tu promesa.',
    promise: 'Promete un número que no sea menor que tu promesa.',
    accept: 'Acepta una puerta cuyo número no sea menor que tu promesa, aunque antes aceptaras otra.',
    no: 'Di no a un número menor que tu promesa.',
    prepare: 'Cuando un cliente pregunte, pide promesas a todos, con un número mayor que cuantos has visto.',
    propose:
      'Cuando una mayoría haya prometido, propón la puerta aceptada con el número más alto. Si no hay, la de tu cliente.',
    tell: 'Cuando se elija tu puerta, avisa a quienes lo intentaron para el mismo vuelo.',
    answer: 'Cuando una mayoría haya aceptado una puerta con un mismo número, díselo al cliente.',
    again: time =>
      `¿Sin mayoría al acabar tu anillo (suele durar de ${time('restMs')} a ${time('restMsMax')})? Pide otra vez, con un número mayor.`,
  },
  invariants,
  facts,
  debrief,
  positions,
  metrics: { 'in-time': 'Respuestas a tiempo', tries: 'Intentos por cliente', recovery: 'Tiempo de recuperación' },
}
