import { formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DebriefText, LogicalClocksText } from './en.ts'
import type { Verb } from './state.ts'

const seconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms), 'exact', ',')
/** Translates the name of an event. A violation holds it in English: `A3`, or `A3 at B` for its application at B. */
const eventName = (name: Json | undefined): string => String(name).replace(' at ', ' en ')
const describeEvent = (v: { readonly [name: string]: Json }, which: 'first' | 'second'): string =>
  `«${eventName(v[which])}» en ${v[`${which}Node`]} (${seconds(v[`${which}Ms`])})`
const comparisons: { readonly [relation: string]: string } = { before: 'antes que', after: 'después que' }

const invariants: LogicalClocksText['invariants'] = {
  'clock-condition': {
    statement: 'Lo que sucedió antes tiene el sello de Lamport menor.',
    prevention: 'Cuenta cada suceso, y de lo que te dicen toma antes el máximo de los dos relojes.',
    sentence: v =>
      `${describeEvent(v, 'first')} sucedió antes que ${describeEvent(v, 'second')}, pero sus sellos son ${v['firstClock']} y ${v['secondClock']}.`,
  },
  'vector-exactness': {
    statement: 'Un vector está por debajo de otro justo cuando su suceso fue antes que el otro.',
    prevention:
      'Sube tu propia cifra en cada suceso, y de cada otra toma el máximo de lo que tienes y lo que te dicen.',
    sentence(v) {
      if (v['happened'] === 'before')
        return `${describeEvent(v, 'first')} sucedió antes que ${describeEvent(v, 'second')}, pero su vector ${v['firstVector']} no está por debajo de ${v['secondVector']}.`
      const [low, high] = v['below'] === 'first' ? (['first', 'second'] as const) : (['second', 'first'] as const)
      return `Ninguno de ${describeEvent(v, 'first')} y ${describeEvent(v, 'second')} sucedió antes que el otro, pero el vector de «${eventName(v[low])}», ${v[`${low}Vector`]}, está por debajo del de «${eventName(v[high])}», ${v[`${high}Vector`]}.`
    },
  },
  'causal-delivery': {
    statement: 'Ninguna operación se aplica en un nodo antes que otra de su pasado causal.',
    prevention: 'Retén una operación hasta que aquí se haya aplicado todo lo que conocía quien la hizo.',
    sentence: v =>
      `«${eventName(v['lacks'])}» (${seconds(v['knownMs'])}) fue antes de que ${v['maker']} hiciera «${eventName(v['operation'])}» (${seconds(v['madeMs'])}), y ${v['node']} aplicó «${eventName(v['operation'])}» a los ${seconds(v['atMs'])} sin haber aplicado «${eventName(v['lacks'])}».`,
  },
  'same-outcome': {
    statement: 'Los nodos que recibieron las mismas operaciones tienen el mismo libro.',
    prevention: 'Une de modo que no importe el orden en que llegan las operaciones, ni cuántas veces.',
    sentence: v =>
      `${v['first']} a los ${seconds(v['firstMs'])} y ${v['second']} a los ${seconds(v['secondMs'])} tenían las mismas operaciones (${v['updates'] === '' ? 'ninguna' : v['updates']}), pero no el mismo libro.`,
  },
  'applied-everywhere': {
    statement: 'Todo nodo aplica toda operación en 60 s, o en ese tiempo desde la última cura.',
    prevention: 'Envía una operación otra vez hasta que todos la confirmen, o compara de vez en cuando con los demás.',
    sentence: v =>
      `${v['maker']} hizo «${eventName(v['operation'])}» a los ${seconds(v['madeMs'])}${v['healedMs'] === null ? '' : `, y todo se curó a los ${seconds(v['healedMs'])}`}; ${seconds(v['withinMs'])} después ${v['node']} no la había aplicado.`,
  },
  'right-answer': {
    statement:
      'A quien pregunta cuál de dos operaciones fue antes se le dice la verdad: antes, después o concurrentes.',
    prevention: 'Compara los vectores. Un sello de Lamport menor no significa que sucediera antes.',
    sentence: v =>
      `${v['node']} dijo que ${v['said'] === 'concurrent' ? `${v['first']} y ${v['second']} eran concurrentes` : `${v['first']} sucedió ${comparisons[String(v['said'])]} ${v['second']}`}. En verdad ${v['truth'] === 'concurrent' ? 'ninguna sucedió antes que la otra' : `${v['first']} sucedió ${comparisons[String(v['truth'])]} ${v['second']}`}.`,
  },
}

