// The Spanish text of the mission.

import { formatClock, formatList, formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Lesson } from '../../sim/model/view/screen.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { HeartbeatText } from './en.ts'
import { spanish as play } from './play/es.ts'
import { peerOfTimer } from './protocol.ts'
import type { HeartbeatTypes, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'Envías tareas a otros ordenadores. Cada uno te manda latidos: avisos de «sigo vivo». Si uno calla más que tu tiempo de espera, sospecha: supón que cayó. Esperar poco descarta ordenadores lentos. Esperar mucho retrasa a los clientes.',
  ruleCard: {
    title: 'Reglas de detección de fallos',
    rules: [
      {
        strong: time => `Un latido cada ${time('heartbeatIntervalMs')}`,
        rest: 'indica que un nodo vive. Si calla, puede estar caído, lento o aislado.',
      },
      {
        strong: time => `Una tarea tarda ${time('jobMs')}`,
        rest: 'en otro nodo. Responde solo con su resultado: se ejecuta al menos una vez.',
      },
      { strong: 'Sospechar de un nodo', rest: 'cancela sus tareas y las reinicia en los demás.' },
      { strong: 'Hasta que venza la espera,', rest: 'no sospeches: quizá el nodo solo vaya lento.' },
      {
        strong: 'Cuando venza la espera,',
        rest: time => `sospecha. Detecta toda caída en ${time('detectWithinMs')}.`,
      },
      {
        strong: 'Si un sospechoso envía un latido,',
        rest: time => `vuelve a confiar en él en ${time('trustWithinMs')}.`,
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Todos los nodos envían latidos, que llegan a intervalos irregulares. Con el plan de fallos predeterminado, cada 50 segundos se detiene un nodo, y otros callan solo un momento.',
      question: '¿Cuánto tiempo después de su último latido sospecharías de un nodo?',
      answers: ['6 segundos', '12 segundos', '20 segundos', 'Nunca'],
    },
    {
      atMs: 51_000,
      cue: 'Provoca la caída de un nodo durante medio minuto.',
      faultType: 'crash',
      question: '¿Cómo ven los demás a un nodo caído?',
      answers: [
        'Anuncia su caída',
        'Lento, pero nunca aislado',
        'Aislado, pero nunca lento',
        'Como un nodo lento o aislado',
      ],
    },
    {
      atMs: 101_000,
      cue: 'Pausa un nodo 30 segundos. Al reanudarse, un proceso real puede revisar primero sus temporizadores y sospechar de todos.',
      faultType: 'pause',
      question:
        'Nuestro nodo se reanuda y procesa los latidos en cola antes que sus temporizadores. ¿De cuáles de sus emisores sospecha?',
      answers: ['De ninguno', 'De todos', 'De algunos, pero no de todos'],
    },
    {
      atMs: 181_000,
      cue: 'Aísla un nodo con una partición. Cada lado solo observa silencio, como si el otro hubiera caído.',
      faultType: 'partition',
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
      answers: ['Sí, siempre', 'Todos la detectaron, algunos tarde', 'Algunos nunca la detectaron'],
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
      question: '¿Cuántos nodos sospecharon de otro durante un intervalo normal entre sus latidos?',
      facts: 'suspicion-earned',
      answers: ['Ninguno', 'Uno', 'Más de uno'],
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
    'ejecución al menos una vez':
      'Solo se dice a un cliente que su tarea está hecha si se ejecutó. Tras una falsa sospecha, se ejecuta dos veces.',
    completitud: 'Todo nodo vivo acaba sospechando de forma permanente de todo nodo caído.',
    precisión: 'No se sospecha de los nodos vivos, o no por mucho tiempo.',
    'tiempo de detección': 'El tiempo desde una caída hasta que se sospecha del nodo de forma permanente.',
    partición: 'Fallo de red en el que algunos nodos funcionan, pero quedan aislados de otros.',
    'enlace de un sentido': 'Un enlace que transporta mensajes en una sola dirección.',
  },
}

const invariants: HeartbeatText['invariants'] = {
  'strong-completeness': {
    name: 'Completitud fuerte',
    statement: 'Todo nodo en marcha sospecha de un nodo caído en 40 s (80 s en L0).',
    prevention: 'Sospecha de un nodo cuando venza su tiempo de espera. Puedes retirar la sospecha después.',
    sentence: values =>
      `${values['peer']} cayó a los ${formatClock(Number(values['crashedAtMs']), 'm:ss')}${values['heartbeatAtMs'] === null ? '' : `, su último latido llegó a ${values['node']} a los ${formatClock(Number(values['heartbeatAtMs']), 'm:ss')}`}, y tras ${formatSeconds(Number(values['withinMs']), 'whole')} s de silencio ${values['node']} aún le confiaba las tareas de sus clientes.`,
  },
  'accuracy-returns': {
    name: 'Precisión eventual',
    statement: 'Un nodo que recibe un latido nuevo de un sospechoso vuelve a confiar en él en 20 s (40 s en L0).',
    prevention: 'Un latido prueba que su emisor estaba vivo al enviarlo. Retira la sospecha.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} a los ${formatClock(Number(values['suspectedAtMs']), 'm:ss')}, luego recibió su latido, y ${formatSeconds(Number(values['withinMs']), 'whole')} s después aún sospechaba y no le enviaba tareas.`,
  },
  'suspicion-earned': {
    name: 'Sin sospechas prematuras',
    statement: 'Ningún nodo sospecha de otro en los 12 s (24 s en L0) siguientes a un latido nuevo suyo.',
    prevention:
      'Usa un tiempo de espera mayor que un intervalo normal entre latidos, y aún mayor si los intervalos varían.',
    sentence: values =>
      `${values['node']} sospechó de ${values['peer']} solo ${formatSecondsWithUnit(Number(values['silenceMs']), 'tenths', ',')} después de recibir su latido. Un intervalo de hasta ${formatSeconds(Number(values['silenceMinMs']), 'whole')} s es normal.`,
  },
  'at-least-once': {
    name: 'Ejecución al menos una vez',
    statement: 'Solo se dice a un cliente que su tarea está hecha después de que un nodo la haya terminado.',
    prevention: 'Responde solo cuando llegue el resultado. Un nodo en el que confías puede haber caído ya.',
    sentence: values =>
      `${values['node']} dijo a un cliente que la tarea ${values['job']} estaba hecha, pero ningún nodo la había terminado.`,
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
  peerTimeout: time => `esperas ${time}`,
  job: job => `tarea ${job}`,
  jobDone: job => `tarea ${job} hecha`,
  jobFrom: (peer, job) => `Tarea ${job} de ${peer}`,
  resultFrom: (peer, job) => `Resultado de la tarea ${job}, de ${peer}`,
  heartbeat: (peer, seq) => `Latido ${seq} de ${peer}`,
  heartbeatFromSuspect: peer => `${peer} envió un latido. ¿Confías en él?`,
}

const buttons: HeartbeatText['buttons'] = {
  heartbeat: 'Enviar latido',
  suspect: 'Sospechar',
  warnTooSoon: (peer, seconds) =>
    `${peer} lleva ${seconds} s callado: quizá solo vaya lento. Pulsa otra vez para sospechar igualmente.`,
  returnResults: 'Devolver resultados',
  dispatch: 'Enviar tarea',
  reply: 'Responder',
  warnNoResult: 'No tienes el resultado de esta tarea. Pulsa otra vez para responder igualmente.',
  trust: 'Volver a confiar',
  setTimeout: 'Esperar a uno',
  timeoutField: 'Tiempo de espera',
  setAllTimeouts: 'Esperar a todos',
  adaptTimeout: 'Adaptar la espera',
  setInterval: 'Latido cada',
  intervalField: 'Cada',
}

const nameOf = (message: Message): string =>
  message.kind === 'heartbeat'
    ? `el latido ${message.seq}`
    : `${message.kind === 'result' ? 'el resultado de ' : ''}la tarea ${message.job}`

const facts: MissionFactText<HeartbeatTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'heartbeat':
        return `${node} envía su latido.`
      case 'suspect':
        return `${node} sospecha de ${action.peer}.`
      case 'dispatch':
        return `${node} asigna la tarea de un cliente al siguiente nodo en el que confía.`
      case 'return-results':
        return `${node} devuelve los resultados de sus tareas terminadas.`
      case 'reply':
        return `${node} decide decir a un cliente que su tarea está hecha.`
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
  sent: (from, to, message) => `${from} envía ${nameOf(message)} a ${to}.`,
  delivered: (to, from, message) => `${to} recibe ${nameOf(message)} de ${from}.`,
  timerFired: (node, timer) => {
    if (timer === 'job') return `${node} termina una tarea.`
    const peer = peerOfTimer(timer)
    return peer === null ? `A ${node} le toca enviar un latido.` : `Vence el tiempo de espera de ${node} para ${peer}.`
  },
}

const wrongMoves: HeartbeatText['wrongMoves'] = {
  suspect: (node, peer, silenceS, limitS, jobCount) =>
    `${node} sospechó de ${peer} tras ${silenceS} s de silencio, en vez de esperar ${limitS} s${jobCount === 0 ? '' : `, y canceló ${jobCount === 1 ? '1 tarea' : `${jobCount} tareas`} en ${peer}`}.`,
  suspectAgain: (node, peer) => `${node} sospechó de ${peer}, del que ya sospechaba.`,
  shortTimeout: (node, seconds) =>
    `${node} fijó un tiempo de espera de ${seconds} s, menor que un intervalo normal entre latidos.`,
  reply: (node, job) => `${node} respondió a un cliente sin el resultado de la tarea ${job}.`,
}

const debrief: HeartbeatText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    silence: (peer, seconds) => `${peer} lleva ${seconds} s callado. ¿Caído, lento o aislado?`,
    causes: ['Caído', 'Lento', 'Aislado'],
    suspected: '¿Sospecha de ti algún nodo?',
    agreed: '¿Sospechan todos los nodos en marcha de los mismos que tú?',
  },
  actual: {
    crashed: peer => `${peer} se había caído.`,
    paused: peer => `${peer} vivía, pero en pausa.`,
    cut: peer => `${peer} vivía, pero aislado de ti.`,
    held: peer => `${peer} vivía. La red retenía sus latidos.`,
    open: peer => `${peer} estaba en marcha, con su enlace abierto.`,
    late: peer => `${peer} estaba en marcha en ese momento.`,
    suspectedBy: peers =>
      `${peers.length === 0 ? 'Nadie' : formatList(peers, 'y')} sospechaba${peers.length > 1 ? 'n' : ''} de ti.`,
    disagreed: peers =>
      `${peers.length === 0 ? 'Nadie' : formatList(peers, 'y')} tenía${peers.length > 1 ? 'n' : ''} otra lista de sospechosos.`,
  },
  botLog: {
    suspect: (peer, time) => `${peer} lleva ${time} callado. Sospecho de él.`,
    stillTrust: (peer, time) => `${peer} lleva ${time} callado. Aún confío en él.`,
    trust: peer => `${peer} envió un latido. Confío en él.`,
    stillSuspect: peer => `${peer} envió un latido. Aún sospecho de él.`,
    replyEarly: job => `He enviado la tarea ${job}. Digo al cliente que está hecha.`,
  },
}

