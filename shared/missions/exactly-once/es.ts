import { formatClock, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { DebriefText, ExactlyOnceText } from './en.ts'
import { spanish as play } from './play/es.ts'
import { QUEUE_CAPACITY } from './state.ts'

const lesson: Lesson = {
  brief:
    'Las cajas piden a un banco que cobre a sus compradores (los clientes). Los mensajes se pierden, y a veces hay que repetirlos. Cada compra tiene un id, su clave. Úsala para que cada cliente pague una sola vez.',
  ruleCard: {
    title: 'Reglas de la tienda',
    rules: [
      {
        strong: 'Las cajas envían al menos una vez.',
        rest: 'Si vence el tiempo de espera, reintentan con la misma clave de idempotencia.',
      },
      { strong: 'El banco anota como máximo una vez.', rest: 'Deduplicación: busca cada clave en su libro mayor.' },
      { strong: 'Responde «pagado»', rest: 'solo tras recibir «anotado» del banco para esa compra.' },
      {
        strong: 'Espera exponencial:',
        rest: time => `una caja espera ${time('initialTimeoutMs')}, y luego el doble cada vez.`,
      },
      { strong: 'Descarte de carga:', rest: 'el banco encola seis cobros y rechaza los demás con «ocupado».' },
    ],
  },
  roles: {
    till: {
      name: 'Caja',
      description:
        'Eres una caja. Pides al banco que cobre a tus compradores (los clientes), y les avisas cuando lo ha hecho. Si el banco no responde, insiste, pero que nadie pague dos veces.',
      ruleCard: {
        title: 'Reglas de la caja',
        rules: [
          { strong: 'La compra es la clave de idempotencia,', rest: 'como c2-7. Úsala en cada intento.' },
          { strong: 'Responde «pagado»', rest: 'solo tras recibir «anotado» del banco para esa compra.' },
          { strong: 'Nunca respondas «no cobrado»:', rest: 'cualquier intento, de cualquier caja, puede anotarse.' },
          {
            strong: 'Espera exponencial:',
            rest: time => `reintenta a los ${time('initialTimeoutMs')}, y luego espera el doble cada vez.`,
          },
          { strong: 'Tras «ocupado»,', rest: 'reinicia tu tiempo de espera.' },
        ],
      },
    },
    bank: {
      name: 'Banco',
      description:
        'Eres el banco. Las cajas te piden que cobres a sus compradores (los clientes), y algunas lo piden dos veces. Cada compra tiene un id, su clave. Anota cada clave una vez, y mantén corta tu cola.',
      ruleCard: {
        title: 'Reglas del banco',
        rules: [
          { strong: '¿Una clave nueva? Anótala,', rest: 'aunque cliente e importe sean los mismos.' },
          { strong: '¿Ya está en tu libro mayor?', rest: 'Es un duplicado. Solo responde «anotado».' },
          { strong: 'Descarte de carga:', rest: 'caben seis cobros. Rechaza los demás, o una clave ya encolada.' },
          { strong: time => `Procesar lleva ${time('serviceTimeMs')}`, rest: 'por cobro, aunque sea un duplicado.' },
          { strong: 'Una caída vacía la cola.', rest: 'El libro mayor está en disco.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Duplica algunos cobros. Llegan dos veces aunque ninguna caja haya reintentado.',
      faultType: 'duplicate',
    },
    {
      atMs: 8_000,
      cue: 'Descarta las primeras respuestas del banco. Pronto vencerá el tiempo de espera y las cajas deberán decidir.',
      faultType: 'one-way',
    },
    {
      atMs: 24_000,
      cue: 'Descarta el 30 % de los mensajes. Pide a una caja que lea en voz alta sus tres historias.',
      faultType: 'loss',
      question: 'A una caja le vence el tiempo de espera. ¿Qué sabe del dinero?',
      answers: ['Que se ha movido', 'Que no se ha movido', 'Nada: ambas cosas son posibles'],
    },
    {
      atMs: 100_000,
      cue: 'Retén todos los cobros y suéltalos de golpe. Ahora los reintentos también llenan la cola.',
      faultType: 'hold',
      question: 'La cola está llena. ¿Qué ayuda más?',
      answers: ['Una cola más larga', 'Reintentar antes', 'El banco descarta carga y las cajas esperan más'],
    },
    {
      atMs: 185_000,
      cue: 'Descarta solo las respuestas del banco. Anota los cobros, pero ninguna caja se entera.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Haz caer el banco. Los reintentos llegan cuando se reinicia.',
      faultType: 'crash',
      question: '¿Dónde debe guardar el banco las claves que ha anotado?',
      answers: ['En memoria', 'En disco, con la anotación', 'En las cajas'],
    },
    {
      atMs: 245_000,
      cue: 'Descarta todos los cobros de una caja. Una caja real tiene un disyuntor: tras varios fallos deja de enviar durante un tiempo.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question:
        'Una caja reintenta hasta recibir «anotado». ¿Cuál es la garantía más fuerte sobre la entrega de su cobro?',
      facts: 'no-lost-payment',
      answers: ['Como máximo una vez', 'Al menos una vez', 'Exactamente una vez'],
    },
    {
      question:
        'Un cliente se cansa de esperar y va a otra caja. ¿Con qué clave de idempotencia se cobra cada compra exactamente una vez?',
      facts: 'no-double-charge',
      answers: ['Una por intento', 'Una por caja', 'Una por compra', 'Cliente e importe'],
    },
    {
      question: 'El banco va lento, y cada reintento alarga su cola. ¿Qué hace entonces el disyuntor de una caja?',
      facts: 'charges',
      answers: ['Reintenta antes', 'Deja de enviar durante un tiempo', 'Crea una clave nueva'],
    },
    {
      question:
        'Kafka numera los mensajes de cada productor y descarta un número que ya vio. ¿Qué ocurre exactamente una vez?',
      facts: 'no-double-charge',
      answers: ['El envío', 'La llegada', 'La escritura en su registro', 'Un correo que envía un consumidor'],
    },
    {
      question:
        'Dynamo guarda ambas versiones de un carrito y las une: «añade el gorro» puede llegar dos veces. ¿Por qué necesita un banco claves de idempotencia?',
      facts: 'no-double-charge',
      answers: ['Su red es peor', 'Pagar dos veces no es lo mismo que pagar una', 'Tiene más clientes'],
    },
  ],
  glossary: {
    'clave de idempotencia':
      'El identificador de una operación. Es el mismo en cada intento, y así el receptor detecta los duplicados.',
    idempotente: 'Que tiene el mismo efecto tanto si se hace una vez como si se hace varias.',
    duplicado: 'Un mensaje que repite otro anterior, por un reintento o por un fallo de la red.',
    deduplicación: 'Detectar un duplicado por su clave de idempotencia, y responder sin repetir su efecto.',
    'libro mayor':
      'El registro en disco de todos los pagos del banco, con sus claves. Anotar un cobro es añadirlo al libro.',
    'tiempo de espera':
      'Cuánto espera el emisor una respuesta (timeout). Cuando vence, el resultado sigue siendo desconocido.',
    reintento: 'Un nuevo intento de una petición que no se ha confirmado.',
    'al menos una vez':
      'El emisor reintenta hasta recibir respuesta. Nada se pierde, pero un mensaje puede llegar dos veces.',
    'como máximo una vez': 'Una operación nunca se ejecuta por segunda vez, pero puede no ejecutarse.',
    'exactamente una vez':
      'Entrega al menos una vez y procesamiento como máximo una vez. El mensaje puede repetirse; su efecto, no. Es la garantía de esta misión.',
    'espera exponencial':
      'Multiplicar la espera antes de cada reintento (backoff). Los sistemas reales añaden azar (jitter) para repartir los reintentos.',
    cola: 'Los cobros que el banco ha aceptado y aún no ha procesado, por orden de llegada.',
    'descarte de carga':
      'Rechazar algunas peticiones durante una sobrecarga, para atender las demás a tiempo (load shedding). Es lo que hace el «ocupado» del banco.',
    contrapresión:
      'Una señal de un receptor sobrecargado que hace frenar a los emisores (backpressure). A diferencia del descarte de carga, no rechaza nada.',
    latencia: 'El tiempo entre la petición de un cliente y su respuesta.',
    disyuntor:
      'Tras varios fallos, el emisor deja de enviar durante un tiempo. Luego deja pasar una petición de prueba (circuit breaker).',
  },
}

const atTime = (ms: Json | undefined): string => `en ${formatClock(Number(ms), 'm:ss')}`

const invariants: ExactlyOnceText['invariants'] = {
  'no-double-charge': {
    name: 'Sin cobros dobles',
    statement: 'Ninguna compra se anota dos veces.',
    prevention:
      'Usa la compra como clave de idempotencia en cada intento, y anota una clave solo si no está en el libro mayor del disco.',
    sentence: v =>
      `Un cliente pagó dos veces: ${v['bank']} anotó la compra ${v['purchase']} ${atTime(v['firstBookedAtMs'])} y otra vez ${atTime(v['atMs'])}. ${
        v['newKey'] === null
          ? `La clave era la misma${v['hadCrashed'] === true ? `, y ${v['bank']} se había caído entre medias` : ''}.`
          : `${v['atFault']} la había enviado con una clave nueva, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    name: 'Sin pagos perdidos',
    statement: 'Si un cliente recibe «pagado», el banco ha persistido el pago.',
    prevention:
      'Una caja responde «pagado» solo tras «anotado». El banco responde «anotado» solo si la clave está en su libro mayor.',
    sentence: v =>
      `${v['till']} dijo «pagado» a un cliente ${atTime(v['atMs'])}, pero la compra ${v['purchase']} no estaba anotada.${
        v['atFault'] === v['till'] ? '' : ` ${v['atFault']} la había confirmado.`
      }`,
  },
  'no-hidden-charge': {
    name: 'Sin cobros ocultos',
    statement: 'Si un cliente recibe «no cobrado», no se mueve dinero por esa compra.',
    prevention:
      'Que venza el tiempo de espera no implica un fallo. Reintenta con la misma clave hasta que el banco confirme el cobro.',
    sentence: v =>
      `${v['atFault']} dijo «no cobrado» a un cliente ${atTime(v['repliedAtMs'])}, pero ${v['bank']} anotó la compra ${v['purchase']} ${atTime(v['bookedAtMs'])}.`,
  },
  'short-line': {
    name: 'Cola acotada',
    statement: 'En la cola del banco esperan seis cobros como máximo.',
    prevention: 'Cuando la cola esté llena, rechaza los cobros nuevos con «ocupado».',
    sentence: v =>
      `${v['atFault']} aceptó otro cobro ${atTime(v['atMs'])}, y quedaron ${v['waiting']} esperando en su cola.`,
  },
}

const actionPhrases = {
  charge: 'envía un cobro con la compra como clave de idempotencia',
  retry: 'reintenta el cobro, con la misma clave',
  'charge-with-new-key': 'envía un cobro con una clave nueva',
  'reply-paid': 'responde «pagado»',
  'reply-not-charged': 'responde «no cobrado»',
  enqueue: 'acepta un cobro en su cola',
  reject: 'rechaza un cobro',
  book: 'anota el primer cobro de su cola',
  'ack-duplicate': 'trata el cobro como un duplicado y no mueve dinero',
}

const facts: ExactlyOnceText['facts'] = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} fija su primer tiempo de espera en ${formatSecondsWithUnit(action.initialTimeoutMs, 'short', ',')}, y su multiplicador en ${action.backoffMultiplier}.`
      : action.kind === 'set-queue-capacity'
        ? `${node} fija la capacidad de su cola en ${action.queueCapacity}.`
        : `${node} ${actionPhrases[action.kind]}.`,
  sent: (from, to, message) =>
    message.kind === 'charge'
      ? `${from} pide a ${to} que anote ${message.amount} con la clave ${message.key}.`
      : message.kind === 'booked'
        ? `${from} dice a ${to} que ${message.key} está anotada.`
        : `${from} dice a ${to} que no tiene sitio para ${message.key}.`,
  delivered: (to, from, message) =>
    message.kind === 'charge'
      ? `${to} recibe de ${from} un cobro de ${message.amount}, con la clave ${message.key}.`
      : message.kind === 'booked'
        ? `${to} se entera de que ${from} ha anotado ${message.key}.`
        : `${to} se entera de que ${from} no tiene sitio para ${message.key}.`,
  timerFired: (node, timer) =>
    timer === 'service'
      ? `${node} ya puede decidir sobre el siguiente cobro.`
      : `${node} agota su tiempo de espera sin respuesta del banco.`,
}

const evidence: ExactlyOnceText['evidence'] = {
  ledger: (bank, purchase, keys) =>
    `El libro mayor de ${bank} en disco tiene ${keys.length === 1 ? '1 anotación' : `${keys.length} anotaciones`} de la compra ${purchase}, con ${keys.length === 1 ? 'la clave' : 'las claves'} ${keys.join(', ')}.`,
  falseBooked: (bank, till, key) =>
    `${bank} dice a ${till} que ${key} está anotada, pero su libro mayor en disco no tiene esa anotación.`,
  falsePaid: (till, purchase) =>
    `${till} dice al cliente que ${purchase} está pagada, pero el libro mayor en disco no la tiene anotada.`,
}

const attempts = (count: number): string => `${count} ${count === 1 ? 'intento' : 'intentos'}`

const describeWrongMove: ExactlyOnceText['describeWrongMove'] = (node, action) => {
  switch (action.kind) {
    case 'charge-with-new-key':
      return `${node} envió ${action.attemptCount === 0 ? 'su primer cobro' : 'un reintento'} de la compra ${action.key} con una clave de idempotencia nueva, así que el banco no podía reconocer un duplicado.`
    case 'reply-paid':
      return `${node} respondió «pagado» a la compra ${action.key} tras ${attempts(action.attemptCount)} sin confirmar, aunque el cobro podía haberse perdido o seguir en cola.`
    case 'reply-not-charged':
      return `${node} respondió «no cobrado» a la compra ${action.key} tras ${attempts(action.attemptCount)}, aunque no podía descartar una anotación.`
    case 'book':
      return `${node} anotó la clave ${action.key}, aunque ya estaba en su libro mayor.`
    case 'ack-duplicate':
      return `${node} confirmó la clave ${action.key} como duplicada, aunque no estaba en su libro mayor.`
    case 'enqueue':
      return `${node} encoló un cobro en vez de descartarlo, aunque esperaban ${action.waiting} y el límite es ${QUEUE_CAPACITY}.`
    case 'set-queue-capacity':
      return `${node} fijó la capacidad de su cola en ${action.queueCapacity} en vez de ${QUEUE_CAPACITY}.`
    default:
      return null
  }
}

const describeHead = (key: string, similarKey: string | null): string =>
  similarKey === null ? `Proceso ${key}.` : `Proceso ${key}, y ${similarKey} está en mi libro mayor.`

const debrief: DebriefText = {
  bets: {
    status: purchase => `No tienes un «anotado» de ${purchase}. ¿Dónde está ahora?`,
    statuses: { absent: 'Fuera del banco', queued: 'Solo en su cola', booked: 'En su libro' },
    queueLength: '¿Cuántos cobros tiene ahora el banco, en cola o en proceso?',
    tillWaiting: '¿Espera aún alguna caja un pago que ya has anotado?',
    clients: '¿Cuántos clientes esperan ahora en las cajas?',
    howMany: ['Cero', '1 o 2', 'Más'],
    noYes: ['No', 'Sí'],
  },
  actual: {
    status: {
      absent: 'El banco no la tenía.',
      queued: 'Esperaba en la cola del banco.',
      booked: 'El banco la había anotado.',
    },
    queueLength: count => `El banco tenía ${count} ${count === 1 ? 'cobro' : 'cobros'} por procesar.`,
    clients: count => (count === 1 ? 'Esperaba 1 cliente.' : `Esperaban ${count} clientes.`),
    noTillWaiting: 'Ninguna caja lo esperaba.',
    tillWaiting: till => `${till} lo esperaba.`,
  },
  botLog: {
    requested: purchase => `Llega un cliente con ${purchase}.`,
    waited: (purchase, time) => `Llevo ${time} esperando ${purchase}.`,
    confirmed: purchase => `El banco ha anotado ${purchase}.`,
    actions: {
      charge: 'La uso como clave.',
      retry: 'Envío otra vez la misma clave.',
      'charge-with-new-key': 'Cobro con una clave mía.',
      'reply-paid': 'Digo «pagado».',
      'reply-not-charged': 'Digo «no cobrado».',
    },
    enqueue: waiting => `En mi cola hay ${waiting}. Acepto uno más.`,
    reject: waiting => `En mi cola hay ${waiting}. Rechazo el cobro.`,
    book: (key, similarKey) => `${describeHead(key, similarKey)} La anoto.`,
    'ack-duplicate': (key, similarKey) => `${describeHead(key, similarKey)} Solo digo «anotado».`,
  },
}

const view: ExactlyOnceText['view'] = {
  peerRole: { till: 'una caja', bank: 'el banco' },
  bankBadge: queueLength => `el banco, con ${queueLength} en cola`,
  items: { tea: 'té', cake: 'tarta', book: 'libro', hat: 'gorro', lamp: 'farol', coat: 'abrigo' },
  command: (item, amount) => `pagar ${item} ${amount}`,
  replies: { paid: purchase => `${purchase} pagada`, 'not-charged': purchase => `${purchase} no cobrada` },
  booked: (bank, key) => `${bank} anotó ${key}`,
  bookedTwice: (bank, key) => `Pago doble: ${bank} anotó también ${key}`,
  busy: (bank, key) => `${bank} no tiene sitio para ${key}`,
  charge: (till, amount, key) => `${till} cobra ${amount} por ${key}`,
}

export const spanish: ExactlyOnceText = {
  title: '¿Se hizo mi pago?',
  lesson,
  view,
  play,
  buttons: {
    charge: 'Cobrar',
    retry: 'Reintentar',
    retryWithNewKey: 'Cobro nuevo',
    paid: 'Di: pagado',
    warnUnconfirmed: 'El banco no ha dicho «anotado». Pulsa otra vez para decir «pagado» de todos modos.',
    unpaid: 'Di: no cobrado',
    setBackoff: 'Fijar tu espera',
    initialTimeoutField: 'Tiempo de espera',
    multiplierField: 'Multiplicador',
    enqueue: 'Encolar',
    warnQueueFull: slots => `Los ${slots} sitios están ocupados. Pulsa otra vez para encolarlo de todos modos.`,
    reject: 'Di: ocupado',
    book: 'Anotar',
    ackDuplicate: 'Solo di: anotado',
    queueCapacity: 'Capacidad de la cola',
  },
  refusals: {
    'already-charged': () => 'Ya enviaste un cobro por este cliente.',
    'nothing-to-retry': () => 'Cobra primero.',
    'already-handled': () => 'Ya atendiste este mensaje.',
    'queue-empty': () => 'Tu cola está vacía.',
    'still-processing': () => 'Este cobro aún se está procesando.',
    'wrong-role': () => 'Eso no es parte de tu papel.',
  },
  misconceptions: {
    'new-key': 'Un reintento es una petición nueva, así que lleva una clave nueva.',
    'key-of-the-till': 'Yo numero mis cobros. Con eso basta como clave.',
    'silence-means-no': 'No hay respuesta, así que el pago falló.',
    'silence-means-yes': 'No hay queja, así que el pago se hizo.',
    impatient: 'Cuanto más reintente, antes me responderán.',
    'list-in-memory': 'Recuerdo las claves que he anotado. ¿Para qué mirar el disco?',
    'same-amount': 'El mismo cliente y el mismo importe: es el mismo pago.',
    'endless-line': 'Con una cola más larga no se pierde ningún cobro.',
  },
  rules: {
    charge: 'Cuando un cliente quiere pagar, envía un cobro con la compra como clave de idempotencia.',
    'reply-paid': 'Cuando recibas «anotado» del banco para una compra, responde «pagado» a su cliente.',
    retry: time =>
      `Tras ${time('initialTimeoutMs')} sin respuesta, reintenta con la misma clave. Dobla el tiempo de espera cada vez.`,
    'enqueue-while-short': 'Mientras la cola sea corta, acepta todo cobro.',
    enqueue: 'Si queda sitio en la cola, acepta el cobro.',
    reject: 'Si la cola está llena, descarta carga: rechaza el cobro con «ocupado».',
    'book-distinct': 'Anota un cobro que no se parezca a nada de tu libro mayor.',
    book: 'Si la clave de un cobro no está en tu libro mayor, anótalo, por mucho que se parezca.',
    'ack-duplicate': 'Si la clave de un cobro ya está en tu libro mayor, solo repite «anotado».',
  },
  messageLabels: { charge: 'cobro', booked: 'cobrado', busy: 'ocupado' },
  invariants,
  facts,
  evidence,
  describeWrongMove,
  debrief,
  metrics: {
    charges: 'Intentos por pago',
    'pay-time': 'Latencia mediana de un pago',
    'longest-line': 'Cola más larga',
    recovery: 'Tiempo de recuperación',
  },
}
