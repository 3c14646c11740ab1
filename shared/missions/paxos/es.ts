import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { PaxosText } from './en.ts'
import { spanish as play } from './play/es.ts'
import { parseGate, parseNodes } from './state.ts'
import type { Decision, Message, Proposal } from './state.ts'

const { gates } = play

const gateName = (value: Json | undefined): string => gates[parseGate(value)]
const formatProposal = ({ value, ballot }: Proposal): string => `${gates[value]} con el ${ballot}`

const lesson: Lesson = {
  brief:
    'Los nodos deben acordar una sola puerta por vuelo, aunque los clientes pidan puertas distintas. Cada intento lleva un número, su ballot. Promete ignorar los ballots menores, y cúmplelo. La puerta que acepta la mayoría es definitiva.',
  ruleCard: {
    title: 'Reglas de Paxos',
    rules: [
      { strong: 'Rechaza un ballot menor que tu promesa.', rest: 'Si no, promete o acepta.' },
      { strong: 'Reúne promesas de una mayoría (un quórum)', rest: 'para tu ballot, y luego propón. Tú cuentas.' },
      { strong: 'Propón la puerta de las promesas con el ballot más alto.', rest: 'Si no hay, la de tu cliente.' },
      { strong: 'Una puerta queda elegida', rest: 'cuando una mayoría la acepta con el mismo ballot.' },
      {
        strong: '¿Sin mayoría? Espera',
        rest: 'a que venza tu temporizador y reintenta.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'No hay líder. Todo nodo es acceptor, y el que tiene un cliente es además proposer. Los clientes quieren puertas distintas para el mismo vuelo.',
    },
    {
      atMs: 25_000,
      cue: 'Retrasa los mensajes de un nodo. Llegarán cuando ya se hayan prometido ballots mayores.',
      faultType: 'latency',
      question: 'Prometiste el ballot 23. Ahora llega un Accept de norte con el 14. ¿Qué haces?',
      answers: ['Aceptar: se envió antes', 'Aceptar si aún no tengo puerta', 'Rechazarlo'],
    },
    {
      atMs: 110_000,
      cue: 'Aísla a una minoría con una partición. Puede enviar Prepare, pero no elegir un valor. Tras la reparación, lo conoce por las promesas.',
      faultType: 'partition',
      question:
        'Tu cliente quiere norte. Prometen tres acceptors de cinco. Uno no aceptó nada, otro sur con el 14 y otro oeste con el 22. ¿Qué propones?',
      answers: ['Norte', 'Sur', 'Oeste'],
    },
    {
      atMs: 175_000,
      cue: 'Provoca un corte de energía en algunos nodos. Pierden sus intentos, pero habían persistido sus promesas y las propuestas aceptadas.',
      faultType: 'power-cut',
    },
    {
      atMs: 210_000,
      cue: 'Retrasa otra vez los mensajes de un nodo. Busca un duelo: dos proposers que se superan con ballots cada vez mayores.',
      faultType: 'latency',
      question: 'Dos proposers se superan una y otra vez. ¿Qué puede salir mal?',
      answers: ['Se eligen dos puertas', 'La elección puede no llegar nunca', 'Nada'],
    },
  ],
  questions: [
    {
      question: 'Una de tus tres promesas incluye sur. Los otros dos nodos no responden. ¿Por qué debes proponer sur?',
      facts: 'adopt-highest',
      answers: ['Sé con certeza que sur está elegida', 'Puede que sur ya haya sido elegida', 'Sur se pidió primero'],
    },
    {
      question: '¿En qué momento queda elegida una puerta?',
      facts: 'chosen-before-said',
      answers: ['Una mayoría ha prometido', 'Una mayoría ha aceptado el mismo ballot', 'El proposer se entera'],
    },
    {
      question:
        'Se elige norte con el ballot 12. Más tarde, un nodo cuyo cliente quiere sur propone con el ballot 35. ¿Cuál es su valor?',
      facts: 'agreement',
      answers: ['Siempre norte', 'Siempre sur', 'Depende de sus promesas'],
    },
    {
      question: 'Los sistemas reales eligen a un solo proposer como líder. ¿Qué pasa si dos creen serlo?',
      facts: 'tries',
      answers: ['Pueden elegirse dos valores', 'Puede ir lento, pero es seguro', 'Los acceptors deben parar'],
    },
  ],
  glossary: {
    Paxos: 'Un algoritmo de consenso en dos fases, Prepare y Accept. Es seguro con cualquier cantidad de proposers.',
    consenso: 'Los nodos acuerdan un valor, y la decisión no cambia nunca.',
    valor: 'Lo que acuerdan los nodos. Aquí es la puerta de un vuelo, y cada vuelo es una instancia distinta de Paxos.',
    proposer: 'Proponente: un nodo que reúne promesas para un ballot y luego propone un valor con él.',
    acceptor: 'Aceptador: un nodo que promete ballots y acepta propuestas. Persiste ambas cosas antes de responder.',
    learner: 'Aprendiz: un nodo que averigua qué valor se eligió. Solo entonces puede responder a un cliente.',
    ballot:
      'El número de un intento. Su última cifra es el asiento del proposer, así que es único. El resto es la ronda.',
    propuesta: 'Un valor con un ballot. «Norte con el 14» es el valor norte con el ballot 14.',
    Prepare: 'La petición de la fase 1. Pide a los acceptors que prometan un ballot.',
    promesa: 'El compromiso de un acceptor de no aceptar ballots menores. Incluye la última propuesta que aceptó.',
    Accept: 'La petición de la fase 2. Pide a los acceptors que acepten una propuesta, y estos responden Accepted.',
    mayoría: 'Más de la mitad de todos los nodos. Dos mayorías siempre comparten un nodo.',
    elegido:
      'Aceptado por una mayoría con el mismo ballot. Un valor puede estar elegido antes de que ningún nodo lo sepa.',
    persistir: 'Escribir el estado en disco, para que sobreviva a una caída o a un corte de energía.',
    superado: 'Sin opción de lograr una mayoría, porque demasiados acceptors han prometido un ballot mayor.',
    'duelo de proposers':
      'Dos proposers se superan una y otra vez. Retrasa la elección, pero nunca viola la seguridad.',
    livelock: 'Los nodos siguen trabajando pero no avanzan, como puede pasar en un duelo de proposers.',
    'Multi-Paxos':
      'Paxos para una serie de valores. Un líder estable ejecuta la fase 1 una vez, y luego solo la fase 2.',
    'registro de escritura única':
      'Lo que es un vuelo para sus clientes. Es linealizable: la primera petición que surte efecto fija la puerta, y todas reciben esa puerta.',
    backoff: 'Una espera, en parte aleatoria, antes de reintentar. Da tiempo a que otro proposer termine.',
  },
}

const invariants: PaxosText['invariants'] = {
  agreement: {
    name: 'Acuerdo',
    statement: 'Para un vuelo se elige una puerta como máximo, y todos sus clientes reciben la misma.',
    prevention:
      'Cumple tus promesas, propón la puerta de las promesas con el ballot más alto y responde solo con una puerta elegida.',
    sentence: values =>
      values['between'] === 'replies'
        ? `Los clientes del vuelo ${values['flight']} recibieron dos puertas: ${gateName(values['firstValue'])} de ${values['firstNode']}, y luego ${gateName(values['secondValue'])} de ${values['secondNode']}.`
        : `El vuelo ${values['flight']} tiene dos puertas. ${formatList(parseNodes(values['firstNodes']), 'y')} aceptaron ${gateName(values['firstValue'])} con el ${values['firstBallot']}. Luego ${formatList(parseNodes(values['secondNodes']), 'y')} aceptaron ${gateName(values['secondValue'])} con el ${values['secondBallot']}.`,
  },
  'chosen-before-said': {
    name: 'Elegir antes de responder',
    statement: 'Un cliente recibe una puerta solo después de que una mayoría la haya persistido con el mismo ballot.',
    prevention:
      'Responde al cliente solo cuando una mayoría haya aceptado el mismo ballot. Persiste la propuesta antes de enviar Accepted.',
    sentence: values =>
      `${values['node']} dijo ${gateName(values['value'])} a un cliente del vuelo ${values['flight']}, pero ninguna mayoría había persistido esa puerta con el mismo ballot.`,
  },
  'promise-kept': {
    name: 'Promesas cumplidas',
    statement: 'Ningún acceptor acepta un ballot menor que su promesa, ni siquiera tras una caída.',
    prevention: 'Persiste cada promesa antes de enviarla, y rechaza todo ballot menor.',
    sentence: values =>
      `${values['node']} prometió el ballot ${values['promisedBallot']} para el vuelo ${values['flight']}, y después aceptó el ${values['ballot']}.`,
  },
  'adopt-highest': {
    name: 'Adoptar el ballot más alto',
    statement:
      'Un proposer necesita las promesas de una mayoría, y debe adoptar de ellas la puerta con el ballot más alto.',
    prevention: 'Espera una mayoría de promesas. Si alguna trae una puerta, propón la del ballot más alto.',
    sentence: values =>
      `${values['node']} propuso ${gateName(values['value'])} con el ${values['ballot']} para el vuelo ${values['flight']}. ${
        values['reportedValue'] === null
          ? `Tenía ${values['promiseCount']} de las ${values['majority']} promesas necesarias.`
          : `Ninguna mayoría de sus ${values['promiseCount']} promesas lo permitía: lo más alto era ${gateName(values['reportedValue'])} con el ${values['reportedBallot']}.`
      }`,
  },
  validity: {
    name: 'Validez',
    statement: 'Una puerta elegida fue solicitada por algún cliente para ese vuelo.',
    prevention: 'Si ninguna promesa trae una puerta, propón la que quiere tu cliente.',
    sentence: values =>
      `${values['node']} propuso ${gateName(values['value'])} para el vuelo ${values['flight']}, con el ${values['ballot']}, y acabó elegida. Ningún cliente había solicitado esa puerta.`,
  },
}

function messageCard(from: string, message: Message): string {
  const { flight, ballot } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} pide: promete el ${ballot}, vuelo ${flight}`
    case 'accept':
      return `${from} pide: acepta ${formatProposal(message)}, vuelo ${flight}`
    case 'promise':
      return `${from} promete el ${ballot}, vuelo ${flight}`
    case 'accepted':
      return `${from} aceptó ${formatProposal(message)}, vuelo ${flight}`
    case 'nack':
      return `${from} rechaza el ${ballot}, vuelo ${flight}`
    case 'chosen':
      return `${from} dice: se eligió ${gates[message.value]} para el vuelo ${flight}`
  }
}

const view: PaxosText['view'] = {
  flight: flight => `vuelo ${flight}`,
  operation: (flight, requested) => `puerta del vuelo ${flight}, quiere ${gates[requested]}`,
  reply: (flight, value) => `vuelo ${flight}: ${gates[value]}`,
  message: messageCard,
  badge: acceptor =>
    acceptor === null
      ? 'aún sin promesa'
      : `vuelo ${acceptor.flight}: ${acceptor.accepted === null ? `prometió el ${acceptor.promisedBallot}` : formatProposal(acceptor.accepted)}`,
  flights: {
    proposal: ({ value, ballot }) => `${gates[value]} ${ballot}`,
  },
}

const buttons: PaxosText['buttons'] = {
  promise: 'Prometer',
  accept: 'Aceptar',
  reject: 'Rechazar',
  prepare: 'Enviar Prepare',
  propose: 'Proponer',
  gateField: 'Puerta',
  warnTooFewPromises: 'Aún no ha prometido una mayoría. Pulsa otra vez para proponer de todos modos.',
  reply: 'Responder al cliente',
  warnNotChosen: 'Aún no hay mayoría para tu ballot. Pulsa otra vez para responder de todos modos.',
  retry: 'Reintentar',
  announce: 'Anunciar',
  setBackoff: 'Ajusta tu backoff',
  backoffField: 'Backoff entre intentos',
  jitterField: 'Extra al azar, hasta',
  backoffTradeoff: 'más corto: hay más duelos',
}

const actionPhrases = {
  promise: 'promete un ballot',
  accept: 'acepta una propuesta',
  reject: 'rechaza un ballot',
  prepare: 'toma un ballot y envía Prepare',
  retry: 'reintenta con un ballot mayor',
  reply: 'responde a su cliente',
  announce: 'anuncia la puerta elegida a los otros proposers',
}

function messagePhrase(message: Message): string {
  const { ballot } = message
  const flight = `para el vuelo ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `un Prepare con el ballot ${ballot} ${flight}`
    case 'promise':
      return `un Promise del ballot ${ballot} ${flight}, que ${message.accepted === null ? 'no trae nada' : `trae ${formatProposal(message.accepted)}`}`
    case 'accept':
      return `un Accept de ${formatProposal(message)} ${flight}`
    case 'accepted':
      return `un Accepted de ${formatProposal(message)} ${flight}`
    case 'nack':
      return `un rechazo del ballot ${ballot} ${flight}, por haber prometido el ${message.promisedBallot}`
    case 'chosen':
      return `el anuncio de que se eligió ${formatProposal(message)} ${flight}`
  }
}

