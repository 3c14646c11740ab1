import { formatClock, formatList } from '../../i18n/format.ts'
import { versionCounter } from '../../invariants/replication/sessions.ts'
import type { Json } from '../../sim/model/types.ts'
import { linearizableInSpanish } from '../kit/invariants-es.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { QuorumStoreText } from './en.ts'
import { LATENCY_BY_QUORUM_SIZES } from './metrics.ts'
import { spanish as play } from './play/es.ts'
import type { QuorumStoreTypes } from './state.ts'

/** Describes a violated session guarantee, given the verbs for the session's earlier and later operation. */
const sessionViolation =
  (earlierVerb: 'leyó' | 'escribió', laterVerb: 'leyó' | 'escribió') =>
  (v: { readonly [name: string]: Json }): string => {
    const version = versionCounter(v['version'])
    const newest = versionCounter(v['newest'])
    const at = (name: string): string => `en el minuto ${formatClock(Number(v[name]), 'm:ss')}`
    const earlier = `El cliente ${Number(v['session']) + 1} ${earlierVerb} la versión ${newest} de ${v['key']}`
    const older = version === newest ? 'una escritura anterior con el mismo número' : `la versión ${version}, anterior`
    if ('reader' in v)
      return `${earlier} y luego escribió ${v['written']}. El cliente ${Number(v['reader']) + 1} vio esa escritura, pero ${at('atMs')} leyó ${v['key']} y obtuvo ${older}.`
    return laterVerb === 'leyó'
      ? `${earlier} ${at('newestMs')}, pero ${at('atMs')} leyó ${older}.`
      : `${earlier} ${at('newestMs')}. Su escritura posterior, ${at('atMs')}, recibió ${version === newest ? 'el mismo número' : `solo la versión ${version}`} y no sustituyó ese valor.`
  }

const safeRead =
  'Espera R respuestas, con R + W > N, y devuelve el valor más reciente solo cuando lo tengan W réplicas.'
const safeWrite = 'Espera R respuestas, con R + W > N, y da a la escritura la mayor versión recibida más uno.'

const invariants: QuorumStoreText['invariants'] = {
  linearizable: {
    ...linearizableInSpanish,
    prevention:
      'Mantén R + W > N. Espera R respuestas antes de elegir un valor o una versión, y responde solo cuando lo hayan persistido W réplicas.',
  },
  'no-lost-write': {
    name: 'Durabilidad',
    statement: 'Una escritura confirmada a un cliente sigue guardada cuando terminan todos los fallos.',
    prevention: 'Persiste una escritura antes de confirmarla, y responde solo cuando la tengan W réplicas.',
    sentence: v =>
      `${v['node']} confirmó a un cliente la versión ${v['version']} de ${v['key']}. Al terminar todos los fallos, ninguna réplica la tenía.`,
  },
  'read-your-writes': {
    name: 'Leer tus escrituras',
    statement: 'Un cliente nunca lee una versión anterior a la que escribió.',
    prevention: safeRead,
    sentence: sessionViolation('escribió', 'leyó'),
  },
  'monotonic-reads': {
    name: 'Lecturas monótonas',
    statement: 'Un cliente nunca lee una versión anterior a otra que ya leyó.',
    prevention: safeRead,
    sentence: sessionViolation('leyó', 'leyó'),
  },
  'monotonic-writes': {
    name: 'Escrituras monótonas',
    statement: 'Todo lector ve las escrituras de un cliente en su orden.',
    prevention: safeWrite,
    sentence: sessionViolation('escribió', 'escribió'),
  },
  'writes-follow-reads': {
    name: 'Escrituras tras lecturas',
    statement: 'Una escritura va después de todo lo que su cliente había leído.',
    prevention: safeWrite,
    sentence: sessionViolation('leyó', 'escribió'),
  },
  'quorum-before-ack': {
    name: 'Quórum antes de confirmar',
    statement: 'Una escritura se confirma al cliente solo cuando W réplicas la han persistido.',
    prevention: 'Cuenta las confirmaciones, incluida la tuya, y responde solo cuando tengas W.',
    sentence: v =>
      `${v['node']} confirmó a un cliente la versión ${v['version']} de ${v['key']} cuando la habían persistido ${v['count']} de ${v['nodes']} réplicas. W era ${v['writeQuorum']}.`,
  },
}

