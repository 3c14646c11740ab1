import { formatList } from '../../../i18n/format.ts'
import { spanish as invariants } from './claims-es.ts'
import type { HeartbeatWords } from './en.ts'
import { spanish as facts } from './facts-es.ts'
import { debrief } from './hindsight-es.ts'

export const spanish: HeartbeatWords = {
  title: '¿Muerto, lento o aislado?',
  lesson: {
    brief:
      'Cada nodo envía latidos. Pueden llegar tarde, o nunca. Cuando un nodo calla, decide: ¿está muerto, lento o aislado? Si sospechas pronto, puedes equivocarte. Si esperas mucho, nadie nota una caída. Si un sospechoso late otra vez, retira la sospecha. Nunca lo sabrás con seguridad.',
    ruleCard: {
      title: 'Reglas de la sospecha',
      rules: [
        {
          strong: time => `Un latido cada ${time('beatIntervalMs')}`,
          rest: 'dice: estoy aquí. Nada más lo dice.',
        },
        { strong: 'El silencio tiene tres causas:', rest: 'muerto, lento o aislado. No puedes saber cuál.' },
        {
          strong: 'Cuando se acaba la espera,',
          rest: time => `sospecha. Una caída debe notarse en ${time('detectMs')}.`,
        },
        {
          strong: time => `No antes de ${time('earnedMs')}`,
          rest: 'desde un latido que oíste: esos huecos son normales.',
        },
        {
          strong: 'Un sospechoso que late',
          rest: time => `vivía al enviarlo. Vuelve a fiarte en ${time('forgiveMs')}.`,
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
  },
  screen: {
    trustsAll: 'se fía de todos',
    suspects: peers => `sospecha de ${peers}`,
    nobody: 'nadie',
    sameForAll: 'igual para todos',
    byHand: peers => `${peers} a mano`,
    statePanel: { suspected: 'Sospechas de', timeout: 'Esperas', interval: 'Lates cada', beats: 'Latidos enviados' },
    panel: { title: 'Los últimos silencios', earlier: 'antes', now: 'ahora', limit: 'tu espera' },
    waits: time => `esperas ${time}`,
    doubt: peer => `duda de ${peer}`,
    ranOut: peers =>
      peers.length === 1
        ? `${formatList(peers, 'y')} lleva callado toda tu espera. ¿Sospechas?`
        : `${formatList(peers, 'y')} llevan callados más de lo que esperas. ¿Sospechas?`,
    beats: (peer, beat) => `${peer} late (${beat})`,
    beatsAgain: peer => `${peer} vuelve a latir. ¿Te fías?`,
    youSuspect: peer => `Sospechas de ${peer}. Vivía cuando lo envió.`,
  },
  keys: {
    beat: 'Enviar latido',
    toAll: beat => `número ${beat}, a todos`,
    suspect: 'Sospechar',
    silent: (peer, seconds) => `${peer}, callado ${seconds} s`,
    nobodyLeft: 'no queda nadie',
    tooSoon: (peer, seconds) =>
      `Oíste a ${peer} hace ${seconds} s: ese hueco es normal. Pulsa otra vez para sospechar igualmente.`,
    trust: 'Volver a fiarse',
    again: peer => `dejar de sospechar de ${peer}`,
    waitOne: 'Esperar a uno',
    timeout: 'Espera',
    forOne: 'una espera para un compañero',
    forPeer: peer => `una espera para ${peer}`,
    waitAll: 'Esperar a todos',
    forAll: 'una espera para todos',
    tune: 'Seguir los huecos',
    beatEvery: 'Latir cada',
    interval: 'Cada',
    every: seconds => `ahora ${seconds} s`,
  },
  timers: { beat: 'próximo latido' },
  ideas: {
    impatient: 'Quien pierde un latido está muerto. Esperar más solo cuesta tiempo.',
    trusting: 'Ya volverá. Las redes son lentas.',
    'one-size': 'Un buen tiempo de espera sirve para todos los enlaces.',
    'no-forgiveness': 'Quien se fue una vez se fue para siempre.',
  },
  rules: {
    beat: time => `Envía un latido cada ${time('beatIntervalMs')}.`,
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
