import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { DebriefSpec, DecisionReview } from '../../../sim/model/view/screen.ts'
import { isSound } from '../allows.ts'
import { notesOf, slotOf } from '../state.ts'
import type { Action, Paxos, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { deedOf } from './deed.ts'
import { surpriseOf } from './surprise.ts'
import { highestPromise, holders, surelyChosen } from './truth.ts'
import type { Cluster } from './truth.ts'

function review(self: Self, action: Action, truth: Cluster, words: DebriefWords): DecisionReview | null {
  const { was } = words
  const suitedActual = isSound(self, action)
  if (action.kind === 'set-rest') {
    const knowledge = words.rests(
      formatSecondsWithUnit(action.restMs),
      formatSecondsWithUnit(action.restMs + action.jitterMs),
    )
    return { knowledge, actual: was.tryTakes, suitedActual, weight: 9 }
  }
  const deed = deedOf(self, action)
  if (deed === null) return null
  const { flight } = deed
  const knowledge = words.did(deed)
  const chosen = surelyChosen(truth, flight)
  switch (deed.kind) {
    case 'propose':
      return {
        knowledge,
        actual: chosen === null ? was.anyGate(holders(truth, flight)) : was.chosen(chosen),
        suitedActual: chosen === null ? suitedActual : chosen === deed.gate,
        weight: deed.highest === null ? 3 : 9,
      }
    case 'answer':
      return {
        knowledge,
        actual: chosen === null ? was.held(holders(truth, flight, deed.gate)) : was.chosen(chosen),
        suitedActual: chosen === deed.gate,
        weight: 1,
      }
    case 'again':
      return {
        knowledge,
        actual: chosen === null ? was.highest(highestPromise(truth, flight)) : was.chosen(chosen),
        suitedActual,
        weight: 5,
      }
    default:
      return {
        knowledge,
        actual: suitedActual
          ? was.promised(deed.promised)
          : `${was.promised(deed.promised)} ${deed.kind === 'no' ? was.onlyLower : was.lower}`,
        suitedActual,
        weight: deed.kind === 'no' ? 6 : 1,
      }
  }
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<Paxos> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  surprise: (self, truth, violations = []) => surpriseOf(self, truth, violations, words),
  peer(self, peer) {
    const flight = self.requests[0]?.operation.flight ?? self.disk.slots.at(-1)?.flight ?? 1
    const theirs = slotOf(peer.disk, flight)
    const known = notesOf(self, flight).ballot?.reports[peer.id] ?? slotOf(self.disk, flight).accepted
    return { actual: words.was.peer(theirs), differs: theirs.accepted !== null && theirs.accepted.gate !== known?.gate }
  },
})
