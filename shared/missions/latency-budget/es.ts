import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { FactText } from '../kit/view.ts'
import type { DebriefText, LatencyBudgetText } from './en.ts'
import { POLICY_RESULTS } from './metrics.ts'
import type { LatencyBudget, Part, PartRef } from './state.ts'

const PART_NAMES = { picture: 'foto', text: 'texto', prices: 'precios' } as const
const ARTICLES = { picture: 'la', text: 'el', prices: 'los' } as const

/** Lists parts with their articles, e.g. `la foto y los precios`. */
const formatParts = (parts: readonly Part[]): string =>
  formatList(
    parts.map(part => `${ARTICLES[part]} ${PART_NAMES[part]}`),
    'y',
  )

const listPartNames = (parts: readonly Part[]): string =>
  formatList(
    parts.map(part => PART_NAMES[part]),
    'y',
  )

const formatPartRef = ({ part, page }: PartRef): string => `${formatParts([part])} de la página ${page}`

const facts: FactText<LatencyBudget> = {
  acted(node, action) {
    switch (action.kind) {
      case 'ask':
        return `${node} pide cada parte a un compañero.`
      case 'ask-both':
        return `${node} pide cada parte a los dos compañeros.`
      case 'hedge':
        return `${node} pide al otro compañero lo que falta.`
      case 'whole':
        return `${node} dice que la página está entera.`
      case 'degrade':
        return `${node} responde sin lo que falta.`
      case 'take':
        return `${node} acepta a un compañero en su fila.`
      case 'busy':
        return `${node} rechaza a un compañero.`
      case 'fail-over':
        return `${node} fue rechazado, y pide al otro compañero.`
      case 'serve':
        return `${node} entrega una parte.`
      case 'set-hedge':
        return `${node} fija para todos: pedir al otro tras ${formatSecondsWithUnit(action.hedgeMs, 'short', ',')}.`
      case 'set-give-up':
        return `${node} fija para todos: desistir tras ${formatSecondsWithUnit(action.giveUpMs, 'short', ',')}.`
      case 'set-line':
        return `${node} fija para todos: una fila se llena con ${action.places}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'get':
        return `${from} pide a ${to} ${formatPartRef(message)}.`
      case 'part':
        return `${from} envía a ${to} ${formatPartRef(message)}.`
      case 'busy':
        return `${from} dice a ${to} que está demasiado ocupado para ${formatPartRef(message)}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'get':
        return `${to} oye que ${from} quiere ${formatPartRef(message)}.`
      case 'part':
        return `${to} recibe de ${from} ${formatPartRef(message)}.`
      case 'busy':
        return `${to} oye que ${from} está demasiado ocupado para ${formatPartRef(message)}.`
    }
  },
  timerFired: (node, timer) =>
    timer === 'desk'
      ? `La ventanilla de ${node} tiene una parte lista.`
      : timer === 'hedge'
        ? `En ${node} una parte se retrasa.`
        : `En ${node} un cliente ya ha esperado bastante.`,
}

