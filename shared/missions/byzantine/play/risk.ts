// The split that a lieutenant's wrong move risked. The debrief shows it if no violation was traced to the move.

import type { Mistake } from '../protocol.ts'
import { commanderOf, isCommander, opposite, recipientsOf } from '../state.ts'
import type { Action, Lie, Order, Self } from '../state.ts'
import { majorityOfVotes, votesOf } from '../votes.ts'
import { outcomeOf, playOut, toAll, withWrongDecision } from './overview.ts'
import type { Messages, Overview } from './overview.ts'

/** Returns messages that say `first` to the first `count` of the other lieutenants, and `rest` to the others. */
const divided = (self: Self, count: number, first: Lie, rest: Lie): Messages =>
  Object.fromEntries(recipientsOf(self).map((id, index) => [id, index < count ? first : rest]))

/** A traitorous commander holds back the deciding order until its relay reaches only some lieutenants in time. */
function lateRelay(self: Self): Overview {
  const orders: Messages = {
    ...divided(self, majorityOfVotes(self) - 1, 'attack', 'retreat'),
    [self.id]: 'late-attack',
  }
  const half = Math.floor(recipientsOf(self).length / 2)
  const relay: Messages = { ...divided(self, half, 'attack', 'late-attack'), [self.id]: 'attack' }
  return playOut(self, { traitors: [commanderOf(self)], orders, relays: { [self.id]: relay } })
}

/** The commander is loyal, and a traitorous lieutenant repeats the false relay to some. */
function secondLiar(self: Self, relayed: Order): Overview {
  const traitors = recipientsOf(self).slice(-1)
  const truth = opposite(relayed)
  const lies: Messages = { ...divided(self, 1, truth, relayed), [self.id]: relayed }
  const relays = { ...Object.fromEntries(traitors.map(id => [id, lies])), [self.id]: toAll(self, relayed) }
  return playOut(self, { traitors, orders: toAll(self, truth), relays })
}

/** The commander is the traitor, and every vote that is due goes against the decision. */
function otherVotes(self: Self, decision: Order): Overview {
  const orders: Messages = Object.fromEntries(
    votesOf(self).map(({ from, status, order }) => [
      from,
      status === 'counted' ? order : status === 'due' ? opposite(decision) : 'silence',
    ]),
  )
  const battle = playOut(self, { traitors: [commanderOf(self)], orders, relays: {} })
  return withWrongDecision(battle, self.id, decision)
}

function worstCaseOf(self: Self, action: Action, mistake: Mistake): Overview | null {
  if (action.kind === 'decide') return otherVotes(self, action.order)
  if (action.kind !== 'relay') return null
  return mistake.code === 'ignoredDeadline' ? lateRelay(self) : secondLiar(self, action.order)
}

/** Returns a battle that a wrong move would split, or null if the others would outvote it even in the worst case. */
export function riskOf(self: Self, action: Action, mistake: Mistake): Overview | null {
  const risk = isCommander(self) ? null : worstCaseOf(self, action, mistake)
  return risk !== null && outcomeOf(risk) === 'split' ? risk : null
}
