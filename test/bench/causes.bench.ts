// Checks the root causes in every mission. One student holds a misconception, and the other four refuse or wait in one
// decision of ten. Each violation that costs a star should be traced to the first. Prints one chain per misconception,
// to be read by eye, and exits with status 1 if too few violations are traced correctly.

import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { describeChain } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { playPacedClass } from '../shared/analysis/paced-class.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, rounds } = parseMissionArgs(20)
const NODES = 5
const TRACED_PERCENT_MIN = 98

function measure(mission: Mission) {
  const counts = { violations: 0, traced: 0, causes: 0 }
  const chains = new Map<string, string[]>()
  for (const misconception of Object.keys(mission.protocol.misconceptions))
    for (let seed = 1; seed <= rounds; seed++) {
      const planted = seed % NODES
      const strategyOf = (seat: number): string => (seat === planted ? misconception : 'slipping')
      for (const cause of playPacedClass(mission, { seed, paceMs: 3_000, strategyOf }).watcher.causes()) {
        const violations = cause.violations.filter(isUnsafe).length
        if (violations === 0) continue
        const isTraced = 'node' in cause.decision && cause.decision.node === NODE_IDS[planted]
        counts.causes++
        counts.violations += violations
        if (isTraced) counts.traced += violations
        const key = `${misconception} ${isTraced}`
        if (chains.has(key)) continue
        chains.set(key, [
          `${mission.id}, ${misconception} at ${NODE_IDS[planted]}, seed ${seed}${isTraced ? '' : ': NOT TRACED TO IT'}`,
          ...describeChain(cause, mission).map(
            ({ atMs, sentence }) => `  ${(atMs === null ? '' : formatClock(atMs, 'm:ss')).padStart(5)}  ${sentence}`,
          ),
        ])
      }
    }
  return { mission: mission.id, ...counts, chains: [...chains.values()] }
}

const results = missions.map(measure)
const sumOf = (field: 'violations' | 'traced'): number => results.reduce((sum, row) => sum + row[field], 0)
const tracedPercent = (100 * sumOf('traced')) / sumOf('violations')
const ok = tracedPercent >= TRACED_PERCENT_MIN

printReport(
  json,
  { bench: 'causes', rounds, results, tracedPercent, ok },
  ['mission', 'violations', 'causes', 'traced to the planted seat'],
  results.map(({ mission, violations, causes, traced }) => [mission, ...[violations, causes, traced].map(String)]),
  [
    '',
    ...results.flatMap(({ chains }) => chains.flat()),
    '',
    `${tracedPercent.toFixed(1)}% of the violations were traced to the planted seat. Required: ${TRACED_PERCENT_MIN}%.`,
  ],
)
process.exitCode = ok ? 0 : 1