const verbs: { readonly [V in Verb]: string } = {
  create: 'crear',
  pay: 'pagar',
  ship: 'enviar',
  cancel: 'anular',
}
const relations = { before: 'antes', after: 'después', concurrent: 'concurrentes' } as const

const facts: LogicalClocksText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'stamp':
        return `${node} sella una operación con ${action.stamp[0]} y la envía a todos.`
      case 'apply':
        return `${node} aplica una operación; su reloj es ahora ${action.stamp[0]}.`
      case 'ack':
        return `${node} dice que ya tiene esa operación.`
      case 'note':
        return `${node} anota quién tiene su operación.`
      case 'repeat':
        return `${node} envía otra vez lo que no se confirmó.`
      case 'set-repeat':
        return `${node} enviará otra vez cada ${formatSeconds(action.repeatMs, 'whole')} s.`
      case 'answer':
        return `${node} responde: ${relations[action.relation]}.`
      case 'too-few':
        return `${node} responde que conoce pocas operaciones.`
    }
  },
  sent: (from, to, message) =>
    message.kind === 'op'
      ? `${from} envía a ${to} la operación ${message.entry.name}: ${verbs[message.entry.verb]} el pedido ${message.entry.order}.`
      : `${from} dice a ${to} que tiene ${message.name}.`,
  delivered: (to, from, message) =>
    message.kind === 'op'
      ? `${message.entry.name} llega a ${to} desde ${from}: ${verbs[message.entry.verb]} el pedido ${message.entry.order}.`
      : `${to} oye que ${from} tiene ${message.name}.`,
  timerFired: (node, timer) =>
    timer === 'repeat' ? `${node} ya esperó bastante las confirmaciones.` : `${node} mira otra vez lo que esperaba.`,
}

const operations = (count: number): string => `${count} ${count === 1 ? 'operación' : 'operaciones'}`

const debrief: DebriefText = {
  bets: {
    noYes: ['No', 'Sí'],
    held: node => `Retienes una operación de ${node}. ¿Estará en tu libro dentro de 10 s?`,
    more: count => `Operaciones en tu libro: ${count}. ¿Tiene más algún libro?`,
    spread: 'No todos han confirmado tu última operación. ¿Está en todos los libros?',
  },
  decision: {
    create: clock => `Sellaste un pedido con el reloj ${clock}.`,
    apply: (name, clock) => `Aplicaste ${name} con el reloj ${clock}.`,
    before: (first, second) => `Dijiste que ${first} ocurrió antes que ${second}.`,
    concurrent: (first, second) => `Dijiste que ${first} y ${second} eran concurrentes.`,
  },
  believed: {
    logLength: count => `Conocías ${operations(count)}.`,
  },
  actual: {
    applied: 'Estaba en tu libro.',
    notApplied: 'Aún no estaba en tu libro.',
    longestLog: count => `El libro más largo tenía ${count}.`,
    replicas: (count, nodes) => `Estaba en ${count} de ${nodes} libros.`,
    total: count => `Había ${count}.`,
    concurrentWith: count =>
      count === 0 ? 'Conocías todas las operaciones.' : `Era concurrente con ${operations(count)} que no tenías.`,
    correctTimestamp: timestamp => `La regla da ${timestamp}.`,
    missingDependency: 'Debía esperar a una operación que te faltaba.',
    deliverable: 'Tenías todo aquello de lo que dependía.',
    happenedBefore: (node, first, second) => `${node} sabía de ${first} cuando hizo ${second}.`,
    concurrent: (first, second) => `Ninguna sabía de la otra, con relojes ${first} y ${second}.`,
    peerAhead: count => (count === 0 ? 'No tenía nada nuevo para ti.' : `Tenía ${operations(count)} que tú no tenías.`),
  },
  botLog: {
    apply: (current, received, next) =>
      `Mi reloj marca ${current}. Un mensaje trae ${received}. Pongo mi reloj en ${next}.`,
    applyEarly: name => `${name} depende de algo que me falta. La aplico.`,
    before: (first, second) => `Digo: ${first} ocurrió antes que ${second}.`,
    concurrent: (first, second) => `Digo: ${first} y ${second} son concurrentes.`,
  },
}

