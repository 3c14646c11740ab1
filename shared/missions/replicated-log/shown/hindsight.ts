import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import { isDeepEqual } from '../../../sim/engine/disk.ts'
import type { DebriefSpec, DecisionReview, Surprise } from '../../../sim/model/view/screen.ts'
import { surprising } from '../../from-above.ts'
import { messageOf, requestOf } from '../../usual/in-hand.ts'
import { majority, otherVote } from '../../voting/ballots.ts'
import { isSound } from '../allows.ts'
import { conflictIn, endOf, fits, isUpToDate, keptBy, lastOf } from '../log.ts'
import { copiedUpTo, isLeader, isTempted, mayCommit } from '../state.ts'
import type { Action, ReplicatedLog, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { awake, committedIn, copiesIn, has, lackedBy, leaderIn, spotIn } from './truth.ts'
import type { Cluster } from './truth.ts'

type Of<K extends Action['kind']> = Extract<Action, { kind: K }>

/** A log that lacks so many committed entries is behind by more than the way of a letter. */
const BEHIND = 3

function reviewVote(
  self: Self,
  action: Of<'grant' | 'deny'>,
  truth: Cluster,
  { did, was }: DebriefWords,
): DecisionReview {
  const message = messageOf(self, action.letter, 'ask-vote')
  const { from, body } = message
  const committed = committedIn(truth)
  const other = otherVote(self, message)
  const isBehind = !isUpToDate(body.last, lastOf(self.disk.log))
  const lacks = truth.nodes.some(({ self: one }) => one.id === from && !has(one, committed))
  return {
    knowledge: did[action.kind](from, body.last),
    actual:
      body.term < self.disk.term
        ? was.termOver(body.term)
        : other !== null
          ? was.votedFor(other)
          : isBehind
            ? `${was.further(lastOf(self.disk.log))}${lacks ? ` ${was.lacked(from, committed.index)}` : ''}`
            : lacks
              ? was.lacked(from, committed.index)
              : was.hadAll(from),
    suitedActual: action.kind === 'grant' ? !lacks && other === null : lacks || isSound(self, action),
    weight: isBehind ? 8 : 3,
  }
}

function reviewMessage(
  self: Self,
  action: Of<'take' | 'cut' | 'refuse'>,
  truth: Cluster,
  { did, was }: DebriefWords,
): DecisionReview {
  const { from, body } = messageOf(self, action.letter, 'append')
  const { log } = self.disk
  const conflict = conflictIn(log, body)
  const kept = keptBy(log, body)
  const suitedActual = isSound(self, action)
  const what =
    action.kind === 'cut' && kept < log.length
      ? did.cut(kept + 1, log.length)
      : did[action.kind === 'refuse' ? 'refuse' : 'take'](from, body.prev.index + 1, endOf(body))
  const told = (truly: string, weight: number): DecisionReview => ({
    knowledge: what,
    actual: truly,
    suitedActual,
    weight,
  })
  if (body.term < self.disk.term) return told(was.termOver(body.term), 4)
  if (!fits(log, body)) return told(was.noPrev(body.prev), 5)
  if (conflict !== null)
    return told(was.differed(conflict, from, copiesIn(truth, spotIn(self, conflict)), truth.nodes.length), 9)
  if (kept < log.length) return told(was.late(from), 6)
  const leader = leaderIn(truth)
  return leader !== undefined && leader.disk.term > body.term
    ? { ...told(was.led(leader.id, leader.disk.term), 7), suitedActual: action.kind === 'refuse' }
    : told(was.fitted, 1)
}

function reviewCommit(self: Self, { index }: Of<'commit'>, truth: Cluster, { did, was }: DebriefWords): DecisionReview {
  const spot = spotIn(self, index)
  const copies = copiesIn(truth, spot)
  const isOld = spot.term < self.disk.term && !mayCommit(self, index)
  // Who lacks the entry and ends in a later term can get the votes of those who have it (figure 8).
  const rival = truth.nodes.find(({ self: one }) => !has(one, spot) && lastOf(one.disk.log).term > spot.term)?.self
  const onDisks = was.copies(copies, truth.nodes.length)
  return {
    knowledge: did.commit(spot),
    actual: isOld ? `${onDisks} ${rival === undefined ? was.oldTerm(self.disk.term) : was.rival(rival.id)}` : onDisks,
    suitedActual: copies >= majority(self) && !(isOld && rival !== undefined),
    weight: index > self.memory.commit + 1 ? 6 : 2,
  }
}

function review(self: Self, action: Action, truth: Cluster, words: DebriefWords): DecisionReview | null {
  const { did, was } = words
  const leader = leaderIn(truth)
  const led = leader === undefined ? was.nobodyLed : was.led(leader.id, leader.disk.term)
  const suitedActual = isSound(self, action)
  switch (action.kind) {
    case 'grant':
    case 'deny':
      return reviewVote(self, action, truth, words)
    case 'take':
    case 'cut':
    case 'refuse':
      return reviewMessage(self, action, truth, words)
    case 'commit':
      return reviewCommit(self, action, truth, words)
    case 'stand':
      return { knowledge: did.stand(self.disk.term + 1), actual: led, suitedActual: leader === undefined, weight: 4 }
    case 'lead':
      return {
        knowledge: did.lead(self.disk.term),
        actual: suitedActual ? was.elected : was.notElected,
        suitedActual,
        weight: 3,
      }
    case 'answer': {
      const { operation } = requestOf(self, action.request)
      return {
        knowledge: did.answer(operation),
        actual: suitedActual ? was.applied : was.notApplied,
        suitedActual,
        weight: 1,
      }
    }
    case 'set-timing':
      return {
        knowledge: did.timing(formatSecondsWithUnit(action.timeoutMs), formatSecondsWithUnit(action.beatMs)),
        actual: led,
        suitedActual,
        weight: 9,
      }
    default:
      return null
  }
}

/** The gravest first. */
function surprise(self: Self, truth: Cluster, say: DebriefWords['headlines']): Surprise | null {
  const { disk, memory } = self
  const own = spotIn(self, memory.commit)
  const copies = copiesIn(truth, own)
  const leader = leaderIn(truth)
  const last = lastOf(disk.log)
  if (copies < majority(self)) return surprising(100, say.notSafe(own.index, copies, truth.nodes.length))
  const twin = awake(truth).find(
    one => has(one, last) && !isDeepEqual(one.disk.log[last.index - 1]?.command, disk.log.at(-1)?.command),
  )
  if (twin !== undefined) return surprising(95, say.otherCommand(last.index, twin.id))
  if (leader !== undefined && leader.disk.term > last.term) {
    const doomed = lackedBy(leader, self)
    if (doomed > 0)
      return surprising(Math.min(90, 75 + doomed), say.doomed(last.index - doomed + 1, last.index, leader.id))
    if (isLeader(self) && leader.id !== self.id) return surprising(70, say.replaced(disk.term, leader.id))
  }
  const committed = committedIn(truth).index
  return committed >= last.index + BEHIND
    ? surprising(Math.min(69, 50 + committed - last.index), say.behind(last.index, committed))
    : null
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<ReplicatedLog> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  temptation(self, truth) {
    if (!isTempted(self)) return null
    const index = copiedUpTo(self)
    const { actual } = reviewCommit(self, { kind: 'commit', index }, truth, words)
    return {
      action: 'commit',
      review: { knowledge: words.did.waited(spotIn(self, index)), actual, suitedActual: true, weight: 9 },
    }
  },
  surprise: (self, truth) => surprise(self, truth, words.headlines),
  peer: (self, peer) => ({
    actual: words.was.log(lastOf(peer.disk.log), isLeader(peer)),
    differs:
      isLeader(peer) !== (self.memory.leader === peer.id) || (lackedBy(peer, self) > 0 && lackedBy(self, peer) > 0),
  }),
})
