import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { PaxosText } from './en.ts'
import { parseGate, parseNodes } from './state.ts'
import type { Decision, Message, Proposal, Report } from './state.ts'

const gates: PaxosText['gates'] = { north: 'norte', south: 'sur', west: 'oeste' }

const gateName = (value: Json | undefined): string => gates[parseGate(value)]
const formatProposal = ({ gate, number }: Proposal): string => `${gates[gate]} con el ${number}`

const lesson: Lesson = {
  brief:
    'Cada vuelo necesita una puerta, para siempre. Cada intento lleva un número. Una puerta queda elegida cuando una mayoría la acepta con el mismo número, aunque nadie se entere. Primero pide a una mayoría que prometa rechazar números menores. Dos mayorías siempre comparten un nodo: alguien te dirá la puerta elegida, si existe. Propón la del número más alto.',
  ruleCard: {
    title: 'Reglas de una sola puerta',
    rules: [
      { strong: '¿Menor que tu promesa? Di no.', rest: 'Si no, promete o acepta.' },
      { strong: 'Reúne promesas de una mayoría', rest: 'antes de proponer. Tú cuentas.' },
      { strong: '¿Alguna trae una puerta?', rest: 'Propón la del número más alto. Si no, la de tu cliente.' },
      { strong: 'Elegida', rest: 'es la que una mayoría aceptó con un mismo número.' },
      {
        strong: '¿Sin mayoría? Descansa',
        rest: 'hasta que acabe tu anillo y pide otra vez.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Nadie lidera. Quien tiene un cliente propone, y todos aceptan. Los clientes de un vuelo quieren puertas distintas.',
    },
    {
      atMs: 25_000,
      cue: 'Haz lento un nodo. Sus cartas llegan cuando ya se han prometido números mayores.',
      faultType: 'latency',
      question: 'Prometiste el 23. Ahora llega «acepta norte con el 14». ¿Qué haces?',
      answers: ['Aceptar: se envió antes', 'Aceptar si aún no tengo puerta', 'Decir no'],
    },
    {
      atMs: 110_000,
      cue: 'Aísla a una minoría. Puede pedir, pero no elegir. Después conoce la puerta por las promesas.',
      faultType: 'partition',
      question: 'Prometen tres de cinco. Traen nada, sur con el 14 y oeste con el 22. ¿Qué propones?',
      answers: ['La puerta de mi cliente', 'Sur', 'Oeste'],
    },
    {
      atMs: 175_000,
      cue: 'Corta la luz de algunos nodos. Sus intentos se pierden. Sus promesas y sus puertas están en disco.',
      faultType: 'power-cut',
    },
    {
      atMs: 210_000,
      cue: 'Haz lento un nodo otra vez. Busca un duelo: dos proponentes que se superan con números cada vez mayores.',
      faultType: 'latency',
      question: 'Dos proponentes se superan una y otra vez. ¿Qué puede salir mal?',
      answers: ['Se eligen dos puertas', 'Tarda mucho, quizá para siempre', 'Nada'],
    },
  ],
  questions: [
    {
      question: 'Una promesa de tres trae sur. Los otros dos nodos callan. ¿Por qué debes proponer sur?',
      facts: 'adopt-highest',
      answers: ['Sur está elegida', 'Sur puede estar elegida', 'Sur se pidió primero'],
    },
    {
      question: '¿En qué momento queda elegida una puerta?',
      facts: 'chosen-before-said',
      answers: ['Una mayoría ha prometido', 'Una mayoría ha aceptado un número', 'El proponente se entera'],
    },
    {
      question: 'Se elige norte con el 12. Más tarde se acepta también una propuesta con el 35. ¿Qué puerta lleva?',
      facts: 'agreement',
      answers: ['Norte', 'La que quiere su cliente', 'No se puede saber'],
    },
    {
      question: 'Los sistemas reales eligen un solo proponente. ¿Qué pasa si dos creen serlo?',
      facts: 'tries',
      answers: ['Pueden elegirse dos valores', 'Puede ir lento, pero es seguro', 'Los aceptadores deben parar'],
    },
  ],
  glossary: {
    consenso: 'Los nodos acuerdan un valor, y ya no cambia nunca.',
    proponente: 'Un nodo que pide promesas y luego propone un valor con su número.',
    aceptador: 'Un nodo que promete y acepta. Guarda ambas cosas en disco.',
    'número de propuesta': 'Ordena los intentos. Su última cifra es el asiento, así que dos nodos nunca usan el mismo.',
    promesa: 'Un aceptador no aceptará ningún número menor. Además dice cuál fue la última propuesta que aceptó.',
    elegida: 'Aceptada por una mayoría con un mismo número. Puede ser cierto antes de que ningún nodo lo sepa.',
    'duelo de proponentes':
      'Cada uno supera al otro con un número mayor antes de que acabe. Cuesta tiempo, nunca seguridad.',
  },
}

const invariants: PaxosText['invariants'] = {
  agreement: {
    statement: 'Para un vuelo se elige una puerta como máximo.',
    prevention: 'Cumple tus promesas, y propón la puerta aceptada con el número más alto.',
    sentence: values =>
      `El vuelo ${values['flight']} tiene dos puertas. ${formatList(parseNodes(values['firstNodes']), 'y')} aceptaron ${gateName(values['first'])} con el ${values['firstNumber']}. Luego ${formatList(parseNodes(values['secondNodes']), 'y')} aceptaron ${gateName(values['second'])} con el ${values['secondNumber']}.`,
  },
  'chosen-before-said': {
    statement: 'Un cliente oye una puerta solo después de que una mayoría la tuviera en disco, con un mismo número.',
    prevention: 'Espera a que una mayoría diga «aceptada». Di «aceptada» solo cuando esté en tu disco.',
    sentence: values =>
      `${values['node']} dijo ${gateName(values['gate'])} a un cliente del vuelo ${values['flight']} a los ${formatSecondsWithUnit(Number(values['atMs']), 'exact', ',')}. Ninguna mayoría había escrito esa puerta en disco con un mismo número.`,
  },
  'promise-kept': {
    statement: 'Ningún nodo acepta un número menor que su promesa, ni tras una caída.',
    prevention: 'Escribe cada promesa en disco antes de enviarla, y di no a todo número menor.',
    sentence: values =>
      `${values['node']} prometió el ${values['promised']} para el vuelo ${values['flight']}, y después aceptó el ${values['number']}.`,
  },
  'adopt-highest': {
    statement: 'Una propuesta tiene las promesas de una mayoría y, si aceptaron algo, la puerta de su número más alto.',
    prevention: 'Espera una mayoría de promesas. Si alguna trae una puerta, propón la del número más alto.',
    sentence: values =>
      `${values['node']} propuso ${gateName(values['gate'])} con el ${values['number']} para el vuelo ${values['flight']}. ${
        values['reported'] === null
          ? `Tenía ${values['promises']} de las ${values['majority']} promesas necesarias.`
          : `Ninguna mayoría de sus ${values['promises']} promesas lo permitía: lo más alto era ${gateName(values['reported'])} con el ${values['reportedNumber']}.`
      }`,
  },
  validity: {
    statement: 'Una puerta elegida es una que algún cliente quería para ese vuelo.',
    prevention: 'Si ninguna promesa trae una puerta, propón la que quiere tu cliente.',
    sentence: values =>
      `${values['node']} propuso ${gateName(values['gate'])} para el vuelo ${values['flight']}, con el ${values['number']}, y acabó elegida. Ningún cliente había querido esa puerta.`,
  },
}

function messageCard(from: string, message: Message): string {
  const { flight, number: ballot } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} pide: promete el ${ballot}, vuelo ${flight}`
    case 'accept':
      return `${from} pide: acepta ${formatProposal(message)}, vuelo ${flight}`
    case 'promise':
      return `${from} promete el ${ballot}, vuelo ${flight}`
    case 'accepted':
      return `${from} aceptó ${formatProposal(message)}, vuelo ${flight}`
    case 'no':
      return `${from} dice no al ${ballot}, vuelo ${flight}`
    case 'chosen':
      return `${from} dice: se eligió ${gates[message.gate]} para el vuelo ${flight}`
  }
}

const describeAccepted = (report: Report): string =>
  report === null ? 'no aceptaste nada' : `aceptaste ${formatProposal(report)}`

const view: PaxosText['view'] = {
  role: 'propones y aceptas',
  flight: flight => `vuelo ${flight}`,
  operation: (flight, requested) => `puerta del vuelo ${flight}, quiere ${gates[requested]}`,
  reply: (flight, gate) => `vuelo ${flight}: ${gates[gate]}`,
  message: messageCard,
  acceptorState: ({ promised, accepted }) =>
    promised === 0 ? 'No has prometido nada.' : `Prometiste el ${promised} y ${describeAccepted(accepted)}.`,
  reported: report => (report === null ? 'No había aceptado nada.' : `Había aceptado ${formatProposal(report)}.`),
  rejectorPromise: ballot => `Su promesa es el ${ballot}.`,
  clientWants: requested => `El cliente quiere ${gates[requested]}.`,
  promiseCount: (count, total, ballot) => `Promesas al ${ballot}: ${count} de ${total}.`,
  waitFor: majority => `Espera a tener ${majority}.`,
  preempted: (promised, ballot) => `El ${promised} superó a tu ${ballot}.`,
  backOff: 'Descansa, para que tu rival termine.',
  backOffPastDeadline: 'Descansa aunque este cliente se vaya: otro número frenaría también a tu rival.',
  retryNow: 'Pide otra vez.',
  chosenByReports: proposal => `Una mayoría trajo ${formatProposal(proposal)}: está elegida.`,
  timesOutIn: (flight, time) => `Tu cliente del vuelo ${flight} se va en ${time}.`,
  acceptCount: (count, total, proposal) =>
    `${count} de ${total} ${count === 1 ? 'aceptó' : 'aceptaron'} ${formatProposal(proposal)}.`,
  chosenByPeer: proposal => `Otro nodo dice que una mayoría aceptó ${formatProposal(proposal)}.`,
  readyToPropose: (count, total, ballot, reportedCount) =>
    `${count} de ${total} te prometieron el ${ballot}, y ${reportedCount === 0 ? 'ninguno' : reportedCount} ${reportedCount > 1 ? 'habían' : 'había'} aceptado una puerta.`,
  attemptEnds: flight => `tu intento del vuelo ${flight} termina`,
  backoffEnds: flight => `tu descanso del vuelo ${flight} termina`,
  retryDue: (flight, time) => `Vuelo ${flight}: sin mayoría tras ${time}.`,
  badge: acceptor =>
    acceptor === null
      ? 'aún sin promesa'
      : `vuelo ${acceptor.flight}: ${acceptor.accepted === null ? `prometió el ${acceptor.promised}` : formatProposal(acceptor.accepted)}`,
  flights: {
    title: 'Tus últimos vuelos',
    head: ['Vuelo', 'Promesa', 'Aceptada', 'Elegida'],
    empty: 'Aún no has prometido nada.',
    proposal: ({ gate, number: ballot }) => `${gates[gate]} ${ballot}`,
    gate: gate => (gate === null ? '?' : gates[gate]),
  },
}

const drawing: PaxosText['drawing'] = {
  notPrepared: flight => `Vuelo ${flight}: aún no has preguntado a nadie.`,
  promiseCount: (flight, count, total, ballot) =>
    `Vuelo ${flight}: promesas al ${ballot}, ${count} de ${total}. Habían aceptado:`,
  acceptCount: (flight, count, total, gate) =>
    `Vuelo ${flight}: ${count} de ${total} ${count === 1 ? 'aceptó' : 'aceptaron'} ${gate}.`,
  chosenByPeer: (flight, gate, ballot) => `Vuelo ${flight}: se eligió ${gate} con el ${ballot}.`,
  nothing: 'nada',
  beforeBallot: ballot => `hasta ${ballot}`,
  ballot: ballot => `con el ${ballot}`,
  silent: 'calla',
  rejected: 'no',
  rejectorPromise: promised => `tiene ${promised}`,
  inBothMajorities: nodes => `${formatList(nodes, 'y')}: en ambas mayorías`,
  othersMayHaveChosen: 'Quienes no han prometido quizá ya eligieron una puerta.',
  noneAccepted: 'Una mayoría no había aceptado nada: ningún número menor gana.',
  tooFewAccepted: 'Muy pocos habían aceptado para elegir una puerta antes que tú.',
  certainlyChosen: 'Una mayoría trae el mismo número: esa puerta está elegida.',
  possiblyChosen: '¿Eligieron ya los nodos del recuadro punteado? No puedes saberlo.',
  needsMajority: majority => `Una puerta se elige cuando ${majority} la aceptan con un mismo número.`,
  preempted: (promised, ballot) => `Demasiados prometieron más: el ${promised} superó a tu ${ballot}.`,
  chosenByReports: (gate, ballot) => `Las promesas lo mostraron: se eligió ${gate} con el ${ballot}.`,
  unsafeValue: gate => `Tus promesas no permitían ${gate}. Puede haber dos puertas.`,
  brokenPromise: (ballot, promised) => `Aceptaste el ${ballot} tras prometer el ${promised}. Puede haber dos puertas.`,
  staysChosen: 'Toda mayoría posterior tiene un nodo que la aceptó.',
  noFlight: 'Nadie te ha pedido aún una promesa.',
  ballotsSeen: flight => `Vuelo ${flight}: los números que has visto.`,
  yourPromise: 'tu promesa',
  pendingFrom: node => `${node} pide`,
  from: node => `de ${node}`,
}

const buttons: PaxosText['buttons'] = {
  promise: 'Prometer',
  ballot: ballot => `el ${ballot}`,
  accept: 'Aceptar',
  reject: 'Decir no',
  yourPromise: ballot => (ballot === 0 ? 'no tienes' : `tienes ${ballot}`),
  prepare: 'Pedir promesas',
  withBallot: ballot => `con el número ${ballot}`,
  propose: 'Proponer',
  gateField: 'Puerta',
  proposeGate: { north: 'Propón norte', south: 'Propón sur', west: 'Propón oeste' },
  warnTooFewPromises: 'Aún no ha prometido una mayoría. Pulsa otra vez para proponer de todos modos.',
  reply: 'Decírselo al cliente',
  finalValue: gate => `${gate}, para siempre`,
  warnNotChosen: 'Aún no hay mayoría para tu número. Pulsa otra vez para decirlo de todos modos.',
  retry: 'Pedir otra vez',
  retryWith: (flight, ballot) => `vuelo ${flight}, con el ${ballot}`,
  announce: 'Decir: elegida',
  to: nodes => `a ${formatList(nodes, 'y')}`,
  setBackoff: 'Ajusta tu descanso',
  backoffField: 'Descanso entre intentos',
  jitterField: 'Extra al azar, hasta',
  backoffTradeoff: 'más corto: los rivales se frenan',
}

const actionPhrases = {
  promise: 'promete',
  accept: 'acepta una propuesta',
  no: 'dice no',
  prepare: 'toma un número y pide promesas',
  again: 'pide promesas otra vez, con un número mayor',
  answer: 'dice la puerta a su cliente',
  tell: 'dice a sus rivales qué se eligió',
}

function messagePhrase(message: Message): string {
  const { number: ballot } = message
  const flight = `para el vuelo ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `la petición de prometer el ${ballot} ${flight}`
    case 'promise':
      return `la promesa del ${ballot} ${flight}, que ${message.accepted === null ? 'no trae nada' : `trae ${formatProposal(message.accepted)}`}`
    case 'accept':
      return `la petición de aceptar ${formatProposal(message)} ${flight}`
    case 'accepted':
      return `un «aceptada» de ${formatProposal(message)} ${flight}`
    case 'no':
      return `un no al ${ballot} ${flight}, con la promesa ${message.promised}`
    case 'chosen':
      return `la noticia de que se eligió ${formatProposal(message)} ${flight}`
  }
}

