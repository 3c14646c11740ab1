import { formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import { formatNames, parseNames } from '../../invariants/common/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DebriefText, LogicalClocksText } from './en.ts'
import type { Verb } from './state.ts'

const seconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms), 'exact', ',')
/** Formats the name of an event: `A3`, or `A3@B` for its application at B. */
const eventName = (name: Json | undefined): string => String(name).replace('@', ' en ')
const describeEvent = (v: { readonly [name: string]: Json }, which: 'first' | 'second'): string =>
  `«${eventName(v[which])}» en ${v[`${which}Node`]} (${seconds(v[`${which}Ms`])})`
const comparisons: { readonly [relation: string]: string } = { before: 'antes que', after: 'después que' }

const invariants: LogicalClocksText['invariants'] = {
  'clock-condition': {
    statement: 'Si un suceso ocurrió antes que otro, tiene el reloj de Lamport menor.',
    prevention: 'Suma 1 en cada suceso. Al recibir una marca de tiempo, toma primero el máximo de los dos relojes.',
    sentence: v =>
      `${describeEvent(v, 'first')} sucedió antes que ${describeEvent(v, 'second')}, pero sus relojes de Lamport son ${v['firstClock']} y ${v['secondClock']}.`,
  },
  'vector-exactness': {
    statement: 'Un vector está por debajo de otro justo cuando su suceso fue antes que el otro.',
    prevention: 'En cada suceso, toma el máximo de cada componente de tu vector y del recibido, y suma 1 a la tuya.',
    sentence(v) {
      if (v['happened'] === 'before')
        return `${describeEvent(v, 'first')} sucedió antes que ${describeEvent(v, 'second')}, pero su vector ${v['firstVector']} no está por debajo de ${v['secondVector']}.`
      const [low, high] = v['below'] === 'first' ? (['first', 'second'] as const) : (['second', 'first'] as const)
      return `Ninguno de ${describeEvent(v, 'first')} y ${describeEvent(v, 'second')} sucedió antes que el otro, pero el vector de «${eventName(v[low])}», ${v[`${low}Vector`]}, está por debajo del de «${eventName(v[high])}», ${v[`${high}Vector`]}.`
    },
  },
  'causal-delivery': {
    statement: 'Ninguna operación se aplica en un nodo antes que otra de su pasado causal.',
    prevention: 'Retén una operación hasta que hayas aplicado todas sus dependencias.',
    sentence: v =>
      `«${eventName(v['lacks'])}» (${seconds(v['knownMs'])}) fue antes de que ${v['maker']} hiciera «${eventName(v['operation'])}» (${seconds(v['madeMs'])}), y ${v['node']} aplicó «${eventName(v['operation'])}» a los ${seconds(v['atMs'])} sin haber aplicado «${eventName(v['lacks'])}».`,
  },
  'same-outcome': {
    statement: 'Los nodos que recibieron las mismas operaciones tienen el mismo estado.',
    prevention: 'Combina las operaciones de modo que no importe en qué orden llegan, ni cuántas veces.',
    sentence: v =>
      `${v['first']} a los ${seconds(v['firstMs'])} y ${v['second']} a los ${seconds(v['secondMs'])} tenían las mismas operaciones (${formatNames(parseNames(v['updates']), 'y', 'más') || 'ninguna'}), pero no el mismo estado.`,
  },
  'applied-everywhere': {
    statement: 'Todo nodo aplica cada operación en 60 s desde su creación o desde el final del último fallo.',
    prevention:
      'Retransmite cada operación hasta que todos la confirmen, o compara periódicamente tu registro con los demás.',
    sentence: v =>
      `${v['maker']} hizo «${eventName(v['operation'])}» a los ${seconds(v['madeMs'])}${v['healedMs'] === null ? '' : `, y el último fallo terminó a los ${seconds(v['healedMs'])}`}; ${seconds(v['withinMs'])} después ${v['node']} no la había aplicado.`,
  },
  'right-answer': {
    statement:
      'El cliente que pregunta por el orden de dos operaciones recibe la respuesta correcta: antes, después o concurrentes.',
    prevention:
      'Compara los relojes vectoriales. Un reloj de Lamport menor no significa que un suceso ocurriera antes que otro.',
    sentence: v =>
      `${v['node']} respondió que ${v['answer'] === 'concurrent' ? `${v['first']} y ${v['second']} eran concurrentes` : `${v['first']} sucedió ${comparisons[String(v['answer'])]} ${v['second']}`}. En realidad ${v['truth'] === 'concurrent' ? 'ninguna sucedió antes que la otra' : `${v['first']} sucedió ${comparisons[String(v['truth'])]} ${v['second']}`}.`,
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
      case 'create-operation':
        return `${node} marca una operación con el reloj ${action.timestamp[0]} y la envía a todos.`
      case 'apply':
        return `${node} aplica una operación; su reloj es ahora ${action.timestamp[0]}.`
      case 'ack':
        return `${node} confirma una operación duplicada.`
      case 'record-ack':
        return `${node} anota una confirmación.`
      case 'retransmit':
        return `${node} retransmite sus operaciones sin confirmar.`
      case 'set-retransmit-interval':
        return `${node} retransmitirá cada ${formatSeconds(action.retransmitIntervalMs, 'whole')} s.`
      case 'answer':
        return `${node} responde: ${relations[action.relation]}.`
      case 'answer-no-pair':
        return `${node} responde que conoce pocas operaciones.`
    }
  },
  sent: (from, to, message) =>
    message.kind === 'operation'
      ? `${from} envía a ${to} la operación ${message.entry.id}: ${verbs[message.entry.verb]} el pedido ${message.entry.order}.`
      : `${from} envía a ${to} la confirmación de ${message.id}.`,
  delivered: (to, from, message) =>
    message.kind === 'operation'
      ? `${message.entry.id} llega a ${to} desde ${from}: ${verbs[message.entry.verb]} el pedido ${message.entry.order}.`
      : `${to} recibe de ${from} la confirmación de ${message.id}.`,
  timerFired: (node, timer) =>
    timer === 'retransmit'
      ? `Vence el temporizador de retransmisión de ${node}.`
      : `${node} revisa sus mensajes y peticiones en espera.`,
}

