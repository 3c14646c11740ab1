import { formatClock, formatSeconds } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DebriefText, LogicalClocksText } from './en.ts'
import { spanish as play, verbs } from './play/es.ts'

/** Describes an event: `A3` is the creation of the operation A3, and `A3@B` its application at B. */
function describeEvent(v: { readonly [name: string]: Json }, which: 'first' | 'second'): string {
  const [id, appliedAt] = String(v[which]).split('@')
  return `${appliedAt === undefined ? 'creación' : 'aplicación'} de ${id} en ${v[`${which}Node`]}`
}

const comparisons: { readonly [relation: string]: string } = { before: 'antes que', after: 'después que' }

const invariants: LogicalClocksText['invariants'] = {
  'clock-condition': {
    name: 'Condición de reloj',
    statement: 'Si un suceso ocurrió antes que otro, tiene el reloj de Lamport menor.',
    prevention: 'Suma 1 en cada suceso. Al aplicar una operación, toma primero el máximo de los dos relojes.',
    sentence: v =>
      `La ${describeEvent(v, 'first')} sucedió antes que la ${describeEvent(v, 'second')}, pero sus relojes de Lamport son ${v['firstClock']} y ${v['secondClock']}.`,
  },
  'vector-exactness': {
    name: 'Condición de reloj fuerte',
    statement: 'Un vector está por debajo de otro justo cuando su suceso fue antes que el otro.',
    prevention: 'En cada suceso, toma el máximo de cada componente de tu vector y del recibido, y suma 1 a la tuya.',
    sentence: v =>
      v['happened'] === 'before'
        ? `La ${describeEvent(v, 'first')} sucedió antes que la ${describeEvent(v, 'second')}, pero el vector ${v['firstVector']} no está por debajo de ${v['secondVector']}.`
        : `La ${describeEvent(v, 'first')} y la ${describeEvent(v, 'second')} fueron concurrentes, pero el vector ${v['firstVector']} está por ${v['below'] === 'first' ? 'debajo' : 'encima'} de ${v['secondVector']}.`,
  },
  'causal-delivery': {
    name: 'Entrega causal',
    statement: 'Ninguna operación se aplica en un nodo antes que otra de su pasado causal.',
    prevention: 'Retén una operación hasta que hayas aplicado todas sus dependencias.',
    sentence: v =>
      `El registro de ${v['node']} tenía ${v['operation']} pero no ${v['lacks']}, de la que ${v['operation']} depende.`,
  },
  'same-outcome': {
    name: 'Convergencia',
    statement: 'Los nodos que recibieron las mismas operaciones tienen el mismo estado.',
    prevention: 'Combina las operaciones de modo que no importe en qué orden llegan, ni cuántas veces.',
    sentence: v =>
      `${v['first']} y ${v['second']} habían aplicado las mismas operaciones, pero sus libros de pedidos eran distintos.`,
  },
  'applied-everywhere': {
    name: 'Entrega eventual',
    statement: 'Todo nodo aplica cada operación en 60 s desde su creación o desde el final del último fallo.',
    prevention:
      'Retransmite cada operación hasta que todos la confirmen, o compara periódicamente tu registro con los demás.',
    sentence: v =>
      `${v['maker']} creó ${v['operation']} en el minuto ${formatClock(Number(v['madeMs']), 'm:ss')}, pero ${v['node']} no la había aplicado ${formatSeconds(Number(v['withinMs']))} s después${v['healedMs'] === null ? '' : ' de terminar el último fallo'}.`,
  },
  'right-answer': {
    name: 'Orden causal correcto',
    statement:
      'El cliente que pregunta por el orden de dos operaciones recibe la respuesta correcta: antes, después o concurrentes.',
    prevention:
      'Compara los relojes vectoriales. Un reloj de Lamport menor no significa que un suceso ocurriera antes que otro.',
    sentence: v =>
      `${v['node']} dijo a un cliente que ${v['answer'] === 'concurrent' ? `${v['first']} y ${v['second']} eran concurrentes` : `${v['first']} sucedió ${comparisons[String(v['answer'])]} ${v['second']}`}. En realidad ${v['truth'] === 'concurrent' ? 'ninguna sucedió antes que la otra' : `${v['first']} sucedió ${comparisons[String(v['truth'])]} ${v['second']}`}.`,
  },
}

