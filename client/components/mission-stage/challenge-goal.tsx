import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import type { ChallengeOutcome } from '#shared/sim/model/results.ts'
import { texts } from '#text/stages'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'
import { ObjectiveVerdict } from '../verdict.tsx'
import './challenge-goal.css'

/** One condition of a goal. `value` is null while it has not been measured. */
interface GoalRow extends Pick<Metric, 'title' | 'unit' | 'objective'> {
  value: number | null
}

/** Returns the conditions of a mission's challenge: the bounds on its metrics, and then that safety is not violated. */
export function listGoalRows({ stages, scoring }: Mission, outcome?: ChallengeOutcome): GoalRow[] {
  const bounds = Object.entries(stages.challenge.goal).flatMap(([id, objective]) => {
    const metric = scoring.metrics[id]
    const value = outcome?.objectives.find(measured => measured.metric === id)?.value ?? null
    return metric === undefined ? [] : { title: metric.title, unit: metric.unit, objective, value }
  })
  const violations = outcome?.violations ?? null
  return [...bounds, { title: texts.violations, unit: 'count', objective: { atMost: 0 }, value: violations }]
}

/** Formats the bound of a condition, such as `at most 4 s`. */
export const formatBound = (row: GoalRow): string | null =>
  row.objective?.atMost === 0 ? texts.noneAllowed : formatObjective(row)

/** Formats a measured value. One that misses its bound, but would be rounded to it, reads like `> 20 s`. */
export function formatMeasured(row: GoalRow): string {
  const text = formatMetric(row, '–')
  const bound = row.objective?.atMost ?? row.objective?.atLeast ?? null
  if (meetsObjective(row, row.value) !== false || text !== formatMetric({ ...row, value: bound }, '')) return text
  return `${row.objective?.atMost === undefined ? '<' : '>'} ${text}`
}

/** The measured value of a condition, marked as met or missed. */
export function GoalValue({ row }: { row: GoalRow }) {
  return (
    <b class="goal-value">
      {formatMeasured(row)} <ObjectiveVerdict objective={row.objective} value={row.value} />
    </b>
  )
}

interface ChallengeGoalProps {
  mission: Mission
  /** How the round stands. Without it, only the bounds are shown. */
  outcome?: ChallengeOutcome | undefined
  /** Sets the conditions side by side. */
  isStrip?: boolean
}

/** Lists the goal of a mission's challenge. */
export function ChallengeGoal({ mission, outcome, isStrip = false }: ChallengeGoalProps) {
  return (
    <ul class={isStrip ? 'challenge-goal is-strip' : 'challenge-goal'} aria-label={texts.goal}>
      {listGoalRows(mission, outcome).map(row => (
        <li key={row.title}>
          <span>{row.title}</span> {outcome !== undefined && <GoalValue row={row} />}{' '}
          <span class="goal-bound">{formatBound(row)}</span>
        </li>
      ))}
    </ul>
  )
}
