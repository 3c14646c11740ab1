import { expect, test } from 'vitest'
import { startRecordedSimulation } from '#shared/recording/header.ts'
import { faults } from '#shared/faults/index.ts'
import { inputsOf, recordingEndMs } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { evaluateInSteps } from '#shared/review/debrief/debrief.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sameJson } from '#shared/util/json.ts'
import { readMission } from '../../corpus/files.ts'
import { describeEachMission } from '../../helpers/missions.ts'
import { parseRecording } from '../../helpers/recordings.ts'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'
import { playWitnessedRound } from './moments/witnessed-round.ts'

/** Steps a simulation of its own through every instant, and returns the first at which a lane shows another state. */
function findFalseSegment(mission: Mission, recording: Recording) {
  const lanes = runToCompletion(evaluateInSteps(mission, recording)).lanes.lanes()
  const endMs = recordingEndMs(recording)
  const inputs = inputsOf(recording).toReversed()
  const sim = startRecordedSimulation({ mission, faults, skipDigest: true }, recording.header)
  expect(lanes.map(lane => [lane[0]?.fromMs, lane.at(-1)?.toMs])).toEqual(sim.ids.map(() => [0, endMs]))
  for (let atMs = 0; atMs < endMs; atMs = Math.min(sim.nextAtMs() ?? endMs, inputs.at(-1)?.atMs ?? endMs)) {
    while (inputs.at(-1)?.atMs === atMs) sim.submit(inputs.pop()!)
    sim.runUntil(atMs)
    for (const [seat, { isUp }] of sim.world.nodes.entries()) {
      const segment = lanes[seat]!.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)
      const state = isUp ? mission.view.lane(sim.self(seat)) : null
      // The badge of Byzantine faults also flags the commander, whom nobody elects.
      const isLeader = isUp && mission.id !== 'byzantine' && mission.view.badge(sim.self(seat)).isLeader
      if (!sameJson(segment?.state, state) || isLeader !== (state?.isLeader ?? false)) return { atMs, segment, state }
    }
  }
  return null
}

describeEachMission(mission => {
  test.each(seedsUpTo(sampleSize({ test: 1, soak: 12 })))(
    "each lane equals its node's state at every instant of messy round %i",
    seed => expect(findFalseSegment(mission, playWitnessedRound(mission, 'class', seed + 1).recording)).toBeNull(),
  )

  test('a round of 3.0 has true lanes', { tags: ['slow'] }, () => {
    const parsed = parseRecording(readMission('3.0.0', mission.id).rounds[0]!.text)
    expect(parsed.ok ? findFalseSegment(mission, parsed.recording) : parsed).toBeNull()
  })
})
