import { computeResultInSteps } from '../../analysis/stars.ts'
import { inputsOf, recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { parseOutdatedRecording } from '../../recording/header.ts'
import { parseRecording, replay } from '../../recording/replay.ts'
import { runToCompletion } from '../../recording/run-to-completion.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import type { Level, NodeId, SimMs } from '../../sim/model/types.ts'
import type { CountedAnswers } from '../homework/result.ts'

/** What the table of results over the school term needs from one recording: about 600 bytes, with no names. */
export interface RoundMetrics {
  level: Level
  /** The cluster's result, as in its report. Null if another version of the mission was played. */
  result: RoundResult | null
  seats: readonly SeatMetrics[]
}

/** Metrics of the last student who had a seat. `moves` is null if there was none, or if the round has no `result`. */
interface SeatMetrics extends CountedAnswers {
  node: NodeId
  /** The percentage of the round that the student played. Rounded up, so 0 means never. */
  played: number
}

/** Parses a recording. Returns null unless its replay reproduces it exactly. */
function parseVerified(mission: Mission, text: string): Recording | null {
  const parsed = parseRecording({ [mission.id]: mission }, text)
  if (!parsed.ok || parsed.damage !== null) return null
  const { damage, digestOk } = replay(mission, parsed.recording)
  return damage === null && digestOk ? parsed.recording : null
}

/** Returns how long a seat's last student played it. A latecomer is not credited with the previous student's time. */
function playedMs(recording: Recording, seat: number, endMs: SimMs): SimMs {
  let sinceMs = recording.header.settings.playedBy[seat] === 'student' ? 0 : null
  let totalMs = 0
  for (const input of inputsOf(recording)) {
    if (input.kind === 'end') break
    if (input.kind !== 'seat' || input.seat !== seat || (input.playedBy === 'student') === (sinceMs !== null)) continue
    totalMs = input.reason === 'latecomer' ? 0 : totalMs + input.atMs - (sinceMs ?? input.atMs)
    sinceMs = input.playedBy === 'student' ? input.atMs : null
  }
  return totalMs + endMs - (sinceMs ?? endMs)
}

/**
 * Computes the metrics of a recording from its text, or returns null if it is damaged. A round of another version
 * yields only the time played: it is never scored by rules under which it was not played.
 */
export function computeRoundMetrics(mission: Mission, text: string): RoundMetrics | null {
  const outdated = parseOutdatedRecording(text, mission)
  const recording = outdated ?? parseVerified(mission, text)
  if (recording === null) return null
  const { header } = recording
  const endMs = recordingEndMs(recording)
  const watcher = outdated === null ? runToCompletion(computeResultInSteps(recording, mission, endMs)) : null
  return {
    level: header.settings.level,
    result: watcher?.result() ?? null,
    seats: header.nodes.map((node, seat) => {
      const played = Math.ceil((100 * playedMs(recording, seat, endMs)) / Math.max(1, endMs))
      const score = watcher?.studentScore(seat) ?? null
      return score === null
        ? { node, played, moves: null }
        : { node, played, moves: score.moves, percent: score.percent }
    }),
  }
}
