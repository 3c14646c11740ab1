import type { Challenge } from '#shared/challenges/challenge.ts'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { texts } from '#text/challenges/page'
import { texts as common } from '#text/common'
import { formatMetric } from '../cluster/format-metric.ts'

export type Verdict = keyof typeof texts.verdicts

export const verdictOf = ({ isWon, violations }: Omit<ChallengeAttempt, 'setting'>): Verdict =>
  isWon ? 'won' : violations > 0 ? 'unsafe' : 'missed'

/** Formats a value of a slider or a metric. A duration has its tenths, because an objective may be missed by one. */
export const formatValue = ({ unit }: Pick<Metric, 'unit'>, value: number | null): string =>
  unit === 'ms' && value !== null
    ? common.seconds.short({ ms: value })
    : formatMetric({ unit, value }, texts.plot.noValue)

/** Describes a point of the plot to a screen reader. `verdict` and `setting` are formatted. */
export const describePoint = (
  { goal: [x, y] }: Challenge,
  { values }: Pick<ChallengeAttempt, 'values'>,
  verdict: string,
  setting: string,
): string =>
  texts.plot.point({
    verdict,
    setting,
    xTitle: x.title,
    x: formatValue(x, values[0]),
    yTitle: y.title,
    y: formatValue(y, values[1]),
  })
