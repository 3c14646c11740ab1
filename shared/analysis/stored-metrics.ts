// What the server stores of a cluster's finished round, for the term table. A mission may change during a term, and its
// earlier rounds cannot be replayed then. See docs/decisions/39-results-are-stored.md.

import type { RecordingHeader } from '../recording/format.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { MoveCounts, StoredResult, StudentScore } from '../sim/model/results.ts'
import type { Level, NodeId, SimMs } from '../sim/model/types.ts'
import type { ResultWatcher } from './round-result.ts'
import type { StoredAnswers } from './stored-answers.ts'

/** The results of one recording: a few kB, with no names. Later versions must be able to read this format. */
export interface RoundMetrics {
  level: Level
  /** The cluster's result, as in its report. Null if the round is unscored: only the time played is known then. */
  result: StoredResult | null
  seats: readonly SeatMetrics[]
}

/** Metrics of the last student who had a seat. */
interface SeatMetrics {
  node: NodeId
  /** The percentage of the round that the student played, for attendance. Rounded up, so 0 means never. */
  played: number
  /** Set if the student answered no card although answers were due. Versions up to 2.0 never set it. */
  isIdle?: true
  /** Null if the seat had no student, or the round is unscored. Only version 1.0 counted `missed`. */
  moves: (MoveCounts & { missed?: number }) | null
  /** As in `StudentScore`. Absent without `moves`, and in results of version 1.0. */
  percent?: number | null
  /** The student's own stars. Absent without `moves`, and in results that a browser uploaded. */
  stars?: StudentScore['stars']
  /** As in `StudentScore`. Absent without `moves`, and in results up to version 2.0. */
  shortfall?: StudentScore['shortfall']
  /** Null if there were too many. Absent without `moves`, in results up to version 2.0, and after `withoutAnswers`. */
  answers?: StoredAnswers | null
}

/** `inputs` are in order, and need only include the changes of seats. */
interface FinishedRound {
  header: RecordingHeader
  inputs: readonly Input[]
  endMs: SimMs
}

/** Returns how long a seat's last student played it. A latecomer is not credited with the previous student's time. */
function playedMs({ header, inputs, endMs }: FinishedRound, seat: number): SimMs {
  let sinceMs = header.settings.playedBy[seat] === 'student' ? 0 : null
  let totalMs = 0
  for (const input of inputs) {
    if (input.kind === 'end') break
    if (input.kind !== 'seat' || input.seat !== seat || (input.playedBy === 'student') === (sinceMs !== null)) continue
    totalMs = input.reason === 'latecomer' ? 0 : totalMs + input.atMs - (sinceMs ?? input.atMs)
    sinceMs = input.playedBy === 'student' ? input.atMs : null
  }
  return totalMs + endMs - (sinceMs ?? endMs)
}

/** Returns the metrics of a round that `watcher` has followed to its end. Without a watcher the round is unscored. */
export function roundMetricsOf(round: FinishedRound, watcher: ResultWatcher | null): RoundMetrics {
  return {
    level: round.header.settings.level,
    result: watcher?.result() ?? null,
    seats: round.header.nodes.map((node, seat) => {
      const played = Math.ceil((100 * playedMs(round, seat)) / Math.max(1, round.endMs))
      const attendance = {
        node,
        played,
        ...(played > 0 && watcher?.quality.wasIdle(seat) === true && { isIdle: true as const }),
      }
      const score = watcher?.studentScore(seat) ?? null
      if (watcher === null || score === null) return { ...attendance, moves: null }
      return { ...attendance, ...score, answers: watcher.storedAnswers(seat) }
    }),
  }
}

/** Returns the metrics without the students' answers, which are most of their size. */
export const withoutAnswers = (metrics: RoundMetrics): RoundMetrics => ({
  ...metrics,
  seats: metrics.seats.map(({ answers: _answers, ...seat }) => seat),
})

/** Returns the score that was stored for a node's student, by the rule of that time, or null if none was. */
export function storedScoreOf(metrics: RoundMetrics | null, node: NodeId): StudentScore | null {
  const { moves, percent, stars, shortfall } = metrics?.seats.find(seat => seat.node === node) ?? {}
  if (!moves || percent === undefined || stars === undefined) return null
  if (shortfall !== undefined) return { stars, shortfall, moves, percent }
  if (percent === null) return null
  // Up to version 2.0 no reason was stored, and only absence turned right answers into a score of 0.
  return { stars, shortfall: percent === 0 && moves.right > 0 ? 'away' : null, moves, percent }
}

/** Returns whether the server has found that it cannot score a recording. `undefined` means that it has yet to try. */
export const isUnscored = (metrics: RoundMetrics | null | undefined): boolean =>
  metrics === null || metrics?.result === null
