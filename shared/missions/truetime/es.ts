import type { Json } from '../../sim/model/types.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { TrueTimeText } from './en.ts'
import { spanish as play } from './play/es.ts'
import type { TrueTimeFactTypes } from './state.ts'

const lesson: TrueTimeText['lesson'] = {
  brief:
    'Tu reloj deriva, así que solo sabes que la hora real está entre un mínimo y un máximo. Los servidores de hora tienen relojes exactos: consultarlos estrecha ese intervalo. Da a cada escritura el máximo como marca de tiempo, o más. Confírmala cuando esa marca haya pasado seguro.',
  ruleCard: {
    title: 'Reglas de TrueTime',
    rules: [
      {
        strong: 'La hora real está entre el mínimo y el máximo.',
        rest: 'El intervalo crece hasta que responde un servidor de hora.',
      },
      { strong: 'Una escritura toma el máximo', rest: 'como marca, o tu última marca usada + 1 si es mayor.' },
      { strong: 'Espera de confirmación:', rest: 'confirma una escritura solo cuando el mínimo supere su marca.' },
      {
        strong: 'Una lectura devuelve',
        rest: 'la última versión no posterior a su marca. Si no está confirmada, espera.',
      },
      {
        strong: 'Responder una lectura puede subir la última usada.',
        rest: 'Toda escritura va después de las lecturas que ya respondiste.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'El reloj de C adelanta un 9 %, y el de B atrasa un 9 %. Que todos confirmen una escritura y comparen su espera con el intervalo.',
      question: 'La incertidumbre de un nodo es de ±4 s. ¿Cuánto dura más o menos su espera de confirmación?',
      answers: ['No espera', '4 segundos', '8 segundos'],
    },
    {
      atMs: 35_000,
      cue: 'Deja a A sin servidores de hora, y más tarde a B. Observa cómo crece su incertidumbre.',
      faultType: 'one-way',
      question: 'Un nodo no alcanza ningún servidor de hora. ¿Qué les pasa a sus escrituras?',
      answers: ['Se vuelven más lentas', 'Se desordenan', 'No cambia nada'],
    },
    {
      atMs: 215_000,
      cue: 'Deja a todos los nodos sin servidores de hora. Todas las esperas crecen, y una sola respuesta las acorta.',
      faultType: 'partition',
    },
  ],
  questions: [
    {
      question: 'Un nodo confirma sin esperar. ¿Qué puede ver después su cliente en otro nodo?',
      facts: 'external-consistency',
      answers: ['Una marca menor y el valor antiguo', 'Solo una respuesta más lenta', 'Nada raro'],
    },
    {
      question: 'Respondiste una lectura en 150. Luego llega una escritura durante [140, 148]. ¿Qué marca recibe?',
      facts: 'snapshot-read',
      answers: ['La 144', 'La 148', 'La 150', 'La 151'],
    },
    {
      question: '¿Por qué paga Spanner receptores GPS y relojes atómicos?',
      facts: 'write-time',
      answers: [
        'Para igualar del todo los relojes',
        'Para acortar la espera de confirmación',
        'Para sobrevivir a particiones',
      ],
    },
  ],
  glossary: {
    'hora real': 'La hora de los relojes de los servidores de hora. Ningún otro nodo la conoce con exactitud.',
    'servidor de hora': 'Un servidor con un reloj exacto, al que consultan los demás nodos.',
    'deriva del reloj': 'El ritmo al que un reloj adelanta o atrasa. Aquí se supone que es como mucho del 10 %.',
    'intervalo de incertidumbre':
      'El rango del mínimo (earliest) al máximo (latest), que contiene la hora real. La incertidumbre es la mitad de su ancho.',
    'marca de confirmación': 'El instante en el que una escritura surte efecto.',
    'última usada': 'La mayor marca que un nodo ha dado a una escritura, o en la que ha respondido una lectura.',
    'espera de confirmación':
      'La demora hasta que la marca de una escritura ha pasado seguro. Hasta entonces, ningún cliente puede verla.',
    'lectura de instantánea':
      'Una lectura en una marca de tiempo. Devuelve la última versión no posterior a esa marca.',
    'consistencia externa':
      'Lo que empieza después de confirmarse una escritura recibe una marca mayor, en cualquier nodo.',
  },
}

const badClockNote = (values: { readonly [name: string]: Json }): string =>
  'badClock' in values ? ` El reloj del nodo ${values['badClock']} se desviaba más de lo que supone TrueTime.` : ''

const invariants: TrueTimeText['invariants'] = {
  'external-consistency': {
    name: 'Consistencia externa',
    statement: 'Lo que empieza después de confirmarse una escritura recibe una marca mayor.',
    prevention: 'Da a una escritura al menos el máximo como marca, y confirma solo cuando el mínimo la supere.',
    sentence: v =>
      `El nodo ${v['writer']} confirmó una escritura con la marca ${v['writeTimestamp']}. Una petición que empezó después recibió ${v['timestamp']} en el nodo ${v['node']}.${badClockNote(v)}`,
  },
  'no-stale-read': {
    name: 'Sin lecturas obsoletas',
    statement: 'Ninguna lectura del valor actual devuelve uno anterior al que ya vio un cliente.',
    prevention:
      'No muestres una escritura antes de que acabe su espera, y devuelve la versión de la marca de la lectura.',
    sentence: v =>
      `Un cliente había visto ${v['key']} = ${v['newer']}. Una lectura que empezó después, en ${v['node']}, devolvió el valor anterior ${v['value']}.${badClockNote(v)}`,
  },
  'snapshot-read': {
    name: 'Instantáneas consistentes',
    statement: 'Una lectura devuelve la última versión no posterior a su marca, aunque se confirme después.',
    prevention:
      'Haz esperar a una lectura si su versión no está confirmada, y da a cada escritura una marca mayor que la última usada.',
    sentence: v =>
      v['value'] === v['other']
        ? `Una lectura de ${v['key']} en ${v['timestamp']} devolvió ${v['value']}, que tiene la marca posterior ${v['otherTimestamp']}.`
        : `Una lectura de ${v['key']} en ${v['timestamp']} devolvió ${v['value']}, y no vio ${v['other']}, con la marca ${v['otherTimestamp']}.`,
  },
}

const facts: MissionFactText<TrueTimeFactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'poll':
        return `${node} consulta a los servidores de hora.`
      case 'send-time':
        return `${node} lee su reloj exacto.`
      case 'synchronize':
        return `${node} actualiza su intervalo.`
      case 'read-clock':
        return `${node} lee su intervalo para una petición.`
      case 'assign':
        return `${node} da a una escritura de ${action.key} la marca ${action.timestamp}. El máximo era ${action.latest}.`
      case 'commit':
        return `${node} confirma la escritura con la marca ${action.timestamp}. El mínimo es ${action.earliest}.`
      case 'answer-client':
      case 'answer-peer':
        return `${node} responde a una lectura de ${action.key} en ${action.timestamp} con ${action.value}.`
      case 'repeat-answer':
        return `${node} repite su respuesta a una lectura.`
      case 'relay-answer':
        return `${node} pasa la respuesta a su cliente.`
      case 'set-poll-interval':
        return `${node} fija su intervalo de consulta en ${Math.round(action.intervalMs / 1_000)} s.`
      case 'retransmit':
        return `${node} retransmite sus lecturas sin respuesta.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'time-request':
        return `${from} pregunta la hora a ${to}.`
      case 'time-reply':
        return `${from} dice a ${to} que la hora es ${Math.floor(message.timeMs / 1_000)}.`
      case 'read':
        return `${from} pide a ${to} el valor de ${message.key} en ${message.timestamp}.`
      case 'read-reply':
        return `${from} dice a ${to} que ${message.key} vale ${message.version.value}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'time-request':
        return `${to} recibe la consulta de hora de ${from}.`
      case 'time-reply':
        return `${to} sabe por ${from} que la hora era ${Math.floor(message.timeMs / 1_000)}.`
      case 'read':
        return `${to} recibe de ${from} una lectura de ${message.key} en ${message.timestamp}.`
      case 'read-reply':
        return `${to} sabe por ${from} que ${message.key} vale ${message.version.value}.`
    }
  },
  timerFired: (node, timer) =>
    ({
      poll: `A ${node} le toca consultar la hora.`,
      retransmit: `Vence el temporizador de retransmisión de ${node}.`,
      'commit-wait-ending': `La espera de confirmación de ${node} casi ha terminado.`,
      'commit-wait': `La espera de confirmación de ${node} ha terminado.`,
      'write-ready': `${node} puede dar su marca a una escritura.`,
      'read-ready': `${node} puede responder a una lectura.`,
    })[timer] ?? null,
}

