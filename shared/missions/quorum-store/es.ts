import { capitalize, formatProgress, formatSeconds } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import { linearizableInSpanish } from '../kit/invariants-es.ts'
import type { FactText } from '../kit/view.ts'
import type { QuorumStoreText } from './en.ts'
import { LATENCY_BY_QUORUM_SIZES } from './metrics.ts'
import type { QuorumStore } from './state.ts'

const formatVersion = (value: Json | undefined): string =>
  Array.isArray(value) ? (value.length === 0 ? 'ninguna' : value.join('-')) : String(value)
const formatClient = (value: Json | undefined): string => String(value).replace(/^customer /, 'el cliente ')

/** Describes a violated session guarantee, given the verbs for the session's earlier and later operation. */
const sessionViolation =
  (earlierVerb: string, laterVerb: string) =>
  (v: { readonly [name: string]: Json }): string =>
    capitalize(
      'reader' in v
        ? `${formatClient(v['session'])} ${earlierVerb} la versión ${formatVersion(v['newest'])} de ${v['key']} y luego escribió ${v['written']}. ${capitalize(formatClient(v['reader']))} leyó esa escritura, y después la versión ${formatVersion(v['version'])} de ${v['key']}, anterior, a los ${formatSeconds(Number(v['atMs']), 'exact', ',')} s.`
        : `${formatClient(v['session'])} ${earlierVerb} la versión ${formatVersion(v['newest'])} de ${v['key']} a los ${formatSeconds(Number(v['newestMs']), 'exact', ',')} s y luego ${laterVerb} la versión ${formatVersion(v['version'])}, ${JSON.stringify(v['version']) === JSON.stringify(v['newest']) ? 'la misma' : 'anterior'}, a los ${formatSeconds(Number(v['atMs']), 'exact', ',')} s.`,
    )

const invariants: QuorumStoreText['invariants'] = {
  linearizable: linearizableInSpanish,
  'no-lost-write': {
    statement: 'Si a un cliente se le dijo «guardado», el valor sigue ahí cuando acaban todos los fallos.',
    prevention:
      'Confirma una escritura solo cuando esté en tu disco, y responde solo cuando la tengan bastantes discos.',
    sentence: v =>
      `${v['node']} dijo a un cliente que ${v['key']} estaba guardado como versión ${v['version']}. Cuando todo se curó, ningún nodo lo tenía ya.`,
  },
  'read-your-writes': {
    statement: 'Una sesión nunca lee una versión anterior a la que escribió.',
    prevention: 'Recuerda la versión de tu última escritura, y lee solo de una copia que la tenga.',
    sentence: sessionViolation('escribió', 'leyó'),
  },
  'monotonic-reads': {
    statement: 'Una sesión nunca lee una versión anterior a otra que ya leyó.',
    prevention: 'Recuerda la versión más nueva que leíste, y lee solo de una copia que la tenga.',
    sentence: sessionViolation('leyó', 'leyó'),
  },
  'monotonic-writes': {
    statement: 'Cada escritura de una sesión va después de sus escrituras anteriores, para todo lector.',
    prevention: 'Que una copia acepte una escritura solo cuando tenga las anteriores de esa sesión.',
    sentence: sessionViolation('escribió', 'escribió'),
  },
  'writes-follow-reads': {
    statement: 'Cada escritura de una sesión va después de lo que la sesión había leído, para todo lector.',
    prevention: 'Que una copia acepte una escritura solo cuando tenga lo que su sesión leyó antes.',
    sentence: sessionViolation('leyó', 'escribió'),
  },
  'quorum-before-ack': {
    statement: 'Una escritura se confirma solo cuando la tienen tantos discos como dice W.',
    prevention: 'Cuenta las confirmaciones, tu disco incluido, y responde al llegar a W, no antes.',
    sentence: v =>
      `${v['node']} dijo a un cliente que la versión ${v['version']} de ${v['key']} estaba guardada, cuando la tenían ${v['count']} de ${v['nodes']} discos. W era ${v['wanted']}.`,
  },
}