const operations = (count: number): string => `${count} ${count === 1 ? 'operación' : 'operaciones'}`

const debrief: DebriefText = {
  bets: {
    noYes: ['No', 'Sí'],
    held: node => `Retienes una operación de ${node}. ¿Estará en tu registro dentro de 10 s?`,
    more: count => `Operaciones en tu registro: ${count}. ¿Tiene más algún registro?`,
    spread: 'No todos han confirmado tu última operación. ¿Está en todos los registros?',
  },
  decision: {
    create: clock => `Marcaste una operación con el reloj ${clock}.`,
    apply: (name, clock) => `Aplicaste ${name} con el reloj ${clock}.`,
    before: (first, second) => `Dijiste que ${first} sucedió antes que ${second}.`,
    concurrent: (first, second) => `Dijiste que ${first} y ${second} eran concurrentes.`,
  },
  believed: {
    logLength: count => `Conocías ${operations(count)}.`,
  },
  actual: {
    applied: 'Estaba en tu registro.',
    notApplied: 'Aún no estaba en tu registro.',
    longestLog: count => `El registro más largo tenía ${count}.`,
    replicas: (count, nodes) => `Estaba en ${count} de ${nodes} registros.`,
    total: count => `Había ${count}.`,
    concurrentWith: count =>
      count === 0 ? 'Conocías todas las operaciones.' : `Era concurrente con ${operations(count)} que no tenías.`,
    correctTimestamp: timestamp => `La regla da ${timestamp}.`,
    missingDependency: 'Debía esperar a una operación que te faltaba.',
    deliverable: 'Habías aplicado todas sus dependencias.',
    happenedBefore: (node, first, second) => `${node} sabía de ${first} cuando hizo ${second}.`,
    concurrent: (first, second) => `Ninguna sabía de la otra, con relojes ${first} y ${second}.`,
    peerAhead: count => (count === 0 ? 'No tenía nada nuevo para ti.' : `Tenía ${operations(count)} que tú no tenías.`),
  },
  botLog: {
    apply: (current, received, next) =>
      `Mi reloj marca ${current}. Un mensaje trae ${received}. Pongo mi reloj en ${next}.`,
    applyEarly: name => `${name} depende de algo que me falta. La aplico.`,
    before: (first, second) => `Respondo: ${first} sucedió antes que ${second}.`,
    concurrent: (first, second) => `Respondo: ${first} y ${second} son concurrentes.`,
  },
}