export const spanish: HeartbeatText = {
  title: '¿Caído, lento o aislado?',
  lesson,
  view,
  play,
  buttons,
  wrongMoves,
  refusals: {
    'just-heard': () => 'Acaba de llegar un latido de ese nodo.',
    'no-trusted-peer': () => 'Sospechas de todos los nodos. La tarea espera hasta que confíes en alguno.',
    'job-already-sent': () => 'Esa tarea ya se ha enviado a un nodo.',
  },
  misconceptions: {
    impatient: 'Si falta un latido, el nodo ha caído. Esperar más es perder el tiempo.',
    trusting: 'Un nodo que calla volverá enseguida. Las redes son lentas.',
    'one-size': 'Un buen tiempo de espera sirve para todos los enlaces.',
    'no-forgiveness': 'Un nodo que ha fallado una vez nunca vuelve.',
    'fire-and-forget': 'Un nodo en el que confío está vivo, así que una tarea que le he enviado puede darse por hecha.',
  },
  rules: {
    heartbeat: time => `Envía un latido cada ${time('heartbeatIntervalMs')}.`,
    trust: 'Si llega un latido de un sospechoso, vuelve a confiar en él: estaba vivo al enviarlo.',
    'adapt-timeout':
      'Fija el tiempo de espera de un nodo algo por encima de su mayor intervalo reciente, salvo que se haya fijado a mano.',
    suspect: time =>
      `Cuando un nodo calla durante todo su tiempo de espera, sospecha de él. Ninguna espera debe bajar de ${time('normalGapMs')} ni de su mayor intervalo reciente.`,
    dispatch: 'Envía la tarea de cada cliente al siguiente nodo en el que confías.',
    'return-results': 'Cuando termine una tarea, devuelve su resultado al nodo que la envió.',
    reply: 'Cuando llegue el resultado de una tarea, responde al cliente. Ignora el de una tarea cancelada.',
  },
  messageLabels: { heartbeat: 'latido', job: 'tarea', result: 'resultado' },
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
