// What a general reads while it has nothing to decide: what it waits for, or how the battle ended as far as it knows.

import type { PlayText } from '#text/missions/byzantine'
import type { IdleStatus } from '../../../sim/model/view/play.ts'
import { commanderOf, hasSent, isCommander, hasTooFewGenerals, isTraitor, movesOf, usesSignatures } from '../state.ts'
import type { Self } from '../state.ts'
import { couldBeTraitor, heldOrderOf, tallyOf } from '../votes.ts'
import { expectedByTraitor } from './board.ts'
import { outcomeOf } from './overview.ts'

type Text = PlayText['status']

function traitorStatus(self: Self, t: Text): IdleStatus {
  if (!hasSent(self)) return { facts: t.awaitsOrder({ commander: commanderOf(self) }), note: t.willLie }
  if (outcomeOf(expectedByTraitor(self)) === 'split') return { facts: t.liesSplit, note: t.tooFew }
  if (hasTooFewGenerals(self)) return { facts: t.liesFail, note: t.tooFew }
  return { facts: t.liesFail, note: usesSignatures(self) ? t.signaturesHold : t.outvoted }
}

/** Says what a lieutenant's votes prove, but only after its own guess. */
function describeProof(self: Self, t: Text): string {
  if (movesOf(self).accused === null) return t.testSuspects
  const [first, ...others] = self.peers.filter(peer => couldBeTraitor(self, peer))
  if (first === undefined) return t.unexplained
  return others.length === 0 ? t.proven({ node: first }) : t.unproven
}

/** Says what a loyal general lacks before it decides. That may be only its own move. */
function describeWait(self: Self, t: Text): string {
  if (!hasSent(self)) return t.ownMessage
  if (isCommander(self)) return t.ordered
  const { due } = tallyOf(self)
  return t.relayed({ due })
}

/** Returns the idle status of a general in any role. */
export function describeStatus(self: Self, t: Text): IdleStatus {
  if (isTraitor(self)) return traitorStatus(self, t)
  const { decision, battle } = movesOf(self)
  if (decision === null)
    return !isCommander(self) && heldOrderOf(self) === 'due'
      ? { facts: t.awaitsOrder({ commander: commanderOf(self) }), note: t.lateOrder }
      : { facts: describeWait(self, t), note: t.armyWaits }
  const facts = t.ended[decision]({ battle })
  if (!isCommander(self)) return { facts, note: describeProof(self, t) }
  return { facts, note: hasTooFewGenerals(self) ? t.tooFew : t.orderHolds }
}