export const spanish: LogicalClocksText = {
  title: '¿Qué suceso fue antes?',
  lesson: {
    brief:
      'Lleváis juntos un libro de pedidos: crear, pagar, enviar, anular. Cada nodo recibe unas operaciones de sus clientes y las demás de sus compañeros, en cualquier orden. Vuestros relojes no coinciden. Usad un contador: suma 1 por cada suceso. Nunca apliques una operación antes que aquellas de las que depende.',
    ruleCard: {
      title: 'Reglas de los relojes',
      rules: [
        {
          strong: 'Cuenta cada suceso:',
          rest: 'una operación que sellas, y una que aplicas. Lo que retienes aún no cuenta.',
        },
        { strong: '¿Te dicen algo?', rest: 'Toma antes el máximo de los dos relojes, y suma uno.' },
        {
          strong: 'El vector',
          rest: 'cuenta cuántos sucesos de cada nodo conoces. Suma uno a tu cifra; de las demás toma el máximo.',
        },
        { strong: 'Retén', rest: 'lo que se apoya en operaciones que aún no aplicaste.' },
        { strong: 'Envía otra vez', rest: 'hasta que todos la tengan. Los mensajes se pierden.' },
        {
          strong: 'Un reloj menor solo prueba que el otro no fue antes.',
          rest: 'Compara vectores: si ninguno está por debajo, son concurrentes.',
        },
      ],
    },
    runbook: [
      {
        atMs: 0,
        cue: 'Mirad los relojes de arriba: todos difieren. Pregunta de quién es la hora que debe usar el libro.',
        question: 'Dos nodos sellan en el mismo momento, y ninguno ha oído del otro. ¿Cuál fue antes?',
        answers: ['El nodo menor', 'El reloj adelantado', 'Ninguno', 'No se puede saber'],
      },
      {
        atMs: 55_000,
        cue: 'Haz que se pierdan mensajes y se adelanten unos a otros. ¿Quién retiene algo, y a qué espera?',
        faultType: 'loss',
      },
      {
        atMs: 135_000,
        cue: 'Parte el grupo en dos. Los dos lados siguen: nadie necesita al otro para contar.',
        faultType: 'partition',
        question: '¿Cómo serán los dos libros cuando se cure el corte?',
        answers: ['Iguales', 'Como el del lado mayor', 'Como el último', 'Seguirán distintos'],
      },
      { atMs: 185_000, cue: 'Curado. Que envíen lo que les falta a los demás, y comparen los libros.' },
      { atMs: 250_000, cue: 'Pide dos operaciones con relojes distintos que sean concurrentes.' },
    ],
    questions: [
      {
        question: 'Busca dos operaciones en que el reloj menor no causó la otra. ¿Cómo se podía saber?',
        facts: 'right-answer',
        answers: ['Por sus vectores', 'Por sus relojes de Lamport', 'Por la hora', 'Nadie podía saberlo'],
      },
      {
        question: '¿Dónde se paró o retrocedió un reloj? ¿Qué había que contar?',
        facts: 'clock-condition',
        answers: ['Una operación propia', 'Una que aplicó', 'Ningún reloj lo hizo'],
      },
      {
        question: '¿Qué hubo que retener, y a qué esperaba?',
        facts: 'causal-delivery',
        answers: ['A una operación anterior', 'A una respuesta', 'A un reloj menor', 'No se retuvo nada'],
      },
      {
        question: '¿Cuánto tardaron todos los libros en volver a ser iguales?',
        facts: 'settled',
        answers: ['Menos de 10 s', 'Menos de un minuto', 'Más', 'Nunca lo fueron'],
      },
    ],
    glossary: {
      'sucedió antes': 'El primer suceso pudo influir en el segundo: antes en el mismo nodo, o a través de mensajes.',
      concurrentes: 'Ninguno sucedió antes que el otro: ninguna cadena de mensajes llevó de uno a otro.',
      'reloj de Lamport': 'Un contador que crece en cada suceso, y salta cuando un mensaje trae uno mayor.',
      vector: 'Una cifra por nodo: cuántos de sus sucesos se conocen aquí.',
      sello: 'El reloj y el vector que recibe un suceso.',
      aplicar: 'Tomar una operación en tu propio libro.',
      retener: 'Guardar una operación y no aplicarla todavía.',
      'orden causal': 'Nada se aplica antes que aquello en que se apoya.',
    },
  },
  view: {
    emptyLog: 'un libro vacío',
    logLength: count => `${count} en su libro`,
    verbs,
    command: (verb, order) => `${verb} el pedido ${order}`,
    shortCommand: (verb, order) => `${verb} ${order}`,
    statuses: { none: 'nada', open: 'abierto', paid: 'pagado', shipped: 'enviado', cancelled: 'anulado' },
    statePanel: { clock: 'Tu reloj', order: order => `Pedido ${order}`, outbox: 'No en todos' },
    vector: 'Tu vector propio',
    log: {
      title: 'Tu libro, lo último primero',
      name: 'Nombre',
      operation: 'Qué, pedido',
      timestamp: 'Sello',
      empty: 'Todavía nada.',
    },
    mayLack: count => `quizá le faltan ${count}`,
    retransmit: 'enviar otra vez',
    heldBack: count =>
      `Retienes ${count} ${count === 1 ? 'operación' : 'operaciones'}: falta por llegar algo anterior.`,
    readyToApply: count => `${count} ${count === 1 ? 'operación espera' : 'operaciones esperan'} a ser aplicadas.`,
    operationMessage: (peer, name, command) => `${peer} envía ${name}: ${command}`,
    deliverable: timestamp => `Sello ${timestamp}.`,
    missingDependency: timestamp => `Sello ${timestamp}. Se apoya en algo que te falta.`,
    duplicate: 'Ya la tienes.',
    ackMessage: (peer, name) => `${peer} tiene ${name}`,
    compare: '¿cuál fue antes?',
    comparePair: (first, second) => `¿${first} o ${second} antes?`,
    noDependency: 'No depende de nada anterior.',
    dependsOn: (name, timestamp) => `Después de ${name}, sello ${timestamp}.`,
    blockedOn: name => `Después de ${name}, que aún no tienes.`,
    comparedEntry: (name, command, timestamp) => `${name}, ${command}: ${timestamp}`,
    tooFew: 'se conocen pocas operaciones',
    placed: (name, timestamp) => `${name}, sello ${timestamp}`,
    relation: (first, second, relation) =>
      relation === 'concurrent'
        ? `${first} y ${second} son concurrentes`
        : `${first} fue ${relation === 'before' ? 'antes' : 'después'} que ${second}`,
  },
  buttons: {
    timestampAndSend: 'Sellar y enviar',
    timestampField: 'Sello',
    newClock: clock => `reloj ${clock}`,
    apply: 'Aplicar',
    missingDependency: 'se apoya en lo que te falta',
    warnMissingDependency: name =>
      `${name} se apoya en operaciones que te faltan. Pulsa otra vez para aplicarla igualmente.`,
    acknowledge: 'Decir que la tienes',
    to: peer => `a ${peer}`,
    recordAck: 'Anotarlo',
    peerHasIt: peer => `${peer} la tiene`,
    changeInterval: 'Enviar otra vez cada',
    intervalField: 'Cada',
    currentInterval: seconds => `ahora ${seconds} s`,
    retransmit: 'Enviar otra vez',
    unacknowledged: count => `${count} no en todos`,
    answer: 'Responder',
    relationField: 'La primera fue',
    before: 'antes',
    after: 'después',
    concurrent: 'concurrente',
    first: name => `${name} antes`,
    neither: 'Ninguna',
    isBefore: (first, second) => `${first} antes que ${second}`,
    isAfter: (first, second) => `${first} después que ${second}`,
    areConcurrent: 'son concurrentes',
    tooFew: 'Aún pocas',
    needsTwoOrigins: 'hacen falta dos operaciones de dos nodos',
  },
  refusals: {
    'asks-which-first': () => 'Este cliente pregunta cuál fue antes.',
    'places-order': () => 'Este cliente hace un pedido.',
    'not-in-book': ({ name }) => `Se apoya en ${name}, que aún no está en tu libro.`,
    'in-book': () => 'Ya está en tu libro.',
    'too-few-operations': () => 'Hacen falta dos operaciones de dos nodos.',
  },
  progressUnit: 'operaciones',
  misconceptions: {
    'wall-clock': 'Mi reloj dice la hora. ¿Qué otra cosa sería un sello?',
    'no-max': 'Cuento mis propios sucesos. Lo que cuenten los demás es cosa suya.',
    'no-tick': 'Solo cuenta lo que hago yo. Recoger lo que hicieron otros no es un suceso.',
    'arrival-order': 'Lo que llega primero se hace primero.',
    'total-means-causal': 'El sello menor fue antes, así que causó el otro.',
  },
  rules: {
    apply: 'Aplica una operación cuando se haya aplicado todo en que se apoya: toma el máximo, y cuéntala.',
    ack: 'Cuando una operación llegue otra vez, di que la tienes.',
    note: 'Anota quién tiene cuáles de tus operaciones.',
    stamp: 'Sella lo que pide un cliente con el reloj y el vector siguientes, y envíalo a todos.',
    answer: 'Si preguntan cuál fue antes, compara los vectores.',
    repeat: time => `Envía otra vez lo que alguien no confirmó: cada ${time('repeatMs')}, o tan a menudo como pongas.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    spreading: 'Hasta estar en todos',
    settled: 'Hasta coincidir los libros',
    messages: 'Mensajes por operación',
    concurrent: 'Llamadas concurrentes',
  },
}