const facts: PaxosText['facts'] = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} fija su backoff en ${formatSecondsWithUnit(action.backoffMs)}, más un extra aleatorio de hasta ${formatSecondsWithUnit(action.jitterMs)}.`
      : action.kind === 'propose'
        ? `${node} propone ${gates[action.value]}.`
        : `${node} ${actionPhrases[action.kind]}${'durable' in action && !action.durable ? ', sin persistir nada' : ''}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${messagePhrase(message)}.`,
  stored: (node, { flight, promisedBallot, accepted }) =>
    accepted?.ballot === promisedBallot
      ? `${node} acepta ${formatProposal(accepted)}, vuelo ${flight}.`
      : `${node} promete el ballot ${promisedBallot}, vuelo ${flight}, y ${accepted === null ? 'no tiene puerta' : `tiene ${formatProposal(accepted)}`}.`,
  timerFired: node => `El backoff de ${node} termina sin que tenga mayoría.`,
}

const wrongMove: PaxosText['wrongMove'] = (node, decision, isPersisted) => {
  const flight = `para el vuelo ${decision.flight}`
  switch (decision.kind) {
    case 'promise':
    case 'accept': {
      const move = `${node} ${decision.kind === 'promise' ? 'prometió' : 'aceptó'} el ballot ${decision.ballot} ${flight}`
      return isPersisted
        ? `${move}, aunque había prometido uno mayor, el ${decision.promisedBallot}.`
        : `${move}, y respondió antes de tenerlo en su disco.`
    }
    case 'reject':
      return `${node} rechazó el ballot ${decision.ballot} ${flight}, aunque no había prometido ninguno mayor.`
    case 'propose': {
      const { value, requestedValue, promiseCount, majority, highestReport } = decision
      const move = `${node} propuso ${gates[value]} ${flight}`
      if (promiseCount < majority) return `${move} con ${promiseCount} de las ${majority} promesas necesarias.`
      return highestReport === null
        ? `${move}, aunque ninguna promesa traía puerta y su cliente quería ${gates[requestedValue]}.`
        : `${move}, aunque lo más alto de sus promesas era ${formatProposal(highestReport)}.`
    }
    case 'reply':
      return `${node} respondió ${gates[decision.value]} a su cliente ${flight} con ${decision.acceptCount} de las ${decision.majority} aceptaciones necesarias.`
    case 'retry':
      return `${node} reintentó ${flight} tras solo ${formatSecondsWithUnit(decision.waitedMs, 'whole')}, antes de acabar su backoff.`
  }
}

/** Returns the nodes followed by `verb`, which takes a final n in the plural. */
const formatNodes = (nodes: readonly string[], verb: string): string =>
  `${nodes.length === 0 ? 'Nadie' : formatList(nodes, 'y')} ${verb}${nodes.length > 1 ? 'n' : ''}`

const responsePhrases = { promise: 'Prometo el', accept: 'Acepto el', reject: 'Rechazo el' }

function botLogEntry(decision: Decision): string {
  switch (decision.kind) {
    case 'propose':
      return `Tengo ${decision.promiseCount} promesas. ${
        decision.highestReport === null
          ? 'Ninguna trae puerta.'
          : `La más alta trae ${gates[decision.highestReport.value]}.`
      } Mi cliente quiere ${gates[decision.requestedValue]}. Propongo ${gates[decision.value]}.`
    case 'reply':
      return `${decision.learnedFromPeer ? 'Otro nodo me dijo qué se eligió' : `Han aceptado ${decision.acceptCount}`}. Respondo ${gates[decision.value]}.`
    case 'retry':
      return `Sin mayoría tras ${formatSecondsWithUnit(decision.waitedMs, 'whole')}. Reintento.`
    default:
      return `${decision.promisedBallot === 0 ? 'No tengo promesa' : `Mi promesa es el ${decision.promisedBallot}`}. ${responsePhrases[decision.kind]} ${decision.ballot}.`
  }
}

const debrief: PaxosText['debrief'] = {
  bets: {
    accepted: flight => `¿Cuántos nodos han aceptado ya una puerta para el vuelo ${flight}?`,
    howMany: ['Ninguno', 'Algunos, sin mayoría', 'Una mayoría'],
    higher: (flight, promisedBallot) =>
      `Tu promesa para el vuelo ${flight} es el ${promisedBallot}. ¿Alguien ha prometido un ballot mayor?`,
    clients: '¿Espera ahora un cliente en otro nodo?',
    noYes: ['No', 'Sí'],
  },
  actual: {
    acceptedAny: nodes => `${formatNodes(nodes, 'había')} aceptado una puerta.`,
    highestPromise: ballot => `La promesa más alta era el ${ballot}.`,
    clientsAt: nodes => `${formatNodes(nodes, 'tenía')} un cliente.`,
  },
  botLog: { entry: botLogEntry, notPersisted: 'No lo persisto.' },
}

const positions: PaxosText['positions'] = {
  twoGates: {
    intro: {
      title: 'Las promesas traen dos puertas',
      brief:
        'Otros proposers ya intentaron elegir la puerta del vuelo 1. Nadie sabe hasta dónde llegaron. Ahora un cliente pregunta a A, que no alcanza a todos. Si eres A: reúne promesas de una mayoría, lee qué traen y propón una puerta. Los demás: prometed y aceptad según las reglas. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        {
          atMs: 0,
          cue: 'Dos promesas traen sur y una trae oeste. El cliente de A quiere norte. No ayudes: cada opción enseña.',
        },
        { atMs: 45_000, cue: 'La partición ha terminado. Pregunta qué tenían D y E en sus discos todo este tiempo.' },
      ],
    },
    closing: {
      legend: 'Los discos al empezar. 1: la promesa. 2: lo aceptado.',
      question: 'Dos promesas traen sur con el 12, y una trae oeste con el 15. ¿Qué puerta puede proponer A?',
      answer:
        'Solo oeste: cuenta el ballot más alto, no cuántos lo traen. C, D y E habían elegido oeste, y A solo alcanzó a C. Sur no estaba elegida: si no, el 15 también habría llevado sur.',
    },
  },
  lateMessage: {
    intro: {
      title: 'Una caída entre dos proposers',
      brief:
        'D y E son proposers del vuelo 1. No pueden comunicarse, y ambos necesitan a A para tener mayoría. Si eres A: responde a sus mensajes según las reglas. Los mensajes pueden retrasarse, y tú puedes caerte. Una caída vacía tu memoria, pero no tu disco. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        { atMs: 0, cue: 'A promete el ballot 14 a D, y luego el 15 a E. El Accept de D queda retenido.' },
        { atMs: 20_000, cue: 'A se cae. Tras reiniciarse, recibe el Accept antiguo. Pregunta qué sabe todavía A.' },
      ],
    },
    closing: {
      legend: 'Los discos a los que lleva el plan. 1: la promesa. 2: lo aceptado.',
      question: 'A vuelve de una caída y no ha aceptado nada. ¿Puede aceptar norte con el 14?',
      answer:
        'No: su promesa del 15 está en su disco. E confió en ella y propuso oeste. Si A acepta, queda elegida norte. Pero oeste tiene el ballot más alto, así que un intento posterior puede elegir también oeste.',
    },
  },
  outcome: {
    cell: accepted => (accepted === null ? '–' : `${gates[accepted.value]}\u00a0${accepted.ballot}`),
    lost: 'Tachada: otra puerta ocupó su lugar.',
    decision: (message, time) =>
      'value' in message
        ? `A ${message.kind === 'accept' ? 'propuso' : 'aceptó'} ${gates[message.value]} en ${time}.`
        : `A rechazó la propuesta en ${time}.`,
    verdicts: {
      twoValues: 'El vuelo 1 acabó con dos puertas.',
      harmlessViolation: 'Se violó un invariante, pero por suerte el vuelo 1 no tuvo otra puerta.',
      safe: 'No se violó ningún invariante, y el vuelo 1 no tuvo otra puerta.',
      undecided: 'La ronda terminó antes de que A decidiera.',
    },
  },
}

export const spanish: PaxosText = {
  title: '¿Cómo se acuerda un valor?',
  lesson,
  view,
  play,
  buttons,
  refusals: {
    'promise-just-raised': ({ ballot, promisedBallot }) =>
      `Otro ballot acaba de subir tu promesa al ${promisedBallot}. No se envió tu respuesta al ${ballot}: elige otra vez.`,
    'already-responded': () => 'Ya respondiste a este mensaje.',
    'already-prepared': () => 'Ya enviaste Prepare para este vuelo.',
    'not-prepared': () => 'Envía Prepare primero.',
    'already-proposed': () => 'Ya propusiste una puerta con este ballot. Otra puerta necesita un ballot nuevo.',
    'not-proposed': () => 'Propón una puerta primero.',
    'no-pending-attempt': () => 'Ningún intento tuyo espera una mayoría.',
    'nothing-chosen': () => 'No conoces ninguna puerta elegida para este vuelo.',
  },
  misconceptions: {
    'my-value': 'Una mayoría me lo prometió, así que puedo proponer lo que quiere mi cliente.',
    'one-is-enough': 'Alguien ha aceptado mi puerta. Los demás también lo harán.',
    'ack-before-disk': 'Respondo enseguida. Ya persistiré después.',
    'last-letter-wins': 'El último mensaje en llegar es el más nuevo, así que lo acepto.',
    'any-gate': 'Si nadie ha aceptado una puerta, vale cualquiera.',
    'no-rest': 'Cuanto antes reintente, antes gano.',
  },
  rules: {
    'promise-uncontended': 'Promete un ballot de una ronda posterior: tras el 14, del 21 en adelante.',
    'accept-uncontended': 'Acepta el ballot que prometiste, si no has aceptado otra puerta para el vuelo.',
    promise: 'Promete un ballot que no sea menor que tu promesa.',
    accept: 'Acepta una propuesta cuyo ballot no sea menor que tu promesa, aunque antes aceptaras otra.',
    reject: 'Rechaza un ballot menor que tu promesa.',
    prepare: 'Cuando un cliente pregunte, envía Prepare a todos, con un ballot mayor que cuantos has visto.',
    propose:
      'Cuando una mayoría haya prometido, propón la puerta de las promesas con el ballot más alto. Si no hay, la de tu cliente.',
    announce: 'Cuando se elija tu puerta, anúnciala a los otros proposers del mismo vuelo.',
    reply: 'Cuando una mayoría haya aceptado una puerta con el mismo ballot, responde al cliente.',
    retry: time =>
      `Si no tienes mayoría al acabar tu backoff (suele durar de ${time('backoffMinMs')} a ${time('backoffMaxMs')}), reintenta con un ballot mayor.`,
  },
  messageLabels: {
    prepare: 'prepare',
    promise: 'promesa',
    accept: 'accept',
    accepted: 'aceptado',
    nack: 'rechazo',
    chosen: 'elegido',
  },
  invariants,
  facts,
  wrongMove,
  debrief,
  positions,
  metrics: { 'in-time': 'Respuestas a tiempo', tries: 'Intentos por petición', recovery: 'Tiempo de recuperación' },
}
