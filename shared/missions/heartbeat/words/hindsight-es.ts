import type { DebriefWords } from './hindsight-en.ts'
import { formatList } from '../../../i18n/format.ts'

export const debrief: DebriefWords = {
  bets: {
    noYes: ['No', 'Sí'],
    silence: (peer, seconds) => `${peer} lleva ${seconds} s callado. ¿Muerto, lento o aislado?`,
    causes: ['Muerto', 'Lento', 'Aislado'],
    suspected: '¿Sospecha de ti algún compañero?',
    agreed: '¿Sospechan todos los nodos en marcha de los mismos que tú?',
  },
  did: {
    suspect: (peer, time) => `Sospechaste de ${peer} tras ${time} de silencio.`,
    trust: (peer, time) => `Volviste a fiarte de ${peer}, ${time} después de su latido.`,
  },
  believed: {
    suspected: peer => `Sospechabas de ${peer}.`,
    fine: 'Estabas en marcha.',
  },
  was: {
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
    wait: (peer, time) => `${peer} lleva ${time} callado. Aún me fío de él.`,
    trust: peer => `${peer} vuelve a latir. Me fío de él.`,
    grudge: peer => `${peer} vuelve a latir. Aún sospecho de él.`,
  },
}