const facts: MissionFactText<QuorumStoreTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'query':
        return `${node} consulta las réplicas.`
      case 'store':
        return `${node} guarda la versión siguiente.`
      case 'store-with-timestamp':
        return `${node} guarda el valor con la marca de tiempo de su reloj como versión.`
      case 'write-back':
        return `${node} reescribe el valor más reciente.`
      case 'reply-ok':
        return `${node} confirma la escritura al cliente.`
      case 'reply-value':
        return `${node} responde con el valor más reciente que conoce.`
      case 'reply-fail':
        return `${node} responde que la petición falló.`
      case 'respond':
        return `${node} responde con el valor de su réplica.`
      case 'ack':
        return `${node} guarda el valor si es más reciente y lo confirma.`
      case 'count-response':
        return `${node} cuenta la respuesta.`
      case 'retransmit':
        return `${node} retransmite a las réplicas que no han respondido.`
      case 'set-quorum-sizes':
        return `${node} fija R = ${action.readQuorum} y W = ${action.writeQuorum} para todo el clúster.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'query':
        return `${from} consulta a ${to} el valor de ${message.key}.`
      case 'query-response':
        return `${from} informa a ${to} de que ${message.key} es ${message.versionedValue.value}, versión ${message.versionedValue.version[0]}.`
      case 'store':
        return `${from} pide a ${to} que guarde ${message.key} como ${message.versionedValue.value}, versión ${message.versionedValue.version[0]}.`
      case 'store-ack':
        return `${from} confirma a ${to} que ha guardado la versión ${message.version[0]} de ${message.key}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'query':
        return `${to} recibe de ${from} una consulta de ${message.key}.`
      case 'query-response':
        return `${to} se entera de que ${from} tiene ${message.versionedValue.value} en ${message.key}, versión ${message.versionedValue.version[0]}.`
      case 'store':
        return `${to} recibe ${message.key} de ${from} para guardar: ${message.versionedValue.value}, versión ${message.versionedValue.version[0]}.`
      case 'store-ack':
        return `${to} se entera de que ${from} ha guardado la versión ${message.version[0]} de ${message.key}.`
    }
  },
  timerFired: node => `Vence el temporizador de retransmisión de ${node}.`,
}

const evidence: QuorumStoreText['evidence'] = {
  stored: (node, registers) =>
    registers.length === 0
      ? `La réplica de ${node} en disco está vacía.`
      : `${node} ha persistido ${formatList(
          registers.map(([key, { value, version }]) => `${key} = ${value} (versión ${version[0]})`),
          'y',
        )}.`,
  acknowledged: (node, client, key, version) =>
    `${node} dice al cliente ${client} que su escritura de ${key} está guardada, como versión ${version}.`,
  returned: (node, client, key, value, version) =>
    `${node} dice al cliente ${client} que ${key} es ${value} (versión ${version}).`,
}

const wrongMoves: QuorumStoreText['wrongMoves'] = {
  store: (node, { key, responses, readQuorum }) =>
    `${node} eligió la versión de una escritura de ${key} con ${responses} de las ${readQuorum} respuestas que necesitaba.`,
  'write-back': (node, { key, responses, readQuorum }) =>
    `${node} eligió el resultado de una lectura de ${key} con ${responses} de las ${readQuorum} respuestas que necesitaba.`,
  needlessWriteBack: (node, { key, upToDate }) =>
    `${node} reescribió ${key} aunque ya tenían el valor suficientes réplicas (${upToDate}).`,
  countedUnpersisted: (node, { key }) => `${node} contó su propia réplica de ${key} para W sin persistir el valor.`,
  storeWithTimestamp: (node, { key }) =>
    `${node} tomó de su reloj la versión de una escritura de ${key}, aunque los relojes no indican qué escritura es posterior.`,
  replyOk: (node, { key, upToDate, writeQuorum }) =>
    `${node} confirmó una escritura de ${key} con ${upToDate} de las ${writeQuorum} réplicas que necesitaba.`,
  replyEarly: (node, { key, responses, readQuorum }) =>
    `${node} respondió a una lectura de ${key} con ${responses} de las ${readQuorum} respuestas que necesitaba.`,
  replyUnreplicated: (node, { key, upToDate, writeQuorum }) =>
    `${node} respondió a una lectura de ${key} antes de reescribir, con el valor confirmado en ${upToDate} de las ${writeQuorum} réplicas que necesitaba.`,
  ack: node => `${node} confirmó un valor que no había persistido.`,
  respond: node => `${node} respondió a una consulta sin persistir antes su réplica.`,
  setQuorums: (node, readQuorum, writeQuorum, replicas) =>
    `${node} fijó R = ${readQuorum} y W = ${writeQuorum} para ${replicas} réplicas, así que un quórum de lectura podía no solaparse con uno de escritura.`,
}