export const spanish: LogicalClocksText = {
  title: '¿Qué suceso fue antes?',
  lesson: {
    brief:
      'Vuestros nodos replican un libro de pedidos: un registro de operaciones que crean, pagan, envían o anulan pedidos. Las operaciones llegan de clientes y de otros nodos, en cualquier orden. Vuestros relojes físicos no coinciden, así que marcad cada suceso con un reloj lógico. Nunca apliquéis una operación antes que sus dependencias.',
    ruleCard: {
      title: 'Reglas de los relojes lógicos',
      rules: [
        {
          strong: 'Suma 1 a tu reloj en cada suceso:',
          rest: 'al marcar una operación nueva y al aplicar una. Retenerla no es un suceso.',
        },
        { strong: 'Al recibir una marca de tiempo,', rest: 'toma el máximo de su reloj y el tuyo, y suma 1.' },
        {
          strong: 'El reloj vectorial',
          rest: 'cuenta los sucesos que conoces de cada nodo. Toma el máximo de cada componente, y suma 1 a la tuya.',
        },
        { strong: 'Retén', rest: 'una operación hasta que hayas aplicado todas sus dependencias.' },
        { strong: 'Retransmite', rest: 'cada operación hasta que todos la confirmen. Los mensajes se pierden.' },
        {
          strong: 'Un reloj de Lamport menor no prueba «sucedió antes».',
          rest: 'Compara los vectores: si ninguno está por debajo del otro, los sucesos son concurrentes.',
        },
      ],
    },
    runbook: [
      {
        atMs: 0,
        cue: 'Señala que todos los relojes físicos difieren. Pregunta qué hora debería ordenar el registro.',
        question:
          'Dos nodos marcan cada uno una operación en el mismo momento, y ninguno conoce la del otro. ¿Cuál sucedió antes?',
        answers: ['El nodo menor', 'El reloj adelantado', 'Ninguno', 'No se puede saber'],
      },
      {
        atMs: 55_000,
        cue: 'Haz que se pierdan y se reordenen mensajes. Pregunta quién retiene una operación, y qué dependencia le falta.',
        faultType: 'loss',
      },
      {
        atMs: 135_000,
        cue: 'Divide el clúster con una partición. Los dos lados siguen, porque los relojes lógicos no necesitan coordinación.',
        faultType: 'partition',
        question: '¿Cómo serán los registros de los dos lados cuando termine la partición?',
        answers: ['Iguales', 'Como el del lado mayor', 'Como el último', 'Seguirán distintos'],
      },
      { atMs: 185_000, cue: 'La partición ha terminado. Deja que los nodos retransmitan, y compara sus registros.' },
      { atMs: 250_000, cue: 'Pide dos operaciones concurrentes con relojes de Lamport distintos.' },
    ],
    questions: [
      {
        question:
          'Busca dos operaciones en las que la de reloj de Lamport menor no sucedió antes que la otra. ¿Cómo se sabe?',
        facts: 'right-answer',
        answers: [
          'Por sus relojes vectoriales',
          'Por sus relojes de Lamport',
          'Por el reloj físico',
          'Nadie podía saberlo',
        ],
      },
      {
        question: '¿Dónde se paró o retrocedió un reloj de Lamport? ¿Qué suceso se contó mal?',
        facts: 'clock-condition',
        answers: ['Marcar una operación nueva', 'Aplicar una operación recibida', 'Ningún reloj lo hizo'],
      },
      {
        question: '¿Qué operación se retuvo, y a qué esperaba?',
        facts: 'causal-delivery',
        answers: ['A una operación de la que depende', 'A una confirmación', 'A un reloj menor', 'No se retuvo nada'],
      },
      {
        question: 'Tras el último fallo, ¿cuánto tardaron los registros en converger?',
        facts: 'settled',
        answers: ['Menos de 10 s', 'Menos de un minuto', 'Más', 'Nunca convergieron'],
      },
    ],
    glossary: {
      'sucedió antes':
        'Un suceso precede a otro si pudo influir en él: ocurrió antes en el mismo nodo, o los une una cadena de mensajes.',
      concurrentes: 'Dos sucesos son concurrentes si ninguno sucedió antes que el otro.',
      suceso: 'Un paso en un nodo: marcar una operación nueva, o aplicar una recibida.',
      'reloj físico': 'El reloj que da la hora en un nodo. Los relojes físicos de nodos distintos no coinciden.',
      'reloj lógico':
        'Un contador que ordena sucesos sin medir el tiempo. Los relojes de Lamport y los vectoriales son relojes lógicos.',
      'reloj de Lamport': 'Un contador que crece en cada suceso, y salta cuando un mensaje trae un valor mayor.',
      'reloj vectorial':
        'Un contador por nodo: cuántos de sus sucesos se conocen aquí. Un vector está por debajo de otro si difieren y ninguna de sus componentes es mayor.',
      'marca de tiempo': 'El reloj de Lamport y el reloj vectorial de un suceso, escritos como 7 [0 4 3].',
      registro:
        'Las operaciones que un nodo ha aplicado, ordenadas por reloj de Lamport. Determina el estado de cada pedido.',
      aplicar: 'Añadir una operación a tu registro.',
      dependencia: 'Una operación que sucedió antes que otra, y que por eso debe aplicarse primero.',
      retener: 'Dejar una operación en tu bandeja hasta haber aplicado sus dependencias.',
      'orden causal': 'Un orden en el que cada operación va después de sus dependencias.',
      confirmación: 'Un mensaje que indica que una operación se ha aplicado.',
      retransmitir: 'Enviar un mensaje otra vez porque no ha llegado su confirmación.',
      'retraso de replicación': 'El tiempo desde que se crea una operación hasta que todos los nodos la han aplicado.',
      converger: 'Los nodos han convergido cuando sus registros tienen las mismas operaciones.',
    },
  },
  view: {
    emptyLog: 'un registro vacío',
    logLength: count => `${count} en su registro`,
    verbs,
    command: (verb, order) => `${verb} el pedido ${order}`,
    shortCommand: (verb, order) => `${verb} ${order}`,
    statuses: { none: 'nada', open: 'abierto', paid: 'pagado', shipped: 'enviado', cancelled: 'anulado' },
    statePanel: { clock: 'Reloj de Lamport', order: order => `Pedido ${order}`, outbox: 'Sin confirmar' },
    vector: 'Tu reloj vectorial',
    log: {
      title: 'Tu registro, lo último primero',
      name: 'Nombre',
      operation: 'Operación',
      timestamp: 'Marca de tiempo',
      empty: 'Todavía nada.',
    },
    mayLack: count => `quizá le faltan ${count}`,
    retransmit: 'retransmitir',
    heldBack: count => `Retienes ${count} ${count === 1 ? 'operación' : 'operaciones'}: falta una dependencia.`,
    readyToApply: count => `${count} ${count === 1 ? 'operación espera' : 'operaciones esperan'} a ser aplicadas.`,
    operationMessage: (peer, name, command) => `${peer} envía ${name}: ${command}`,
    deliverable: timestamp => `Marca de tiempo ${timestamp}.`,
    missingDependency: timestamp => `Marca de tiempo ${timestamp}. Falta una dependencia.`,
    duplicate: 'Ya la tienes.',
    ackMessage: (peer, name) => `${peer} tiene ${name}`,
    compare: '¿cuál fue antes?',
    comparePair: (first, second) => `¿${first} o ${second} antes?`,
    noDependency: 'No tiene dependencias.',
    dependsOn: (name, timestamp) => `Después de ${name}, marca de tiempo ${timestamp}.`,
    blockedOn: name => `Después de ${name}, que aún no tienes.`,
    comparedEntry: (name, command, timestamp) => `${name}, ${command}: ${timestamp}`,
    tooFew: 'se conocen pocas operaciones',
    placed: (name, timestamp) => `${name}, marca de tiempo ${timestamp}`,
    relation: (first, second, relation) =>
      relation === 'concurrent'
        ? `${first} y ${second} son concurrentes`
        : `${first} fue ${relation === 'before' ? 'antes' : 'después'} que ${second}`,
  },
  buttons: {
    timestampAndSend: 'Marcar y enviar',
    timestampField: 'Marca de tiempo',
    newClock: clock => `reloj ${clock}`,
    apply: 'Aplicar',
    missingDependency: 'falta una dependencia',
    warnMissingDependency: name =>
      `${name} depende de operaciones que te faltan. Pulsa otra vez para aplicarla igualmente.`,
    acknowledge: 'Confirmar',
    to: peer => `a ${peer}`,
    recordAck: 'Anotar confirmación',
    peerHasIt: peer => `${peer} la tiene`,
    changeInterval: 'Retransmitir cada',
    intervalField: 'Cada',
    currentInterval: seconds => `ahora ${seconds} s`,
    retransmit: 'Retransmitir',
    unacknowledged: count => `${count} sin confirmar`,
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
    'not-a-place-request': () => 'Este cliente pregunta cuál fue antes.',
    'not-a-compare-request': () => 'Este cliente hace un pedido.',
    'missing-dependency': ({ id }) => `Depende de ${id}, que aún no está en tu registro.`,
    'already-applied': () => 'Ya está en tu registro.',
    'no-pair': () => 'Hacen falta dos operaciones de dos nodos.',
  },
  progressUnit: 'operaciones',
  misconceptions: {
    'wall-clock': 'Mi reloj dice la hora. ¿Qué otra cosa sería una marca de tiempo?',
    'no-max': 'Cuento mis propios sucesos. Los relojes de otros nodos no afectan al mío.',
    'no-tick': 'Solo mis operaciones son sucesos. Aplicar una recibida no suma nada a mi reloj.',
    'arrival-order': 'Aplico las operaciones en el orden en que llegan.',
    'total-means-causal': 'La operación con el reloj de Lamport menor sucedió antes que la otra.',
  },
  rules: {
    apply:
      'Aplica una operación cuando hayas aplicado sus dependencias. Toma el máximo de las dos marcas de tiempo, y suma 1.',
    ack: 'Cuando recibas una operación duplicada, confírmala otra vez.',
    'record-ack': 'Anota qué nodos han confirmado cada una de tus operaciones.',
    'create-operation': 'Da a cada operación nueva la siguiente marca de tiempo, y envíala a todos.',
    answer: 'Cuando un cliente pregunte qué operación fue antes, compara los relojes vectoriales.',
    retransmit: time =>
      `Retransmite las operaciones sin confirmar cada ${time('retransmitIntervalMs')}, o con el intervalo que elijas.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    spreading: 'Retraso de replicación',
    settled: 'Tiempo hasta converger',
    messages: 'Mensajes por operación',
    concurrent: 'Respuestas «concurrentes»',
  },
}
