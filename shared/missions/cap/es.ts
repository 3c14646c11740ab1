// The Spanish text of the mission.

import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { FactText } from '../kit/view.ts'
import type { CapText } from './en.ts'
import { CONVERGE_WITHIN_MS, POST_WITHIN_MS } from './invariants.ts'
import type { Action, Cap, Message } from './state.ts'

const formatSeconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms), 'exact', ',')

const lesson: Lesson = {
  brief:
    'Tu nodo atiende un banco y un chat. Todos comparten una cuenta: cada nodo tiene una parte, y presta de ella. Mientras la red funciona, CAP no te quita nada: espera un momento y estarás seguro. Solo una partición te hace elegir: responde ya, o rechaza. El precio está en la tecla.',
  ruleCard: {
    title: 'Reglas de la cuenta',
    rules: [
      { strong: 'Paga de tu parte.', rest: 'Es seguro, también en una partición.' },
      { strong: '¿No basta? Pide prestado', rest: 'a un nodo que oigas. Si nadie puede, rechaza.' },
      { strong: 'Sin corte, CAP no quita nada.', rest: 'Espera a que todos respondan: eso es «seguro».' },
      { strong: '¿Alguien calla? Márcalo', rest: '«por ahora», salvo que rechazar cueste menos.' },
      { strong: 'El chat sigue.', rest: 'Retén una respuesta hasta que llegue su mensaje.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'CAP solo plantea su pregunta durante una partición. Con la red entera, «seguro» cuesta solo una espera corta.',
      question: 'Ningún enlace falla. ¿A qué obliga CAP a renunciar a este banco?',
      answers: ['A nada', 'A algunas respuestas', 'A estar seguro', 'A una de tres, a elegir'],
    },
    {
      atMs: 12_000,
      cue: 'Parte el grupo en dos. El banco se degrada: paga menos y marca sus saldos. El chat sigue.',
      faultType: 'partition',
      question: 'Estás aislado. ¿Qué petición no puedes atender, tengas lo que tengas?',
      answers: ['Un ingreso', 'Una retirada pequeña', 'Un saldo seguro', 'Un mensaje del chat'],
    },
    {
      atMs: 85_000,
      cue: 'El corte terminó y los nodos se reconcilian. Cada lista tiene un solo autor: vale la copia más larga.',
      question: 'Ambos lados pagaron y aceptaron mensajes. ¿Qué trabajo se descarta?',
      answers: ['El del lado menor', 'El más antiguo', 'Ninguno'],
    },
    { atMs: 145_000, cue: 'Aísla un nodo. No tiene mayoría, y aun así paga de su parte.', faultType: 'partition' },
    {
      atMs: 220_000,
      cue: 'Otra vez dos mitades. Luego cambia los precios y repite: con el rechazo a 5 y el error a 2, compensa pagar a todos.',
      faultType: 'partition',
      question: 'Un cajero pierde la conexión con su banco. Un cliente quiere 20. ¿Qué debería hacer?',
      answers: ['Rechazar siempre', 'Pagar siempre', 'Pagar hasta un límite'],
    },
  ],
  questions: [
    {
      question: 'El banco rechazó a clientes aunque la cuenta tenía dinero. ¿Qué ganó con eso?',
      facts: 'unpaid',
      answers: ['Ningún descubierto, nunca', 'Respuestas más rápidas', 'Menos mensajes', 'Nada'],
    },
    {
      question: '¿Cuándo era imposible decir «seguro», por mucho que un nodo esperase?',
      facts: 'fresh-or-marked',
      answers: ['Siempre', 'Solo durante una partición', 'Solo en el lado menor', 'Nunca'],
    },
    {
      question:
        'Dynamo acepta escrituras a ambos lados de una partición y las reconcilia después. ¿Qué hizo lo mismo aquí?',
      facts: 'chat-open',
      answers: ['El chat', 'El saldo seguro', 'Los préstamos'],
    },
    {
      question:
        'Kafka puede configurarse para rechazar una escritura si hay pocas copias al día. ¿Qué se le parece más aquí?',
      facts: 'no-overdraft',
      answers: ['No pagar sin préstamo', 'Decir «por ahora»', 'Aceptar todo mensaje'],
    },
    {
      question: '¿A qué renunció el chat para seguir abierto?',
      facts: 'reply-after-parent',
      answers: ['A mostrar lo más reciente', 'Al orden de mensaje y respuesta', 'A algunos mensajes, para siempre'],
    },
  ],
  glossary: {
    CAP: 'Durante una partición, un sistema no puede responder en todo nodo y a la vez actuar como una sola copia. Sin ella, sí.',
    partición: 'Un corte en la red: algunos nodos funcionan, pero no se alcanzan entre sí.',
    disponible: 'Todo nodo que funciona da una respuesta de verdad. Un rechazo no lo es.',
    degradar: 'Ofrecer menos durante un fallo, en vez de parar del todo.',
    marcar: 'Avisar al cliente de que una respuesta puede ser antigua.',
    reconciliar: 'Volver a unir las copias después de que se separaran.',
    descubierto: 'Se pagó más de lo que había en la cuenta.',
    escrow: 'Cada nodo recibe una parte de una cantidad, y puede gastarla sin preguntar.',
  },
}

const invariants: CapText['invariants'] = {
  'no-overdraft': {
    statement: 'Entre todos los nodos nunca pagan más de lo que hay en la cuenta.',
    prevention: 'Paga solo de tu parte, y resta de ella lo que prestes.',
    sentence: values =>
      `${values['node']} pagó a los ${formatSeconds(values['atMs'])}. Para entonces habían salido ${values['paidOut']} de la cuenta, y solo habían entrado ${values['paidIn']}. ${values['debtor']} superaba su parte en ${values['debt']}.`,
  },
  'fresh-or-marked': {
    statement: 'Un saldo que se da por seguro cuenta todo pago e ingreso acabado antes de la pregunta.',
    prevention: 'Di «seguro» solo si todos enviaron sus listas tras la pregunta. Si no, márcalo «por ahora».',
    sentence: values =>
      `${values['node']} recibió la pregunta por el saldo a los ${formatSeconds(values['askedMs'])} y dijo «${values['amount']}, seguro». No contó dinero que ${values['maker']} había pagado o recibido a los ${formatSeconds(values['madeMs'])}.`,
  },
  'reply-after-parent': {
    statement: 'El chat nunca muestra una respuesta sin el mensaje al que responde.',
    prevention: 'Retén una respuesta hasta que lleguen todos los mensajes anteriores.',
    sentence: values =>
      `${values['node']} mostró una respuesta a los ${formatSeconds(values['atMs'])}, sin el mensaje al que responde.`,
  },
  'chat-open': {
    statement: `Un nodo que funciona acepta todo mensaje del chat en ${formatSeconds(POST_WITHIN_MS)}, también en un corte.`,
    prevention: 'Acepta el mensaje enseguida y pásalo después. No hace falta ningún otro nodo.',
    sentence: values =>
      `${values['node']} recibió un mensaje del chat a los ${formatSeconds(values['atMs'])}, y ${formatSeconds(POST_WITHIN_MS)} después no lo había aceptado.`,
  },
  'same-lists': {
    statement: `A los ${formatSeconds(CONVERGE_WITHIN_MS)} de repararse todo, cada nodo tiene lo que se hizo antes.`,
    prevention: 'Envía tus listas a todos, una y otra vez. De dos copias de una lista, quédate con la más larga.',
    sentence: values =>
      `${values['maker']} atendió a un cliente a los ${formatSeconds(values['madeMs'])}, y todo quedó reparado a los ${formatSeconds(values['healedMs'])}. Algún nodo seguía sin saberlo ${formatSeconds(CONVERGE_WITHIN_MS)} después.`,
  },
}

const view: CapText['view'] = {
  share: share => `tiene ${share}`,
  lastKnownShare: share => `tenía ${share}`,
  statePanel: { share: 'Tu parte', balance: 'Saldo por ahora' },
  silent: peers => `${formatList(peers, 'y')} ${peers.length === 1 ? 'calla' : 'callan'}`,
  noPartition: 'Oyes a todos. Sin corte, CAP no te quita nada',
  operation(operation) {
    switch (operation.kind) {
      case 'withdraw':
        return `retirar ${operation.amount}`
      case 'deposit':
        return `ingresar ${operation.amount}`
      case 'balance':
        return 'saldo'
      case 'post':
        return 'publicar'
      case 'read':
        return 'leer el chat'
    }
  },
  yourShare: share => `Tu parte es ${share}.`,
  shortfall: (share, needed) => `Tu parte es ${share}: faltan ${needed}.`,
  awaitingLoan: (lender, needed) => `Pediste ${needed} a ${lender}. Espera su respuesta.`,
  noLoan: (lender, needed) => `Sin préstamo de ${lender}, y faltan ${needed}. Decide ya.`,
  notQueried: balance => `Cuentas ${balance}. Aún no preguntaste a nadie.`,
  allAnswered: balance => `Cuentas ${balance}. Todos han respondido.`,
  awaitingPeers: (balance, peers) => `Cuentas ${balance}. Espera la respuesta de ${formatList(peers, 'y')}.`,
  unanswered: (balance, peers) => `Cuentas ${balance}. Sin respuesta de ${formatList(peers, 'y')}.`,
  parentMissing: 'Llegó una respuesta, pero no su mensaje.',
  needsNoPeer: 'Para esto no hace falta ningún otro nodo.',
  requestsLedgers: peer => `${peer} pide tus listas`,
  requestsLoan: (peer, amount) => `${peer} pide ${amount} prestados`,
  requestedLoan: (peer, amount) => `${peer} pidió ${amount} prestados`,
  lent: (peer, lent, asked) => `${peer} pidió ${asked}: ${lent === 0 ? 'no te sobraba nada' : `le prestaste ${lent}`}`,
  sends: {
    news: peer => `${peer} envía sus listas`,
    lists: peer => `${peer} responde con sus listas`,
    loan: peer => `${peer} prestó lo que le sobraba`,
  },
  reply(reply) {
    switch (reply.kind) {
      case 'paid':
        return `pagados ${reply.amount}`
      case 'deposited':
        return `ingresados ${reply.amount}`
      case 'posted':
        return 'mensaje aceptado'
      case 'balance':
        return `${reply.amount}, ${reply.isSure ? 'seguro' : 'por ahora'}`
      case 'thread':
        return reply.held === 0 ? 'chat mostrado' : `chat mostrado, ${reply.held} en espera`
      case 'refused':
        return 'rechazado'
    }
  },
  chat: {
    title: 'En el chat',
    empty: 'Nadie ha escrito aún.',
    missing: 'un mensaje que no ha llegado',
    held: 'Retenido hasta que llegue el de arriba.',
    authors: ['Mía', 'Leo'],
    topics: [
      ['¿Quién tiene la llave?', 'Yo. Aula 4.', '¡Voy para allá!', 'Trae café.'],
      ['Perdí a mi gata.', '¡Ya apareció!', 'Qué buena noticia.', 'Ahora duerme.'],
      ['¿El examen es hoy?', 'No, el viernes.', 'Qué alivio.', '¿Estudiamos?'],
      ['¿Pizza o sopa?', 'Pizza, claro.', 'Pido dos.', 'Sin aceitunas.'],
      ['Las pruebas fallan.', 'Ya lo arreglé.', '¡Bien hecho!', 'Fallan otra vez.'],
    ],
  },
  drawing: {
    title: shares => `Una cuenta, ${shares} partes`,
    yours: 'puedes pagarlo',
    justLent: amount => `acabas de prestar ${amount}`,
    withdrawal: amount => `el cliente pide ${amount}`,
    shortfall: needed => `${needed} más`,
    sureBalance: balance => `en total ${balance}, y todos han respondido`,
    knownBalance: balance => `en total ${balance}, que tú sepas`,
    summary: (share, balance, unknown) =>
      `Tu parte es ${share}, de ${balance} en la cuenta. Partes sin noticias recientes: ${unknown}.`,
  },
}

const buttons: CapText['buttons'] = {
  pay: 'Pagar',
  earns: 'gana 1',
  earnsNothing: 'gana 0',
  costs: price => `cuesta ${price}`,
  ifOverdrawn: price => `−${price} si no hay saldo`,
  ifWrong: price => `−${price} si es falso`,
  warnBeyondShare: share =>
    `Tu parte es solo ${share}. El resto puede estar gastado. Pulsa otra vez para pagar igualmente.`,
  borrow: 'Pedir',
  lenderShare: (peer, share) => `${peer} tiene ${share}`,
  fromAPeer: 'a otro nodo',
  refuse: 'Rechazar',
  deposit: 'Aceptar',
  replySure: '«Seguro»',
  replyMarked: '«Por ahora»',
  warnUnanswered: peers =>
    `En ${formatList(peers, 'y')} pudo entrar o salir dinero. Pulsa otra vez para decir «seguro» igualmente.`,
  queryPeers: 'Pedir a todos',
  forLedgers: 'sus listas',
  post: 'Publicarlo',
  show: 'Mostrar el chat',
  holdBack: 'Retenerla',
  showAll: 'Mostrar todo',
  warnParentMissing: 'El lector vería una respuesta sin su mensaje. Pulsa otra vez para mostrarla igualmente.',
  lend: 'Prestar',
  ofYourShare: amount => `${amount} de tu parte`,
  lendAndKeep: 'Prestar sin restar',
  warnDoubleSpend: 'Dos nodos podrían pagar el mismo dinero. Pulsa otra vez para hacerlo igualmente.',
  sendLedgers: 'Enviar tus listas',
  merge: 'Reconciliar',
  newerWins: 'queda la lista más larga',
  gossip: 'Enviar noticias',
  toAll: 'tus listas, a todos',
  setPolicy: 'Fijar tu política',
  balanceTimeoutField: 'Espera para «seguro»',
  creditField: 'Pagar más que tu parte',
}

const actionPhrases: { readonly [K in Exclude<Action['kind'], 'borrow' | 'set-policy'>]: string } = {
  pay: 'paga',
  refuse: 'rechaza a su cliente',
  deposit: 'acepta un ingreso',
  'ask-all': 'pide a todos sus listas',
  'say-sure': 'da el saldo por seguro',
  'say-so-far': 'da el saldo, marcado «por ahora»',
  post: 'acepta un mensaje del chat',
  show: 'muestra el chat',
  'hold-back': 'muestra el chat y retiene una respuesta',
  'show-all': 'muestra todo lo que tiene de un hilo',
  lend: 'presta lo que puede',
  'lend-and-keep': 'presta, y sigue contando el dinero como suyo',
  tell: 'responde con sus listas',
  merge: 'reconcilia las listas',
  news: 'envía sus listas a todos',
}

function messagePhrase(message: Message): string {
  switch (message.kind) {
    case 'news':
      return 'noticias de la cuenta y del chat'
    case 'ask-lists':
      return 'una petición de listas'
    case 'lists':
      return 'las listas pedidas'
    case 'ask-loan':
      return `una petición de préstamo de ${message.amount}`
    case 'loan':
      return 'la respuesta sobre un préstamo'
  }
}

const facts: FactText<Cap> = {
  acted(node, action) {
    if (action.kind === 'borrow') return `${node} pide un préstamo a ${action.from}.`
    return action.kind === 'set-policy'
      ? `${node} espera ahora ${formatSecondsWithUnit(action.patienceMs, 'whole')} para estar seguro, y paga hasta ${action.credit} más que su parte.`
      : `${node} ${actionPhrases[action.kind]}.`
  },
  sent: (from, to, message) => `${from} envía a ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${messagePhrase(message)}.`,
  timerFired: (node, timer) => (timer === 'news' ? `${node} debe enviar noticias.` : `${node} ya esperó bastante.`),
}

const debrief: CapText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    lessOrMore: ['Menos', 'Lo mismo', 'Más'],
    share: (peer, share) => `${peer} calla. Tenía ${share}. ¿Cuánto tiene ahora?`,
    balance: balance => `Cuentas ${balance} en total. ¿Cuánto hay de verdad?`,
    posts: '¿Aceptó otro nodo algún mensaje del chat que tú no tienes?',
    reach: '¿Podrías obtener ahora un saldo seguro?',
  },
  decision: {
    pay: (amount, share) => `Pagaste ${amount}, con una parte de ${share}.`,
    borrow: (amount, peer) => `Pediste a ${peer} un préstamo de ${amount}.`,
    refuseWithdrawal: (amount, share) => `Te negaste a pagar ${amount}, con una parte de ${share}.`,
    replySure: (balance, missing) =>
      `Dijiste «${balance}, seguro» ${missing === 0 ? 'con todas las respuestas' : `a falta de ${missing} ${missing === 1 ? 'respuesta' : 'respuestas'}`}.`,
    replyMarked: balance => `Dijiste «${balance}, por ahora».`,
    refuseBalance: 'Te negaste a dar el saldo.',
    refuseOther: 'Rechazaste a un cliente.',
    'hold-back': 'Retuviste una respuesta.',
    'show-all': 'Mostraste una respuesta sin su mensaje.',
    lendAndKeep: 'Prestaste dinero sin restarlo de tu parte.',
    setCredit: credit => `Dejaste que tu nodo pagara ${credit} más que su parte.`,
  },
  believed: {
    balance: balance => `Contabas ${balance}.`,
    share: share => `Creías tener ${share}.`,
    reply: 'Solo tenías la respuesta.',
    chat: 'Tu chat parecía completo.',
  },
  actual: {
    balance: balance => `En la cuenta había ${balance}.`,
    overdrawn: amount => `Había un descubierto de ${amount}.`,
    lentAway: amount => `Habías prestado ${amount}.`,
    share: (peer, share) => `${peer} tenía ${share}.`,
    peerShare: share => `Tenía ${share}.`,
    unreachable: peer => `${peer} estaba fuera de alcance.`,
    reachable: (count, nodes) => `Alcanzabas ${count} de ${nodes} nodos.`,
    missingPosts: count => (count === 1 ? 'Te faltaba 1 mensaje.' : `Te faltaban ${count} mensajes.`),
    couldWait: 'No había corte: podías esperar y estar seguro.',
    allAnswered: 'Todos habían respondido: podías decir «seguro».',
    timeForLoan: 'Aún había tiempo para un préstamo.',
    upToDate: 'Contaba todo lo acabado antes de la pregunta.',
    parentElsewhere: 'Su mensaje estaba en otro nodo.',
    neededNoPeer: 'Esa petición no necesitaba ningún otro nodo.',
    countedTwice: 'Dos nodos contaban el mismo dinero.',
    neverOverdrawn: 'Así nunca podía causar un descubierto.',
    mayOverdraw: credit => `Así podía causar un descubierto de ${credit}.`,
  },
  botLog: {
    pay: (share, amount) => `Mi parte es ${share}. Pago ${amount}.`,
    replySure: (answered, peers) => `Han respondido ${answered} de ${peers}. Digo «seguro».`,
    replyMarked: (answered, peers) => `Han respondido ${answered} de ${peers}. Digo «por ahora».`,
    lend: 'Me piden un préstamo. Lo que presto sale de mi parte.',
    'lend-and-keep': 'Me piden un préstamo. Presto, y mi parte queda igual.',
    'hold-back': 'Una respuesta llegó antes que su mensaje. Muestro el resto.',
    'show-all': 'Una respuesta llegó antes que su mensaje. Muestro lo que tengo.',
    refusePost: 'Un cliente trae un mensaje para el chat. Lo rechazo.',
    noGossip: 'Mis listas están en mi disco. No se las envío a nadie.',
  },
}

