// Forks a round at its start into an alternative design of its mission (`Mission.counterfactual`). The seed and faults
// are unchanged, so the clients send the same requests. Bots play the fork, because the students' actions do not apply
// to the other design.

import { watchEarned } from '../analysis/earned.ts'
import { recordingEndMs, inputsOf } from '../recording/format.ts'
import type { Recording } from '../recording/format.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { ReplyCounts } from '../sim/model/view/counterfactual.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Settings } from '../sim/model/types.ts'
import { replayWithObservers } from './observed-replay.ts'

const isEnvironmentInput = ({ kind }: Input): boolean => kind !== 'act' && kind !== 'seat' && kind !== 'level'

function* countServed(
  mission: Mission,
  recording: Recording,
  settings: Settings,
  inputs: readonly Input[],
): Generator<void, ReplyCounts, void> {
  const earned = watchEarned(mission, recording.header)
  yield* replayWithObservers(mission, recording, [earned], { settings, inputs })
  const { right, wrong } = earned.result(recordingEndMs(recording))
  return { right, wrong }
}

const sum = (a: ReplyCounts, b: ReplyCounts): ReplyCounts => ({ right: a.right + b.right, wrong: a.wrong + b.wrong })

/**
 * Totals the right and wrong answers in the given rounds and in their forks into the `alternative` design. Yields
 * often.
 */
export function* compareDesignsInSteps(
  mission: Mission,
  alternative: Mission,
  recordings: readonly Recording[],
): Generator<void, { round: ReplyCounts; fork: ReplyCounts }, void> {
  let round: ReplyCounts = { right: 0, wrong: 0 }
  let fork = round
  for (const recording of recordings) {
    const { settings } = recording.header
    const inputs = inputsOf(recording)
    const allBotsRoundSettings: Settings = { ...settings, playedBy: settings.playedBy.map(() => 'bot'), beliefs: {} }
    round = sum(round, yield* countServed(mission, recording, settings, inputs))
    fork = sum(
      fork,
      yield* countServed(alternative, recording, allBotsRoundSettings, inputs.filter(isEnvironmentInput)),
    )
  }
  return { round, fork }
}
