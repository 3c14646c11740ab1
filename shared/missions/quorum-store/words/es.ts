import { TRADE } from '../trade.ts'
import type { QuorumWords } from './en.ts'
import { spanish as invariants } from './claims-es.ts'
import { spanish as facts } from './facts-es.ts'
import { debrief } from './hindsight-es.ts'
import { formatProgress } from '../../../i18n/format.ts'

export const spanish: QuorumWords = {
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
        table: { head: ['R, W', 'leer 50%', '99%', 'escribir 50%', '99%'], rows: TRADE },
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
  screen: {
    keeps: 'guarda copias',
    coordinates: count => `coordina ${count} ${count === 1 ? 'petición' : 'peticiones'}`,
    statePanel: { read: 'R, para leer', write: 'W, para escribir', copy: key => `Tu ${key}` },
    of: (count, all) => `${count} de ${all}`,
    overlap: 'se cruzan',
    noOverlap: 'no se cruzan',
    newKeys: epoch => `Cambió R o W: época ${epoch}, claves nuevas`,
    copies: { title: 'Tus copias', key: 'Clave', value: 'Valor', version: 'Versión', none: 'Aún ninguna.' },
    open: { title: 'En curso', what: 'Petición', state: 'Hasta ahora', none: 'Ahora no coordinas nada.' },
    command: operation =>
      operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
    notStarted: 'Aún no se preguntó a nadie.',
    asking: (count, wanted, holding) =>
      `${formatProgress(count, wanted, 'de')} respondieron${holding === null ? '' : `, ${holding} con la más nueva`}`,
    storing: (count, wanted) => `${formatProgress(count, wanted, 'de')} guardaron`,
    repeat: 'preguntar otra vez',
    asks: (peer, key) => `${peer} pide tu copia de ${key}`,
    yours: value => `La tuya es ${value ?? 'nada'}.`,
    stores: (peer, key, value, version) => `${peer} envía ${key} = ${value ?? 'nada'}, versión ${version}`,
    holds: (peer, key, value, version) =>
      version === 0
        ? `${peer} no tiene nada en ${key}`
        : `${peer} tiene ${key} = ${value ?? 'nada'}, versión ${version}`,
    hasStored: (peer, key, version) => `${peer} guardó la versión ${version} de ${key}`,
    replied: reply =>
      reply.kind === 'stored'
        ? `${reply.key} guardado`
        : reply.kind === 'value'
          ? `${reply.key} es ${reply.value ?? 'nada'}`
          : reply.sure
            ? 'falló, no se hizo nada'
            : 'falló, pero aún puede hacerse',
  },
  keys: {
    query: 'Pedir copias',
    ofKey: key => `de ${key}, a todos`,
    store: 'Guardar',
    asVersion: version => `como versión ${version}`,
    byClock: 'Guardar por reloj',
    writeBack: 'Reescribir',
    newestOf: value => value ?? 'nada',
    replyValue: 'Responder',
    replyOk: 'Decir: guardado',
    replyFail: 'Decir: falló',
    storedBy: (count, wanted) => `en discos: ${count}, hacen falta: ${wanted}`,
    mayBeStored: 'pero puede estar guardado',
    nothingDone: 'no se hizo nada',
    answer: 'Decir tu copia',
    yourCopy: value => value ?? 'nada',
    ack: 'Guardarlo',
    tells: peer => `y decirlo a ${peer}`,
    count: 'Contarla',
    from: peer => `de ${peer}`,
    repeat: 'Preguntar otra vez',
    whoIsSilent: 'a quien no respondió',
    setQuorum: 'Fijar R y W',
    read: 'R, copias para leer',
    write: 'W, copias para escribir',
    nowQuorum: (read, write) => `para todos; ahora ${read} y ${write}`,
    tooFewAnswers: (count, wanted) =>
      `Solo respondieron ${count} de ${wanted} copias: puede haber una más nueva. Pulsa otra vez para seguir igualmente.`,
    tooFewStored: (count, wanted) =>
      `Solo lo tienen ${count} de ${wanted} discos. Pulsa otra vez para responder igualmente.`,
    fewHold: (count, wanted) =>
      `Solo ${count} de ${wanted} copias tienen esta versión: una lectura posterior puede no verla. Pulsa otra vez para responder igualmente.`,
    clocksDiffer:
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
  timers: {},
  behind: 'versiones',
  ideas: {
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
    repeat: time => `Cada ${time('repeatMs')}, pregunta otra vez a quien no respondió.`,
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
