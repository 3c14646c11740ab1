import { formatList } from '../../i18n/format.ts'
import type { Json } from '../../sim/model/types.ts'
import type { ByzantineText } from './en.ts'
import { spanish as play } from './play/es.ts'
import { spanish as positions } from './positions/es.ts'
import { NOBODY } from './state.ts'

const orders = { attack: 'ataque', retreat: 'retirada', none: 'nada aún' }
const did = { attack: 'atacó', retreat: 'se retiró' }
const lies = { ...orders, 'late-attack': 'un ataque tardío', silence: 'nada' }
const kinds = { order: 'la orden', relay: 'el reenvío' }

const describeTraitors = (traitors: Json | undefined): string => {
  const names = [traitors].flat().map(String)
  return names.length === 1 ? `El traidor era ${names[0]}.` : `Los traidores eran ${formatList(names, 'y')}.`
}

const lesson: ByzantineText['lesson'] = {
  brief:
    'Eres un general. En cada batalla el comandante da una orden. Los demás, los tenientes, la reenvían y cuentan los votos. Los leales deben atacar todos o retirarse todos, y obedecer a un comandante leal. Un general es un traidor secreto. Cuando seas tú, miente: ganas si un leal cuenta mal.',
  ruleCard: {
    title: 'Reglas del general leal',
    rules: [
      { strong: 'Si eres el comandante,', rest: 'envía a todos la misma orden y cúmplela tú también.' },
      { strong: 'Si eres teniente, reenvía la orden', rest: 'a los demás tenientes, tal como la recibiste.' },
      { strong: 'Cuenta un voto por teniente:', rest: 'tu orden y lo que reenvía cada uno de los demás.' },
      { strong: 'Ataca con más de la mitad de los votos,', rest: 'incluso contra tu orden. Si hay empate, retírate.' },
      { strong: 'Un mensaje tardío cuenta como retirada,', rest: 'diga lo que diga.' },
      {
        strong: 'Esto tolera un traidor.',
        rest: 'Para f traidores hacen falta 3f + 1 generales, y f pasos de reenvío tras la orden.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Pide silencio y pantallas ocultas. Gritar sería una difusión, y enseñar la pantalla, una firma.',
      question: 'El comandante te ordena atacar. Los otros tres tenientes reenvían retirada. ¿Qué haces?',
      answers: ['Atacar', 'Retirarme', 'Esperar otra orden'],
    },
    {
      atMs: 80_000,
      cue: 'Duplica algunos mensajes. Solo cuenta el primer mensaje de cada general, así que nada cambia.',
      faultType: 'duplicate',
    },
    {
      atMs: 160_000,
      cue: 'Pregunta qué prueba un voto distinto. Los generales coinciden sin descubrir al traidor.',
      question: 'Tu orden y dos reenvíos dicen ataque. D reenvía retirada. ¿Quién es el traidor?',
      answers: ['El teniente D', 'El comandante', 'Cualquiera de los dos'],
    },
    {
      atMs: 240_000,
      cue: 'Los generales y las rondas de mensajes que hacen falta sin firmas. Después, juega la posición de tres generales.',
      table: {
        head: ['Traidores', 'Generales', 'Rondas de mensajes'],
        rows: [
          ['1', '4', '2'],
          ['2', '7', '3'],
          ['f', '3f + 1', 'f + 1'],
        ],
      },
    },
  ],
  questions: [
    {
      question: 'Un traidor manda y envía órdenes distintas. ¿Por qué coinciden aun así los tenientes?',
      facts: 'agreement',
      answers: ['Descubren al traidor', 'Tras los reenvíos todos tienen los mismos votos', 'Siempre se retiran'],
    },
    {
      question: '¿Por qué es un error retirarse siempre que un voto difiere?',
      facts: 'validity',
      answers: ['Un mentiroso anularía a un comandante leal', 'Se tarda más', 'Hacen falta más mensajes'],
    },
    {
      question: '¿Por qué un voto que falta cuenta como retirada al vencer su plazo?',
      facts: 'termination',
      answers: ['Su emisor se ha retirado', 'Retirarse es más seguro', 'Si no, un traidor callado impediría decidir'],
    },
  ],
  glossary: {
    'fallo bizantino': 'Un nodo se comporta de forma arbitraria: miente, calla o dice cosas distintas a cada par.',
    comandante: 'El general que da la orden en una batalla.',
    teniente: 'Cualquier general que no sea el comandante.',
    traidor: 'El general con un fallo bizantino. Solo él sabe quién es.',
    reenviar: 'Pasar la orden del comandante a los demás tenientes.',
    voto: 'Lo que un teniente dice que fue la orden.',
    contradecirse: 'Enviar mensajes incompatibles a nodos distintos (en inglés, equivocate).',
    sincronía: 'El supuesto de que todo mensaje de un nodo correcto llega en un tiempo conocido.',
    firma: 'Prueba de quién escribió un mensaje. Cualquiera la comprueba y nadie más puede producirla.',
    ejército: 'Las tropas de un general. Necesitan una decisión en cada batalla.',
  },
}

const facts: ByzantineText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'order':
        return `${node} ordena ${orders[action.order]}.`
      case 'relay':
        return `${node} reenvía ${orders[action.order]}.`
      case 'decide':
        return `${node} decide ${action.order === 'attack' ? 'atacar' : 'retirarse'}.`
      case 'accuse':
        return action.suspect === NOBODY ? `${node} no sabe quién mintió.` : `${node} acusa a ${action.suspect}.`
      case 'draft':
        return `${node} cambia las mentiras que planea.`
      case 'betray': {
        const parts = Object.entries(action.lies).map(([to, lie]) => `${lies[lie]} a ${to}`)
        return `${node} envía ${formatList(parts, 'y')}.`
      }
      case 'send-late':
        return `${node} envía ataque fuera de plazo.`
      case 'set-threshold':
        return `${node} fija en ${action.votes} los votos necesarios para atacar.`
    }
  },
  sent: (from, to, { kind, order }) => `${from} envía a ${to} ${kinds[kind]} «${orders[order]}».`,
  delivered: (to, from, { kind, order }) => `${to} recibe de ${from} ${kinds[kind]} «${orders[order]}».`,
}