const facts: PaxosText['facts'] = {
  acted: (node, action) =>
    action.kind === 'set-rest'
      ? `${node} descansa desde ahora ${formatSecondsWithUnit(action.restMs)} entre intentos, y hasta ${formatSecondsWithUnit(action.jitterMs)} más.`
      : action.kind === 'propose'
        ? `${node} propone ${gates[action.gate]}.`
        : `${node} ${actionPhrases[action.kind]}${'durable' in action && !action.durable ? ', sin escribir en disco' : ''}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${messagePhrase(message)}.`,
  stored: (node, { flight, promised, accepted }) =>
    accepted?.number === promised
      ? `${node} acepta ${formatProposal(accepted)}, vuelo ${flight}.`
      : `${node} promete el ${promised}, vuelo ${flight}, y ${accepted === null ? 'no tiene puerta' : `tiene ${formatProposal(accepted)}`}.`,
  timerFired: node => `${node} ha descansado, y sigue sin mayoría.`,
}

/** Returns the nodes followed by `verb`, which takes a final n in the plural. */
const formatNodes = (nodes: readonly string[], verb: string): string =>
  `${nodes.length === 0 ? 'Nadie' : formatList(nodes, 'y')} ${verb}${nodes.length > 1 ? 'n' : ''}`

function describeDecision(decision: Decision): string {
  const flight = `para el vuelo ${decision.flight}`
  switch (decision.kind) {
    case 'promise':
      return `Prometiste el ${decision.ballot} ${flight}.`
    case 'accept':
      return `Aceptaste el ${decision.ballot} ${flight}.`
    case 'no':
      return `Dijiste no al ${decision.ballot} ${flight}.`
    case 'propose':
      return `Propusiste ${gates[decision.gate]} ${flight}. ${
        decision.highestReport === null
          ? `Ninguna promesa traía puerta${decision.gate === decision.requestedGate ? '' : `, y tu cliente quería ${gates[decision.requestedGate]}`}.`
          : `La más alta era ${gates[decision.highestReport.gate]}.`
      }`
    case 'answer':
      return `Dijiste ${gates[decision.gate]} ${flight}.`
    case 'again':
      return `Tras ${formatSecondsWithUnit(decision.waitedMs, 'whole')} pediste otra vez ${flight}.`
  }
}

