// Measures the CPU time of one unit of each of the two longest waits: a seed of `netsplit sim --seeds`, and a recording
// of the term table, which is a round of five scripted students.

import { runAndSummarize } from '#server/cli/swarm/tally.ts'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { answerCarelessly, playDecisionCards } from '../shared/missions/card-students.ts'
import { hashLoop, medianCpuMs, runInterleaved } from './measure.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('waits', 9)
const WARM_UPS = 3

function measure(mission: Mission): Metric[] {
  const recording = playDecisionCards(mission, { seed: 1, stage: 'guided', strategy: answerCarelessly(10) })
  const text = encodeRecording(recording)
  const options = { nodes: mission.setup.nodes.defaultCount, durationMs: 300_000, rules: 'good' }
  let count = command.opts().firstSeed - 1
  const { reference, ...waits } = runInterleaved(
    {
      reference: hashLoop,
      seed: () => runAndSummarize(mission, { ...options, chaos: 'random', seed: ++count }).facts,
      recording: () => computeRoundMetrics(mission, text)?.seats.length ?? 0,
    },
    WARM_UPS,
    seeds.length,
  )
  return Object.entries(waits).map(([name, runs]) => ({
    name: `${mission.id}: a ${name}, CPU ms`,
    value: medianCpuMs(runs),
    reference: medianCpuMs(reference),
    // The runs are so short that the compiler's threads add to some of them.
    tolerance: { percent: 100 },
  }))
}

report(command, { metrics: missions.flatMap(measure) })