export const spanish: ByzantineText = {
  title: '¿Hay acuerdo si alguien miente?',
  lesson,
  view: {
    orders,
    battle: 'Batalla',
    sent: 'Enviado',
    attackVotes: 'Votos de ataque',
    decision: 'Decisión',
    outOf: (count, total) => `${count} de ${total}`,
    summary: (battle, decision) => `batalla ${battle}: ${decision === null ? 'sin decidir' : did[decision]}`,
    message: (from, { kind, order, battle }) =>
      `${from} ${kind === 'order' ? 'ordena' : 'reenvía'} ${orders[order]} en la batalla ${battle}`,
    request: battle => `decidir la batalla ${battle}`,
  },
  buttons: {
    order: 'Dar la orden',
    relay: 'Reenviar la orden',
    decide: 'Responder al ejército',
    accuse: 'Señalar al traidor',
    draft: 'Cambiar tus mentiras',
    betray: 'Enviar tus mentiras',
    sendLate: 'Enviar el ataque tardío',
    setThreshold: 'Fijar los votos de ataque',
    orders: { attack: 'Ataque', retreat: 'Retirada' },
    orderField: 'Orden',
    planField: 'Mentiras',
    suspectField: 'Sospechoso',
    thresholdField: 'Votos para atacar',
    thresholdTradeoff: 'menos: un traidor puede provocar un ataque; más: puede impedirlo',
  },
  refusals: {
    'not-commander': () => 'No estás al mando en esta batalla.',
    'not-lieutenant': () => 'El comandante no tiene nada que reenviar.',
    'not-traitor': () => 'En esta batalla eres leal.',
    'already-sent': () => 'Tu mensaje ya se ha enviado.',
    'order-first': () => 'Da primero tu orden.',
    'must-deceive': () => 'Eso lo enviaría un general leal. Engaña a alguien.',
    'cannot-accuse': () => 'Un teniente leal puede señalar a otro general, tras los reenvíos.',
  },
  misconceptions: {
    'obeys-the-commander': 'Oí la orden yo mismo, así que los reenvíos no importan.',
    'tie-means-attack': 'La mitad de los votos basta para atacar.',
    'late-order-counts': 'Una orden es una orden, aunque llegue tarde.',
    'any-doubt-retreat': 'Si algún voto dice retirada, lo seguro es retirarse.',
    'waits-for-every-vote': 'No puedo decidir hasta haber oído a todos.',
  },
  rules: {
    order: 'Si eres un comandante leal, envía a todos la misma orden.',
    relay: time =>
      `Reenvía la orden que recibiste. Si no ha llegado tras ${time('orderDeadlineMs')} de batalla, reenvía retirada.`,
    betray: 'Si eres el traidor, di a cada general lo que quieras.',
    'send-overdue': 'Si tu orden o tu reenvío va a perder su plazo, envíalo ya.',
    'send-late': 'Si eres el traidor, envía el ataque tardío justo después del plazo.',
    decide: time =>
      `Ataca con más de la mitad de los votos, y retírate cuando eso sea imposible. Los votos cuentan hasta los ${time('relayDeadlineMs')} de batalla.`,
    accuse: 'Señala a un traidor solo si tus votos lo prueban.',
  },
  messageLabels: { order: 'orden', relay: 'reenvío' },
  invariants: {
    agreement: {
      name: 'Acuerdo',
      statement: 'Todos los tenientes leales toman la misma decisión (IC1).',
      prevention: 'Reenvía justo lo que recibiste y sigue a la mayoría de los votos que llegaron a tiempo.',
      sentence: v =>
        `En la batalla ${v['battle']}, ${v['attacker']} atacó y ${v['retreater']} se retiró, aunque ambos eran leales. ${describeTraitors(v['traitors'])}`,
    },
    validity: {
      name: 'Validez',
      statement: 'Si el comandante es leal, todo general leal cumple su orden (IC2).',
      prevention: 'Reenvía justo lo que recibiste y no dejes que un voto distinto anule a la mayoría.',
      sentence(v) {
        const [ordered, done] = v['order'] === 'attack' ? [orders.attack, did.retreat] : [orders.retreat, did.attack]
        return `En la batalla ${v['battle']}, el comandante leal ${v['commander']} ordenó ${ordered}, pero ${v['general']} ${done}. ${describeTraitors(v['traitors'])}`
      },
    },
    termination: {
      name: 'Terminación',
      statement: 'Todo general leal decide antes de que acabe la batalla.',
      prevention: 'Cuenta como retirada el voto que pierde su plazo, y después decide.',
      sentence: v => `La batalla ${v['battle']} acabó sin que ${v['node']} respondiera a su ejército.`,
    },
  },
  assumptions: {
    'enough-generals': 'al menos 3f + 1 generales para f traidores',
    'one-traitor': 'un solo traidor con un paso de reenvío',
    synchrony: 'los mensajes leales llegan a tiempo (sincronía)',
  },
  facts,
  traitors: (battle, nodes) =>
    `Empieza la batalla ${battle}. ${formatList(nodes, 'y')} ${nodes.length === 1 ? 'es el traidor' : 'son los traidores'}.`,
  wrongMoves: {
    relay(node, order, held) {
      if (held === 'due') return `${node} reenvió ${orders[order]} antes de recibir una orden.`
      return `${node} reenvió ${orders[order]} aunque ${held === 'missing' ? 'ninguna orden llegó a tiempo' : `su orden era ${orders[held]}`}.`
    },
    majority: (node, order, { attacks, total, needed, due }) =>
      `${node} ${did[order]} con ${attacks} de ${total} votos de ataque${due > 0 ? ` y ${due} por llegar` : ''}, cuando atacar exige ${needed}.`,
    signatures: (node, order, { due }) =>
      `${node} ${did[order]} ${due > 0 ? 'cuando aún podía llegar una orden firmada' : 'contra las órdenes firmadas que tenía'}.`,
    'own-order': (node, order) => `${node} ${did[order]} contra su propia orden.`,
    threshold: (node, votes) => `${node} fijó en ${votes} los votos para atacar, en vez de la mayoría mínima.`,
  },
  play,
  positions,
  debrief: {
    noYes: ['No', 'Sí'],
    isCommanderTraitor: node => `¿Es el comandante, ${node}, el traidor de esta batalla?`,
    hasAnyAttacked: 'Adivina: ¿ha atacado ya algún otro general?',
    traitors: nodes => describeTraitors([...nodes]),
    attackers: count => `Otros ejércitos que habían atacado: ${count}.`,
    decides: (order, { attacks, total, due }) =>
      `${attacks} de ${total} votos dicen ataque a tiempo, con ${due} por llegar. ${order === 'attack' ? 'Ataco' : 'Me retiro'}.`,
    stillWaits: 'El plazo ha vencido, pero falta un voto. Lo espero.',
  },
  metrics: {
    'decision-time': 'Tiempo para decidir',
    attacks: 'Decisiones de atacar',
    recovery: 'Tiempo de recuperación',
  },
}