const positions: TrueTimeText['positions'] = {
  outage: {
    intro: {
      title: 'Un minuto sin servidores de hora',
      brief:
        'A y B llevan un minuto sin noticias de un servidor de hora, y el corte continúa. Sus intervalos ya son anchos. Sigue las reglas y observa cuánto espera cada confirmación. ¿Tiene que equivocarse un nodo que no está seguro de la hora?',
      runbook: [
        { atMs: 0, cue: 'Compara la incertidumbre de A y B con la de los demás. Pregunta quién confirmará primero.' },
        {
          atMs: 40_000,
          cue: 'Las lecturas de A llevan marcas muy adelantadas. Retrasan la siguiente escritura del nodo que las responde.',
        },
        { atMs: 70_000, cue: 'Los servidores de hora vuelven a responder. Una sola respuesta estrecha el intervalo.' },
      ],
    },
    closing: {
      question: '¿Qué pierde un nodo cuando pierde los servidores de hora?',
      answer:
        'Velocidad, pero no seguridad. Su intervalo crece y sigue conteniendo la hora real. La espera de confirmación dura lo que mide el intervalo, así que las escrituras se ralentizan hasta que los clientes se cansan.',
    },
    picture: { legend: 'Los intervalos al empezar.', columns: ['mínimo', 'máximo'] },
    held: 'Todas las marcas siguieron el orden real.',
    violated: 'Se violó un invariante.',
    story: (cutOffSeconds, otherSeconds) =>
      `La escritura confirmada más lenta tardó ${cutOffSeconds} s en A o B, y ${otherSeconds} s en los demás nodos.`,
  },
  badClock: {
    intro: {
      title: 'Un reloj fuera de su cota',
      brief:
        'TrueTime supone que ningún reloj deriva más de un 10 %. En esta ronda uno lo hace, y su nodo no alcanza ningún servidor de hora. Sigue todas las reglas. ¿Puedes saber por tu pantalla si el reloj defectuoso es el tuyo? ¿Siguen las reglas protegiendo a tus clientes?',
      runbook: [
        { atMs: 0, cue: 'El reloj de B atrasa un 30 %. No lo digas: su pantalla se ve como en cualquier corte.' },
        {
          atMs: 60_000,
          cue: 'La hora real ha salido del intervalo de B. Observa a los clientes de A, que van a B tras cada escritura.',
        },
      ],
    },
    closing: {
      question: '¿Puede violarse un invariante aunque todos los nodos sigan las reglas?',
      answer:
        'Sí. El reloj de B atrasaba un 30 %, la hora real superó su máximo y B dio marcas del pasado. La espera de confirmación solo es segura si se cumple la cota de deriva. Por eso Spanner retira las máquinas cuyos relojes derivan demasiado.',
    },
    picture: { legend: 'Cuánto adelanta cada reloj. La cota supuesta es del 10 %.', columns: ['deriva'] },
    noticed: 'El reloj defectuoso desordenó peticiones.',
    unnoticed: 'Ningún cliente notó el reloj defectuoso.',
    story: (byClock, byMove) =>
      `Violaciones con el reloj defectuoso implicado: ${byClock}. Otras violaciones: ${byMove}.`,
  },
}