const lesson: Lesson = {
  brief:
    'Un cliente quiere una página. Tiene tres partes, y cada parte la tienen dos compañeros. Las ventanillas cierran a ratos, y una página tarda tanto como su parte más lenta. Cada página entera gana uno; si es rápida, el cliente vuelve antes. Tu presupuesto: 30 s por página. Ir más rápido siempre tiene un precio.',
  ruleCard: {
    title: 'Reglas de la página',
    rules: [
      { strong: 'Dos tienen cada parte.', rest: 'Pídela a uno. Si tarda, pídela al otro: una petición de respaldo.' },
      { strong: 'Una ventanilla cierra', rest: time => `${time('stallMs')} de vez en cuando. No avisa a nadie.` },
      { strong: 'Entera es entera.', rest: 'Solo gana una página entera. Si falta una parte, dilo.' },
      { strong: 'Nadie se va sin respuesta.', rest: 'Antes de eso, responde en parte.' },
      { strong: '¿Fila llena? Di ocupado.', rest: 'Así el compañero puede pedir a otro.' },
      {
        strong: time => `El presupuesto: ${time('budgetMs')}.`,
        rest: 'Cúmplelo en 4 páginas de 5. En L3, en 99 de 100: el p99.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Que miren antes de tocar nada. Casi todas las páginas son rápidas. Señala las pocas de la derecha.',
      question: 'Cada ventanilla cierra un octavo del tiempo. ¿Cuántas páginas dan con una cerrada?',
      answers: ['Una de 24', 'Una de 8', 'Cerca de una de 3', 'Casi todas'],
    },
    { atMs: 10_000, cue: 'Haz lento un nodo. ¿Los clientes de quién lo notan?', faultType: 'slow-node' },
    {
      atMs: 100_000,
      cue: 'Retrasa mucho unos pocos mensajes. El p50 apenas se mueve. Que cada grupo cambie un número cada vez.',
      faultType: 'latency',
      question: '¿Cuándo conviene pedir al otro compañero?',
      answers: [
        'Enseguida',
        'Cuando la parte tarda más que la mayoría',
        'Justo antes de que el cliente se vaya',
        'Nunca',
      ],
    },
    {
      atMs: 200_000,
      cue: 'Pierde unos pocos mensajes. Para quien espera, perdido y lento son iguales.',
      faultType: 'loss',
    },
    {
      atMs: 260_000,
      cue: 'Cinco nodos en L3, tiempos en segundos. Pedir pronto es bueno, hasta que tantas peticiones llenan las filas.',
      table: { head: ['al otro tras', 'fila', 'p99', 'peticiones', 'páginas por minuto'], rows: POLICY_RESULTS },
    },
  ],
  questions: [
    {
      question: 'Una página tiene tres partes. Puede tardar una página de 100. ¿Cuántas veces puede tardar cada parte?',
      facts: 'p99',
      answers: ['Una vez de 100', 'Una vez de 300', 'Tres veces de 100', 'Nunca'],
    },
    {
      question:
        'Dynamo pregunta a todas las copias y sigue con las primeras respuestas, para bajar su p99,9. ¿Qué le cuesta?',
      facts: 'asks',
      answers: ['Nada', 'Trabajo cuyo resultado nadie usa', 'Respuestas en parte', 'Un plazo más largo'],
    },
    {
      question:
        'Un productor de Kafka con el búfer lleno hace esperar a quien lo llama, y luego falla. ¿Qué hizo ese papel en tu ronda?',
      facts: 'short-line',
      answers: ['Decir ocupado', 'Pedir al otro', 'Responder en parte', 'Nada lo hizo'],
    },
    {
      question:
        'Un cortacircuitos deja de pedir a quien falla una y otra vez. ¿Qué habría ahorrado ante una ventanilla cerrada?',
      facts: 'bounded-wait',
      answers: ['La espera de la primera página', 'La espera de las páginas siguientes', 'Nada'],
    },
    {
      question: '¿Qué parte podría omitir una tienda, y qué hay que decir al cliente?',
      facts: 'whole-means-whole',
      answers: ['Cualquiera, y nada', 'La foto, y que falta', 'Los precios, y nada', 'Ninguna'],
    },
  ],
  glossary: {
    'latencia de cola': 'Las esperas de los pocos con peor suerte. Un promedio las esconde.',
    p50: 'La mitad de las respuestas llega en este tiempo.',
    p99: '99 de 100 respuestas llegan en este tiempo. Para medirlo hacen falta cientos de respuestas.',
    presupuesto:
      'Cuánto puede tardar una página, y cuántas veces puede pasarse. Los fallos se suman: para 1 página de 100, cada parte puede fallar 1 vez de 300.',
    'petición de respaldo':
      'La misma pregunta a una segunda copia, solo cuando la primera tarda (hedged request; Dean y Barroso, 2013). Vale la primera respuesta.',
    contrapresión: 'Un nodo lleno lo dice, y quienes le piden frenan o van a otro.',
    cortacircuitos: 'Tras muchos fallos corta un rato las llamadas a un compañero. Luego deja pasar una de prueba.',
    degradar: 'Dar menos en vez de nada, y decirlo: una página sin una de sus partes.',
  },
}

const debrief: DebriefText = {
  bets: {
    noYes: ['No', 'Sí'],
    isStalled: peer => `¿Está cerrada ahora la ventanilla de ${peer}?`,
    hasLongQueue: count => `¿Tiene ahora algún compañero ${count} o más en su fila?`,
  },
  decision: {
    repliedComplete: (page, time) => `Diste por entera la página ${page} tras ${time}.`,
    repliedPartial: (page, time) => `Diste la página ${page} en parte tras ${time}.`,
    hedged: (page, time) => `Pediste al otro compañero para la página ${page} tras ${time}.`,
    sentToBoth: page => `Pediste dos veces cada parte de la página ${page}.`,
    rejected: count => `Dijiste «ocupado» con ${count} en tu fila.`,
    enqueued: count => `Aceptaste uno más con ${count} en tu fila.`,
  },
  belief: {
    pageComplete: page => `Diste por entera la página ${page}.`,
    timeRemains: page => `Retuviste la página ${page}.`,
    queueHasRoom: 'No rechazaste a nadie.',
    bothIsFaster: 'Pediste dos veces, para ir rápido.',
    waited: (time, peer) => `Esperaste ${time} a ${peer}.`,
    hedged: (peer, time) => `Tras ${time} pediste también a ${peer}.`,
    hedgeDelayLowered: (before, now) => `Bajaste de ${before} a ${now}.`,
  },
  actual: {
    avoidedStall: peer => `Dejaste antes la ventanilla cerrada de ${peer}.`,
    botsFaster: time => `El par tarda ${time} menos.`,
    complete: 'Tenía las tres partes.',
    missing: parts => `No tenía ${formatParts(parts)}.`,
    timedOut: 'Su cliente no podía esperar más.',
    timedOutComplete: 'Estaba entera, y su cliente se iba.',
    down: peer => `${peer} no estaba en marcha.`,
    stalled: peer => `La ventanilla de ${peer} estaba cerrada.`,
    running: (peer, count) => `La ventanilla de ${peer} estaba abierta, con ${count} en la fila.`,
    queuePosition: (peer, position) => `Eras el número ${position} en la fila de ${peer}.`,
    notQueued: peer => `${peer} no te tenía en su fila.`,
    noGetOutstanding: 'Nadie trabajaba en ello.',
    queuedByOthers: count => `Peticiones de otros que esperaban en las filas: ${count}.`,
    longestQueue: count => `La fila más larga tenía ${count}.`,
    localQueueLength: count => `Así que ${count} quedaron atascados en tu fila.`,
    localQueueRunning: 'Tu ventanilla estaba abierta.',
    localQueueStalled: time => `Tu ventanilla siguió cerrada ${time} más.`,
    peerQueue: (isStalled, count) => `Ventanilla ${isStalled ? 'cerrada' : 'abierta'}, ${count} en la fila.`,
  },
  botLog: {
    fanOut: count => `Un cliente quiere una página. Envío ${count} peticiones.`,
    hedge: time => `Un cliente lleva ${time} esperando. Pido al otro compañero.`,
    wait: time => `Un cliente lleva ${time} esperando. Sigo esperando.`,
    replyPartial: time => `Un cliente lleva ${time} esperando. Respondo en parte.`,
    replyComplete: count => `Tengo ${count} de 3 partes. Digo «entera».`,
    enqueue: count => `Mi fila tiene ${count}. Acepto uno más.`,
    reject: count => `Mi fila tiene ${count}. Digo «ocupado».`,
  },
}

export const spanish: LatencyBudgetText = {
  title: '¿Qué fue del percentil 99?',
  lesson,
  view: {
    queueStatus: (isStalled, count, limit) => `${isStalled ? 'cerrada' : 'abierta'}, fila ${count}/${limit}`,
    partsOutstanding: count => `debe ${count} ${count === 1 ? 'parte' : 'partes'}`,
    command: page => `página ${page}`,
    newClient: 'Es otro cliente.',
    budgetLeft: (page, seconds) => `A la página ${page} le quedan ${seconds} s de presupuesto.`,
    queueStalled: 'Tu ventanilla está cerrada. Tu fila tiene que esperar.',
    queueRunning: 'Tu ventanilla está atendiendo tu fila.',
    notStarted: 'Aún no has pedido nada.',
    missing: missing => (missing.length === 0 ? 'Están las tres partes.' : `Falta: ${listPartNames(missing)}.`),
    pageComplete: page => `La página ${page} tiene todas sus partes.`,
    partsLate: (page, parts) => `Con retraso en la página ${page}: ${listPartNames(parts)}.`,
    deadlineNear: page => `El cliente de la página ${page} se irá pronto.`,
    getMessage: (peer, part) => `${peer} te pide ${formatParts([part])}`,
    queueLength: (count, limit) => `En tu fila: ${count}. Puestos: ${limit}.`,
    partMessage: (peer, part, page) => `${peer} envía ${PART_NAMES[part]}, pág. ${page}`,
    busyMessage: (peer, part, page) => `${peer} está ocupado: página ${page} sin ${PART_NAMES[part]}`,
    reply: (page, missing) =>
      missing.length === 0 ? `página ${page}, entera` : `página ${page} sin ${listPartNames(missing)}`,
  },
  page: {
    partNames: PART_NAMES,
    title: (page, count, seconds) => `Página ${page}: ${count} de 3 tras ${seconds} s.`,
    titleRepeated: (page, count, seconds) => `Otra vez la ${page}: ${count} de 3, ${seconds} s.`,
    noPage: 'Ninguna página entre manos.',
    ticksLegend: 'rayas: esperas anteriores',
    replicas: (first, second) => `Está en ${first} y en ${second}.`,
    received: (peer, seconds) => `De ${peer}, tras ${seconds} s.`,
    awaiting: peers => `Sin respuesta de ${peers.join(' ni de ')}.`,
    rejected: peer => `${peer} está ocupado.`,
    bothRejected: 'Los dos están ocupados.',
    otherReplica: peer => `También está en ${peer}.`,
    budget: seconds => `meta ${seconds} s`,
    deadline: seconds => `se va a los ${seconds} s`,
    queue: 'En tu fila',
    running: 'atiendes',
    stalled: seconds => `abres en ${seconds} s`,
  },
  histogram: {
    task: seconds => `Baja el p99 a ${seconds} s. Cada cambio reinicia la cuenta.`,
    title: pageCount => `${pageCount} ${pageCount === 1 ? 'página' : 'páginas'} con estos ajustes`,
    squaresLegend: 'un cuadro por espera',
    p50: seconds => `p50: ${seconds} s`,
    p99: seconds => `p99: ${seconds} s`,
    slowest: seconds => `la más lenta: ${seconds} s`,
    budget: seconds => `meta ${seconds}`,
    previousLegend: 'a trazos: ajustes anteriores',
    history: {
      title: 'En segundos. Un ? indica: menos de 100 páginas.',
      emptyTitle: 'Nada todavía',
      head: ['p99', 'Pedir al otro', 'Desistir', 'Puestos'],
      empty: 'Cambia un número. Los ajustes anteriores quedan aquí, con su p99.',
    },
    misses: (missesByPart, missCount, pageCount) =>
      `Fallan ${missCount} de ${pageCount}. Con retraso: foto ${missesByPart.picture}, texto ${missesByPart.text}, precios ${missesByPart.prices}.`,
  },
  buttons: {
    replyComplete: 'Di: entera',
    partsReceived: count => `tienes ${count} de 3`,
    warnIncomplete: missing => `No tienes ${formatParts(missing)}. Pulsa otra vez para decirlo igualmente.`,
    replyPartial: 'Di: en parte',
    earnsNothing: 'no gana nada',
    fanOut: 'Pide a uno',
    fanOutToBoth: 'Pide a los dos',
    getCount: count => `${count} peticiones`,
    hedge: 'Pide al otro',
    failOver: 'Pide al otro',
    targets: gets => gets.map(({ part, to }) => `${PART_NAMES[part]} a ${to}`).join(', '),
    enqueue: 'Acéptalo',
    atPosition: position => `como número ${position}`,
    warnQueueFull: limit => `Tu fila se llena con ${limit}. Pulsa otra vez para aceptarlo igualmente.`,
    reject: 'Di: ocupado',
    senderFailsOver: peer => `${peer} pide a otro`,
    serve: 'Entrégalo',
    partTo: (part, peer) => `${PART_NAMES[part]} para ${peer}`,
    hedgeDelay: 'Pedir al otro tras',
    hedgeDelayTradeoff: 'antes: más peticiones',
    giveUpDelay: 'Desistir tras',
    giveUpDelayTradeoff: 'antes: más páginas en parte',
    queueLimit: 'Puestos en la fila',
    queueLimitTradeoff: 'menos: más rechazos',
  },
  refusals: {
    'asked-already': () => 'Las partes ya están pedidas.',
    'nobody-left': () => 'No queda nadie a quien pedirlo.',
    'nothing-missing': () => 'La página ya está entera.',
    'nothing-ready': () => 'Tu ventanilla no tiene nada listo.',
  },
  misconceptions: {
    'nearly-whole': 'Dos partes de tres son casi la página. Nadie lo notará.',
    'waits-for-all': 'Una página necesita todas sus partes, así que espero a tenerlas.',
    'endless-line': 'Rechazar a alguien es de mala educación. Que esperen todos.',
    'never-twice': 'Ya lo pedí una vez. Pedirlo de nuevo solo da trabajo.',
    'both-at-once': 'Si lo tienen dos, lo pido a los dos. Solo puede ser más rápido.',
  },
  rules: {
    degrade: time => `Cuando un cliente lleve ${time('giveUpMs')} esperando, responde en parte.`,
    ask: 'Cuando llegue un cliente, pide cada parte a un compañero.',
    whole: 'Cuando estén las tres partes, di que la página está entera.',
    hedge: time => `Si una parte no llega en ${time('hedgeMs')}, pídela al otro compañero que la tiene.`,
    'fail-over': 'Si un compañero está ocupado, pide al otro enseguida.',
    admit: 'Mientras tu fila tenga un puesto libre, acepta a quien pida.',
    busy: 'Cuando tu fila esté llena, di que estás ocupado.',
    serve: 'Cuando tu ventanilla tenga una parte lista, entrégala.',
  },
  invariants: {
    'whole-means-whole': {
      statement: 'Una página que se da por entera tiene las tres partes.',
      prevention: 'Si falta una parte, espérala, o responde sin ella y dilo.',
      sentence: values =>
        `${values['node']} dijo a un cliente que la página ${values['page']} estaba entera. Tenía ${values['had']} de las 3 partes.`,
    },
    'bounded-wait': {
      statement: 'Ningún cliente se va sin respuesta de un nodo en marcha.',
      prevention: 'Pon fin a toda espera. Antes de que el cliente se vaya, responde con lo que tengas.',
      sentence: values =>
        `${values['node']} estaba en marcha, y dejó ir sin respuesta al cliente de la página ${values['page']}.`,
    },
    'short-line': {
      statement: 'Ninguna ventanilla acepta a nadie en una fila llena.',
      prevention: 'Si no quedan puestos, di «ocupado»: así el compañero puede pedir a otro enseguida.',
      sentence: values =>
        `${values['node']} dejó crecer su fila hasta ${values['count']}. El límite era ${values['places']}.`,
    },
  },
  facts,
  policyAdopted: (node, by) => `${node} sigue lo que ha fijado ${by}.`,
  debrief,
  metrics: {
    p99: 'p99 actual (L3)',
    'in-budget': 'Enteras en 30 s',
    asks: 'Peticiones por página',
    degraded: 'Páginas en parte',
    'turned-away': 'Peticiones rechazadas',
    recovery: 'Última recuperación',
  },
}
