// The Spanish text of the mission.

import { formatClock, formatList, formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { HeartbeatText } from './en.ts'
import { peerOfTimer } from './protocol.ts'
import type { HeartbeatTypes } from './state.ts'

const lesson: Lesson = {
  brief:
    'Eres el detector de fallos de tu nodo. Cada nodo envía latidos, que pueden llegar tarde o nunca. Si un nodo calla, no puedes saber si está caído, lento o aislado por una partición. Si sospechas demasiado pronto, puedes equivocarte. Si esperas demasiado, una caída pasa inadvertida. Vuelve a confiar en un sospechoso cuando llegue su próximo latido.',
  ruleCard: {
    title: 'Reglas de detección de fallos',
    rules: [
      {
        strong: time => `Un latido cada ${time('heartbeatIntervalMs')}`,
        rest: 'es la única señal de que un nodo está vivo.',
      },
      { strong: 'Un nodo que calla puede estar', rest: 'caído, lento o aislado. No puedes distinguirlo.' },
      {
        strong: 'Si vence el tiempo de espera,',
        rest: time => `sospecha. Detecta toda caída en ${time('detectWithinMs')}.`,
      },
      {
        strong: time => `Espera al menos ${time('normalGapMs')}`,
        rest: 'tras un latido. Un intervalo menor es normal.',
      },
      {
        strong: 'Si un sospechoso envía un latido,',
        rest: time => `vuelve a confiar en él en ${time('trustWithinMs')}.`,
      },
      { strong: 'Cada enlace tiene su latencia.', rest: 'Da más tiempo de espera a uno lento.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Todos los nodos envían latidos, que llegan a intervalos irregulares. Con el plan de fallos predeterminado, cada medio minuto calla un nodo.',
      question: '¿Cuánto tiempo después de su último latido sospecharías de un nodo?',
      answers: ['6 segundos', '12 segundos', '20 segundos', 'Nunca'],
    },
    {
      atMs: 66_000,
      cue: 'Provoca la caída de un nodo durante medio minuto.',
      faultType: 'crash',
      question: '¿Cómo ven los demás a un nodo caído?',
      answers: ['Anuncia su caída', 'Como un nodo lento', 'Como un nodo aislado', 'Como un nodo lento o aislado'],
    },
    {
      atMs: 126_000,
      cue: 'Pausa un nodo 30 segundos. Al reanudarse, un proceso real puede revisar primero sus temporizadores y sospechar de todos.',
      faultType: 'pause',
      question: 'Nuestro nodo se reanuda y procesa sus mensajes antes que sus temporizadores. ¿De quién sospecha?',
      answers: ['De nadie que haya enviado latidos', 'De todos', 'Solo de los nodos caídos', 'No puede saberlo'],
    },
    {
      atMs: 201_000,
      cue: 'Crea una partición en un solo sentido de un enlace. Sus dos nodos discrepan ahora, y cada uno tiene razón según los mensajes que recibió.',
      faultType: 'one-way',
    },
    {
      atMs: 282_000,
      cue: 'Repara todos los fallos, y mide cuánto tardan los nodos en volver a confiar unos en otros.',
    },
  ],
  questions: [
    {
      question: 'Algunos silencios fueron caídas y otros no. ¿Podían distinguirlos los demás nodos en ese momento?',
      facts: 'mistake-time',
      answers: ['Sí, todos', 'Solo algunos', 'Ninguno'],
    },
    {
      question: '¿Detectaron los nodos cada caída a tiempo?',
      facts: 'detection',
      answers: ['Sí, todos', 'Algunos la detectaron tarde', 'Algunos nunca la detectaron'],
    },
    {
      question: '¿Qué se habría ganado con un tiempo de espera más corto, y qué habría costado?',
      facts: 'accuracy',
      answers: [
        'Detección más rápida, más falsas sospechas',
        'Detección más rápida, sin coste',
        'Menos falsas sospechas, detección más lenta',
        'Nada',
      ],
    },
    {
      question: '¿Sospechó algún nodo demasiado pronto? ¿Cómo era ese intervalo frente a los anteriores?',
      facts: 'suspicion-earned',
      answers: ['Ninguno', 'Sí, tras un intervalo normal', 'Sí, tras un intervalo inusualmente largo'],
    },
  ],
  glossary: {
    latido: 'Mensaje corto que un nodo envía periódicamente para indicar que está vivo.',
    intervalo: 'El tiempo entre las llegadas de dos latidos consecutivos de un nodo.',
    'tiempo de espera':
      'Cuánto espera un nodo un latido antes de sospechar. Un tiempo de espera adaptativo sigue los intervalos recientes.',
    'detector de fallos': 'El componente que indica a un nodo qué otros nodos parecen caídos. Puede equivocarse.',
    sospechar: 'Creer que un nodo ha caído. La sospecha se puede retirar, para volver a confiar en él.',
    'falsa sospecha': 'Una sospecha sobre un nodo que no ha caído.',
    completitud: 'Todo nodo vivo acaba sospechando de forma permanente de todo nodo caído.',
    precisión: 'No se sospecha de los nodos vivos, o no por mucho tiempo.',
    'tiempo de detección': 'El tiempo desde una caída hasta que se sospecha del nodo de forma permanente.',
    partición: 'Fallo de red en el que algunos nodos funcionan, pero quedan aislados de otros.',
    'enlace de un sentido': 'Un enlace que transporta mensajes en una sola dirección.',
  },
}

const invariants: HeartbeatText['invariants'] = {
  'strong-completeness': {
    statement: 'Todo nodo en marcha sospecha de un nodo caído en 30 s (60 s en L0).',
    prevention: 'Sospecha de un nodo cuando venza su tiempo de espera. Puedes retirar la sospecha después.',
    sentence: values =>
      `${values['peer']} cayó a los ${formatClock(Number(values['crashedAtMs']), 'm:ss')}${values['heartbeatAtMs'] === null ? '' : `, su último latido llegó a ${values['node']} a los ${formatClock(Number(values['heartbeatAtMs']), 'm:ss')}`}, y ${formatSeconds(Number(values['withinMs']), 'whole')} s después ${values['node']} aún lo creía vivo.`,
  },
  'accuracy-returns': {
    statement: 'Un nodo que recibe un latido nuevo de un sospechoso vuelve a confiar en él en 10 s (20 s en L0).',
    prevention: 'Un latido prueba que su emisor estaba vivo al enviarlo. Retira la sospecha.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} a los ${formatClock(Number(values['suspectedAtMs']), 'm:ss')}, luego recibió su latido, y ${formatSeconds(Number(values['withinMs']), 'whole')} s después aún sospechaba.`,
  },
  'suspicion-earned': {
    statement: 'Ningún nodo sospecha de otro en los 12 s (24 s en L0) siguientes a un latido nuevo suyo.',
    prevention:
      'Usa un tiempo de espera mayor que un intervalo normal entre latidos, y aún mayor si los intervalos varían.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} solo ${formatSecondsWithUnit(Number(values['silenceMs']), 'tenths', ',')} después de recibir su latido. Un intervalo de hasta ${formatSeconds(Number(values['silenceMinMs']), 'whole')} s es normal.`,
  },
}

const view: HeartbeatText['view'] = {
  trustsAll: 'confía en todos',
  suspects: peers => `sospecha de ${peers}`,
  nobody: 'nadie',
  sameForAll: 'igual para todos',
  setManually: peers => `${peers} a mano`,
  statePanel: {
    suspected: 'Sospechas de',
    timeouts: 'Tiempos de espera',
    interval: 'Latido cada',
    heartbeatsSent: 'Latidos enviados',
  },
  panel: { title: 'Intervalos entre latidos', earlier: 'antes', now: 'ahora', limit: 'tu espera' },
  peerTimeout: time => `esperas ${time}`,
  countdown: peer => `sospechar de ${peer}`,
  timedOut: peers =>
    peers.length === 1
      ? `${formatList(peers, 'y')} agotó tu tiempo de espera. ¿Sospechas?`
      : `${formatList(peers, 'y')} agotaron tu tiempo de espera. ¿Sospechas?`,
  heartbeat: (peer, seq) => `Latido ${seq} de ${peer}`,
  heartbeatFromSuspect: peer => `${peer} envió un latido. ¿Confías en él?`,
  youSuspect: peer => `Sospechas de ${peer}. Estaba vivo cuando lo envió.`,
}

const buttons: HeartbeatText['buttons'] = {
  heartbeat: 'Enviar latido',
  toAll: seq => `número ${seq}, a todos`,
  suspect: 'Sospechar',
  silentFor: (peer, seconds) => `${peer}, callado ${seconds} s`,
  allSuspected: 'no queda nadie',
  warnTooSoon: (peer, seconds) =>
    `Oíste a ${peer} hace ${seconds} s: ese intervalo es normal. Pulsa otra vez para sospechar igualmente.`,
  trust: 'Volver a confiar',
  stopSuspecting: peer => `dejar de sospechar de ${peer}`,
  setTimeout: 'Esperar a uno',
  timeoutField: 'Tiempo de espera',
  forAPeer: 'una espera para un nodo',
  forPeer: peer => `una espera para ${peer}`,
  setAllTimeouts: 'Esperar a todos',
  forAll: 'una espera para todos',
  adaptTimeout: 'Adaptar la espera',
  setInterval: 'Latido cada',
  intervalField: 'Cada',
  currentInterval: seconds => `ahora ${seconds} s`,
}

const facts: MissionFactText<HeartbeatTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'heartbeat':
        return `${node} envía su latido.`
      case 'suspect':
        return `${node} sospecha de ${action.peer}.`
      case 'trust':
        return `${node} retira su sospecha.`
      case 'set-timeout':
        return `${node} fija su tiempo de espera para ${action.peer} en ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-all-timeouts':
        return `${node} fija todos sus tiempos de espera en ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'adapt-timeout':
        return `${node} adapta su tiempo de espera para ${action.peer} a ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-interval':
        return `${node} enviará un latido cada ${formatSeconds(action.intervalMs, 'whole')} s.`
    }
  },
  sent: (from, to, message) => `${from} envía el latido ${message.seq} a ${to}.`,
  delivered: (to, from, message) => `${to} recibe el latido ${message.seq} de ${from}.`,
  timerFired: (node, timer) => {
    const peer = peerOfTimer(timer)
    return peer === null ? `A ${node} le toca enviar un latido.` : `Vence el tiempo de espera de ${node} para ${peer}.`
  },
}

const debrief: HeartbeatText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    silence: (peer, seconds) => `${peer} lleva ${seconds} s callado. ¿Caído, lento o aislado?`,
    causes: ['Caído', 'Lento', 'Aislado'],
    suspected: '¿Sospecha de ti algún nodo?',
    agreed: '¿Sospechan todos los nodos en marcha de los mismos que tú?',
  },
  decision: {
    suspect: (peer, time) => `Sospechaste de ${peer} tras ${time} de silencio.`,
    trust: (peer, time) => `Volviste a confiar en ${peer}, ${time} después de su latido.`,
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
    trustedYou: 'Confiaba en ti.',
  },
  botLog: {
    suspect: (peer, time) => `${peer} lleva ${time} callado. Sospecho de él.`,
    stillTrust: (peer, time) => `${peer} lleva ${time} callado. Aún confío en él.`,
    trust: peer => `${peer} envió un latido. Confío en él.`,
    stillSuspect: peer => `${peer} envió un latido. Aún sospecho de él.`,
  },
}

export const spanish: HeartbeatText = {
  title: '¿Caído, lento o aislado?',
  lesson,
  view,
  buttons,
  refusals: {},
  timers: { heartbeat: 'próximo latido' },
  misconceptions: {
    impatient: 'Si falta un latido, el nodo ha caído. Esperar más es perder el tiempo.',
    trusting: 'Un nodo que calla volverá enseguida. Las redes son lentas.',
    'one-size': 'Un buen tiempo de espera sirve para todos los enlaces.',
    'no-forgiveness': 'Un nodo que ha fallado una vez nunca vuelve.',
  },
  rules: {
    heartbeat: time => `Envía un latido cada ${time('heartbeatIntervalMs')}.`,
    trust: 'Si llega un latido de un sospechoso, vuelve a confiar en él: estaba vivo al enviarlo.',
    'adapt-timeout':
      'Fija el tiempo de espera de un nodo algo por encima de su mayor intervalo reciente, salvo que se haya fijado a mano.',
    suspect: 'Cuando un nodo calla durante todo su tiempo de espera, sospecha de él.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    detection: 'Tiempo de detección',
    mistakes: 'Falsas sospechas por minuto',
    'mistake-time': 'Duración de falsa sospecha',
    accuracy: 'Creencias correctas',
    agreement: 'Tiempo de recuperación',
  },
}
