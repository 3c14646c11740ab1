// The Spanish text of the mission.

import { formatClock, formatList, formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { FactText } from '../kit/view.ts'
import type { HeartbeatText } from './en.ts'
import { peerOfTimer } from './protocol.ts'
import type { Heartbeat } from './state.ts'

const lesson: Lesson = {
  brief:
    'Cada nodo envía latidos. Pueden llegar tarde, o nunca. Cuando un nodo calla, decide: ¿está muerto, lento o aislado? Si sospechas pronto, puedes equivocarte. Si esperas mucho, nadie nota una caída. Si un sospechoso late otra vez, retira la sospecha. Nunca lo sabrás con seguridad.',
  ruleCard: {
    title: 'Reglas de la sospecha',
    rules: [
      {
        strong: time => `Un latido cada ${time('heartbeatIntervalMs')}`,
        rest: 'dice: estoy aquí. Nada más lo dice.',
      },
      { strong: 'El silencio tiene tres causas:', rest: 'muerto, lento o aislado. No puedes saber cuál.' },
      {
        strong: 'Cuando se acaba la espera,',
        rest: time => `sospecha. Una caída debe notarse en ${time('detectWithinMs')}.`,
      },
      {
        strong: time => `No antes de ${time('normalGapMs')}`,
        rest: 'desde un latido que oíste: esos huecos son normales.',
      },
      {
        strong: 'Un sospechoso que late',
        rest: time => `vivía al enviarlo. Vuelve a fiarte en ${time('trustWithinMs')}.`,
      },
      { strong: 'Cada enlace tiene su ritmo.', rest: 'Dale a uno lento una espera mayor.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Todos laten, con huecos desiguales. Con el plan de la misión, cada medio minuto calla un nodo.',
      question: '¿Cuánto después del último latido darías por perdido a un compañero?',
      answers: ['6 segundos', '12 segundos', '20 segundos', 'Nunca'],
    },
    {
      atMs: 66_000,
      cue: 'Tira un nodo medio minuto.',
      faultType: 'crash',
      question: '¿Cómo se ve un nodo caído desde donde estás?',
      answers: ['Lo dice él', 'Como uno lento', 'Como un enlace cortado', 'Lento o cortado: igual'],
    },
    {
      atMs: 126_000,
      cue: 'Pausa un nodo 30 segundos. Un proceso real puede despertar, mirar antes sus relojes y sospechar de todos.',
      faultType: 'pause',
      question: 'Nuestro nodo despierta, y mira sus cartas antes que sus relojes. ¿De quién sospecha?',
      answers: ['De nadie que lata', 'De todos', 'Solo de quien cayó', 'No puede saberlo'],
    },
    {
      atMs: 201_000,
      cue: 'Deja un enlace en un solo sentido. Ahora dos nodos discrepan uno del otro, y ambos aciertan por lo que oyeron.',
      faultType: 'one-way',
    },
    { atMs: 282_000, cue: 'Cúralo todo, y cuenta cuánto tardan en volver a fiarse.' },
  ],
  questions: [
    {
      question: '¿Qué silencio fue una caída y cuál no? ¿Pudo saberlo alguien en ese momento?',
      facts: 'mistake-time',
      answers: ['Sí', 'Solo algunos nodos', 'Nadie'],
    },
    {
      question: '¿Cuánto se tardó en notar la caída, y quién fue el último?',
      facts: 'detection',
      answers: ['A tiempo, por todos', 'Demasiado tarde por algunos', 'Nunca por algunos'],
    },
    {
      question: '¿Qué habría ganado una espera más corta, y qué habría costado?',
      facts: 'accuracy',
      answers: ['Alarmas antes, más errores', 'Alarmas antes, sin coste', 'Menos errores, alarmas más tarde', 'Nada'],
    },
    {
      question: '¿Sospechó alguien demasiado pronto? ¿Qué hueco había visto antes?',
      facts: 'suspicion-earned',
      answers: ['Nadie', 'Sí, tras un hueco normal', 'Sí, tras un hueco como ninguno antes'],
    },
  ],
  glossary: {
    latido: 'Un mensaje corto que dice: sigo aquí.',
    espera: 'Cuánto aguardas un latido antes de sospechar de quien lo envía.',
    'detector de fallos': 'Lo que dice a un nodo a cuáles de los demás creer muertos. Puede equivocarse.',
    sospechar: 'Creer que un nodo está muerto. Se puede retirar.',
    completitud: 'Al final todo nodo vivo sospecha para siempre de todo nodo caído.',
    acierto: 'De los nodos vivos no se sospecha, o no por mucho tiempo.',
    'tiempo de detección': 'Desde una caída hasta que se sospecha para siempre.',
    'enlace de un sentido': 'Un enlace que lleva mensajes en una sola dirección.',
  },
}

const invariants: HeartbeatText['invariants'] = {
  'strong-completeness': {
    statement: 'De un nodo caído sospecha en 30 s (60 s en L0) todo nodo que funciona.',
    prevention: 'Cuando se acabe la espera, di que sospechas. Puedes retirarlo.',
    sentence: values =>
      `${values['peer']} cayó a los ${formatClock(Number(values['crashMs']), 'm:ss')}${values['heardMs'] === null ? '' : `, su último latido llegó a ${values['node']} a los ${formatClock(Number(values['heardMs']), 'm:ss')}`}, y ${formatSeconds(Number(values['withinMs']), 'whole')} s después ${values['node']} aún lo creía vivo.`,
  },
  'accuracy-returns': {
    statement: 'Si sospechas de un nodo y luego lo oyes, vuelve a fiarte en 10 s (20 s en L0).',
    prevention: 'Un latido prueba que quien lo envió vivía entonces. Retira la sospecha.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} a los ${formatClock(Number(values['suspectedMs']), 'm:ss')}, luego oyó su latido, y ${formatSeconds(Number(values['withinMs']), 'whole')} s después aún sospechaba.`,
  },
  'suspicion-earned': {
    statement: 'Tras oír un latido, espera al menos 12 s (24 s en L0) antes de sospechar de quien lo envió.',
    prevention: 'Espera más que un hueco normal entre dos latidos, y aún más donde llegan desiguales.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} solo ${formatSecondsWithUnit(Number(values['afterMs']), 'tenths', ',')} después de oír su latido. Un hueco de hasta ${formatSeconds(Number(values['leastMs']), 'whole')} s es normal.`,
  },
}

const view: HeartbeatText['view'] = {
  trustsAll: 'se fía de todos',
  suspects: peers => `sospecha de ${peers}`,
  nobody: 'nadie',
  sameForAll: 'igual para todos',
  setManually: peers => `${peers} a mano`,
  statePanel: {
    suspected: 'Sospechas de',
    timeouts: 'Esperas',
    interval: 'Lates cada',
    heartbeatsSent: 'Latidos enviados',
  },
  panel: { title: 'Los últimos silencios', earlier: 'antes', now: 'ahora', limit: 'tu espera' },
  peerTimeout: time => `esperas ${time}`,
  countdown: peer => `duda de ${peer}`,
  timedOut: peers =>
    peers.length === 1
      ? `${formatList(peers, 'y')} lleva callado toda tu espera. ¿Sospechas?`
      : `${formatList(peers, 'y')} llevan callados más de lo que esperas. ¿Sospechas?`,
  heartbeat: (peer, seq) => `${peer} late (${seq})`,
  heartbeatFromSuspect: peer => `${peer} vuelve a latir. ¿Te fías?`,
  youSuspect: peer => `Sospechas de ${peer}. Vivía cuando lo envió.`,
}

const buttons: HeartbeatText['buttons'] = {
  heartbeat: 'Enviar latido',
  toAll: seq => `número ${seq}, a todos`,
  suspect: 'Sospechar',
  silentFor: (peer, seconds) => `${peer}, callado ${seconds} s`,
  allSuspected: 'no queda nadie',
  warnTooSoon: (peer, seconds) =>
    `Oíste a ${peer} hace ${seconds} s: ese hueco es normal. Pulsa otra vez para sospechar igualmente.`,
  trust: 'Volver a fiarse',
  stopSuspecting: peer => `dejar de sospechar de ${peer}`,
  setTimeout: 'Esperar a uno',
  timeoutField: 'Espera',
  forAPeer: 'una espera para un compañero',
  forPeer: peer => `una espera para ${peer}`,
  setAllTimeouts: 'Esperar a todos',
  forAll: 'una espera para todos',
  adaptTimeout: 'Seguir los huecos',
  setInterval: 'Latir cada',
  intervalField: 'Cada',
  currentInterval: seconds => `ahora ${seconds} s`,
}

const facts: FactText<Heartbeat> = {
  acted(node, action) {
    switch (action.kind) {
      case 'beat':
        return `${node} envía su latido.`
      case 'suspect':
        return `${node} sospecha de ${action.peer}.`
      case 'trust':
        return `${node} retira su sospecha.`
      case 'set-timeout':
        return `${node} esperará ${formatSeconds(action.timeoutMs, 'whole')} s a ${action.peer}.`
      case 'set-all':
        return `${node} esperará ${formatSeconds(action.timeoutMs, 'whole')} s a todos.`
      case 'tune':
        return `${node} espera ahora ${formatSeconds(action.timeoutMs, 'whole')} s a ${action.peer}, según los huecos que ha visto.`
      case 'set-interval':
        return `${node} latirá cada ${formatSeconds(action.intervalMs, 'whole')} s.`
    }
  },
  sent: (from, to, message) => `${from} dice a ${to} que está ahí (latido ${message.beat}).`,
  delivered: (to, from, message) => `${to} oye el latido ${message.beat} de ${from}.`,
  timerFired: (node, timer) => {
    const peer = peerOfTimer(timer)
    return peer === null ? `A ${node} le toca enviar un latido.` : `${peer} lleva callado tanto como espera ${node}.`
  },
}

const debrief: HeartbeatText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    silence: (peer, seconds) => `${peer} lleva ${seconds} s callado. ¿Muerto, lento o aislado?`,
    causes: ['Muerto', 'Lento', 'Aislado'],
    suspected: '¿Sospecha de ti algún compañero?',
    agreed: '¿Sospechan todos los nodos en marcha de los mismos que tú?',
  },
  decision: {
    suspect: (peer, time) => `Sospechaste de ${peer} tras ${time} de silencio.`,
    trust: (peer, time) => `Volviste a fiarte de ${peer}, ${time} después de su latido.`,
  },
  believed: {
    suspected: peer => `Sospechabas de ${peer}.`,
    running: 'Estabas en marcha.',
  },
  actual: {
    crashed: peer => `${peer} se había caído.`,
    paused: peer => `${peer} vivía, pero en pausa.`,
    cut: peer => `${peer} vivía, pero aislado de ti.`,
    held: peer => `${peer} vivía. La red retenía sus latidos.`,
    open: peer => `${peer} estaba en marcha, con su enlace abierto.`,
    late: peer => `${peer} estaba en marcha en ese momento.`,
    alive: peer => `${peer} vivía.`,
    suspectedBy: peers =>
      `${peers.length === 0 ? 'Nadie' : formatList(peers, 'y')} sospechaba${peers.length > 1 ? 'n' : ''} de ti.`,
    disagreed: peers =>
      `${peers.length === 0 ? 'Nadie' : formatList(peers, 'y')} tenía${peers.length > 1 ? 'n' : ''} otra lista de sospechosos.`,
    suspectedYou: 'Sospechaba de ti.',
    trustedYou: 'Se fiaba de ti.',
  },
  botLog: {
    suspect: (peer, time) => `${peer} lleva ${time} callado. Sospecho de él.`,
    stillTrust: (peer, time) => `${peer} lleva ${time} callado. Aún me fío de él.`,
    trust: peer => `${peer} vuelve a latir. Me fío de él.`,
    stillSuspect: peer => `${peer} vuelve a latir. Aún sospecho de él.`,
  },
}

export const spanish: HeartbeatText = {
  title: '¿Muerto, lento o aislado?',
  lesson,
  view,
  buttons,
  refusals: {},
  timers: { beat: 'próximo latido' },
  misconceptions: {
    impatient: 'Quien pierde un latido está muerto. Esperar más solo cuesta tiempo.',
    trusting: 'Ya volverá. Las redes son lentas.',
    'one-size': 'Un buen tiempo de espera sirve para todos los enlaces.',
    'no-forgiveness': 'Quien se fue una vez se fue para siempre.',
  },
  rules: {
    beat: time => `Envía un latido cada ${time('heartbeatIntervalMs')}.`,
    trust: 'Un sospechoso que late vivía al enviarlo: vuelve a fiarte.',
    tune: 'Pon una espera algo mayor que el hueco más largo que has visto de ese compañero, salvo si se puso a mano.',
    suspect: 'Cuando un compañero calla toda su espera, sospecha de él.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    detection: 'Hasta notar una caída',
    mistakes: 'Falsas alarmas por minuto',
    'mistake-time': 'Un error dura',
    accuracy: 'Creencias acertadas',
    agreement: 'Hasta volver a fiarse todos',
  },
}
