import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import { parseNames } from '../../invariants/common/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import { linearizableInSpanish, votingInvariantsInSpanish } from '../kit/invariants-es.ts'
import type { ReplicatedLogText } from './en.ts'
import { asCommand } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { spanish as play } from './play/es.ts'
import { spanish as positions } from './positions/es.ts'
import { lastNewIndex } from './protocol.ts'
import type { Command, EntryId, Message } from './state.ts'

const formatRange = (first: number, last: number): string =>
  first === last ? `la entrada ${first}` : `las entradas ${first} a ${last}`

const formatEntryCount = (length: number): string => `${length} ${length === 1 ? 'entrada' : 'entradas'}`

/** Describes a log by its last entry, which is what voters compare. */
const formatLog = ({ index, term }: EntryId): string =>
  index === 0 ? 'vacío' : `${formatEntryCount(index)}, último mandato ${term}`

const formatCommand = (command: Command): string =>
  command === null
    ? 'un no-op'
    : command.kind === 'write'
      ? `pon ${command.key}=${command.value}`
      : `lee ${command.key}`

const lesson: Lesson = {
  brief:
    'Todos los nodos deben guardar la misma lista de comandos: el registro. Uno lidera, y los demás copian sus entradas. Cuando la mayoría tiene una entrada, el líder la hace permanente: la confirma. Nunca pierdas una entrada confirmada.',
  ruleCard: {
    title: 'Reglas del registro',
    rules: [
      { strong: 'Rechaza o niega', rest: 'todo mensaje de un mandato menor que el tuyo.' },
      { strong: 'Acepta entradas', rest: 'si tienes la anterior, con el mismo mandato. Si no, rechaza.' },
      { strong: 'Trunca si hay conflicto, y solo entonces:', rest: 'mismo índice, distinto mandato.' },
      {
        strong: 'Un voto por mandato:',
        rest: 'a un registro no menos actual: compara el último mandato, luego la longitud.',
      },
      { strong: 'Confirma', rest: 'una entrada de tu mandato cuando esté en una mayoría (un quórum).' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Los registros están vacíos. El primer líder añade un no-op y, después, una entrada por petición.',
    },
    {
      atMs: 28_000,
      cue: 'Descarta algunos mensajes del líder.',
      faultType: 'loss',
      question: 'Tu registro acaba en la entrada 3, y llega la 5. ¿Qué haces?',
      answers: ['La acepto como entrada 4', 'La acepto y dejo un hueco', 'La rechazo', 'Inicio una elección'],
    },
    {
      atMs: 64_000,
      cue: 'Crea una partición que deje al líder en minoría. Seguirá añadiendo entradas.',
      faultType: 'partition',
      question: 'El otro lado elige un líder. ¿Qué pasa con las entradas nuevas del antiguo?',
      answers: ['Se mezclan', 'Se truncan', 'Se confirman más tarde', 'Pasan al final'],
    },
    {
      atMs: 118_000,
      cue: 'La partición ha terminado. Mirad los registros de la minoría: ¿qué nodos pierden entradas?',
    },
    {
      atMs: 140_000,
      cue: 'Reordena los mensajes. Un AppendEntries retrasado no debe acortar un registro: el líder ya contó el resto.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Aísla a un seguidor. Volverá con un mandato alto y un registro corto.',
      faultType: 'partition',
      question:
        'El nodo que vuelve pide tu voto en un mandato nuevo, en el que no has votado. ¿De qué depende que se lo concedas?',
      answers: [
        'De nada: gana el mandato más alto',
        'De su última entrada',
        'Solo de la longitud de su registro',
        'De cuánto tiempo faltó',
      ],
    },
    {
      atMs: 234_000,
      cue: 'Provoca un corte de energía en todos los nodos.',
      faultType: 'power-cut',
      question: 'Todos los nodos olvidan su índice de confirmación. ¿Se pierde alguna entrada confirmada?',
      answers: ['Sí, todas', 'Solo la última', 'No, el próximo líder las tiene'],
    },
  ],
  questions: [
    {
      question: 'En esta ronda se truncaron entradas. Si todos siguieron Raft, ¿qué se había dicho a sus clientes?',
      facts: 'cut-off',
      answers: ['Que la petición tuvo éxito', 'Que la petición falló', 'Todavía nada'],
    },
    {
      question:
        'Un registro tiene 9 entradas y último mandato 3. Otro tiene 8 y último mandato 4. ¿Cuál está más actualizado?',
      facts: 'leader-completeness',
      answers: ['El de 9 entradas', 'El del último mandato 4', 'Ninguno'],
    },
    {
      question: 'Eres el líder del mandato 4. Una mayoría tiene una entrada del mandato 2. ¿Cuándo se confirma?',
      facts: 'no-lost-commit',
      answers: ['Ahora', 'Con una posterior del mandato 4', 'Cuando lo diga el líder del 2', 'Nunca'],
    },
    {
      question: 'Una lectura no cambia nada. ¿Por qué pasó por el registro?',
      facts: 'linearizable',
      answers: [
        'Para contar las lecturas',
        'Puede haber ya otro líder',
        'Para ir más rápido',
        'Los seguidores la necesitan',
      ],
    },
  ],
  glossary: {
    registro: 'Una lista ordenada de comandos (log). Los nodos que aplican el mismo registro llegan al mismo estado.',
    entrada: 'Un comando del registro, con el mandato del líder que lo añadió.',
    índice: 'La posición de una entrada en el registro, a partir de 1.',
    mandato: 'Un periodo numerado (term) que empieza con una elección y tiene como mucho un líder.',
    líder: 'El nodo que ganó la elección de un mandato. Añade las peticiones y las replica en los seguidores.',
    seguidor: 'Un nodo que acepta entradas del líder y vota en las elecciones.',
    candidato: 'Un nodo que ha iniciado una elección y está pidiendo votos.',
    mayoría: 'Más de la mitad de los nodos. Dos mayorías siempre tienen un nodo en común.',
    RequestVote: 'La petición de voto de un candidato. Lleva el índice y el mandato de su última entrada.',
    AppendEntries:
      'El mensaje del líder con entradas nuevas, el índice y el mandato de la anterior, y su índice de confirmación.',
    latido: 'Un AppendEntries sin entradas. Indica a un seguidor que el líder sigue vivo.',
    'tiempo de espera': 'Cuánto espera un nodo sin noticias de un líder antes de iniciar una elección.',
    réplica: 'La copia de una entrada o del registro que tiene un nodo.',
    persistir: 'Escribir en disco, para que los datos sobrevivan a un corte de energía.',
    truncar: 'Borrar una entrada y todas las posteriores. Un seguidor lo hace si está en conflicto con la del líder.',
    confirmada: 'Permanente: todo líder posterior tendrá esta entrada.',
    'índice de confirmación': 'El índice más alto que un nodo sabe que está confirmado (commit index).',
    'máquina de estados':
      'El estado al que se aplican, en orden, los comandos confirmados. Aquí son los valores de x e y.',
    'comprobación de consistencia': 'Un seguidor acepta entradas solo si tiene la anterior, con el mismo mandato.',
    'no-op': 'La entrada vacía que añade un líder nuevo. Al confirmarla se confirman también todas las anteriores.',
    nextIndex: 'El índice de la próxima entrada que el líder enviará a un seguidor. Un rechazo lo reduce.',
    matchIndex: 'El índice más alto que el líder sabe que tiene un seguidor. El líder los cuenta para confirmar.',
    linealizable:
      'Lo que aquí se asegura a los clientes: cada petición parece surtir efecto en un instante entre su inicio y su respuesta.',
    ReadIndex:
      'Una lectura sin entrada: el líder comprueba con una mayoría que aún lidera. También sirve una concesión, pero depende de los relojes (Raft, sección 8).',
    Raft: 'Un algoritmo de consenso en el que un líder elegido replica su registro en los demás nodos.',
  },
}

const roles = { follower: 'seguidor', candidate: 'candidato', leader: 'líder' }

const view: ReplicatedLogText['view'] = {
  peerRole: {
    leader: term => `líder en ${term}`,
    candidate: term => `candidato en ${term}`,
    follower: term => `en el mandato ${term}`,
  },
  badge: (role, length) => `${roles[role]}, ${formatEntryCount(length)}`,
  statePanel: { term: 'Mandato', entries: 'Entradas', commitIndex: 'Confirmadas' },
  requestVote: (node, term) => `${node} pide tu voto en el mandato ${term}`,
  voteGranted: node => `${node} vota por ti`,
  voteDenied: node => `${node} te niega su voto`,
  heartbeat: node => `${node} envía un latido`,
  appendEntries: (node, first, last, term) => `${node} envía ${formatRange(first, last)} del mandato ${term}`,
  appendAccepted: (node, matchIndex) => `${node} tiene tu registro hasta la entrada ${matchIndex}`,
  appendRejected: (node, index, term) => `${node}, en el mandato ${term}, rechaza las entradas tras la ${index}`,
  command: formatCommand,
  reply: ({ operation, value, index }) =>
    `${formatCommand(operation)}: ${operation.kind === 'write' ? 'hecho' : (value ?? 0)}, ${index === null ? 'sin entrada' : `entrada ${index}`}`,
}

const buttons: ReplicatedLogText['buttons'] = {
  grant: 'Conceder',
  deny: 'Negar',
  warnStaleTerm: term => `El mandato ${term} ha acabado. Pulsa otra vez para hacerlo igualmente.`,
  warnSecondVote: (node, term) => `Votaste por ${node} en el mandato ${term}. Pulsa otra vez para votar dos veces.`,
  startElection: 'Presentarse',
  warnLeaderAlive: node => `Oíste a ${node} hace poco. Pulsa otra vez para presentarte igualmente.`,
  requestAgain: 'Pedir otra vez',
  setTiming: 'Ajustar temporizadores',
  timeoutField: 'Tiempo de espera mínimo',
  heartbeatField: 'Intervalo de latidos',
  timingTradeoff: { timeoutMinMs: 'menos: más elecciones', heartbeatIntervalMs: 'menos: más mensajes' },
  accept: 'Aceptar',
  reject: 'Rechazar',
  truncate: 'Truncar y aceptar',
  warnNoPrevEntry: ({ index, term }) =>
    `No tienes la entrada ${index} del mandato ${term}. Pulsa otra vez para aceptar.`,
  warnConflict: index => `Tu entrada ${index} está en conflicto. Pulsa otra vez para conservarla y aceptar.`,
  lead: 'Liderar',
  warnNoMajority: (votes, majority) => `Tienes ${votes} de ${majority} votos. Pulsa otra vez para liderar igualmente.`,
  append: 'Añadir',
  heartbeat: 'Enviar latido',
  catchUp: 'Enviar lo que falta',
  indexField: 'Entrada',
  commit: 'Confirmar',
  warnTooFewReplicas: (index, replicas, nodes) =>
    `La entrada ${index} solo consta en ${replicas} de ${nodes}. Pulsa otra vez para confirmar.`,
  apply: 'Aplicar',
  reply: 'Responder',
  warnNotApplied: 'La petición no está confirmada y aplicada. Pulsa otra vez para responder.',
  redirect: 'Redirigir',
}

function formatMessage(message: Message): string {
  switch (message.kind) {
    case 'request-vote':
      return `un RequestVote del mandato ${message.term} (registro del candidato: ${formatLog(message.lastLog)})`
    case 'vote':
      return `${message.granted ? 'un voto' : 'un voto denegado'} en el mandato ${message.term}`
    case 'append-entries':
      return message.commands.length === 0
        ? `un latido del mandato ${message.term}, tras el índice ${message.prevLog.index}`
        : `un AppendEntries del mandato ${message.term}, con ${formatRange(message.prevLog.index + 1, lastNewIndex(message))} del mandato ${message.entriesTerm}`
    case 'append-accepted':
      return `un acuse de recibo hasta el índice ${message.matchIndex}`
    case 'append-rejected':
      return `un rechazo del AppendEntries posterior al índice ${message.prevLogIndex}`
  }
}

const actionPhrases = {
  'start-election': 'inicia una elección',
  'resend-request-vote': 'reenvía RequestVote',
  'grant-vote': 'concede su voto',
  'deny-vote': 'niega su voto',
  heartbeat: 'envía AppendEntries a todos los demás',
  accept: 'acepta el AppendEntries sin truncar su registro',
  'truncate-and-accept': 'acepta el AppendEntries y trunca las demás entradas a partir de ahí',
  reject: 'rechaza el AppendEntries',
  'catch-up': 'envía al seguidor las entradas que le faltan',
  append: 'añade la petición a su registro',
  reply: 'responde al cliente',
}

const quote = (command: Command): string => (command === null ? formatCommand(command) : `«${formatCommand(command)}»`)

const facts: ReplicatedLogText['facts'] = {
  storedNothing: node => `El registro en disco de ${node} está vacío.`,
  storedLog: (node, { index, term }) =>
    `El registro en disco de ${node} acaba con la entrada ${index} del mandato ${term}.`,
  storedTooFew: (node, length, index) =>
    `El registro en disco de ${node} acaba en la entrada ${length}, sin la entrada ${index}.`,
  storedOtherTerm: (node, { index, term }, expectedTerm) =>
    `El registro en disco de ${node} tiene en el índice ${index} una entrada del mandato ${term}, y no la del ${expectedTerm}.`,
  storedEntry: (node, { index, term }, command, previousTerm) =>
    `El registro en disco de ${node} tiene ${quote(command)} como entrada ${index} del mandato ${term}${index === 1 ? '' : `, tras una del mandato ${previousTerm}`}.`,
  appliedEntry: (node, index, command) => `${node} aplica ${quote(command)} como entrada ${index}.`,
  acted(node, action) {
    switch (action.kind) {
      case 'become-leader':
        return `${node} pasa a ser el líder del mandato ${action.term} y añade un no-op.`
      case 'commit':
        return `${node} confirma su registro hasta la entrada ${action.index} del mandato ${action.entryTerm}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} no tiene nada que aplicar.`
          : `${node} aplica ${formatRange(action.lastApplied + 1, action.lastApplied + action.commands.length)}.`
      case 'redirect':
        return `${node} redirige al cliente a ${action.to}.`
      case 'set-timing':
        return `${node} fija su tiempo de espera mínimo en ${formatSecondsWithUnit(action.timeoutMinMs)} y su intervalo de latidos en ${formatSecondsWithUnit(action.heartbeatIntervalMs)}.`
      default:
        return `${node} ${actionPhrases[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${formatMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${formatMessage(message)}.`,
  timerFired: (node, timer) =>
    timer === 'commit'
      ? `${node} ve que una mayoría tiene entradas de su registro aún sin confirmar.`
      : timer === 'apply'
        ? `${node} tiene entradas confirmadas por aplicar.`
        : null,
}

const wrongMove: ReplicatedLogText['wrongMove'] = (node, mistake) => {
  switch (mistake.code) {
    case 'stale-vote':
      return `${node} votó por ${mistake.from} en el mandato ${mistake.messageTerm}, aunque ya estaba en el ${mistake.term}.`
    case 'second-vote':
      return `${node} votó por ${mistake.from} en el mandato ${mistake.term}, aunque ya había votado por ${mistake.votedFor}.`
    case 'outdated-candidate':
      return `${node} votó por ${mistake.from}, cuyo registro (${formatLog(mistake.candidateLast)}) estaba menos actualizado que el suyo (${formatLog(mistake.last)}).`
    case 'too-few-votes':
      return `${node} pasó a liderar el mandato ${mistake.term} con ${mistake.votes} de los ${mistake.majority} votos necesarios.`
    case 'stale-append':
      return `${node} aceptó un AppendEntries de ${mistake.from} del mandato ${mistake.messageTerm}, aunque ya estaba en el ${mistake.term}.`
    case 'no-previous-entry':
      return `${node} aceptó un AppendEntries de ${mistake.from}, aunque le faltaba la entrada anterior, la ${mistake.prevLog.index} del mandato ${mistake.prevLog.term}.`
    case 'kept-conflict':
      return `${node} acusó recibo de la entrada ${mistake.entry.index} del mandato ${mistake.entriesTerm} de ${mistake.from}, pero conservó en ese índice la suya, del mandato ${mistake.entry.term}.`
    case 'needless-truncation':
      return `${node} truncó ${formatRange(mistake.first, mistake.last)}, aunque nada estaba en conflicto con el AppendEntries de ${mistake.from}.`
    case 'not-persisted':
      return `${node} acusó recibo del registro de ${mistake.from} hasta la entrada ${mistake.index} sin escribirlo antes en disco.`
    case 'too-few-replicas':
      return `${node} confirmó la entrada ${mistake.index} cuando solo sabía de ${mistake.replicas} de las ${mistake.majority} réplicas necesarias.`
    case 'old-term-commit':
      return `${node} confirmó la entrada ${mistake.entry.index} del mandato ${mistake.entry.term} antes de saber que una mayoría tenía una de su propio mandato, el ${mistake.term}.`
    case 'appended-twice':
      return `${node} añadió ${quote(mistake.operation)}, aunque esa petición ya estaba en su registro.`
    case 'not-applied':
      return `${node} respondió a ${quote(mistake.operation)} con su propia réplica, antes de que la petición estuviera confirmada y aplicada.`
  }
}

const debrief: ReplicatedLogText['debrief'] = {
  bets: {
    survives: (index, seconds) => `¿Seguirá tu entrada ${index} en tu registro dentro de ${seconds} s?`,
    onMajority: index => `¿Tiene ahora una mayoría tu entrada ${index}?`,
    longerLog: length => `Tienes ${formatEntryCount(length)}. ¿Tiene alguien más que tú?`,
    leader: 'No conoces a ningún líder. ¿Hay alguno ahora?',
    noYes: ['No', 'Sí'],
  },
  actual: {
    replicaCount: (replicas, nodes) => `Estaba en ${replicas} de ${nodes} discos.`,
    leader: (node, term) => `${node} lideraba el mandato ${term}.`,
    noLeader: 'No había líder.',
    survived: 'Seguía ahí.',
    truncated: 'Se había truncado.',
    longestLog: length => `El registro más largo tenía ${formatEntryCount(length)}.`,
  },
  botLog: {
    compareLogs: (node, last, local) => `El registro de ${node}: ${formatLog(last)}. El mío: ${formatLog(local)}.`,
    grant: 'Voto por él.',
    deny: 'Niego mi voto.',
    appendEntries: (prevLog, last, local) =>
      `Un AppendEntries va tras la entrada ${prevLog.index} del mandato ${prevLog.term}, hasta la ${last}. Mi registro: ${formatLog(local)}.`,
    accept: 'Lo acepto, lo persisto y acuso recibo.',
    acceptWithoutSync: 'Lo acepto y acuso recibo en el acto.',
    truncate: length => `Trunco ${formatEntryCount(length)} y acuso recibo.`,
    reject: 'Lo rechazo.',
    commit: ({ index, term }, replicas, leaderTerm) =>
      `Lidero el mandato ${leaderTerm}. Réplicas de la entrada ${index} del mandato ${term}: ${replicas}. La confirmo.`,
    reply: (operation, index) =>
      `Respondo a «${formatCommand(operation)}» ${index === null ? 'con mi propia réplica' : `por la entrada ${index}`}.`,
  },
}

/** Quotes a command from a violation. Adds its client if it would look the same as `other`, as two reads can. */
function quoteCommand(value: Json | undefined, other: Json | undefined): string {
  const command = asCommand(value)
  const text = formatCommand(command)
  if (command === null) return text
  const isAmbiguous = text === formatCommand(asCommand(other))
  return isAmbiguous ? `${quote(command)} (petición ${command.seq} del cliente ${command.client})` : quote(command)
}

const invariantText: Record<InvariantId, InvariantText> = {
  ...votingInvariantsInSpanish,
  'log-matching': {
    name: 'Coincidencia de registros',
    statement: 'Si dos registros tienen una entrada con el mismo índice y mandato, son idénticos hasta esa entrada.',
    prevention:
      'Acepta entradas solo si tu registro tiene la anterior, con el mismo mandato. Como líder, escribe cada índice una sola vez.',
    sentence: values =>
      values['firstPrevTerm'] === values['secondPrevTerm']
        ? `La entrada ${values['index']} del mandato ${values['term']} era ${quoteCommand(values['firstCommand'], values['secondCommand'])} en ${values['first']}, y ${quoteCommand(values['secondCommand'], values['firstCommand'])} en ${values['second']}.`
        : `La entrada ${values['index']} del mandato ${values['term']} seguía a una del mandato ${values['firstPrevTerm']} en ${values['first']}, y a una del mandato ${values['secondPrevTerm']} en ${values['second']}.`,
  },
  'leader-completeness': {
    name: 'Completitud del líder',
    statement: 'Una entrada confirmada en un mandato está en el registro de todo líder de un mandato posterior.',
    prevention:
      'Vota solo por un registro al menos tan actualizado como el tuyo, y cuenta réplicas solo de entradas de tu mandato actual.',
    sentence: values =>
      `${values['node']} lideró el mandato ${values['term']} sin la entrada ${values['index']} del mandato ${values['entryTerm']}, que ${values['committedBy']} confirmó como líder del mandato ${values['committedInTerm']}: ` +
      (values['conflictingTerm'] === null
        ? `el registro de ${values['node']} acababa antes.`
        : `${values['node']} tenía en su lugar una del mandato ${values['conflictingTerm']}.`),
  },
  'no-lost-commit': {
    name: 'Durabilidad',
    statement: 'Una entrada confirmada permanece en los discos de una mayoría y nunca se sustituye.',
    prevention:
      'Confirma una entrada de tu mandato actual solo cuando una mayoría la haya persistido. Persiste antes de acusar recibo, y trunca solo si hay conflicto.',
    sentence: values =>
      `${values['committedBy']} confirmó la entrada ${values['index']} del mandato ${values['term']}, ` +
      (values['conflictingTerm'] === null
        ? `pero los discos de ${formatList(parseNames(values['missingAt']), 'y')} no la tenían: como mucho la tenían ${values['replicasMax']} de ${values['nodes']}. Hacen falta ${values['majority']}.`
        : `y ${values['otherCommitter']} confirmó en su lugar una del mandato ${values['conflictingTerm']}.`),
  },
  'state-machine-safety': {
    name: 'Seguridad de la máquina de estados',
    statement: 'Todos los nodos aplican el mismo comando en el mismo índice.',
    prevention: 'Aplica solo lo confirmado, en el orden del registro.',
    sentence: values =>
      `En el índice ${values['index']}, ${values['first']} aplicó ${quoteCommand(values['firstCommand'], values['secondCommand'])}, y después ${values['second']} aplicó ${quoteCommand(values['secondCommand'], values['firstCommand'])}.`,
  },
  linearizable: {
    ...linearizableInSpanish,
    prevention:
      'Responde a una petición, aunque sea una lectura, solo cuando su entrada esté confirmada de forma segura.',
  },
}

export const spanish: ReplicatedLogText = {
  title: '¿Qué está confirmado?',
  lesson,
  view,
  play,
  buttons,
  refusals: {
    'not-candidate': () => 'No eres candidato.',
    'not-leader': () => 'No eres el líder.',
    'no-such-entry': ({ logLength }) => `Elige una entrada aún sin confirmar. Tu registro acaba en la ${logLength}.`,
  },
  progressUnit: 'entradas',
  misconceptions: {
    'any-log': 'Voto por el primer candidato que lo pide, sea cual sea su registro.',
    'cuts-always': 'El líder tiene razón, así que mi registro acaba donde acaba su mensaje.',
    'takes-all': 'Un seguidor acepta lo que envía el líder. ¿Para qué mirar la entrada anterior?',
    'ack-before-disk': 'Tengo la entrada, así que acuso recibo. Ya la persistiré después.',
    'commits-alone': 'Soy el líder. Todo lo que añado queda confirmado.',
    'counts-old-terms': 'Una entrada que está en una mayoría está confirmada, sea cual sea su mandato.',
    'reads-alone': 'Una lectura no cambia nada, así que el líder puede responderla con su propia réplica.',
  },
  rules: {
    'grant-vote-again': 'Si el candidato al que votaste reenvía su RequestVote, concédele el voto otra vez.',
    'deny-stale-or-rival': 'Niega el voto a un RequestVote de un mandato anterior, o de uno en el que votaste por ti.',
    'grant-vote':
      'Vota una vez, en tu mandato actual, por un registro con un último mandato mayor, o igual y sin menos entradas.',
    'deny-vote':
      'Niega si el mandato acabó, si ya votaste, o si tu registro tiene un último mandato mayor, o igual y más entradas.',
    'become-leader': 'Pasa a ser el líder cuando una mayoría haya votado por ti, y añade un no-op.',
    'accept-unchanged':
      'En tu mandato actual, acusa recibo de un latido que coincide o de las entradas recién aceptadas.',
    'reject-stale-term': 'Rechaza un AppendEntries de un mandato anterior.',
    'reject-again': 'Tras un rechazo, sigue rechazando hasta que un AppendEntries coincida con tu registro.',
    accept:
      'Si el mensaje es de tu mandato actual, la entrada anterior coincide y no hay conflicto, acepta sin truncar.',
    'truncate-and-accept':
      'Si el mensaje es de tu mandato actual y la entrada anterior coincide, pero hay un conflicto después, trunca ahí y acepta.',
    reject: 'Rechaza si el mandato del mensaje acabó, si te falta la entrada anterior o si la tuya tiene otro mandato.',
    'catch-up': 'Envía a un seguidor las entradas que le faltan, mandato a mandato. Tras un rechazo, retrocede.',
    append:
      'Como líder, añade cada petición una vez a tu registro, también las lecturas: aquí no hay ReadIndex ni concesiones.',
    commit:
      'Confirma una entrada de tu propio mandato cuando la tenga una mayoría. Con ella se confirman las anteriores.',
    apply: 'Aplica lo confirmado, en el orden del registro.',
    reply: 'Responde a un cliente cuando su entrada esté aplicada.',
    redirect: 'Como seguidor, redirige al cliente al líder, salvo que su petición esté en tu registro.',
    heartbeat: duration =>
      `Un líder envía AppendEntries cada ${duration('heartbeatIntervalMs')}, con las entradas nuevas o como latido.`,
    'resend-request-vote': duration =>
      `Un candidato reenvía RequestVote cada ${duration('heartbeatIntervalMs')}, porque los mensajes pueden perderse.`,
    'start-election': duration =>
      `Inicia una elección si no sabes de ningún líder durante tu tiempo de espera (al menos ${duration('timeoutMinMs')}).`,
  },
  messageLabels: {
    'request-vote': 'petición de voto',
    vote: 'voto',
    'append-entries': 'entradas',
    'append-accepted': 'confirmación',
    'append-rejected': 'rechazo',
  },
  hollowMessageLabels: { vote: 'voto denegado', 'append-entries': 'latido' },
  invariants: invariantText,
  facts,
  wrongMove,
  positions,
  debrief,
  metrics: {
    'answer-time': 'Latencia mediana',
    elections: 'Elecciones iniciadas',
    'cut-off': 'Entradas truncadas',
    behind: 'Retraso máximo en entradas',
    recovery: 'Tiempo de recuperación',
  },
}