const responsePhrases = { promise: 'Prometo el', accept: 'Acepto el', no: 'Digo no al' }

function botLogEntry(decision: Decision): string {
  switch (decision.kind) {
    case 'propose':
      return `Tengo ${decision.promiseCount} promesas. ${
        decision.highestReport === null
          ? 'Ninguna trae puerta.'
          : `La más alta trae ${gates[decision.highestReport.gate]}.`
      } Mi cliente quiere ${gates[decision.requestedGate]}. Propongo ${gates[decision.gate]}.`
    case 'answer':
      return `${decision.learnedFromPeer ? 'Otro nodo me dijo qué se eligió' : `Han aceptado ${decision.acceptCount}`}. Digo ${gates[decision.gate]}.`
    case 'again':
      return `Sin mayoría tras ${formatSecondsWithUnit(decision.waitedMs, 'whole')}. Pido otra vez.`
    default:
      return `${decision.promised === 0 ? 'No tengo promesa' : `Mi promesa es el ${decision.promised}`}. ${responsePhrases[decision.kind]} ${decision.ballot}.`
  }
}

const debrief: PaxosText['debrief'] = {
  bets: {
    accepted: flight => `¿Cuántos nodos han aceptado ya una puerta para el vuelo ${flight}?`,
    howMany: ['Ninguno', 'Una minoría', 'Una mayoría'],
    higher: (flight, promised) => `Tu promesa para el vuelo ${flight} es el ${promised}. ¿Alguien ha prometido más?`,
    clients: '¿Espera ahora un cliente en otro nodo?',
    noYes: ['No', 'Sí'],
  },
  decision: describeDecision,
  backoffSet: (min, max) => `Fijaste un descanso de ${min} a ${max}.`,
  actual: {
    chosen: gate => `Se había elegido ${gates[gate]}.`,
    acceptedAny: nodes => `${formatNodes(nodes, 'había')} aceptado una puerta.`,
    acceptedThis: nodes => `${formatNodes(nodes, 'la había')} aceptado.`,
    highestPromise: ballot => `La promesa más alta era el ${ballot}.`,
    yourPromise: ballot => (ballot === 0 ? 'No habías prometido nada.' : `Tu promesa era el ${ballot}.`),
    rejectOnlyLower: 'Di no solo a un número menor.',
    mustRejectLower: 'A un número menor se le dice no.',
    clientsAt: nodes => `${formatNodes(nodes, 'tenía')} un cliente.`,
    attemptDuration: 'Un intento necesita dos viajes de ida y vuelta, sin un número mayor entre ellos.',
    peer: ({ flight, accepted }) => `Vuelo ${flight}: ${accepted === null ? 'sin puerta' : formatProposal(accepted)}.`,
  },
  scene: {
    disks: flight => `lo que cada nodo había aceptado para el vuelo ${flight}.`,
    majorities: (first, second) =>
      `${formatList(first.nodes, 'y')} habían elegido ${formatProposal(first)}. Luego ${formatList(second.nodes, 'y')} eligieron ${formatProposal(second)}.`,
    membership: choices =>
      choices.length === 0
        ? 'En ninguna de las dos mayorías.'
        : `En ${choices.length === 1 ? 'una mayoría' : 'ambas mayorías'}: ${choices.map(formatProposal).join(', luego ')}.`,
  },
  headlines: {
    ignoredReport: (gate, highest) => [`Propusiste ${gates[gate]}.`, `La más alta era ${gates[highest.gate]}.`],
    twoGates: flight => `El vuelo ${flight} tiene dos puertas.`,
    tooFewPromises: (gate, promises) => [`Propusiste ${gates[gate]}.`, `Tus promesas eran solo ${promises}.`],
    brokenPromise: (promised, ballot) => [`Prometiste el ${promised}.`, `Después aceptaste el ${ballot}.`],
    prematureReply: gate => [`Dijiste ${gates[gate]} a un cliente.`, 'No habías oído a una mayoría.'],
    alreadyChosen: (requested, chosen) => [
      `Tu cliente quería ${gates[requested]}.`,
      `Ya se había elegido ${gates[chosen]}.`,
    ],
  },
  botLog: { entry: botLogEntry, notPersisted: 'Lo guardo en memoria.' },
}