const formatValue = (value: string | null): string => value ?? 'nada'

const facts: FactText<QuorumStore> = {
  acted(node, action) {
    switch (action.kind) {
      case 'query':
        return `${node} pide copias.`
      case 'store':
        return `${node} guarda la versión siguiente.`
      case 'store-by-clock':
        return `${node} lo guarda, con su reloj como versión.`
      case 'write-back':
        return `${node} reescribe la copia más nueva.`
      case 'reply-ok':
        return `${node} dice que está guardado.`
      case 'reply-value':
        return `${node} responde con la copia más nueva de la que oyó.`
      case 'reply-fail':
        return `${node} dice que falló.`
      case 'answer':
        return `${node} dice cuál es su copia.`
      case 'ack':
        return `${node} guarda lo que le enviaron.`
      case 'count':
        return `${node} cuenta la respuesta.`
      case 'repeat':
        return `${node} pregunta otra vez a quien no respondió.`
      case 'set-quorum':
        return `${node} lee de ${action.read} copias y escribe en ${action.write} desde ahora.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'query':
        return `${from} pide a ${to} su copia de ${message.key}.`
      case 'value':
        return `${from} dice a ${to} que su copia de ${message.key} es ${formatValue(message.copy.value)}, versión ${message.copy.version[0]}.`
      case 'store':
        return `${from} pide a ${to} que guarde ${message.key} como ${formatValue(message.copy.value)}, versión ${message.copy.version[0]}.`
      case 'stored':
        return `${from} dice a ${to} que ha guardado la versión ${message.version[0]} de ${message.key}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'query':
        return `${to} oye que ${from} pide ${message.key}.`
      case 'value':
        return `${to} oye que ${from} tiene ${formatValue(message.copy.value)} en ${message.key}, versión ${message.copy.version[0]}.`
      case 'store':
        return `A ${to} le llega ${message.key} de ${from} para guardar: ${formatValue(message.copy.value)}, versión ${message.copy.version[0]}.`
      case 'stored':
        return `${to} oye que ${from} ha guardado la versión ${message.version[0]} de ${message.key}.`
    }
  },
  timerFired: node => `${node} ya esperó bastante algunas respuestas.`,
}

const debrief: QuorumStoreText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    canReachQuorum: needed => `Necesitas ${needed} copias. ¿Alcanzas tantas, con la tuya?`,
    newerExists: (key, version) => `Tu copia de ${key} tiene la versión ${version}. ¿Tiene algún nodo una mayor?`,
    howManyReplicas: (key, version) => `¿Cuántos discos tienen la versión ${version} de ${key}, o una mayor?`,
    howManyAnswers: ['La mitad o menos', 'La mayoría', 'Todos'],
  },
  decision: {
    setQuorums: (read, write, nodes) => `Pusiste R ${read} y W ${write}, para ${nodes} copias.`,
    replyValue: (key, replicas) => `Respondiste a una lectura de ${key} con ${replicas}.`,
    replyValueEarly: (key, upToDate, needed) =>
      `Respondiste un valor de ${key} que sabías solo en ${upToDate} de ${needed} discos necesarios.`,
    store: (key, replicas) => `Elegiste una versión de ${key} con ${replicas}.`,
    writeBack: (key, replicas) => `Reescribiste ${key} con ${replicas}.`,
    storeByClock: key => `Usaste tu reloj como versión de ${key}.`,
    replyOk: (key, replicas) => `Dijiste «${key} está guardado» con ${replicas}.`,
    replyFail: time => `Dijiste «falló» tras ${time}.`,
    replicaCount: (count, needed) =>
      count < needed ? `${count} de ${needed} copias necesarias` : `${count} ${count === 1 ? 'copia' : 'copias'}`,
  },
  believed: {
    localVersion: (key, version) => `Tenías la versión ${version} de ${key}.`,
  },
  actual: {
    overlap: 'Toda lectura se cruza con toda escritura.',
    noOverlap: 'Una lectura puede perderse una escritura.',
    noneNewer: 'Ningún nodo tenía otra más nueva.',
    newerExisted: (node, version) => `${node} tenía otra más nueva, la versión ${version}.`,
    nodeVersion: (node, version) => `${node} tenía la versión ${version}.`,
    highestVersion: version => `La versión mayor era la ${version}.`,
    replicatedOn: (count, nodes) => `Estaba en ${count} de ${nodes} discos, ella u otra más nueva.`,
    reachable: (count, nodes) => `Alcanzabas ${count} de ${nodes} copias.`,
    peerVersion: (key, version) => `Tenía la versión ${version} de ${key}.`,
  },
  botLog: {
    store: version => `La versión más nueva es la ${version}. Guardo la siguiente.`,
    storeByClock: version => `Mi reloj marca ${version}. Guardo esa versión.`,
    replyValue: (upToDate, nodes) =>
      `Sé que el valor más nuevo está en ${upToDate} de ${nodes} discos. Respondo con él.`,
    ack: isDurable => `Un valor nuevo está en mi ${isDurable ? 'disco' : 'memoria'}. Digo «guardado».`,
  },
}

