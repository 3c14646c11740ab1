import { measureRound } from '#shared/analysis/mission-metrics.ts'
import { playHeadlessRound, recordInputs, roundStartOf } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { watchRequests } from '#shared/review/report/requests.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { CommandDefinition } from '../definition.ts'
import { writeText } from '../files.ts'
import {
  computeOutcome,
  formatIncidents,
  formatResult,
  describeMissedObjective,
  formatObjective,
  metricsById,
} from '../replay-output.ts'
import { formatCount, formatMetric, formatTable } from '../print.ts'
import { declareSim, toSimRequest } from '../sim-options.ts'
import { recordingLine, summarizeSimRequest } from '../sim-request.ts'
import type { SimRequest } from '../sim-request.ts'
import { switchesToJson } from '../switches.ts'
import { runSwarm } from '../swarm/swarm.ts'
import { findExposingMetric } from '../swarm/tally.ts'

export const defineSim: CommandDefinition = (command, finish) =>
  declareSim(command).action(async options => {
    const request = toSimRequest(options)
    finish(request.seeds === 1 && request.rules.length === 1 ? runSingleSeed(request) : await runSwarm(request))
  })

/** Runs a single round and reports it in detail. */
function runSingleSeed(request: SimRequest): { lines: string[]; status: 0 | 1 } {
  const { mission, plan, level, json } = request
  const out = request.out === 'nowhere' ? null : request.out.file
  const facts: Fact[] = []
  const requests = watchRequests(nodeIds(plan.nodes), mission)
  const { sim, settings, inputs } = playHeadlessRound(mission, plan, fact => {
    facts.push(fact)
    requests.onFact(fact)
  })
  const recording = recordInputs(mission, plan.seed, settings, inputs)
  const { result, incidents, violations } = computeOutcome(recording, mission, facts, plan.durationMs)
  const metrics = measureRound(mission, roundStartOf(plan), facts, plan.durationMs)
  const p99Ms = requests.result(plan.durationMs).cluster.latencyMs['99']
  if (out !== null) writeText(out, encodeRecording(recording))
  const exposed = findExposingMetric(mission, plan.rules, { seed: plan.seed, settings, inputs }, metrics)
  const status = violations.length > 0 || exposed !== null ? 1 : 0
  if (json) {
    return {
      status,
      lines: [
        JSON.stringify({
          mission: mission.id,
          seed: plan.seed,
          nodes: plan.nodes,
          stage: plan.stage,
          cooperative: plan.isCooperative,
          position: plan.position,
          ...switchesToJson(plan.parameters),
          minutes: request.minutes,
          rules: plan.rules,
          chaos: request.chaos,
          level,
          facts: facts.length,
          digest: sim.digest(),
          result,
          incidents,
          violations,
          metrics: metricsById(metrics),
          p99Ms,
          out,
        }),
      ],
    }
  }
  const faultFacts = facts.filter(fact => fact.kind === 'fault-started')
  return {
    status,
    lines: [
      summarizeSimRequest(request),
      `${formatCount(facts.length, 'fact')}, digest ${sim.digest()}, ${formatCount(faultFacts.length, 'fault')}`,
      '',
      ...formatResult(result),
      '',
      ...formatIncidents(incidents, violations.length, violations),
      ...(exposed === null ? [] : [describeMissedObjective(exposed)]),
      '',
      ...formatTable(
        [
          ['99th percentile', formatMetric(p99Ms, 'ms'), 'of response time'],
          ...metrics.map(({ metric, value, met }) => [
            metric.title,
            formatMetric(value, metric.unit),
            metric.objective === null ? '' : `${formatObjective(metric)}: ${met === false ? 'missed' : 'met'}`,
          ]),
        ],
        [1],
      ),
      ...(out === null ? [] : ['', recordingLine(out)]),
    ],
  }
}
