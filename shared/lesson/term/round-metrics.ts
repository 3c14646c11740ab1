import { computeResultInSteps } from '../../analysis/round-result.ts'
import { roundMetricsOf } from '../../analysis/stored-metrics.ts'
import type { RoundMetrics } from '../../analysis/stored-metrics.ts'
import { inputsOf, recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { parseOutdatedRecording } from '../../recording/header.ts'
import { parseRecording, replay } from '../../recording/replay.ts'
import { runToCompletion } from '../../recording/run-to-completion.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { isPlayable } from '../../sim/model/stages.ts'

/** Parses a recording. Returns null unless its replay reproduces it exactly. */
function parseVerified(mission: Mission, text: string): Recording | null {
  const parsed = parseRecording({ [mission.id]: mission }, text)
  if (!parsed.ok || parsed.damage !== null) return null
  const { damage, digestOk } = replay(mission, parsed.recording)
  return damage === null && digestOk ? parsed.recording : null
}

/**
 * Computes the metrics of a recording from its text, or returns null if it is damaged. A round of another version, or
 * one that is no longer playable, yields only the time played: it is never scored by rules under which it was not
 * played.
 */
export function computeRoundMetrics(mission: Mission, text: string): RoundMetrics | null {
  const outdated = parseOutdatedRecording(text, mission)
  const recording = outdated ?? parseVerified(mission, text)
  if (recording === null) return null
  const { header } = recording
  const endMs = recordingEndMs(recording)
  const isScored = outdated === null && isPlayable(header.settings)
  const watcher = isScored
    ? runToCompletion(computeResultInSteps(recording, mission, endMs, { retainsCards: false }))
    : null
  return roundMetricsOf({ header, inputs: inputsOf(recording), endMs }, watcher)
}