export const spanish: QuorumStoreText = {
  title: '¿Cuántas copias bastan?',
  lesson: {
    brief:
      'Cada nodo guarda una copia de x e y. Un cliente pide a uno leer o escribir. Tú preguntas a los demás: R copias antes de responder, W discos antes de decir que está guardado. Algunas copias son viejas, algunos nodos callan. Nadie debe leer algo más antiguo que lo acabado antes de empezar su lectura.',
    ruleCard: {
      title: 'Reglas del quórum',
      rules: [
        { strong: 'Pide primero copias,', rest: 'para leer y también para escribir. Espera R, la tuya incluida.' },
        {
          strong: 'Para escribir,',
          rest: 'guárdalo con la versión siguiente: una más que la más nueva de la que oíste.',
        },
        { strong: 'Para leer,', rest: 'toma la copia más nueva. Si la tienen menos de W, reescríbela antes.' },
        { strong: 'Responde al llegar a W:', rest: 'cuando la tengan tantos discos, y no antes.' },
        {
          strong: 'R + W debe superar N:',
          rest: 'así toda lectura se cruza con toda escritura acabada en alguna copia, si todos usan los mismos R y W.',
        },
        { strong: 'El disco antes que la palabra.', rest: 'Di que lo guardaste cuando esté en tu disco.' },
        { strong: '¿No lo sabes? Dilo.', rest: 'Una escritura que falló puede haberse guardado.' },
      ],
    },
    runbook: [
      {
        atMs: 0,
        cue: 'Una lectura y una escritura, en calma. Que cuenten las respuestas en voz alta.',
        question: 'Cinco copias, R 3 y W 3. ¿Cuántas copias se pueden perder para siempre?',
        answers: ['Ninguna', 'Una', 'Dos', 'Tres'],
      },
      {
        atMs: 55_000,
        cue: 'Parte el grupo en dos. Un lado aún responde, el otro espera.',
        faultType: 'partition',
        question: '¿Qué debe responder el lado pequeño?',
        answers: ['La copia más nueva que tiene', 'Que falló', 'Nada aún', 'Que falló, o nada'],
      },
      { atMs: 120_000, cue: 'Haz lento un nodo. ¿Sufren sus peticiones, o las de todos?', faultType: 'latency' },
      {
        atMs: 195_000,
        cue: 'Corta la luz a todos los nodos. Lo confirmado debe estar cuando vuelvan.',
        faultType: 'power-cut',
        question: '¿Qué escrituras pueden perderse?',
        answers: ['Ninguna', 'Las que nadie confirmó', 'Cualquiera de ellas', 'Todas ellas'],
      },
      {
        atMs: 240_000,
        cue: 'Segundos para la mitad y para el 99 %. R 1 es lento: una lectura debe saber que W copias lo tienen. Con un 5, un nodo caído lo para todo.',
        table: { head: ['R, W', 'leer 50%', '99%', 'escribir 50%', '99%'], rows: LATENCY_BY_QUORUM_SIZES },
      },
    ],
    questions: [
      {
        question: '¿Quién leyó algo más antiguo que otro antes, y a qué copias había preguntado?',
        facts: 'linearizable',
        answers: ['A muy pocas copias', 'A bastantes, y tomó una antigua', 'Solo a la suya', 'Nadie lo hizo'],
      },
      {
        question: 'Si una escritura se confirma demasiado pronto, ¿qué puede pasarle?',
        facts: 'quorum-before-ack',
        answers: ['Puede perderse', 'Puede leerse demasiado pronto', 'Nada, solo más tarde', 'Nada en absoluto'],
      },
      {
        question: '¿Cuánto tardó una lectura, y cuánto una escritura? ¿Cuál de R y W cambiarías, para quién?',
        facts: 'read-time',
        answers: ['R más baja', 'W más baja', 'R más alta', 'W más alta', 'Ninguna'],
      },
      {
        question: '¿Qué le quita a un nodo un corte de luz?',
        facts: 'no-lost-write',
        answers: ['Solo la memoria', 'La memoria, y lo no sincronizado', 'Todo el disco', 'Nada'],
      },
    ],
    glossary: {
      quórum: 'Copias bastantes para que toda lectura y toda escritura tengan al menos una en común.',
      réplica: 'Una copia de los datos, en un nodo propio.',
      versión: 'Un número que crece con cada escritura, y el nombre de la petición que la hizo.',
      coordinador: 'El nodo al que un cliente preguntó, y que pregunta a los demás por él.',
      reescribir: 'Guardar en bastantes copias lo que has leído, antes de responder.',
      linealizable:
        'Como si hubiera una copia, y cada operación sucediera en un momento entre su petición y su respuesta.',
      duradero: 'En el disco: sigue ahí tras un corte de luz.',
      confirmar: 'Decir que algo está hecho.',
    },
  },
  view: {
    replicaRole: 'guarda copias',
    coordinatorRole: count => `coordina ${count} ${count === 1 ? 'petición' : 'peticiones'}`,
    statePanel: { readQuorum: 'R, para leer', writeQuorum: 'W, para escribir', localValue: key => `Tu ${key}` },
    outOf: (count, total) => `${count} de ${total}`,
    overlap: 'se cruzan',
    noOverlap: 'no se cruzan',
    newEpoch: epoch => `Cambió R o W: época ${epoch}, claves nuevas`,
    replicaPanel: { title: 'Tus copias', key: 'Clave', value: 'Valor', version: 'Versión', empty: 'Aún ninguna.' },
    requestsPanel: {
      title: 'En curso',
      request: 'Petición',
      progress: 'Hasta ahora',
      empty: 'Ahora no coordinas nada.',
    },
    command: operation =>
      operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
    notStarted: 'Aún no se preguntó a nadie.',
    queryProgress: (count, needed, upToDate) =>
      `${formatProgress(count, needed, 'de')} respondieron${upToDate === null ? '' : `, ${upToDate} con la más nueva`}`,
    storeProgress: (count, needed) => `${formatProgress(count, needed, 'de')} guardaron`,
    retransmit: 'preguntar otra vez',
    queryMessage: (peer, key) => `${peer} pide tu copia de ${key}`,
    localValue: value => `La tuya es ${value ?? 'nada'}.`,
    storeMessage: (peer, key, value, version) => `${peer} envía ${key} = ${value ?? 'nada'}, versión ${version}`,
    valueMessage: (peer, key, value, version) =>
      version === 0
        ? `${peer} no tiene nada en ${key}`
        : `${peer} tiene ${key} = ${value ?? 'nada'}, versión ${version}`,
    storedMessage: (peer, key, version) => `${peer} guardó la versión ${version} de ${key}`,
    reply: reply =>
      reply.kind === 'stored'
        ? `${reply.key} guardado`
        : reply.kind === 'value'
          ? `${reply.key} es ${reply.value ?? 'nada'}`
          : reply.sure
            ? 'falló, no se hizo nada'
            : 'falló, pero aún puede hacerse',
  },
  buttons: {
    query: 'Pedir copias',
    forKey: key => `de ${key}, a todos`,
    store: 'Guardar',
    asVersion: version => `como versión ${version}`,
    storeByClock: 'Guardar por reloj',
    writeBack: 'Reescribir',
    value: value => value ?? 'nada',
    replyValue: 'Responder',
    replyOk: 'Decir: guardado',
    replyFail: 'Decir: falló',
    acksSoFar: (count, needed) => `en discos: ${count}, hacen falta: ${needed}`,
    outcomeUnknown: 'pero puede estar guardado',
    noEffect: 'no se hizo nada',
    respond: 'Decir tu copia',
    storeLocally: 'Guardarlo',
    andAcknowledge: peer => `y decirlo a ${peer}`,
    count: 'Contarla',
    from: peer => `de ${peer}`,
    retransmit: 'Preguntar otra vez',
    toMissingReplicas: 'a quien no respondió',
    setQuorums: 'Fijar R y W',
    readQuorumField: 'R, copias para leer',
    writeQuorumField: 'W, copias para escribir',
    currentQuorums: (read, write) => `para todos; ahora ${read} y ${write}`,
    warnTooFewResponses: (count, needed) =>
      `Solo respondieron ${count} de ${needed} copias: puede haber una más nueva. Pulsa otra vez para seguir igualmente.`,
    warnTooFewAcks: (count, needed) =>
      `Solo lo tienen ${count} de ${needed} discos. Pulsa otra vez para responder igualmente.`,
    warnNeedsWriteBack: (count, needed) =>
      `Solo ${count} de ${needed} copias tienen esta versión: una lectura posterior puede no verla. Pulsa otra vez para responder igualmente.`,
    warnClockSkew:
      'Los relojes difieren: una escritura posterior puede parecer más vieja. Pulsa otra vez para hacerlo igualmente.',
  },
  refusals: {
    'copies-first': () => 'Pide primero copias.',
    'store-first': () => 'Guárdalo primero.',
    'asked-already': () => 'Las copias ya se pidieron.',
    'wants-to-read': () => 'Este cliente quiere leer.',
    'wants-to-write': () => 'Este cliente quiere escribir.',
    'only-copies': ({ count }) => `Solo hay ${count} copias.`,
  },
  progressUnit: 'versiones',
  misconceptions: {
    'write-one': 'Cuando un disco lo tiene, ya es seguro decirlo.',
    'no-overlap': 'Dos copias aquí, dos copias allá: de sobra.',
    'no-write-back': 'Leo la copia más nueva de un quórum. ¿Qué más habría que hacer?',
    'last-clock-wins': 'Gana la escritura más tardía, y mi reloj dice cuál lo es.',
    'ack-volatile': 'Está en memoria. El disco lo tendrá enseguida.',
  },
  rules: {
    query: 'Cuando un cliente pide algo, pide a todos sus copias.',
    count: 'Cuenta cada respuesta una vez.',
    store: 'Para escribir: cuando respondan R copias, guarda la versión siguiente en todos.',
    'write-back': 'Para leer: cuando respondan R copias y menos de W tengan la más nueva, reescríbela.',
    'reply-value': 'Para leer: responde cuando W copias tengan la más nueva.',
    'reply-ok': 'Para escribir: responde cuando lo tengan W discos.',
    answer: 'Si te piden una copia, dila cuando esté en el disco.',
    ack: 'Si te envían una copia, guárdala si es más nueva, y dilo cuando esté en el disco.',
    repeat: time => `Cada ${time('retransmitIntervalMs')}, pregunta otra vez a quien no respondió.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    'read-time': 'Una lectura tarda',
    'write-time': 'Una escritura tarda',
    messages: 'Mensajes por respuesta',
    recovery: 'Hasta volver a responder',
  },
}
