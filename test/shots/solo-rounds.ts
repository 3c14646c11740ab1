// Simulated rounds that the solo page can resume, for tours that need a particular moment.

import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { replayWithObservers } from '#shared/review/debrief/observed-replay.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { playWithStudents } from '../shared/review/debrief/students.ts'
import type { StudentSetup } from '../shared/review/debrief/students.ts'

/** Plays a round with the seat, the head start and the fault plan that the solo page gives to its player. */
export function playSoloRound(mission: Mission, setup: Omit<StudentSetup, 'seats' | 'turn'>) {
  const seat = soloOptionsOfStage(mission, 'guided').seat
  const turn = mission.setup.giveHeadStart === undefined ? undefined : seat
  return playWithStudents(mission, { ...setup, seats: [seat], turn, stepsOf: missionSteps })
}

/** Returns the first situation of the queue, if any, for each second in which the player's node runs. */
export function situationsBySecond(mission: Mission, recording: Recording) {
  const { level, durationMs } = recording.header.settings
  const seat = soloOptionsOfStage(mission, 'guided').seat
  const samples: { atMs: SimMs; first: Situation | undefined }[] = []
  // Simulated students act at whole seconds, so the times between them are unambiguous.
  const timesMs = Array.from({ length: durationMs / 1_000 }, (_, second) => second * 1_000 + 500)
  const replay = replayWithObservers(mission, recording, [
    {
      extraSampleTimesMs: timesMs,
      onSample(sim) {
        const { nowMs, nodes } = sim.world
        if (!timesMs.includes(nowMs) || nodes[seat]?.isUp !== true || nodes[seat].pausedAtMs !== null) return
        samples.push({ atMs: nowMs, first: situationsOf(mission, level, sim.self(seat))[0] })
      },
    },
  ])
  runToCompletion(replay)
  return samples
}