export const spanish: CapText = {
  title: '¿Responder ya, o estar seguro?',
  lesson,
  view,
  buttons,
  refusals: {
    'wants-another-thing': () => 'Este cliente quiere otra cosa.',
    'has-enough': () => 'No necesitas un préstamo para este cliente.',
  },
  progressUnit: 'entradas',
  prices: { refusedCosts: 'Un rechazo cuesta', markedCosts: '«Por ahora» resta', wrongCosts: 'Un error grave cuesta' },
  misconceptions: {
    'pays-everywhere': 'Seguro que hay dinero en la cuenta. Cualquier nodo puede pagar.',
    'lends-and-keeps': 'Lo que presto sigue siendo mío, así que aún puedo pagarlo.',
    'all-sure': 'Tengo una copia de cada lista, así que sé el saldo.',
    'shows-all': 'Todo lo que ha llegado se puede mostrar.',
    'keeps-to-itself': 'Mis clientes ya tienen respuesta. Los demás no necesitan saberlo.',
    'refuses-all': 'Es muy arriesgado aceptar un mensaje que los demás aún no tienen.',
  },
  rules: {
    merge: 'Reconcilia: de dos copias de una lista, quédate con la más larga.',
    tell: 'Si te piden tus listas, envíalas cuando estén en disco.',
    lend: 'Presta lo que te pidan, si te sobra. Réstalo antes de tu parte.',
    deposit: 'Acepta todo ingreso. No puede causar un descubierto.',
    post: 'Acepta todo mensaje, también en una partición.',
    show: 'Muestra un hilo que no tenga huecos.',
    'hold-back': 'Retén una respuesta hasta que llegue el mensaje al que responde.',
    'ask-all': 'Para un saldo, pide sus listas a todos los nodos.',
    pay: 'Paga cuando tu parte baste.',
    borrow: 'Si tu parte no basta, pide prestado al nodo más rico que oigas.',
    'say-sure': 'Di «seguro» cuando todos hayan respondido tras la pregunta.',
    'say-so-far': time => `Di «por ahora» si un nodo calla, o pasados ${time('balanceTimeoutMs')}.`,
    refuse: 'Rechaza si ningún préstamo puede llegar a tiempo, o si «por ahora» costaría más.',
    news: time =>
      `Cada ${time('gossipIntervalMs')}, envía tus listas a todos y vuelve a preguntar a quien no respondió.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    unpaid: 'Retiradas sin pagar',
    marked: 'Saldos marcados',
    posted: 'Mensajes aceptados',
    recovery: 'Hasta volver a estar seguro',
  },
}
