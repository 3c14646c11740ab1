import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { DebriefText, ExactlyOnceText } from './en.ts'

const lesson: Lesson = {
  brief:
    'Uno de vosotros es el banco, los demás son cajas. Un cliente quiere pagar, y una caja envía el cobro al banco. A menudo la caja no oye nada. ¿Se perdió el cobro, o la respuesta? Cada compra debe pagarse exactamente una vez. Y cada nuevo intento alarga la cola del banco.',
  ruleCard: {
    title: 'Reglas de la tienda',
    rules: [
      {
        strong: 'Las cajas envían al menos una vez.',
        rest: 'Tras un silencio reintentan, con la misma clave de idempotencia.',
      },
      { strong: 'El banco anota como máximo una vez.', rest: 'Busca cada clave en su libro.' },
      { strong: 'Di «pagado»', rest: 'solo cuando el banco haya dicho «anotado».' },
      {
        strong: 'Espera creciente:',
        rest: time => `una caja espera ${time('initialTimeoutMs')}, y luego el doble cada vez.`,
      },
      { strong: 'Contrapresión:', rest: 'el banco deja esperar a seis cartas, y dice «ocupado» a las demás.' },
    ],
  },
  roles: {
    till: {
      name: 'Caja',
      description: 'Eres una caja: cobra cada compra una sola vez, aunque el banco calle.',
      ruleCard: {
        title: 'Reglas de la caja',
        rules: [
          { strong: 'La compra es la clave de idempotencia,', rest: 'como c2-7. Úsala en cada intento.' },
          { strong: 'Di «pagado»', rest: 'solo cuando el banco haya dicho «anotado».' },
          { strong: 'Nunca digas «no cobrado»', rest: 'si ya salió un cobro.' },
          {
            strong: 'Espera creciente:',
            rest: time => `reintenta a los ${time('initialTimeoutMs')}, y luego espera el doble cada vez.`,
          },
          { strong: 'Tras «ocupado»,', rest: 'empieza tu espera de nuevo.' },
        ],
      },
    },
    bank: {
      name: 'Banco',
      description: 'Eres el banco: anota cada clave una sola vez, y mantén corta tu cola.',
      ruleCard: {
        title: 'Reglas del banco',
        rules: [
          { strong: '¿Una clave nueva? Anótala,', rest: 'aunque cliente e importe sean los mismos.' },
          { strong: '¿Una clave de tu libro?', rest: 'Solo repite «anotado».' },
          { strong: 'Contrapresión:', rest: 'caben seis cartas. Di «ocupado» a las demás, o si la clave ya espera.' },
          { strong: time => `La mesa tarda ${time('serviceTimeMs')}`, rest: 'por carta, también con las repetidas.' },
          { strong: 'Una caída vacía la cola.', rest: 'El libro está en el disco.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Que la red copie algunos cobros. Ninguna caja ha reintentado, y aun así llegan dos veces.',
      faultType: 'duplicate',
    },
    {
      atMs: 8_000,
      cue: 'Pierde las primeras respuestas del banco. Pronto las cajas deberán decidir.',
      faultType: 'one-way',
    },
    {
      atMs: 24_000,
      cue: 'Pierde tres mensajes de cada diez. Que una caja lea en voz alta sus tres historias.',
      faultType: 'loss',
      question: 'Una caja no oye nada. ¿Se ha movido el dinero?',
      answers: ['Sí', 'No se ha movido', 'La caja no puede saberlo'],
    },
    {
      atMs: 100_000,
      cue: 'Retén todos los cobros y suéltalos de golpe. Ahora cada reintento también está en la cola.',
      faultType: 'hold',
      question: 'La cola está llena. ¿Qué ayuda más?',
      answers: ['Una cola más larga', 'Reintentar antes', 'Decir «ocupado» y esperar más'],
    },
    {
      atMs: 185_000,
      cue: 'Pierde solo las respuestas del banco. Anota, y ninguna caja se entera.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Haz caer el banco. Los reintentos llegan cuando vuelve.',
      faultType: 'crash',
      question: '¿Dónde debe guardar el banco las claves que ha anotado?',
      answers: ['En memoria', 'En disco, con la anotación', 'Las guardan las cajas'],
    },
    {
      atMs: 245_000,
      cue: 'Pierde todos los cobros de una caja. Una real tiene un disyuntor: tras muchos fallos deja de llamar un rato.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question: 'Una caja reintenta hasta oír «anotado». ¿Cuántas veces llega su cobro?',
      facts: 'no-lost-payment',
      answers: ['Como máximo una vez', 'Al menos una vez', 'Exactamente una vez'],
    },
    {
      question: 'Un cliente vuelve a otra caja. ¿Qué clave evita que pague dos veces?',
      facts: 'no-double-charge',
      answers: ['Una por intento', 'Una por caja', 'Una por compra', 'Cliente e importe'],
    },
    {
      question: 'El banco va lento, y cada reintento alarga su cola. ¿Qué hace entonces el disyuntor de una caja?',
      facts: 'charges',
      answers: ['Reintenta antes', 'Deja de llamar un rato', 'Crea una clave nueva'],
    },
    {
      question:
        'Kafka numera los mensajes de cada productor y descarta un número que ya vio. ¿Qué ocurre exactamente una vez?',
      facts: 'no-double-charge',
      answers: ['El envío', 'La llegada', 'La escritura en su registro', 'Un correo que envía un consumidor'],
    },
    {
      question:
        'Dynamo guarda ambas versiones de un carrito y las une: «añade el gorro» puede llegar dos veces. ¿Por qué necesita claves un banco?',
      facts: 'no-double-charge',
      answers: ['Su red es peor', 'Pagar 40 dos veces no es como una', 'Tiene más clientes'],
    },
  ],
  glossary: {
    'clave de idempotencia': 'El nombre de un trabajo. Es el mismo en cada intento, y así se ve una repetición.',
    idempotente: 'Hacerlo dos veces tiene el mismo efecto que hacerlo una.',
    'al menos una vez': 'Enviar hasta tener respuesta. Nada se pierde, pero puede llegar dos veces.',
    'como máximo una vez': 'No hacerlo nunca por segunda vez. Nada se duplica, pero puede perderse.',
    'exactamente una vez':
      'Enviado al menos una vez, anotado como máximo una. El mensaje puede repetirse; su efecto, no.',
    'espera creciente':
      'Esperar más antes de cada intento (backoff). Los sistemas reales añaden algo de azar, para no coincidir.',
    contrapresión: 'Un receptor ocupado pide a quienes le envían que vayan más despacio (backpressure).',
    disyuntor: 'Tras muchos fallos se deja de llamar un rato. Luego pasa una llamada de prueba (circuit breaker).',
  },
}

const atTime = (ms: Json | undefined): string => `a los ${formatSecondsWithUnit(Number(ms), 'exact', ',')}`

const invariants: ExactlyOnceText['invariants'] = {
  'no-double-charge': {
    statement: 'Ninguna compra se anota dos veces.',
    prevention: 'Usa la compra como clave en cada intento, y anota solo una clave que no esté en el libro del disco.',
    sentence: v =>
      `${v['bank']} anotó ${v['purchase']} ${atTime(v['firstMs'])} y otra vez ${atTime(v['atMs'])}. ${
        v['newKey'] === null
          ? 'La clave era la misma.'
          : `${v['payer']} la había enviado con una clave nueva, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    statement: 'Si un cliente oye «pagado», el pago está en el disco del banco.',
    prevention: 'Una caja dice «pagado» solo tras «anotado». El banco dice «anotado» solo de una clave de su libro.',
    sentence: v =>
      `${v['till']} dijo «pagado» ${atTime(v['atMs'])}, pero ${v['purchase']} no estaba anotada.${
        v['payer'] === v['till'] ? '' : ` ${v['payer']} había dicho que sí.`
      }`,
  },
  'no-hidden-charge': {
    statement: 'Si un cliente oye «no cobrado», no se mueve dinero por esa compra.',
    prevention: 'El silencio no es un no. Reintenta con la misma clave hasta que el banco responda.',
    sentence: v =>
      `${v['payer']} dijo «no cobrado» ${atTime(v['deniedMs'])}. ${v['bank']} anotó ${v['purchase']} ${atTime(v['bookedMs'])}.`,
  },
  'short-line': {
    statement: 'Tras la mesa del banco esperan seis cartas como máximo.',
    prevention: 'Cuando no quede sitio, di «ocupado».',
    sentence: v =>
      `${v['payer']} aceptó una carta más ${atTime(v['atMs'])}, y así ${v['waiting']} esperaban tras su mesa.`,
  },
}

const actionPhrases = {
  charge: 'cobra, con la compra como clave',
  again: 'reintenta el cobro, con la misma clave',
  'new-key': 'cobra con una clave nueva',
  paid: 'dice «pagado»',
  unpaid: 'dice «no cobrado»',
  take: 'acepta un cobro en su cola',
  busy: 'rechaza un cobro',
  book: 'anota el cobro de su mesa',
  repeat: 'toma el cobro de su mesa por repetido, y no mueve dinero',
}

const facts: ExactlyOnceText['facts'] = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} fija su primera espera en ${formatSecondsWithUnit(action.firstWaitMs, 'short', ',')}, y cada una de las siguientes en ${action.growth} veces la anterior.`
      : action.kind === 'set-places'
        ? `${node} deja esperar a ${action.places} en su cola desde ahora.`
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
        ? `${to} oye que ${from} ha anotado ${message.key}.`
        : `${to} oye que ${from} no tiene sitio para ${message.key}.`,
  timerFired: (node, timer) =>
    timer === 'desk' ? `${node} ha leído la carta de su mesa.` : `${node} ya ha esperado bastante al banco.`,
}

const describeHead = (key: string, similarKey: string | null): string =>
  similarKey === null ? `${key} está en mi mesa.` : `${key} está en mi mesa, y ${similarKey} en mi libro.`

const debrief: DebriefText = {
  bets: {
    status: purchase => `No tienes un «anotado» de ${purchase}. ¿Dónde está ahora?`,
    statuses: { absent: 'Fuera del banco', queued: 'En su cola', booked: 'En su libro' },
    queueLength: '¿Cuántas cartas hay ahora en el banco, entre su cola y su mesa?',
    tillWaiting: '¿Espera aún alguna caja un pago que ya has anotado?',
    clients: '¿Cuántos clientes esperan ahora en las cajas?',
    howMany: ['Cero', '1 o 2', 'Más'],
    noYes: ['No', 'Sí'],
  },
  decision: {
    again: (purchase, time) => `Tras ${time} enviaste ${purchase} otra vez, con la misma clave.`,
    'new-key': (purchase, time) => `Tras ${time} enviaste ${purchase} con una clave nueva.`,
    paid: (purchase, time) => `Tras ${time} dijiste «pagado» de ${purchase}.`,
    unpaid: (purchase, time) => `Tras ${time} dijiste «no cobrado» de ${purchase}.`,
    take: 'Aceptaste una carta más.',
    busy: 'Dijiste «ocupado».',
    book: key => `Anotaste ${key}.`,
    repeat: key => `Dijiste «anotado» de ${key}, sin mover dinero.`,
    backoff: (time, multiplier) => `Fijaste una primera espera de ${time}, y luego ${multiplier}× cada vez.`,
    queueCapacity: capacity => `Fijaste los sitios de tu cola en ${capacity}.`,
  },
  actual: {
    status: {
      absent: 'El banco no la tenía.',
      queued: 'Esperaba en la cola del banco.',
      booked: 'El banco la había anotado.',
    },
    newPurchase: 'Era una compra nueva.',
    keyInLedger: 'Su clave estaba en tu libro.',
    otherKey: 'Habías anotado esa compra con otra clave.',
    queueLength: count => `El banco tenía ${count} ${count === 1 ? 'carta' : 'cartas'} por atender.`,
    clients: count => (count === 1 ? 'Esperaba 1 cliente.' : `Esperaban ${count} clientes.`),
    noTillWaiting: 'Ninguna caja lo esperaba.',
    tillWaiting: till => `${till} lo esperaba.`,
    peerBooked: key => `Había anotado ${key}.`,
    peerWaiting: key => `Aún esperaba ${key}.`,
  },
  surprises: {
    newKey: purchase => [`Diste una clave nueva a ${purchase}.`, 'El cliente pagó dos veces.'],
    paid: purchase => [`Dijiste «pagado» de ${purchase}.`, 'El banco no la había anotado.'],
    falseConfirmation: purchase => [`El banco dijo «anotado» de ${purchase}.`, 'No había movido dinero.'],
    unpaid: purchase => [`Dijiste «no cobrado» de ${purchase}.`, 'El cliente la pagó.'],
    retryStorm: count => ['Reintentaste una y otra vez.', `Había ${count} copias en la cola.`],
    alreadyBooked: purchase => [`No oíste nada de ${purchase}.`, 'El dinero se había movido.'],
    missedDuplicate: key => [`Anotaste ${key} como nueva.`, 'Ya estaba en tu libro.'],
    falseDuplicate: key => [`Tomaste ${key} por repetida.`, 'Nadie la había pagado.'],
    twoKeys: ['Viste dos claves.', 'Era una sola compra.'],
    longQueue: waiting => ['Tenías sitio para todos.', `Esperaban ${waiting}, y la mesa iba igual de lenta.`],
    tillWaiting: (purchase, till) => [`Para ti ${purchase} estaba hecha.`, `${till} seguía esperando.`],
  },
  botLog: {
    requested: purchase => `Llega un cliente con ${purchase}.`,
    waited: (purchase, time) => `Llevo ${time} esperando ${purchase}.`,
    confirmed: purchase => `El banco ha anotado ${purchase}.`,
    actions: {
      charge: 'La uso como clave.',
      again: 'Envío otra vez la misma clave.',
      'new-key': 'Cobro con una clave mía.',
      paid: 'Digo «pagado».',
      unpaid: 'Digo «no cobrado».',
    },
    take: waiting => `En mi cola hay ${waiting}. Acepto una más.`,
    busy: waiting => `En mi cola hay ${waiting}. Digo «ocupado».`,
    book: (key, similarKey) => `${describeHead(key, similarKey)} La anoto.`,
    repeat: (key, similarKey) => `${describeHead(key, similarKey)} Solo digo «anotado».`,
  },
}

const freeSlots = (slots: number): string => (slots === 1 ? 'Queda un sitio' : `Quedan ${slots} sitios`)

const view: ExactlyOnceText['view'] = {
  role: { till: 'eres una caja', bank: 'eres el banco' },
  peerRole: { till: 'una caja', bank: 'el banco' },
  bankBadge: queueLength => `el banco, con ${queueLength} por atender`,
  items: { tea: 'té', cake: 'tarta', book: 'libro', hat: 'gorro', lamp: 'farol', coat: 'abrigo' },
  command: (item, amount) => `pagar ${item} ${amount}`,
  notSent: purchase => `Compra ${purchase}. Aún no has enviado nada.`,
  sent: (purchase, attemptCount, ago) =>
    `Compra ${purchase}. ${attemptCount === 1 ? 'Cobro enviado' : `Intento ${attemptCount},`} hace ${ago}.`,
  rejected: (purchase, ago) => `Compra ${purchase}. «Ocupado», hace ${ago}.`,
  confirmed: purchase => `Compra ${purchase}. El banco dijo «anotado».`,
  confirmedTwice: purchase => `Compra ${purchase}. Anotada dos veces.`,
  replies: { paid: purchase => `${purchase} pagada`, unpaid: purchase => `${purchase} no cobrada` },
  countdown: purchase => `tu espera por ${purchase} acaba`,
  timedOut: (purchase, time) => `${purchase}: tu espera de ${time} ha acabado.`,
  roundTrips: { title: 'Cuánto tardó el banco', legend: { earlier: 'antes', now: 'ahora', limit: 'tu espera' } },
  booked: (bank, key) => `${bank} anotó ${key}`,
  bookedTwice: (bank, key) => `Pago doble: ${bank} anotó también ${key}`,
  busy: (bank, key) => `${bank} no tiene sitio para ${key}`,
  charge: (till, amount, key) => `${till} cobra ${amount} por ${key}`,
  admission: {
    free: slots => `${freeSlots(slots)}: puedes aceptarla.`,
    alreadyQueued: slots => `${freeSlots(slots)}, pero esta clave ya espera. Valen las dos respuestas.`,
    full: 'No queda sitio.',
  },
  processing: (key, similarKey) =>
    `En tu mesa: ${key}. ${similarKey === null ? 'No se parece a nada de tu libro.' : `En tu libro: ${similarKey}.`}`,
  responses: {
    title: 'Tus últimas cartas',
    head: ['Clave', 'Caja', 'Qué hiciste'],
    empty: 'Al banco no viene nadie. Tus clientes son las cajas.',
    outcomes: { booked: 'anotada', duplicate: 'repetida', rejected: 'ocupado' },
  },
}

export const spanish: ExactlyOnceText = {
  title: '¿Se hizo mi pago?',
  lesson,
  view,
  tillDrawing: {
    noClient: 'No hay clientes. Nada está en camino.',
    unsent: purchase => `No has enviado nada por ${purchase}.`,
    sent: purchase => `Tu cobro por ${purchase} ha salido.`,
    noResponse: time => `Cobraste hace ${time} y no oyes nada. Caben tres historias.`,
    booked: purchase => `El banco respondió por ${purchase}. Cabe una historia.`,
    otherKey: purchase => `${purchase} está anotada, pero enviaste otra clave más.`,
    doubleCharge: (purchase, first, second) => `${purchase} se anotó dos veces: como ${first} y ${second}.`,
    busy: purchase => `El banco no tenía sitio para ${purchase}.`,
    scenarios: {
      sent: {
        title: 'Una respuesta lleva tiempo',
        ledger: 'su libro',
        caption: 'el banco debe recibirlo, leerlo y responder',
      },
      chargeLost: { title: 'Se perdió el cobro', ledger: 'sin anotar', caption: 'el banco no sabe nada' },
      responseLost: { title: 'Se perdió la respuesta', ledger: 'anotada', caption: 'el dinero se movió' },
      queued: { title: 'Espera en la cola', ledger: 'aún no', caption: 'el dinero se moverá' },
      booked: { title: 'Llegó la respuesta', ledger: 'anotada', caption: 'el dinero se movió' },
      otherKeyLost: { title: 'La otra clave se perdió', ledger: 'anotada', caption: 'el dinero se movió una vez' },
      otherKeyBooked: { title: 'La otra clave llega', ledger: 'dos veces', caption: 'el dinero se mueve dos veces' },
      doubleCharge: {
        title: 'Otra clave es otro pago',
        ledger: 'dos veces',
        caption: 'el cliente ha pagado dos veces',
      },
      busy: { title: 'Este intento fue rechazado', ledger: 'su libro', caption: 'otro intento pudo haber pasado' },
      unsent: { title: 'Tú y el banco', ledger: 'su libro', caption: 'no puedes ver lo que ha anotado' },
    },
  },
  bankDrawing: {
    queue: (waiting, slots) => `Tu cola: ${waiting} ${waiting > slots ? 'para' : 'de'} ${slots} sitios`,
    free: 'libre',
    processing: 'Tu mesa',
    serviceTime: time => `${time} por carta`,
    ledger: 'Tu libro',
    onDisk: entries => `${entries} en disco`,
    compareKeys: 'Mismo cliente, mismo importe. ¿La misma clave?',
    summary: (key, similarKey) => (key === null ? 'Tu mesa está libre.' : view.processing(key, similarKey)),
  },
  buttons: {
    charge: 'Cobrar',
    withKey: key => `con la clave ${key}`,
    retry: 'Reintentar',
    sameKey: key => `misma clave, ${key}`,
    retryWithNewKey: 'Cobro nuevo',
    newKey: key => `otra clave, ${key}`,
    paid: 'Di: pagado',
    confirmed: 'lo dijo el banco',
    unconfirmed: 'nadie te lo dijo',
    warnUnconfirmed: 'El banco no ha dicho «anotado». Pulsa otra vez para decir «pagado» de todos modos.',
    unpaid: 'Di: no cobrado',
    setBackoff: 'Fijar tu espera',
    initialTimeoutField: 'Primera espera',
    multiplierField: 'Cada espera siguiente',
    enqueue: 'Aceptar',
    doneIn: time => `lista en ${time}`,
    warnQueueFull: slots => `Los ${slots} sitios están ocupados. Pulsa otra vez para aceptarla de todos modos.`,
    reject: 'Di: ocupado',
    retriesLater: from => `${from} reintentará`,
    book: 'Anotar',
    movesMoney: amount => `mueve ${amount}, dice «anotado»`,
    ackDuplicate: 'Solo di: anotado',
    movesNoMoney: 'no mueve dinero',
    queueCapacity: 'Sitios en tu cola',
  },
  refusals: {
    'charged-already': () => 'Ya enviaste un cobro por este cliente.',
    'charge-first': () => 'Cobra primero.',
    'answered-already': () => 'Ya atendiste esta carta.',
    'desk-empty': () => 'No hay ninguna carta en tu mesa.',
    'still-reading': () => 'Tu mesa aún está leyendo esta carta.',
    'other-role': () => 'Eso no es parte de tu papel.',
  },
  misconceptions: {
    'new-key': 'Un intento nuevo es una petición nueva, así que lleva una clave nueva.',
    'key-of-the-till': 'Yo numero mis cobros. Con eso basta como clave.',
    'silence-means-no': 'No hay respuesta, así que el pago falló.',
    'silence-means-yes': 'No hay queja, así que el pago se hizo.',
    impatient: 'Cuanto más pregunte, antes me responderán.',
    'list-in-memory': 'Recuerdo las claves que he anotado. ¿Para qué mirar el disco?',
    'same-amount': 'El mismo cliente y el mismo importe: es el mismo pago.',
    'endless-line': 'Con una cola más larga no se pierde a nadie.',
  },
  rules: {
    charge: 'Cuando un cliente quiere pagar, envía un cobro con la compra como clave.',
    paid: 'Cuando el banco haya dicho «anotado», di «pagado».',
    again: time =>
      `Tras ${time('initialTimeoutMs')} de silencio, reintenta con la misma clave. Dobla la espera cada vez.`,
    'take-plain': 'Mientras la cola sea corta, acepta todo cobro.',
    take: 'Mientras quede sitio, acepta el cobro.',
    busy: 'Cuando no quede sitio, di «ocupado».',
    'book-plain': 'Anota un cobro que no se parezca a nada de tu libro.',
    book: 'Si su clave no está en tu libro, anótalo, por mucho que se parezca.',
    repeat: 'Si su clave está en tu libro, solo repite «anotado».',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    charges: 'Intentos por pago',
    'pay-time': 'Duración de un pago',
    'longest-line': 'Cola más larga',
    recovery: 'Tiempo de recuperación',
  },
}