export const spanish: TrueTimeText = {
  title: '¿Cuándo ha pasado seguro un instante?',
  lesson,
  view: {
    master: 'servidor de hora',
    trueTime: 'Hora real',
    interval: 'Intervalo',
    lastUsed: 'Última usada',
    ownKey: key => `Tu ${key}`,
    unknown: 'sin intervalo',
    timeRequest: peer => `${peer} pregunta la hora`,
    timeReply: (peer, timestamp) => `${peer} dice que la hora era ${timestamp}`,
    read: (peer, key, timestamp) => `${peer} lee ${key} en ${timestamp}`,
    readReply: (peer, key, value) => `${peer} responde que ${key} vale ${value}`,
    operation(operation) {
      if (operation.kind === 'write') return `escribir ${operation.key} = ${operation.value}`
      return operation.kind === 'read' ? `leer ${operation.key}` : `leer ${operation.key} en ${operation.timestamp}`
    },
    reply: reply =>
      reply.kind === 'committed'
        ? `${reply.key} = ${reply.version.value} confirmada en ${reply.version.timestamp}`
        : `${reply.key} vale ${reply.version.value} en ${reply.timestamp}`,
  },
  buttons: {
    poll: 'Consultar la hora',
    sendTime: 'Enviar la hora',
    synchronize: 'Estrechar el intervalo',
    readClock: 'Leer el reloj',
    assign: 'Elegir una marca',
    sourceField: 'Marca de tiempo',
    sources: play.cards.sources,
    commit: 'Confirmar',
    answerClient: 'Resolver la lectura',
    answerPeer: 'Responder a la lectura',
    valueField: 'Valor',
    repeatAnswer: 'Repetir la respuesta',
    relayAnswer: 'Responder al cliente',
    retransmit: 'Retransmitir',
    setPollInterval: 'Fijar el intervalo de consulta',
    pollIntervalField: 'Intervalo de consulta',
    pollIntervalTradeoff: 'más corto: menos espera, más consultas',
    warnTooLow: 'Esa marca es muy baja: la escritura podría caer en el pasado. Pulsa otra vez para usarla.',
    warnNotPast: timestamp => `${timestamp} puede estar aún en el futuro. Pulsa otra vez para confirmar.`,
    warnUncommitted: timestamp => `La versión en ${timestamp} no está confirmada. Pulsa otra vez para responder.`,
    warnWrongVersion: timestamp => `Esa no es la versión en ${timestamp}. Pulsa otra vez para devolverla.`,
  },
  refusals: {
    'clock-unknown': () => 'Espera a que responda un servidor de hora.',
    'already-started': () => 'Ya leíste el reloj para esta petición.',
    'not-this-step': () => 'Ese no es el siguiente paso.',
    'no-such-version': () => 'Ninguna versión tiene ese valor.',
  },
  misconceptions: {
    'no-wait': 'La escritura ya tiene su marca, así que puedo confirmarla enseguida.',
    middle: 'El centro del intervalo es mi mejor estimación de la hora, así que es la mejor marca.',
    'ignores-reads': 'El máximo siempre basta, haya respondido lo que haya respondido antes.',
    'skips-pending': 'Una escritura sin confirmar aún no existe, así que una lectura recibe la versión anterior.',
    'reads-uncommitted': 'La escritura se confirmará de todos modos, así que una lectura ya puede verla.',
  },
  rules: {
    poll: time =>
      `Consulta a los servidores de hora cada ${time('pollIntervalMs')}, o tras ${time('retryMs')} sin respuesta.`,
    'send-time': 'Un servidor de hora responde a una consulta con la hora real.',
    synchronize: 'Estrecha tu intervalo con cada respuesta de un servidor de hora.',
    'read-clock': 'Cuando llegue una petición, lee tu intervalo. Envía una lectura al dueño de su clave.',
    assign: 'Da a una escritura el mayor de estos: el máximo o tu última marca usada + 1.',
    commit: 'Confirma una escritura cuando el mínimo supere su marca.',
    answer: 'Responde a una lectura con la última versión no posterior a su marca, cuando esté confirmada.',
    'repeat-answer': 'Si una lectura llega otra vez, repite tu respuesta.',
    'relay-answer': 'Pasa a tu cliente la respuesta del dueño de la clave.',
    retransmit: time => `Retransmite una lectura tras ${time('retryMs')} sin respuesta.`,
  },
  messageLabels: { 'time-request': 'consulta', 'time-reply': 'hora', read: 'lectura', 'read-reply': 'valor' },
  invariants,
  assumptions: {
    'bounded-drift': 'deriva acotada (un reloj derivó más del 10%)',
    'true-masters': 'servidores de hora exactos (uno daba mal la hora)',
  },
  facts,
  wrongMoves: {
    lowTimestamp: (node, { timestamp, latest }) =>
      `${node} dio a una escritura la marca ${timestamp}, aunque la hora real ya podía ser ${latest}.`,
    reusedTimestamp: (node, { timestamp, lastUsed }) =>
      `${node} dio a una escritura la marca ${timestamp}, aunque ya había usado ${lastUsed}.`,
    earlyCommit: (node, { timestamp, earliest }) =>
      `${node} confirmó una escritura con la marca ${timestamp} cuando su mínimo era solo ${earliest}.`,
    wrongVersion: (node, { key, timestamp, value, visible }) =>
      `${node} respondió a una lectura de ${key} en ${timestamp} con ${value}, aunque la versión en ese instante era ${visible}.`,
    uncommittedRead: (node, { key, value }) =>
      `${node} respondió a una lectura con ${key} = ${value} antes de confirmar esa escritura.`,
  },
  play,
  debrief: {
    bets: {
      noYes: ['No', 'Sí'],
      isAnyLessCertain: seconds => `Tu incertidumbre es de ±${seconds} s. ¿Es mayor la de algún nodo?`,
      hasReached: middle => `El centro de tu intervalo es ${middle}. ¿Lo ha alcanzado la hora real?`,
      canReachMaster: '¿Alcanzarías ahora mismo un servidor de hora?',
    },
    actual: {
      highestUncertainty: seconds => `La mayor incertidumbre era de ±${seconds} s.`,
      trueTime: timestamp => `La hora real era ${timestamp}.`,
      reachableMasters: count => `Alcanzabas ${count} de los 2 servidores de hora.`,
    },
    botLog: {
      assign: (latest, lastUsed, timestamp) =>
        `El máximo es ${latest} y mi última marca usada, ${lastUsed}. Elijo ${timestamp}.`,
      commit: (earliest, timestamp) => `El mínimo es ${earliest}. Confirmo la escritura en ${timestamp}.`,
      answer: (timestamp, value) => `La versión en ${timestamp} está confirmada. Devuelvo ${value}.`,
      answerDuringWait: (timestamp, value) => `La versión en ${timestamp} espera su confirmación. Devuelvo ${value}.`,
    },
  },
  positions,
  metrics: {
    'write-time': 'Latencia de escritura',
    'read-time': 'Latencia de lectura',
    polls: 'Consultas de hora',
    recovery: 'Tiempo de recuperación',
  },
}
