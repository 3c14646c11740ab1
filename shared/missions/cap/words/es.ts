import { formatList } from '../../../i18n/format.ts'
import { spanish as invariants } from './claims-es.ts'
import type { CapWords } from './en.ts'
import { spanish as facts } from './facts-es.ts'
import { debrief } from './hindsight-es.ts'
import { lesson } from './lesson-es.ts'

const screen: CapWords['screen'] = {
  holds: part => `tiene ${part}`,
  held: part => `tenía ${part}`,
  statePanel: { part: 'Tu parte', balance: 'Saldo por ahora' },
  silent: peers => `${formatList(peers, 'y')} ${peers.length === 1 ? 'calla' : 'callan'}`,
  noCut: 'Oyes a todos. Sin corte, CAP no te quita nada',
  command(operation) {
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
  youHold: part => `Tu parte es ${part}.`,
  lacks: (part, lack) => `Tu parte es ${part}: faltan ${lack}.`,
  awaits: (lender, lack) => `Pediste ${lack} a ${lender}. Espera su respuesta.`,
  noLoan: (lender, lack) => `Sin préstamo de ${lender}, y faltan ${lack}. Decide ya.`,
  nobodyAsked: balance => `Cuentas ${balance}. Aún no preguntaste a nadie.`,
  allTold: balance => `Cuentas ${balance}. Todos han respondido.`,
  mayTell: (balance, peers) => `Cuentas ${balance}. Espera la respuesta de ${formatList(peers, 'y')}.`,
  notTold: (balance, peers) => `Cuentas ${balance}. Sin respuesta de ${formatList(peers, 'y')}.`,
  hasGap: 'Llegó una respuesta, pero no su mensaje.',
  needsNobody: 'Para esto no hace falta ningún otro nodo.',
  asksLists: peer => `${peer} pide tus listas`,
  asksLoan: (peer, amount) => `${peer} pide ${amount} prestados`,
  askedLoan: (peer, amount) => `${peer} pidió ${amount} prestados`,
  lent: (peer, lent, asked) => `${peer} pidió ${asked}: ${lent === 0 ? 'no te sobraba nada' : `le prestaste ${lent}`}`,
  sends: {
    news: peer => `${peer} envía sus listas`,
    lists: peer => `${peer} responde con sus listas`,
    loan: peer => `${peer} prestó lo que le sobraba`,
  },
  replied(reply) {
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
    title: parts => `Una cuenta, ${parts} partes`,
    yours: 'puedes pagarlo',
    justLent: amount => `acabas de prestar ${amount}`,
    wants: amount => `el cliente pide ${amount}`,
    more: lack => `${lack} más`,
    sure: balance => `en total ${balance}, y todos han respondido`,
    soFar: balance => `en total ${balance}, que tú sepas`,
    summary: (part, balance, unknown) =>
      `Tu parte es ${part}, de ${balance} en la cuenta. Partes sin noticias recientes: ${unknown}.`,
  },
}

const keys: CapWords['keys'] = {
  pay: 'Pagar',
  earns: 'gana 1',
  earnsNothing: 'gana 0',
  costs: price => `cuesta ${price}`,
  ifOverdrawn: price => `−${price} si no hay saldo`,
  ifWrong: price => `−${price} si es falso`,
  beyondPart: part => `Tu parte es solo ${part}. El resto puede estar gastado. Pulsa otra vez para pagar igualmente.`,
  borrow: 'Pedir',
  from: (peer, part) => `${peer} tiene ${part}`,
  fromPeer: 'a otro nodo',
  refuse: 'Rechazar',
  deposit: 'Aceptar',
  sure: '«Seguro»',
  soFar: '«Por ahora»',
  notTold: peers =>
    `En ${formatList(peers, 'y')} pudo entrar o salir dinero. Pulsa otra vez para decir «seguro» igualmente.`,
  askAll: 'Pedir a todos',
  forLists: 'sus listas',
  post: 'Publicarlo',
  show: 'Mostrar el chat',
  holdBack: 'Retenerla',
  showAll: 'Mostrar todo',
  parentMissing: 'El lector vería una respuesta sin su mensaje. Pulsa otra vez para mostrarla igualmente.',
  lend: 'Prestar',
  ofYourPart: amount => `${amount} de tu parte`,
  lendAndKeep: 'Prestar sin restar',
  paidTwice: 'Dos nodos podrían pagar el mismo dinero. Pulsa otra vez para hacerlo igualmente.',
  tell: 'Enviar tus listas',
  merge: 'Reconciliar',
  longerStays: 'queda la lista más larga',
  news: 'Enviar noticias',
  toAll: 'tus listas, a todos',
  setPolicy: 'Fijar tu política',
  patience: 'Espera para «seguro»',
  credit: 'Pagar más que tu parte',
}

export const spanish: CapWords = {
  title: '¿Responder ya, o estar seguro?',
  lesson,
  screen,
  keys,
  refusals: {
    'wants-another-thing': () => 'Este cliente quiere otra cosa.',
    'has-enough': () => 'No necesitas un préstamo para este cliente.',
  },
  behind: 'entradas',
  prices: { refusedCosts: 'Un rechazo cuesta', markedCosts: '«Por ahora» resta', wrongCosts: 'Un error grave cuesta' },
  ideas: {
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
    'say-so-far': time => `Di «por ahora» si un nodo calla, o pasados ${time('patienceMs')}.`,
    refuse: 'Rechaza si ningún préstamo puede llegar a tiempo, o si «por ahora» costaría más.',
    news: time => `Cada ${time('newsMs')}, envía tus listas a todos y vuelve a preguntar a quien no respondió.`,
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