const positions: PaxosText['positions'] = {
  twoGates: {
    intro: {
      title: 'Las promesas traen dos puertas',
      brief:
        'Otros ya intentaron elegir la puerta del vuelo 1. Nadie sabe hasta dónde llegaron. Ahora un cliente pregunta a A, que no alcanza a todos. Si eres A: reúne promesas de una mayoría, lee qué traen y propón una puerta. Los demás: prometed y aceptad según las reglas. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        { atMs: 0, cue: 'A oye sur dos veces y oeste una. Su cliente quiere norte. No ayudes: cada opción enseña.' },
        { atMs: 45_000, cue: 'D y E han vuelto. Pregunta qué tenían en sus discos todo este tiempo.' },
      ],
    },
    closing: {
      legend: 'Los discos al empezar. 1: la promesa. 2: lo aceptado.',
      question: 'Dos promesas traen sur con el 12, y una trae oeste con el 15. ¿Qué puerta puede proponer A?',
      answer:
        'Solo oeste: cuenta el número más alto, no cuántos lo traen. C, D y E habían elegido oeste, y A solo oyó a C. Sur no estaba elegida: si no, el 15 también habría llevado sur.',
    },
  },
  lateMessage: {
    intro: {
      title: 'Una caída entre dos rivales',
      brief:
        'D y E tienen cada uno un cliente del vuelo 1. No se oyen entre sí, y ambos necesitan a A para tener mayoría. Si eres A: responde a sus cartas según las reglas. Las cartas pueden tardar, y tú puedes caerte. Una caída vacía tu memoria, pero no tu disco. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        { atMs: 0, cue: 'A promete el 14 a D, y luego el 15 a E. La propuesta de D queda retenida.' },
        { atMs: 20_000, cue: 'A se cae. Cuando vuelve, llega la propuesta vieja. Pregunta qué sabe todavía A.' },
      ],
    },
    closing: {
      legend: 'Los discos a los que lleva el plan. 1: la promesa. 2: lo aceptado.',
      question: 'A vuelve de una caída y no ha aceptado nada. ¿Puede aceptar norte con el 14?',
      answer:
        'No: su promesa del 15 está en su disco. E confió en ella y propuso oeste. Si A acepta, queda elegida norte. Pero oeste tiene el número más alto, así que un intento posterior puede elegir también oeste.',
    },
  },
  outcome: {
    cell: accepted => (accepted === null ? '–' : `${gates[accepted.gate]}\u00a0${accepted.number}`),
    lost: 'Tachada: otra puerta ocupó su lugar.',
    decision: (message, time) =>
      'gate' in message
        ? `A ${message.kind === 'accept' ? 'propuso' : 'aceptó'} ${gates[message.gate]} en ${time}.`
        : `A dijo no en ${time}.`,
    verdicts: {
      twoValues: 'El vuelo 1 acabó con dos puertas.',
      harmlessViolation: 'Se rompió una regla. Por suerte el vuelo 1 no tuvo otra puerta.',
      safe: 'Todos cumplieron las reglas, y el vuelo 1 no tuvo otra puerta.',
      undecided: 'La ronda terminó antes de que A decidiera.',
    },
  },
}

export const spanish: PaxosText = {
  title: '¿Qué puerta, para siempre?',
  lesson,
  gates,
  view,
  drawing,
  buttons,
  refusals: {
    'answered-already': () => 'Ya respondiste a esta carta.',
    'asked-already': () => 'Ya pediste promesas para este vuelo.',
    'ask-first': () => 'Pide promesas primero.',
    'proposed-already': () => 'Este número ya tiene su puerta. Otra puerta necesita un número nuevo.',
    'propose-first': () => 'Propón una puerta primero.',
    'nothing-open': () => 'Ningún intento tuyo espera una mayoría.',
    'nothing-to-tell': () => 'No conoces ninguna puerta elegida para este vuelo.',
  },
  misconceptions: {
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
      `¿Sin mayoría al acabar tu anillo (suele durar de ${time('backoffMinMs')} a ${time('backoffMaxMs')})? Pide otra vez, con un número mayor.`,
  },
  invariants,
  facts,
  debrief,
  positions,
  metrics: { 'in-time': 'Respuestas a tiempo', tries: 'Intentos por cliente', recovery: 'Tiempo de recuperación' },
}