const debrief: QuorumStoreText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    canReachQuorum: needed => `Necesitas ${needed} réplicas. ¿Alcanzas tantas, con la tuya?`,
    newerExists: (key, version) => `Tu réplica de ${key} tiene la versión ${version}. ¿Tiene algún nodo una mayor?`,
    howManyReplicas: (key, version) => `¿Cuántas réplicas tienen la versión ${version} de ${key}, o una mayor?`,
    howManyAnswers: ['La mitad o menos', 'Más, no todas', 'Todas'],
  },
  actual: {
    highestVersion: version => `La versión mayor era la ${version}.`,
    replicatedOn: (count, nodes, version) => `Réplicas con la versión ${version} o una mayor: ${count} de ${nodes}.`,
    reachable: (count, nodes) => `Alcanzabas ${count} de ${nodes} réplicas.`,
  },
  botLog: {
    store: version => `La versión más nueva es la ${version}. Guardo la siguiente.`,
    storeWithTimestamp: version => `Mi reloj marca ${version}. Guardo esa versión.`,
    replyValue: (upToDate, nodes) =>
      `Sé que el valor más nuevo está en ${upToDate} de ${nodes} réplicas. Respondo con él.`,
    ack: isDurable => `Un valor nuevo está en mi ${isDurable ? 'disco' : 'memoria'}. Lo confirmo.`,
  },
}

