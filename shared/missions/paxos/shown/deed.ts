import { highestOf } from '../proposals.ts'
import { gateToSay } from '../proposer.ts'
import { isAsk, messageAt, notesOf, openBallots, requestAt, slotOf } from '../state.ts'
import type { Action, Deed, Self } from '../types.ts'

/** What an action is to hindsight and to a diary. Null for routine, and for what cannot be done. */
export function deedOf(self: Self, action: Action): Deed | null {
  if (action.kind === 'again') {
    const [open] = openBallots(self)
    return open === undefined
      ? null
      : { kind: 'again', flight: open.flight, waitedMs: self.clockMs - open.ballot.sentAtMs }
  }
  if (action.kind === 'promise' || action.kind === 'accept' || action.kind === 'no') {
    const message = messageAt(self, action.letter)?.body
    if (message === undefined || !isAsk(message)) return null
    const { flight, number } = message
    return { kind: action.kind, flight, number, promised: slotOf(self.disk, flight).promised }
  }
  if (action.kind !== 'propose' && action.kind !== 'answer') return null
  const request = requestAt(self, action.request)
  if (request === undefined) return null
  const { flight, wish } = request.operation
  const { ballot, chosen } = notesOf(self, flight)
  if (action.kind === 'propose') {
    const reports = Object.values(ballot?.reports ?? {})
    return { kind: 'propose', flight, gate: action.gate, wish, promises: reports.length, highest: highestOf(reports) }
  }
  const gate = gateToSay(self, flight)
  const isTold = chosen !== null && chosen.number !== ballot?.number
  return gate === null ? null : { kind: 'answer', flight, gate, accepted: ballot?.acceptedBy.length ?? 0, isTold }
}
