import { invariantName } from '#shared/describe/invariant-name.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RunComparison } from '#shared/wire/bots.ts'
import { texts as all } from '#text/bots'

const texts = all.comparison

function describeCurrentRun({ faults, hasPassed, violatedAtMs }: RunComparison): string {
  if (violatedAtMs !== null) return texts.violated({ atMs: violatedAtMs })
  if (hasPassed) return texts.notViolated[faults]
  return faults === 'none' ? '' : texts.awaited[faults]
}

/** Says what an earlier run violated and when, and how the current run has done. */
export function describeComparison(mission: Mission, comparison: RunComparison): string {
  const { invariant, earlierAtMs, hadMisconception } = comparison
  const earlier = texts.earlier({ hadMisconception, invariant: invariantName(mission, invariant), atMs: earlierAtMs })
  return `${earlier} ${describeCurrentRun(comparison)}`.trimEnd()
}