const relations = { before: 'antes', after: 'después', concurrent: 'concurrentes' } as const

const wrongMove: LogicalClocksText['wrongMove'] = (node, kind, mistake) => {
  const verb = kind === 'apply' ? 'aplicó' : 'creó'
  switch (mistake.code) {
    case 'wrong-clock':
      return `${node} ${verb} ${mistake.id} con el reloj de Lamport ${mistake.clock} en vez de ${mistake.correct}, que es 1 más que el mayor reloj que conocía.`
    case 'wrong-vector':
      return `${node} ${verb} ${mistake.id} con el vector [${mistake.vector.join(' ')}], pero los sucesos que conocía dan [${mistake.correct.join(' ')}].`
    case 'missing-dependency':
      return `${node} aplicó ${mistake.id}, aunque no tenía ${mistake.missing} de las operaciones de las que ${mistake.id} depende.`
    case 'wrong-answer': {
      const { first, second, answer, vectors } = mistake
      return `${node} respondió que ${answer === 'concurrent' ? `${first} y ${second} eran concurrentes` : `${first} sucedió ${comparisons[answer]} ${second}`}, aunque sus vectores eran ${vectors.map(vector => `[${vector.join(' ')}]`).join(' y ')}.`
    }
  }
}

const evidence: LogicalClocksText['evidence'] = {
  creates: (node, id, timestamp) => `${node} crea ${id} con la marca de tiempo ${timestamp}.`,
  applies: (node, id, timestamp) => `${node} aplica ${id} con la marca de tiempo ${timestamp}.`,
  stored: (node, count, lastId) =>
    lastId === null
      ? `El registro en disco de ${node} está vacío.`
      : `El registro en disco de ${node} tiene ${operations(count)} y termina con ${lastId}.`,
}

