// The debrief of one decision in `truetime`: the node's timeline, every node's interval around true time, and the
// timeline after the right decision.

import type { PlayText } from '#text/missions/truetime'
import type { DebriefPanel, ReviewedDecision } from '../../../sim/model/view/play.ts'
import type { DecisionPictures } from '../../kit/mistakes.ts'
import type { Interval, Timestamp } from '../clock.ts'
import type { Mistake } from '../protocol.ts'
import {
  byTimestamp,
  findTask,
  findTaskFor,
  intervalNow,
  mayCommit,
  rightSourceFor,
  timestampFrom,
  versionAt,
  versionsOf,
} from '../queries.ts'
import type { KnownVersion, Task } from '../queries.ts'
import type { TrueTimeTypes } from '../state.ts'
import { trueTimeOf } from './bets.ts'
import { timelineOf } from './board.ts'
import { findLowestLatest, riskPanel } from './early-commit.ts'
import { intervalsPanel, panelOf } from './panels.ts'
import type { Marker, Timeline } from './timeline.ts'

type Decision = ReviewedDecision<TrueTimeTypes, Mistake>

/** A decision, with what its three panels have in common. */
interface Review extends Decision {
  /** Undefined for a routine step. */
  task: Task | undefined
  /** The version that the task is about: the write as the student timestamped it, or the one that a read falls on. */
  target: KnownVersion | undefined
  /** Set if the write changes the answer to an earlier read, from `value` to `newValue`. */
  changedRead: { timestamp: Timestamp; value: number; newValue: number } | undefined
}

function targetOf({ self, action }: Decision, task: Task): KnownVersion | undefined {
  if (task.step === 'answer') return versionAt(versionsOf(self), task.timestamp)
  if (task.step === 'commit') return { value: task.value, timestamp: task.timestamp, isCommitted: false }
  const source = action !== 'nothing' && action.kind === 'assign' ? action.source : rightSourceFor(self, task)
  return { value: task.value, timestamp: timestampFrom(self, task, source), isCommitted: false }
}

function findChangedRead({ self, violation }: Decision, write: KnownVersion): Review['changedRead'] {
  const { lastRead } = self.disk
  // A violation of real-time order is the greater harm, and needs the picture of true time.
  if (lastRead === null || (violation !== null && violation.invariant !== 'snapshot-read')) return undefined
  const versions = [...versionsOf(self), write].toSorted(byTimestamp)
  return versionAt(versions, lastRead.timestamp) === write ? { ...lastRead, newValue: write.value } : undefined
}

function reviewOf(decision: Decision): Review {
  const { self, action, situation } = decision
  const task =
    action === 'nothing' ? (situation ? findTaskFor(self, situation.event) : undefined) : findTask(self, action)
  const target = task && targetOf(decision, task)
  const changedRead = task?.step === 'assign' ? target && findChangedRead(decision, target) : undefined
  return { ...decision, task, target, changedRead }
}

function describeDecision({ action, task, target }: Review, t: PlayText['debrief']['decisions']): string {
  if (task === undefined || target === undefined) return t.routine
  if (action === 'nothing' && task.step === 'answer') return t.letReadWait({ timestamp: task.timestamp })
  if (action === 'nothing') return task.step === 'assign' ? t.leftUnassigned : t.leftUncommitted
  if (task.step === 'answer' && 'value' in action) return t.answered({ value: action.value, timestamp: task.timestamp })
  if (action.kind === 'assign') return t.assigned({ timestamp: target.timestamp })
  return action.kind === 'commit' ? t.committed({ timestamp: target.timestamp }) : t.routine
}

const answerMarker = (timestamp: Timestamp, value: number, isRight: boolean, t: PlayText): Marker => ({
  timestamp,
  label: () => t.pictures.returned({ timestamp, value }),
  color: isRight ? 'ink' : 'fault',
})

const withWrite = (timeline: Timeline, write: KnownVersion): Timeline => ({
  ...timeline,
  versions: [...timeline.versions, write].toSorted(byTimestamp),
  commitAt: write.timestamp,
})

/** Returns the timeline that the student saw, with the timestamp or the answer that they chose. */
function timelineWithChoice({ self, task, target, action, mistake, changedRead }: Review, t: PlayText): Timeline {
  const timeline = timelineOf(self, task, t.board)
  if (action === 'nothing' || target === undefined) return timeline
  if (changedRead !== undefined)
    return { ...timeline, marker: answerMarker(changedRead.timestamp, changedRead.value, true, t) }
  if (action.kind === 'assign') return withWrite(timeline, target)
  if (task?.step !== 'answer' || !('value' in action)) return timeline
  return { ...timeline, marker: answerMarker(task.timestamp, action.value, mistake === null, t) }
}

