import { secondsText } from '../../../i18n/format.ts'
import type { Hindsight, Review, Surprise } from '../../../sim/model/shown/screen.ts'
import { isSound } from '../allows.ts'
import { highestOf, isAllowedBy } from '../proposals.ts'
import { majorityOf, notesOf, slotOf } from '../state.ts'
import type { Action, Paxos, Self } from '../types.ts'
import type { HindsightWords } from '../words/hindsight-en.ts'
import { deedOf } from './deed.ts'
import { highestPromise, holders, surelyChosen } from './truth.ts'
import type { Cluster } from './truth.ts'

function review(self: Self, action: Action, truth: Cluster, words: HindsightWords): Review | null {
  const { was } = words,
    fitted = isSound(self, action)
  if (action.kind === 'set-rest') {
    const did = words.rests(secondsText(action.restMs), secondsText(action.restMs + action.jitterMs))
    return { did, was: was.tryTakes, fitted, weight: 9 }
  }
  const deed = deedOf(self, action)
  if (deed === null) return null
  const { flight } = deed,
    did = words.did(deed),
    chosen = surelyChosen(truth, flight)
  switch (deed.kind) {
    case 'propose':
      return {
        did,
        was: chosen === null ? was.anyGate(holders(truth, flight)) : was.chosen(chosen),
        fitted: chosen === null ? fitted : chosen === deed.gate,
        weight: deed.highest === null ? 3 : 9,
      }
    case 'answer':
      return {
        did,
        was: chosen === null ? was.held(holders(truth, flight, deed.gate)) : was.chosen(chosen),
        fitted: chosen === deed.gate,
        weight: 1,
      }
    case 'again':
      return {
        did,
        was: chosen === null ? was.highest(highestPromise(truth, flight)) : was.chosen(chosen),
        fitted,
        weight: 5,
      }
    default:
      return { did, was: was.promised(deed.promised), fitted, weight: deed.kind === 'no' ? 6 : 1 }
  }
}

const surprising = (weight: number, [believed = '', was = '']: readonly string[]): Surprise => ({
  headline: [believed, was],
  weight,
})

/** The gravest first: what the node did wrong, then what it could not know. */
function surpriseAt(self: Self, flight: number, truth: Cluster, say: HindsightWords['headlines']): Surprise | null {
  const { ballot, chosen, broken, guessed } = notesOf(self, flight),
    reports = Object.values(ballot?.reports ?? {}),
    highest = highestOf(reports),
    gate = ballot?.gate ?? null
  if (gate !== null && !isAllowedBy(reports, gate, majorityOf(self)))
    return highest === null || reports.length < majorityOf(self)
      ? surprising(97, say.tooSoon(gate, reports.length))
      : surprising(100, say.ownGate(gate, highest))
  if (broken !== null) return surprising(98, say.broken(broken.promised, broken.number))
  if (guessed !== null) return surprising(96, say.guessed(guessed))
  const wish = self.requests.find(({ operation }) => operation.flight === flight)?.operation.wish,
    sure = wish === undefined || chosen !== null ? null : surelyChosen(truth, flight)
  return wish === undefined || sure === null || sure === wish ? null : surprising(55, say.tooLate(wish, sure))
}

/** What a node believed and did, beside what was the case. */
export const hindsightIn = (words: HindsightWords): Hindsight<Paxos> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  surprise: (self, truth) =>
    Object.keys(self.memory.notes)
      .flatMap(flight => surpriseAt(self, Number(flight), truth, words.headlines) ?? [])
      .toSorted((a, b) => b.weight - a.weight)[0] ?? null,
  peer(self, peer) {
    const flight = self.requests[0]?.operation.flight ?? self.disk.slots.at(-1)?.flight ?? 1,
      theirs = slotOf(peer.disk, flight),
      known = notesOf(self, flight).ballot?.reports[peer.id] ?? slotOf(self.disk, flight).accepted
    return { was: words.was.peer(theirs), differs: theirs.accepted !== null && theirs.accepted.gate !== known?.gate }
  },
})
