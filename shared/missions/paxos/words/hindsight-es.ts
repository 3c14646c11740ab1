import { formatList, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Deed } from '../types.ts'
import { gates, proposal } from './gates-es.ts'
import type { DebriefWords } from './hindsight-en.ts'

/** Some nodes and their verb, which takes an n where they are several. */
const who = (nodes: readonly string[], verb: string): string =>
  `${nodes.length === 0 ? 'Nadie' : formatList(nodes, 'y')} ${verb}${nodes.length > 1 ? 'n' : ''}`

function did(deed: Deed): string {
  const flight = `para el vuelo ${deed.flight}`
  switch (deed.kind) {
    case 'promise':
      return `Prometiste el ${deed.number} ${flight}.`
    case 'accept':
      return `Aceptaste el ${deed.number} ${flight}.`
    case 'no':
      return `Dijiste no al ${deed.number} ${flight}.`
    case 'propose':
      return `Propusiste ${gates[deed.gate]} ${flight}. ${
        deed.highest === null
          ? `Ninguna promesa traía puerta${deed.gate === deed.wish ? '' : `, y tu cliente quería ${gates[deed.wish]}`}.`
          : `La más alta era ${gates[deed.highest.gate]}.`
      }`
    case 'answer':
      return `Dijiste ${gates[deed.gate]} ${flight}.`
    case 'again':
      return `Tras ${formatSecondsWithUnit(deed.waitedMs, 'whole')} pediste otra vez ${flight}.`
  }
}

const answers = { promise: 'Prometo el', accept: 'Acepto el', no: 'Digo no al' }

function note(deed: Deed): string {
  switch (deed.kind) {
    case 'propose':
      return `Tengo ${deed.promises} promesas. ${
        deed.highest === null ? 'Ninguna trae puerta.' : `La más alta trae ${gates[deed.highest.gate]}.`
      } Mi cliente quiere ${gates[deed.wish]}. Propongo ${gates[deed.gate]}.`
    case 'answer':
      return `${deed.isTold ? 'Otro nodo me dijo qué se eligió' : `Han aceptado ${deed.accepted}`}. Digo ${gates[deed.gate]}.`
    case 'again':
      return `Sin mayoría tras ${formatSecondsWithUnit(deed.waitedMs, 'whole')}. Pido otra vez.`
    default:
      return `${deed.promised === 0 ? 'No tengo promesa' : `Mi promesa es el ${deed.promised}`}. ${answers[deed.kind]} ${deed.number}.`
  }
}

export const debrief: DebriefWords = {
  bets: {
    accepted: flight => `¿Cuántos nodos han aceptado ya una puerta para el vuelo ${flight}?`,
    howMany: ['Ninguno', 'Una minoría', 'Una mayoría'],
    higher: (flight, promised) => `Tu promesa para el vuelo ${flight} es el ${promised}. ¿Alguien ha prometido más?`,
    clients: '¿Espera ahora un cliente en otro nodo?',
    noYes: ['No', 'Sí'],
  },
  did,
  rests: (min, max) => `Fijaste un descanso de ${min} a ${max}.`,
  was: {
    chosen: gate => `Se había elegido ${gates[gate]}.`,
    anyGate: nodes => `${who(nodes, 'había')} aceptado una puerta.`,
    held: nodes => `${who(nodes, 'la había')} aceptado.`,
    highest: number => `La promesa más alta era el ${number}.`,
    promised: number => (number === 0 ? 'No habías prometido nada.' : `Tu promesa era el ${number}.`),
    onlyLower: 'Di no solo a un número menor.',
    lower: 'A un número menor se le dice no.',
    clientsAt: nodes => `${who(nodes, 'tenía')} un cliente.`,
    tryTakes: 'Un intento necesita dos viajes de ida y vuelta, sin un número mayor entre ellos.',
    peer: ({ flight, accepted }) => `Vuelo ${flight}: ${accepted === null ? 'sin puerta' : proposal(accepted)}.`,
  },
  scene: {
    disks: flight => `lo que cada nodo había aceptado para el vuelo ${flight}.`,
    majorities: (first, second) =>
      `${formatList(first.nodes, 'y')} habían elegido ${proposal(first)}. Luego ${formatList(second.nodes, 'y')} eligieron ${proposal(second)}.`,
    part: choices =>
      choices.length === 0
        ? 'En ninguna de las dos mayorías.'
        : `En ${choices.length === 1 ? 'una mayoría' : 'ambas mayorías'}: ${choices.map(proposal).join(', luego ')}.`,
  },
  headlines: {
    ownGate: (gate, highest) => [`Propusiste ${gates[gate]}.`, `La más alta era ${gates[highest.gate]}.`],
    twoGates: flight => `El vuelo ${flight} tiene dos puertas.`,
    tooSoon: (gate, promises) => [`Propusiste ${gates[gate]}.`, `Tus promesas eran solo ${promises}.`],
    broken: (promised, number) => [`Prometiste el ${promised}.`, `Después aceptaste el ${number}.`],
    guessed: gate => [`Dijiste ${gates[gate]} a un cliente.`, 'No habías oído a una mayoría.'],
    tooLate: (wish, chosen) => [`Tu cliente quería ${gates[wish]}.`, `Ya se había elegido ${gates[chosen]}.`],
  },
  botLog: { note, inMemory: 'Lo guardo en memoria.' },
}
