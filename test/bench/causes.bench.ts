// Checks the root causes in every mission. One student holds a misconception, and the other four refuse or wait in one
// decision of ten. Each violation of safety should be traced to the first. Prints one incident per
// misconception, to be read by eye. The rounds alternate between the first two stages.

import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { describeIncident } from '#shared/describe/incident.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { playPacedClass } from '../shared/analysis/paced-class.ts'
import type { Metric } from './baseline.ts'
import { lessonStageOf, parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('causes', 20)
const NODES = 5
const TRACED_PERCENT_MIN = 98

function measure(mission: Mission) {
  const counts = { violations: 0, traced: 0, causes: 0 }
  const accounts = new Map<string, string[]>()
  for (const misconception of Object.keys(mission.protocol.misconceptions))
    for (const seed of seeds) {
      const planted = seed % NODES
      const strategyOf = (seat: number): string => (seat === planted ? misconception : 'slipping')
      const { watcher } = playPacedClass(mission, { seed, stage: lessonStageOf(seed), paceMs: 3_000, strategyOf })
      counts.causes += watcher.result().safety.causes
      for (const { effect, blamed } of watcher.occurrences()) {
        if (!isUnsafe(effect)) continue
        const isTraced = blamed?.node === NODE_IDS[planted]
        counts.violations++
        if (isTraced) counts.traced++
        const key = `${misconception} ${isTraced}`
        if (accounts.has(key)) continue
        const { incidents } = watcher
        const { decision, fault, harm } = describeIncident(incidents.find(incidents.idOfViolation(effect.n))!, mission)
        accounts.set(key, [
          `${mission.id}, ${misconception} at ${NODE_IDS[planted]}, seed ${seed}${isTraced ? '' : ': NOT TRACED TO IT'}`,
          ...[decision, fault, harm].flatMap(part =>
            part ? `  ${formatClock(part.atMs, 'm:ss')}  ${part.sentence}` : [],
          ),
        ])
      }
    }
  return { mission: mission.id, ...counts, accounts: [...accounts.values()] }
}

const results = missions.map(measure)
report(command, {
  data: { results },
  table: [
    ['mission', 'violations', 'causes', 'traced to the planted seat'],
    ...results.map(({ mission, violations, causes, traced }) => [mission, ...[violations, causes, traced].map(String)]),
  ],
  notes: results.flatMap(({ accounts }) => accounts.flat()),
  metrics: results
    .filter(({ violations }) => violations > 0)
    .map(({ mission, violations, traced }): Metric => ({
      name: `${mission}: violations traced, %`,
      value: (100 * traced) / violations,
      better: 'higher',
      goal: TRACED_PERCENT_MIN,
    })),
})
