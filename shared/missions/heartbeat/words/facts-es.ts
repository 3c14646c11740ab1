import { doubted } from '../state.ts'
import type { FactWords } from './facts-en.ts'
import { formatSeconds } from '../../../i18n/format.ts'

export const spanish: FactWords = {
  decided(node, action) {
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
  arrived: (at, from, message) => `${at} oye el latido ${message.beat} de ${from}.`,
  rang: (node, timer) => {
    const peer = doubted(timer)
    return peer === null ? `A ${node} le toca enviar un latido.` : `${peer} lleva callado tanto como espera ${node}.`
  },
}
