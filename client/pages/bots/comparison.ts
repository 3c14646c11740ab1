import { outageOf, outageVersionOf } from '#shared/classroom/bot-setup.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { describeOutage } from '#shared/describe/outage.ts'
import { formatParameters } from '#shared/describe/parameters.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { BotRunStatus, RunComparison } from '#shared/wire/bots.ts'
import { texts as all } from '#text/bots'

const texts = all.comparison

function describeCurrentRun({ faults, hasPassed, violatedAtMs }: RunComparison): string {
  if (violatedAtMs !== null) return texts.violated({ atMs: violatedAtMs })
  if (hasPassed) return texts.notViolated[faults]
  return faults === 'none' ? '' : texts.awaited[faults]
}

/** Says what an earlier run violated and when, and how the current run has done. */
function describeComparison(mission: Mission, comparison: RunComparison): string {
  const { invariant, earlierAtMs: atMs, hadMisconception, earlierChosen } = comparison
  const parameters = formatParameters(earlierChosen, mission) || null
  const earlier = texts.earlier({ hadMisconception, parameters, invariant: invariantName(mission, invariant), atMs })
  return `${earlier} ${describeCurrentRun(comparison)}`.trimEnd()
}

/** Says what has happened in this run and in those that it is compared with. Empty if there is nothing to compare. */
export function describeRuns(mission: Mission, { setup, comparison, findings }: BotRunStatus): string {
  const outage = outageOf(setup)
  if (outage === undefined || findings === null)
    return comparison === null ? '' : describeComparison(mission, comparison)
  const { cure, finding } = describeOutage(outage.id)
  const current = outageVersionOf(mission, setup)
  const earlier = findings.earlier
    .filter(({ version }) => version !== current)
    .map(({ version, untilMs, value }) => texts.earlierFinding({ version, cure, untilMs, finding: finding({ value }) }))
  return [...earlier, texts.finding({ version: current, cure, finding: finding(findings) })].join(' ')
}