function describeKnowledge({ self, task, target, changedRead }: Review, t: PlayText['debrief']['saw']): string {
  if (changedRead !== undefined) return t.answeredRead({ ...changedRead, lastUsed: self.disk.lastUsed })
  const interval = intervalNow(self)
  if (task?.step === 'assign') return t.arrival({ latest: task.interval.latest, lastUsed: self.disk.lastUsed })
  if (task?.step === 'answer' && target !== undefined)
    return (target.isCommitted ? t.committedVersion : t.uncommittedVersion)({
      timestamp: task.timestamp,
      value: target.value,
    })
  if (interval === null) return t.noInterval
  if (task?.step !== 'commit') return t.interval(interval)
  return (mayCommit(self, task) ? t.passed : t.notPassed)({ earliest: interval.earliest, timestamp: task.timestamp })
}

function truthPanel(review: Review, t: PlayText): DebriefPanel {
  const { self, truth, task, target, changedRead } = review
  if (changedRead !== undefined && target !== undefined) {
    const { timestamp, newValue } = changedRead
    const timeline = withWrite(timelineOf(self, task, t.board), target)
    const marker = answerMarker(timestamp, newValue, false, t)
    return panelOf(
      { ...timeline, marker },
      t.debrief.truth.sameRead({ timestamp: target.timestamp, value: newValue }),
      t,
    )
  }
  const trueTime = trueTimeOf(truth)
  const isInCommitWait = task?.step !== 'assign' && target?.isCommitted === false
  const lowest = findLowestLatest(review)
  const caption =
    isInCommitWait && lowest !== undefined && lowest.latest <= target.timestamp
      ? t.debrief.truth.lowerElsewhere({ trueTime, node: lowest.id, latest: lowest.latest })
      : t.debrief.truth.unknown({ trueTime })
  const timestamp = task?.step === 'answer' && !isInCommitWait ? task.timestamp : target?.timestamp
  return intervalsPanel(review, timestamp, caption, t)
}

/** Returns the interval once it has moved past the timestamp. */
function movedPast({ earliest, latest }: Interval, timestamp: Timestamp): Interval {
  const seconds = Math.max(0, timestamp + 1 - earliest)
  return { earliest: earliest + seconds, latest: latest + seconds }
}

function advicePanel({ self, task, target, changedRead }: Review, t: PlayText): DebriefPanel {
  const { advice } = t.debrief
  const timeline = timelineOf(self, task, t.board)
  if (task === undefined || target === undefined) return panelOf(timeline, advice.routine, t)
  if (task.step === 'assign') {
    const source = rightSourceFor(self, task)
    const timestamp = timestampFrom(self, task, source)
    const caption = source === 'latest' ? advice.latest({ timestamp }) : advice.afterLast({ timestamp })
    const marker = changedRead ? answerMarker(changedRead.timestamp, changedRead.value, true, t) : timeline.marker
    return panelOf({ ...withWrite(timeline, { ...target, timestamp }), marker }, caption, t)
  }
  const marker = task.step === 'answer' ? answerMarker(task.timestamp, target.value, true, t) : undefined
  if (target.isCommitted) return panelOf({ ...timeline, marker }, advice.answer({ value: target.value }), t)
  const committed: Timeline = {
    ...timeline,
    interval: timeline.interval && movedPast(timeline.interval, target.timestamp),
    versions: timeline.versions.map(version =>
      version.value === target.value ? { ...version, isCommitted: true } : version,
    ),
    commitAt: target.timestamp,
    marker,
  }
  const caption =
    task.step === 'commit'
      ? advice.commit({ timestamp: target.timestamp })
      : advice.awaitCommit({ value: target.value })
  return panelOf(committed, caption, t)
}

export function explainDecision(decision: Decision, t: PlayText): DecisionPictures {
  const review = reviewOf(decision)
  const { mistake, violation } = review
  const isUnnoticedEarlyCommit = mistake?.code === 'earlyCommit' && violation === null
  const risk = isUnnoticedEarlyCommit ? riskPanel(review, mistake.values.timestamp, t) : undefined
  return {
    decision: describeDecision(review, t.debrief.decisions),
    ifSound: t.debrief.sound,
    saw: panelOf(timelineWithChoice(review, t), describeKnowledge(review, t.debrief.saw), t),
    truth: risk ?? truthPanel(review, t),
    advice: advicePanel(review, t),
  }
}
