import type { ActionButtons } from '../../kit/view.ts'
import type { ByzantineText } from '../en.ts'
import { canAccuse, canBetray, lateRecipientsOf, mustOrder, mustRelay } from '../protocol.ts'
import { hasSent, isCommander } from '../state.ts'
import type { ByzantineTypes } from '../state.ts'
import { attackThresholdOf } from '../votes.ts'

/** No button has a warning: it would give the answer, and the traitor wins only if a loyal general can slip. */
export function createButtons(t: ByzantineText['buttons']): ActionButtons<ByzantineTypes> {
  const orderField = { order: { label: t.orderField, names: t.orders } }
  const planField = { plan: { label: t.planField } }
  return {
    order: { label: t.order, fields: orderField, isOffered: mustOrder },
    relay: { label: t.relay, fields: orderField, isOffered: mustRelay },
    decide: { label: t.decide, fields: orderField, isOffered: self => !isCommander(self) || hasSent(self) },
    accuse: { label: t.accuse, fields: { suspect: { label: t.suspectField } }, isOffered: canAccuse },
    draft: { label: t.draft, fields: planField, isOffered: canBetray },
    betray: { label: t.betray, fields: planField, isOffered: canBetray },
    'send-late': { label: t.sendLate, isOffered: self => lateRecipientsOf(self).length > 0 },
    'set-threshold': {
      label: t.setThreshold,
      isNeverOffered: true,
      fields: { votes: { label: t.thresholdField } },
      currentValues: self => ({ votes: attackThresholdOf(self) }),
      tradeoff: t.thresholdTradeoff,
    },
  }
}