const facts: LogicalClocksText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'create-operation':
        return `${node} crea una operación.`
      case 'apply':
        return `${node} aplica una operación.`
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
  actual: {
    applied: 'Estaba en tu registro.',
    notApplied: 'Aún no estaba en tu registro.',
    longestLog: count => `El registro más largo tenía ${count}.`,
    replicas: (count, nodes) => `Estaba en ${count} de ${nodes} registros.`,
    concurrent: (first, second) => `Ninguna sabía de la otra, con relojes ${first} y ${second}.`,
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
      'Varios ordenadores comparten una lista de sucesos, como «pagar pedido 2». Cada suceso lleva un vector: cuántos sucesos de cada ordenador se conocían. Compara vectores para saber cuál fue antes. Entrega (anota) un suceso solo tras sus causas.',
    ruleCard: {
      title: 'Reglas de los relojes lógicos',
      rules: [
        {
          strong: 'Suma 1 a tu reloj en cada suceso:',
          rest: 'al crear una operación y al entregar (aplicar) una. Retenerla no es un suceso.',
        },
        { strong: 'Al entregar una operación,', rest: 'toma el máximo de su reloj y el tuyo, y suma 1.' },
        {
          strong: 'El reloj vectorial',
          rest: 'cuenta los sucesos que conoces de cada nodo. Toma el máximo de cada componente, y suma 1 a la tuya.',
        },
        { strong: 'Retén', rest: 'una operación hasta que hayas entregado todas sus dependencias.' },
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
        answers: ['La del nodo menor', 'La del nodo mayor', 'Ninguna', 'Cada una antes que la otra'],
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
        answers: [
          'Iguales, con todas las operaciones',
          'Iguales, sin las de un lado',
          'Con todas, en distinto orden',
          'Cada uno solo con las suyas',
        ],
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
        question: '¿Dónde dejó de crecer por primera vez un reloj de Lamport? ¿Qué suceso se contó mal?',
        facts: 'clock-condition',
        answers: ['Marcar una operación nueva', 'Aplicar una operación recibida', 'Ningún reloj lo hizo'],
      },
      {
        question: '¿Qué operación se retuvo primero, y a qué esperaba?',
        facts: 'causal-delivery',
        answers: [
          'A una operación de la que depende',
          'A una confirmación',
          'A un tiempo de espera',
          'No se retuvo nada',
        ],
      },
      {
        question: 'Tras el último fallo, ¿cuánto tardaron los registros en converger?',
        facts: 'settled',
        answers: ['Menos de 10 s', 'De 10 s a un minuto', 'Más de un minuto', 'Nunca convergieron'],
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
      entregar: 'Aplicar una operación que ha llegado de otro nodo.',
      dependencia: 'Una operación que sucedió antes que otra, y que por eso debe aplicarse primero.',
      retener: 'Dejar una operación en tu bandeja hasta haber aplicado sus dependencias.',
      'orden causal': 'Un orden en el que cada operación va después de sus dependencias.',
      'consistencia causal':
        'La garantía para los clientes: cada nodo aplica las operaciones en orden causal, e informa bien de ese orden. Es más débil que la linealizabilidad.',
      confirmación: 'Un mensaje que indica que una operación se ha aplicado.',
      retransmitir: 'Enviar un mensaje otra vez porque no ha llegado su confirmación.',
      'retraso de replicación': 'El tiempo desde que se crea una operación hasta que todos los nodos la han aplicado.',
      converger: 'Los nodos han convergido cuando sus registros tienen las mismas operaciones.',
    },
  },
  view: {
    logLength: count => `${count} en su registro`,
    verbs,
    command: (verb, order) => `${verb} el pedido ${order}`,
    statuses: { none: 'nada', open: 'abierto', paid: 'pagado', shipped: 'enviado', cancelled: 'anulado' },
    statePanel: { clock: 'Reloj de Lamport', order: order => `Pedido ${order}`, outbox: 'Sin confirmar' },
    mayLack: count => `quizá le faltan ${count}`,
    operationMessage: (peer, name, command) => `${peer} envía ${name}: ${command}`,
    ackMessage: (peer, name) => `${peer} tiene ${name}`,
    compare: '¿cuál fue antes?',
    comparePair: (first, second) => `¿${first} o ${second} antes?`,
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
    apply: 'Entregar',
    warnMissingDependency: name =>
      `${name} depende de operaciones que te faltan. Pulsa otra vez para entregarla igualmente.`,
    acknowledge: 'Confirmar',
    recordAck: 'Anotar confirmación',
    changeInterval: 'Retransmitir cada',
    intervalField: 'Cada',
    retransmit: 'Retransmitir',
    answer: 'Responder',
    relationField: 'La primera fue',
    before: 'antes',
    after: 'después',
    concurrent: 'concurrente',
    tooFew: 'Aún pocas',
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
      'Aplica una operación cuando hayas aplicado sus dependencias. Toma el máximo de las dos marcas de tiempo, componente a componente. Luego suma 1 al reloj de Lamport y a tu componente.',
    'deliver-held': 'Entrega una operación retenida cuando hayas aplicado sus dependencias.',
    ack: 'Cuando recibas una operación duplicada, confírmala otra vez.',
    'record-ack': 'Anota qué nodos han confirmado cada una de tus operaciones.',
    'create-operation': 'Suma 1 a tu reloj de Lamport y a tu componente. Luego envía la operación a todos.',
    answer: 'Cuando un cliente pregunte qué operación fue antes, compara los relojes vectoriales.',
    'answer-no-pair': 'Para comparar hacen falta operaciones de dos nodos. Si no las tienes, dilo.',
    retransmit: time =>
      `Retransmite las operaciones sin confirmar cada ${time('retransmitIntervalMs')}, o con el intervalo que elijas.`,
  },
  messageLabels: { operation: 'operación', ack: 'confirmación' },
  invariants,
  facts,
  evidence,
  wrongMove,
  debrief,
  play,
  metrics: {
    spreading: 'Retraso de replicación',
    settled: 'Tiempo hasta converger',
    messages: 'Mensajes por operación',
    concurrent: 'Respuestas «concurrentes»',
  },
}
