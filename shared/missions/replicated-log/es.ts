import { formatProgress, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import { linearizableInSpanish, votingInvariantsInSpanish } from '../kit/invariants-es.ts'
import type { FactText } from '../kit/view.ts'
import type { ReplicatedLogText } from './en.ts'
import { asCommand } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { spanish as positions } from './positions/es.ts'
import { lastNewIndex } from './protocol.ts'
import type { Command, EntryId, FactTypes, Message } from './state.ts'

const formatRange = (first: number, last: number): string =>
  first === last ? `la entrada ${first}` : `las entradas ${first} a ${last}`

const formatEntryCount = (length: number): string => `${length} ${length === 1 ? 'entrada' : 'entradas'}`

/** Describes a log by its last entry, which is what voters compare. */
const formatLog = ({ index, term }: EntryId): string =>
  index === 0 ? 'vacío' : `${formatEntryCount(index)}, último mandato ${term}`

const formatCommand = (command: Command): string =>
  command === null
    ? 'una entrada vacía'
    : command.kind === 'write'
      ? `pon ${command.key}=${command.value}`
      : `lee ${command.key}`

const lesson: Lesson = {
  brief:
    'Tu clúster lleva una sola lista de órdenes: el registro. El líder añade cada petición como una entrada y la envía a todos. Una entrada solo está a salvo cuando se confirma. Hasta entonces, otro líder puede cortarla. Como seguidor, comprueba que las entradas encajan y vota con cuidado. Como líder, decide qué se confirma.',
  ruleCard: {
    title: 'Reglas del registro',
    rules: [
      { strong: 'Acepta entradas', rest: 'si tienes la anterior, con el mismo mandato. Si no, rechaza.' },
      { strong: 'Corta solo lo que difiere:', rest: 'mismo índice, otro mandato.' },
      { strong: 'Un voto por mandato:', rest: 'a un último mandato mayor, o igual y sin menos entradas.' },
      { strong: 'Confirma', rest: 'una entrada de tu mandato que tenga una mayoría.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Los registros están vacíos. El primer líder empieza con una entrada vacía; luego, una por petición.',
    },
    {
      atMs: 28_000,
      cue: 'Pierde algunas cartas del líder.',
      faultType: 'loss',
      question: 'Tu registro acaba en la entrada 3, y llega la 5. ¿Qué haces?',
      answers: ['La acepto como entrada 4', 'La acepto y dejo un hueco', 'La rechazo', 'Me presento'],
    },
    {
      atMs: 64_000,
      cue: 'Aísla al líder con una minoría. Seguirá añadiendo entradas.',
      faultType: 'partition',
      question: 'El otro lado elige un líder. ¿Qué pasa con las entradas nuevas del antiguo?',
      answers: ['Se mezclan', 'Se cortan', 'Se confirman más tarde', 'Pasan al final'],
    },
    { atMs: 118_000, cue: 'El corte se ha curado. Mirad los registros de la minoría: ¿quién pierde entradas?' },
    {
      atMs: 140_000,
      cue: 'Deja que unas cartas adelanten a otras. Una carta tardía no debe acortar un registro.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Aísla a un seguidor. Volverá con un mandato alto y un registro corto.',
      faultType: 'partition',
      question: 'Tiene el mandato más alto de todos, y pide tu voto. ¿Qué decide?',
      answers: ['Su mandato', 'El final de su registro', 'Quién pidió primero', 'Cuánto tiempo faltó'],
    },
    {
      atMs: 234_000,
      cue: 'Corta la luz a todos.',
      faultType: 'power-cut',
      question: 'Todos olvidan hasta dónde estaba confirmado el registro. ¿Se pierde alguna entrada confirmada?',
      answers: ['Sí, todas', 'Solo la última', 'No, el próximo líder las tiene'],
    },
  ],
  questions: [
    {
      question: 'En esta ronda se cortaron entradas. Jugando bien, ¿qué se había dicho a sus clientes?',
      facts: 'cut-off',
      answers: ['Que estaba hecho', 'Que había fallado', 'Todavía nada'],
    },
    {
      question:
        'Un registro tiene 9 entradas y último mandato 3. Otro tiene 8 y último mandato 4. ¿Cuál va por delante?',
      facts: 'leader-completeness',
      answers: ['El de 9 entradas', 'El del último mandato 4', 'Ninguno'],
    },
    {
      question: 'Mandas en el mandato 4. Una entrada del mandato 2 está en una mayoría de discos. ¿Cuándo se confirma?',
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
    registro: 'Una lista de órdenes en un solo orden. Los nodos que aplican la misma lista acaban en el mismo estado.',
    entrada: 'Una orden del registro, con el mandato del líder que la añadió.',
    índice: 'El lugar de una entrada en el registro, contado desde 1.',
    confirmada: 'A salvo para siempre: todo líder posterior tendrá esta entrada.',
    'máquina de estados': 'Aquello sobre lo que actúan las órdenes: aquí, los valores de x e y.',
    'prueba de consistencia': 'Un seguidor acepta entradas solo si tiene la anterior, con el mismo mandato.',
    'entrada vacía':
      'La primera entrada de un líder nuevo. Al confirmarse, se confirma todo lo anterior. También: no-op.',
    Raft: 'Un algoritmo de consenso en el que un líder elegido copia su registro a los demás nodos.',
  },
}

const roles = { follower: 'seguidor', candidate: 'candidato', leader: 'líder' }

const view: ReplicatedLogText['view'] = {
  role: (role, term) => `${roles[role]} en el mandato ${term}`,
  peerRole: {
    leader: term => `manda en ${term}`,
    candidate: term => `se presenta en ${term}`,
    follower: term => `en el mandato ${term}`,
  },
  badge: (role, length) => `${roles[role]}, ${formatEntryCount(length)}`,
  statePanel: { term: 'Mandato', entries: 'Entradas', commitIndex: 'Confirmadas' },
  electionCountdown: term => `fin del mandato ${term}`,
  electionTimedOut: 'No has oído a ningún líder en toda tu espera.',
  voteCount: (votes, majority) => `Tienes ${formatProgress(votes, majority, 'de')} votos.`,
  uncommittedEntry: (isNoOp, { index, term }, replicas, nodes) =>
    `Entrada ${isNoOp ? 'vacía ' : ''}${index}, mandato ${term}: consta en ${replicas} de ${nodes} discos.`,
  oldTermHint: (index, term) =>
    `La entrada ${index} es de un mandato anterior: sus copias no prueban nada. Espera a que una mayoría tenga una del ${term}.`,
  commitLost: index => `Para ti la entrada ${index} estaba confirmada. Ya no está.`,
  writeLost: operation => `Dijiste a un cliente que «${formatCommand(operation)}» estaba hecho. Ya no está.`,
  staleTerm: term => `El mandato ${term} ha acabado.`,
  requestVote: (node, term) => `${node} pide tu voto en el mandato ${term}`,
  compareLogs: (node, candidate, local) =>
    `Registro de ${node}: ${formatLog(candidate)}. El tuyo: ${formatLog(local)}.`,
  alreadyVoted: node => `Votaste por ${node ?? 'ti'} en este mandato.`,
  voteGranted: node => `${node} vota por ti`,
  voteDenied: node => `${node} te niega su voto`,
  heartbeat: node => `${node} envía un latido`,
  appendEntries: (node, first, last, term) => `${node} envía ${formatRange(first, last)} del mandato ${term}`,
  noPrevEntry: 'Desde el principio del registro.',
  prevEntry: ({ index, term }) => `Va tras la entrada ${index} del mandato ${term}.`,
  localEntry: (index, term) => `Tu entrada ${index} es del mandato ${term}.`,
  logEndsAt: length => (length === 0 ? 'Tu registro está vacío.' : `Tu registro acaba en la ${length}.`),
  alreadyRejected: 'Tu rechazo vale también para esta.',
  superseded: 'Ya lo tienes todo.',
  appendAccepted: (node, matchIndex) => `${node} tiene tu registro hasta la entrada ${matchIndex}`,
  retryFrom: (node, index) => `${node} rechaza: reenvía desde la entrada ${index}`,
  appendRejected: (node, term) => `${node} rechaza: está en el mandato ${term}`,
  command: formatCommand,
  notInLog: 'No está en tu registro.',
  noLeader: 'No conoces a ningún líder.',
  believedLeader: node => `Crees que manda ${node}.`,
  requestUncommitted: index => `Tu entrada ${index}. Aún sin confirmar.`,
  requestCommitted: index => `Tu entrada ${index}. Está confirmada.`,
  reply: ({ operation, value, index }) =>
    `${formatCommand(operation)}: ${operation.kind === 'write' ? 'hecho' : (value ?? 0)}, ${index === null ? 'sin entrada' : `entrada ${index}`}`,
}

const drawing: ReplicatedLogText['drawing'] = {
  entry: 'entrada',
  you: 'tú',
  term: term => `mand. ${term}`,
  shortTerm: term => `M${term}`,
  command: command => (command === null ? 'vacía' : `lee ${command.key}`),
  committedLost: 'confirmado, y perdido',
  logEnd: 'fin',
  committed: index => (index === 0 ? 'ninguna confirmación' : `confirmado hasta ${index}`),
  missingAt: node => `no está en el registro de ${node}`,
  truncated: length => `aquí cortaste ${formatEntryCount(length)}`,
  summary: (last, commitIndex) =>
    `Tu registro: ${formatLog(last)}. Confirmado, que sepas: ${formatEntryCount(commitIndex)}.`,
}

const buttons: ReplicatedLogText['buttons'] = {
  grant: 'Conceder',
  deny: 'Negar',
  warnStaleTerm: term => `El mandato ${term} ha acabado. Pulsa otra vez para hacerlo igualmente.`,
  warnSecondVote: (node, term) => `Votaste por ${node} en el mandato ${term}. Pulsa otra vez para votar dos veces.`,
  startElection: 'Presentarse',
  forTerm: term => `al mandato ${term}`,
  warnLeaderAlive: node => `Oíste a ${node} hace poco. Pulsa otra vez para presentarte igualmente.`,
  requestAgain: 'Pedir otra vez',
  missingVoters: 'a quienes no han respondido',
  setTiming: 'Ajustar los tiempos',
  timeoutField: 'Espera mínima a un líder',
  heartbeatField: 'Un latido cada',
  timingTradeoff: { timeoutMs: 'menos: más elecciones', beatMs: 'menos: más cartas' },
  accept: 'Aceptar',
  reject: 'Rechazar',
  truncate: 'Cortar y aceptar',
  entriesLost: (first, last) => `pierdes ${formatRange(first, last)}`,
  warnNoPrevEntry: ({ index, term }) =>
    `No tienes la entrada ${index} del mandato ${term}. Pulsa otra vez para aceptar.`,
  warnConflict: index => `Tu entrada ${index} es otra. Pulsa otra vez para quedártela y decir que sí.`,
  lead: 'Mandar',
  leadWith: (votes, majority) => `con ${formatProgress(votes, majority, 'de')} votos`,
  warnNoMajority: (votes, majority) => `Tienes ${votes} de ${majority} votos. Pulsa otra vez para mandar igualmente.`,
  append: 'Añadir',
  asEntry: index => `como entrada ${index}`,
  heartbeat: 'Enviar latido',
  withEntries: 'con las entradas nuevas',
  catchUp: 'Enviar lo que falta',
  indexField: 'Entrada',
  commit: 'Confirmar',
  commitUpTo: index => `Confirmar la ${index}`,
  replicaCount: (term, replicas, nodes) => `mand. ${term}: ${replicas} de ${nodes}`,
  warnTooFewReplicas: (replicas, nodes) => `Solo consta en ${replicas} de ${nodes}. Pulsa otra vez para confirmar.`,
  apply: 'Aplicar',
  upTo: index => `hasta la entrada ${index}`,
  reply: 'Responder',
  isApplied: 'su entrada está aplicada',
  withoutLog: 'sin el registro',
  warnNotApplied: 'Ninguna entrada confirmada respalda esta respuesta. Pulsa otra vez para darla.',
  redirect: 'Redirigir',
}

function formatMessage(message: Message): string {
  switch (message.kind) {
    case 'ask-vote':
      return `una petición de voto en el mandato ${message.term} (su registro: ${formatLog(message.last)})`
    case 'vote':
      return `${message.granted ? 'un voto' : 'una negativa'} en el mandato ${message.term}`
    case 'append':
      return message.commands.length === 0
        ? `un latido del mandato ${message.term}, tras la entrada ${message.prev.index}`
        : `${formatRange(message.prev.index + 1, lastNewIndex(message))} del mandato ${message.of}, como líder del mandato ${message.term}`
    case 'ok':
      return `un sí hasta la entrada ${message.match}`
    case 'no':
      return `una negativa a lo que sigue a la entrada ${message.prev}`
  }
}

const actionPhrases = {
  stand: 'se presenta',
  'ask-again': 'pide votos otra vez',
  grant: 'concede su voto',
  deny: 'niega su voto',
  beat: 'envía su latido',
  take: 'dice que sí, y añade lo que va más allá del final de su registro',
  cut: 'hace que su registro acabe como la carta',
  refuse: 'rechaza la carta',
  'catch-up': 'envía lo que le falta al seguidor',
  append: 'añade la petición a su registro',
  answer: 'responde al cliente',
}

const facts: FactText<FactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'lead':
        return `${node} toma el mando en el mandato ${action.term}, y añade una entrada vacía.`
      case 'commit':
        return `${node} confirma su registro hasta la entrada ${action.index} del mandato ${action.term}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} no tiene nada que aplicar.`
          : `${node} aplica ${formatRange(action.after + 1, action.after + action.commands.length)}.`
      case 'redirect':
        return `${node} envía al cliente a ${action.to}.`
      case 'set-timing':
        return `${node} esperará al menos ${formatSecondsWithUnit(action.timeoutMs)} a un líder, y latirá cada ${formatSecondsWithUnit(action.beatMs)}.`
      default:
        return `${node} ${actionPhrases[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${formatMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${formatMessage(message)}.`,
  timerFired: (node, timer) =>
    timer === 'commit'
      ? `${node} ve que una mayoría tiene más de su registro.`
      : timer === 'apply'
        ? `${node} tiene entradas confirmadas por aplicar.`
        : null,
}

const formatAppend = (node: string, first: number, last: number): string =>
  `${last < first ? 'un latido' : formatRange(first, last)} de ${node}`

const debrief: ReplicatedLogText['debrief'] = {
  bets: {
    survives: (index, seconds) => `¿Seguirá tu entrada ${index} en tu registro dentro de ${seconds} s?`,
    onMajority: index => `¿Tiene ahora una mayoría tu entrada ${index}?`,
    longerLog: length => `Tienes ${formatEntryCount(length)}. ¿Tiene alguien más que tú?`,
    leader: 'No conoces a ningún líder. ¿Manda alguien ahora?',
    noYes: ['No', 'Sí'],
  },
  decision: {
    grant: (node, last) => `Votaste por ${node} (${formatLog(last)}).`,
    deny: (node, last) => `Negaste tu voto a ${node} (${formatLog(last)}).`,
    accept: (node, first, last) => `Aceptaste ${formatAppend(node, first, last)}.`,
    reject: (node, first, last) => `Rechazaste ${formatAppend(node, first, last)}.`,
    truncate: (first, last) => `Cortaste ${formatRange(first, last)}.`,
    commit: ({ index, term }) => `Confirmaste la entrada ${index} del mandato ${term}.`,
    withholdCommit: ({ index, term }) => `No confirmaste la entrada ${index} del mandato ${term}.`,
    startElection: term => `Te presentaste para el mandato ${term}.`,
    lead: term => `Tomaste el mando en el mandato ${term}.`,
    reply: operation => `Respondiste a «${formatCommand(operation)}».`,
    setTiming: (timeout, interval) => `Pusiste una espera de ${timeout}, y un latido cada ${interval}.`,
  },
  actual: {
    staleTerm: term => `El mandato ${term} había acabado.`,
    alreadyVoted: node => `${node} ya tenía tu voto.`,
    moreUpToDate: local => `Tu registro iba por delante: ${formatLog(local)}.`,
    lackedCommitted: (node, index) => `A ${node} le faltaba la entrada confirmada ${index}.`,
    hadAllCommitted: node => `${node} tenía todo lo confirmado.`,
    noPrevEntry: ({ index, term }) => `No tenías la entrada anterior: la ${index} del mandato ${term}.`,
    conflict: (index, node, replicas, nodes) =>
      `${node} tenía otra entrada ${index}. La tuya estaba en ${replicas} de ${nodes} discos.`,
    delayedMessage: node => `La carta llegó tarde, y nada difería. ${node} puede contar con lo que la sigue.`,
    matched: 'Encajaba en tu registro.',
    replicaCount: (replicas, nodes) => `Estaba en ${replicas} de ${nodes} discos.`,
    oldTerm: term => `Pero tu mandato era el ${term}: las copias de una entrada anterior no prueban nada.`,
    rival: node => `Pero ${node} acababa en un mandato posterior sin ella, y aún podía salir elegido.`,
    leader: (node, term) => `${node} mandaba en el mandato ${term}.`,
    noLeader: 'No mandaba nadie.',
    elected: 'Una mayoría había votado por ti.',
    notElected: 'Ninguna mayoría había votado por ti.',
    applied: 'Su entrada estaba confirmada.',
    notApplied: 'Ninguna entrada confirmada lo respaldaba.',
    survived: 'Seguía ahí.',
    truncated: 'Ya no estaba.',
    longestLog: length => `El registro más largo tenía ${formatEntryCount(length)}.`,
    peerLog: (last, isLeader) => `${isLeader ? 'Mandaba. ' : ''}Su registro: ${formatLog(last)}.`,
  },
  surprises: {
    unsafeCommit: (index, replicas, nodes) => [
      `Para ti la entrada ${index} estaba confirmada.`,
      `Solo estaba en ${replicas} de ${nodes}.`,
    ],
    differentCommand: (index, node) => [`Tu entrada ${index} parecía la de ${node}.`, 'Llevaba otra orden.'],
    missingAtLeader: (first, last, node) => [
      `Guardabas ${formatRange(first, last)}.`,
      `${node} mandaba sin ${first === last ? 'ella' : 'ellas'}.`,
    ],
    replaced: (term, node) => [`Aún mandabas en el mandato ${term}.`, `${node} te había sustituido.`],
    behind: (length, index) => [`Tenías ${formatEntryCount(length)}.`, `Había ${index} confirmadas.`],
  },
  botLog: {
    compareLogs: (node, last, local) => `El registro de ${node}: ${formatLog(last)}. El mío: ${formatLog(local)}.`,
    grant: 'Voto por él.',
    deny: 'Niego mi voto.',
    appendEntries: (prev, last, local) =>
      `Una carta va tras la entrada ${prev.index} del mandato ${prev.term}, hasta la ${last}. Mi registro: ${formatLog(local)}.`,
    accept: 'La acepto, la guardo y digo que sí.',
    acceptWithoutSync: 'La acepto y digo que sí en el acto.',
    truncate: length => `Corto ${formatEntryCount(length)} y digo que sí.`,
    reject: 'La rechazo.',
    commit: ({ index, term }, replicas, leaderTerm) =>
      `Mando en el mandato ${leaderTerm}. Copias de la entrada ${index} del mandato ${term}: ${replicas}. La confirmo.`,
    reply: (operation, index) =>
      `Respondo a «${formatCommand(operation)}» ${index === null ? 'con mi propia copia' : `por la entrada ${index}`}.`,
  },
}

/** Quotes a command from a violation. Adds its client if it would look the same as `other`, as two reads can. */
function quoteCommand(value: Json | undefined, other: Json | undefined): string {
  const command = asCommand(value)
  const text = formatCommand(command)
  if (command === null) return text
  const isAmbiguous = text === formatCommand(asCommand(other))
  return isAmbiguous ? `«${text}» (petición ${command.number} del cliente ${command.customer})` : `«${text}»`
}

const invariantText: Record<InvariantId, InvariantText> = {
  ...votingInvariantsInSpanish,
  'log-matching': {
    statement: 'Dos registros que tienen una entrada con el mismo índice y mandato son iguales hasta ahí.',
    prevention:
      'Acepta entradas solo si tu registro tiene la anterior, con el mismo mandato; y un líder escribe una sola entrada en cada sitio.',
    sentence: values =>
      values['firstBefore'] === values['secondBefore']
        ? `La entrada ${values['index']} del mandato ${values['term']} era ${quoteCommand(values['firstCommand'], values['secondCommand'])} en ${values['first']}, y ${quoteCommand(values['secondCommand'], values['firstCommand'])} en ${values['second']}.`
        : `La entrada ${values['index']} del mandato ${values['term']} seguía a una del mandato ${values['firstBefore']} en ${values['first']}, y a una del mandato ${values['secondBefore']} en ${values['second']}.`,
  },
  'leader-completeness': {
    statement: 'Lo que se confirmó en un mandato está en el registro de todo líder de un mandato posterior.',
    prevention:
      'Vota solo por registros tan al día como el tuyo, y cuenta copias solo de entradas de tu propio mandato.',
    sentence: values =>
      `${values['node']} mandó en el mandato ${values['term']} sin la entrada ${values['index']} del mandato ${values['of']}, que ${values['by']} confirmó como líder del mandato ${values['led']}: ` +
      (values['instead'] === null
        ? `el registro de ${values['node']} acababa antes.`
        : `${values['node']} tenía en su lugar una del mandato ${values['instead']}.`),
  },
  'no-lost-commit': {
    statement: 'Una entrada confirmada está en los discos de una mayoría, para siempre, y ninguna otra ocupa su lugar.',
    prevention:
      'Confirma una entrada de tu mandato cuando una mayoría la tenga en disco; di que la tienes solo cuando esté en tu disco.',
    sentence: values =>
      `${values['by']} confirmó la entrada ${values['index']} del mandato ${values['term']}, ` +
      (values['instead'] === null
        ? `pero los discos de ${String(values['without']).replace(' and ', ' y ')} no la tenían: como mucho la tenían ${values['most']} de ${values['nodes']}. Hacen falta ${values['majority']}.`
        : `y ${values['also']} confirmó en su lugar una del mandato ${values['instead']}.`),
  },
  'state-machine-safety': {
    statement: 'Todos los nodos aplican la misma orden en el mismo índice.',
    prevention: 'Aplica solo lo confirmado, en el orden del registro.',
    sentence: values =>
      `Como entrada ${values['index']}, ${values['first']} aplicó ${quoteCommand(values['firstCommand'], values['secondCommand'])}, y después ${values['second']} aplicó ${quoteCommand(values['secondCommand'], values['firstCommand'])}.`,
  },
  linearizable: {
    ...linearizableInSpanish,
    prevention: 'Responde solo con una entrada bien confirmada: tanto a lecturas como a escrituras.',
  },
}

export const spanish: ReplicatedLogText = {
  title: '¿Qué está confirmado?',
  lesson,
  view,
  drawing,
  buttons,
  refusals: {
    'not-standing': () => 'No eres candidato.',
    'not-leading': () => 'No mandas.',
    'no-such-entry': ({ count: length }) => `Elige una entrada aún sin confirmar. Tu registro acaba en la ${length}.`,
  },
  timers: { beat: 'próximo latido', ask: 'pide otra vez' },
  progressUnit: 'entradas',
  misconceptions: {
    'any-log': 'Voto por el primero que lo pide. Su registro es cosa suya.',
    'cuts-always': 'El líder tiene razón, así que mi registro acaba donde acaba su carta.',
    'takes-all': 'Un seguidor acepta lo que envía el líder. ¿Para qué mirar la entrada anterior?',
    'ack-before-disk': 'Tengo la entrada, así que digo que sí. El disco puede esperar.',
    'commits-alone': 'Soy el líder. Lo que he escrito está decidido.',
    'counts-old-terms': 'Lo que tiene una mayoría está confirmado, sea cual sea su mandato.',
    'reads-alone': 'Una lectura no cambia nada, así que el líder puede responderla con su propia copia.',
  },
  rules: {
    'grant-again': 'Si el candidato que tiene tu voto lo pide otra vez, di otra vez que sí.',
    'deny-plain': 'Niega tu voto para un mandato que ha acabado, y en uno en el que tú te presentas.',
    grant: 'Vota una vez por mandato, por un registro con un último mandato mayor, o igual y sin menos entradas.',
    deny: 'Niega si ya votaste, o si tu registro va por delante: un último mandato mayor, o igual y más entradas.',
    lead: 'Manda cuando una mayoría haya votado por ti, y empieza con una entrada vacía de tu mandato.',
    'take-plain': 'Di que sí a un latido que encaja en tu registro, y a entradas que acabas de aceptar.',
    'refuse-plain': 'Rechaza al líder de un mandato que ha acabado.',
    'refuse-again': 'Tras un rechazo, sigue rechazando hasta que una carta encaje.',
    take: 'Si tienes la entrada anterior, con el mismo mandato, acepta. No cortes nada: el líder cuenta con cada sí.',
    cut: 'Si la anterior encaja, pero una tuya tiene otro mandato que la del líder: corta ahí, y acepta.',
    refuse: 'Si te falta la entrada anterior, o la tuya tiene otro mandato, rechaza. El líder irá más atrás.',
    'catch-up': 'Envía a un seguidor lo que le falta, mandato a mandato. Tras un rechazo, empieza más atrás.',
    append: 'Como líder, añade cada petición una vez a tu registro, también las lecturas.',
    commit:
      'Confirma una entrada de tu propio mandato cuando la tenga una mayoría. Con ella se confirman las anteriores.',
    apply: 'Aplica lo confirmado, en el orden del registro.',
    answer: 'Responde a un cliente cuando su entrada esté aplicada.',
    redirect: 'Si no mandas, envía al cliente al líder, salvo que su petición esté en tu registro.',
    beat: duration =>
      `Un líder envía un latido cada ${duration('heartbeatIntervalMs')}. Las entradas nuevas van con él.`,
    'ask-again': duration =>
      `Un candidato pide otra vez cada ${duration('heartbeatIntervalMs')}: los mensajes se pierden.`,
    stand: duration =>
      `Si no oyes a un líder en tu espera, que es de al menos ${duration('timeoutMinMs')}, preséntate.`,
  },
  invariants: invariantText,
  facts,
  positions,
  debrief,
  metrics: {
    'answer-time': 'Tiempo de respuesta',
    elections: 'Elecciones iniciadas',
    'cut-off': 'Entradas cortadas',
    behind: 'Mayor retraso en entradas',
    recovery: 'De la cura a la respuesta',
  },
}