export const spanish: QuorumStoreText = {
  title: '¿Cuántas réplicas bastan?',
  lesson: {
    brief:
      'Cada nodo guarda una copia de los datos, llamada réplica, y algunas están desactualizadas. Atiende a tus clientes sin darles nunca un valor viejo. Una lectura debe oír a R réplicas, y una escritura debe llegar a W.',
    ruleCard: {
      title: 'Reglas del quórum',
      rules: [
        {
          strong: 'Consulta primero las réplicas,',
          rest: 'tanto al leer como al escribir. Espera R respuestas, incluida la tuya.',
        },
        {
          strong: 'Para escribir,',
          rest: 'guarda el valor con la versión siguiente: la mayor recibida más uno.',
        },
        {
          strong: 'Para leer,',
          rest: 'toma el valor más reciente. Si lo tienen menos de W réplicas, reescríbelo antes.',
        },
        { strong: 'Responde al cliente', rest: 'solo cuando W réplicas tengan el valor.' },
        {
          strong: 'R + W debe superar N,',
          rest: 'para que los quórums de lectura y escritura se solapen. Todos usan los mismos R y W.',
        },
        {
          strong: 'Persiste antes de confirmar.',
          rest: 'Una réplica solo cuenta con el valor en disco, también la tuya.',
        },
        {
          strong: '¿Sin quórum a mitad del plazo del cliente?',
          rest: 'Puedes informar del fallo. Una escritura fallida aún puede surtir efecto.',
        },
      ],
    },
    runbook: [
      {
        atMs: 0,
        cue: 'Que cada uno coordine una lectura y una escritura sin fallos, contando las respuestas en voz alta.',
        question: 'Con N = 5, R = 3 y W = 3, ¿cuántas réplicas puedes permitirte perder como máximo?',
        answers: ['Ninguna', 'Una', 'Dos', 'Tres'],
      },
      {
        atMs: 55_000,
        cue: 'Divide el clúster con una partición. La mayoría sigue atendiendo y la minoría espera.',
        faultType: 'partition',
        question: 'Un cliente lee en un nodo de la minoría. ¿Qué reacción es insegura?',
        answers: [
          'Devolver el valor más reciente de su lado',
          'Informar de un fallo',
          'Esperar a que termine la partición',
        ],
      },
      {
        atMs: 120_000,
        cue: 'Retrasa los mensajes de un nodo. ¿Se ralentizan solo sus peticiones o las de todos?',
        faultType: 'latency',
      },
      {
        atMs: 195_000,
        cue: 'Provoca un corte de energía en todos los nodos. Toda escritura confirmada debe sobrevivir al reinicio.',
        faultType: 'power-cut',
        question: '¿Qué escrituras pueden perderse?',
        answers: ['Ninguna', 'Solo las aún no confirmadas', 'También las confirmadas'],
      },
      {
        atMs: 240_000,
        cue: 'Latencia mediana y percentil 99, en segundos. R = 1 es lento: una lectura debe saber que W réplicas tienen el valor. Con R o W en 5, una caída lo detiene todo.',
        table: { head: ['R, W', 'leer 50%', '99%', 'escribir 50%', '99%'], rows: LATENCY_BY_QUORUM_SIZES },
      },
    ],
    questions: [
      {
        question:
          'Busca la primera lectura que devolvió un valor más antiguo que otra anterior. ¿Cuántas réplicas habían respondido?',
        facts: 'linearizable',
        answers: ['Menos de R', 'R o más', 'No hubo tal lectura'],
      },
      {
        question: 'Si una escritura se confirma demasiado pronto, ¿qué puede pasarle?',
        facts: 'quorum-before-ack',
        answers: [
          'Puede perderse, o una lectura posterior puede no verla',
          'Está a salvo, pero es más lenta',
          'Está a salvo, y es igual de rápida',
        ],
      },
      {
        question:
          '¿Cuánto tardaron las lecturas y las escrituras? ¿Cómo cambiarías R y W si casi todo fueran lecturas?',
        facts: 'read-time',
        answers: ['R más baja y W más alta', 'R más alta y W más baja', 'No cambiaría ninguna'],
      },
      {
        question: '¿Qué escrituras pierde un nodo en un corte de energía?',
        facts: 'no-lost-write',
        answers: ['Ninguna', 'Solo las que aún no ha persistido', 'Todas, incluso las ya persistidas'],
      },
    ],
    glossary: {
      réplica: 'La copia de los datos que guarda un nodo. Hay N réplicas, una en cada nodo.',
      quórum: 'El número de réplicas que deben responder: R a una consulta y W a un almacenamiento.',
      solapamiento: 'Si R + W > N, todo quórum de lectura comparte al menos una réplica con todo quórum de escritura.',
      clave: 'El nombre de un valor guardado, como x o y.',
      versión:
        'Un contador que ordena las escrituras de una clave. El identificador de la petición deshace los empates.',
      coordinador: 'El nodo al que acudió un cliente. Consulta y actualiza las réplicas en su nombre.',
      consulta: 'La primera fase de una lectura o escritura: el coordinador pide a las réplicas sus versiones.',
      almacenamiento: 'La segunda fase: el coordinador envía un valor a las réplicas y espera sus confirmaciones.',
      reescritura:
        'Guardar en W réplicas el valor leído (write-back), para que ninguna lectura posterior vea uno anterior.',
      confirmar: 'Comunicar al remitente que una escritura se ha guardado.',
      persistir: 'Escribir en disco y esperar al fsync, para que los datos sobrevivan a un corte de energía.',
      retransmitir: 'Enviar de nuevo un mensaje porque no ha llegado respuesta.',
      linealizable: 'Cada operación parece ocurrir en un solo instante entre su petición y su respuesta.',
      sesión: 'Las operaciones de un cliente, en orden.',
      época: 'Un periodo en el que R y W no cambian. Cada época usa claves nuevas.',
      partición: 'Un fallo de red que divide los nodos en grupos incomunicados.',
      latencia: 'El tiempo entre la petición de un cliente y la respuesta.',
    },
  },
  view: {
    holds: (key, value, version) => (version === 0 ? `${key} está vacía` : `${key} = ${value}, v${version}`),
    statePanel: { readQuorum: 'R, para leer', writeQuorum: 'W, para escribir', localValue: key => `Tu ${key}` },
    outOf: (count, total) => `${count} de ${total}`,
    overlap: 'se solapan',
    noOverlap: 'no se solapan',
    command: operation =>
      operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
    queryMessage: (peer, key) => `${peer} consulta tu réplica de ${key}`,
    storeMessage: (peer, key, value, version) => `${peer} envía ${key} = ${value}, versión ${version}`,
    valueMessage: (peer, key, value, version) => `${peer} tiene ${key} = ${value}, versión ${version}`,
    storedMessage: (peer, key, version) => `${peer} guardó la versión ${version} de ${key}`,
    reply: reply =>
      reply.kind === 'stored'
        ? `${reply.key} guardado`
        : reply.kind === 'value'
          ? `${reply.key} es ${reply.value}`
          : reply.hadNoEffect
            ? 'falló, sin efecto'
            : 'falló, pero puede surtir efecto',
  },
  buttons: {
    query: 'Consultar réplicas',
    store: 'Guardar',
    storeWithTimestamp: 'Guardar por reloj',
    writeBack: 'Reescribir',
    replyValue: 'Responder',
    replyOk: 'Confirmar',
    replyFail: 'Responder: falló',
    respond: 'Enviar tu valor',
    storeLocally: 'Guardarlo',
    count: 'Contarla',
    retransmit: 'Retransmitir',
    setQuorums: 'Fijar R y W',
    readQuorumField: 'R, quórum de lectura',
    writeQuorumField: 'W, quórum de escritura',
    warnTooFewResponses: (count, needed) =>
      `Necesitas ${needed} respuestas y tienes ${count}: puede haber una versión más nueva. Pulsa otra vez para seguir igualmente.`,
    warnTooFewAcks: (count, needed) =>
      `Debe estar en ${needed} réplicas, y está en ${count}. Pulsa otra vez para responder igualmente.`,
    warnNeedsWriteBack: (count, needed) =>
      `Debe estar en ${needed} réplicas, no en ${count}, o una lectura posterior puede no verlo. Pulsa otra vez para responder igualmente.`,
    warnClockSkew:
      'Los relojes difieren: una escritura posterior puede parecer más vieja. Pulsa otra vez para hacerlo igualmente.',
  },
  refusals: {
    'query-first': () => 'Consulta primero las réplicas.',
    'store-first': () => 'Guárdalo primero.',
    'already-queried': () => 'Las réplicas ya se consultaron.',
    'not-a-write': () => 'Este cliente quiere leer.',
    'not-a-read': () => 'Este cliente quiere escribir.',
    'quorum-too-large': ({ count }) => `Solo hay ${count} réplicas.`,
  },
  progressUnit: 'versiones',
  misconceptions: {
    'write-one': 'En cuanto una réplica tiene una escritura, es seguro confirmarla.',
    'no-overlap': 'Dos réplicas para leer y dos para escribir son de sobra.',
    'no-write-back': 'Leo el valor más reciente de un quórum, así que no queda nada por hacer.',
    'last-clock-wins': 'Gana la escritura más tardía, y mi reloj dice cuál lo es.',
    'ack-volatile': 'Está en memoria. El disco lo tendrá enseguida.',
  },
  rules: {
    query: 'Cuando llegue la petición de un cliente, consulta todas las réplicas.',
    'count-response': 'Cuenta una sola vez la respuesta de cada réplica.',
    store: 'Para escribir: cuando respondan R réplicas, persiste la versión siguiente y envíala a todas.',
    'write-back':
      'Para leer: cuando respondan R réplicas y menos de W tengan el valor más reciente, persístelo y reescríbelo.',
    'reply-value': 'Para leer: responde cuando hayan respondido R réplicas y W tengan el valor más reciente.',
    'reply-ok': 'Para escribir: responde cuando W réplicas hayan confirmado el valor.',
    respond: 'Ante una consulta, persiste tu réplica y responde con su valor.',
    ack: 'Si te envían un valor, acéptalo si es más reciente, persístelo y luego confírmalo.',
    retransmit: time => `Cada ${time('retransmitIntervalMs')}, retransmite a las réplicas que no han respondido.`,
  },
  messageLabels: { query: 'consulta', 'query-response': 'respuesta', store: 'escritura', 'store-ack': 'confirmación' },
  invariants,
  facts,
  evidence,
  wrongMoves,
  play,
  debrief,
  metrics: {
    'read-time': 'Latencia de lectura',
    'write-time': 'Latencia de escritura',
    messages: 'Mensajes por petición',
    recovery: 'Tiempo de recuperación',
  },
}
