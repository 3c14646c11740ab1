import type { FactWords as Words } from '../../tell-facts.ts'
import { doubted } from '../state.ts'
import type { Action, Message } from '../types.ts'
import { formatSeconds } from '../../../i18n/format.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message>

export const english: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'beat':
        return `${node} sends its heartbeat.`
      case 'suspect':
        return `${node} suspects ${action.peer}.`
      case 'trust':
        return `${node} takes its suspicion back.`
      case 'set-timeout':
        return `${node} will wait ${formatSeconds(action.timeoutMs, 'whole')} s for ${action.peer}.`
      case 'set-all':
        return `${node} will wait ${formatSeconds(action.timeoutMs, 'whole')} s for everybody.`
      case 'tune':
        return `${node} waits ${formatSeconds(action.timeoutMs, 'whole')} s for ${action.peer} now, by the gaps that it has seen.`
      case 'set-interval':
        return `${node} will beat every ${formatSeconds(action.intervalMs, 'whole')} s.`
    }
  },
  sent: (from, to, message) => `${from} tells ${to} that it is there (heartbeat ${message.beat}).`,
  arrived: (at, from, message) => `${at} hears heartbeat ${message.beat} of ${from}.`,
  rang: (node, timer) => {
    const peer = doubted(timer)
    return peer === null ? null : `${peer} has been silent for as long as ${node} waits.`
  },
}
