import { reportSteps } from '#shared/report/index.ts'
import { qualityTogether, valueText } from '#shared/report/lines.ts'
import type { Line } from '#shared/report/lines.ts'
import type { Report } from '#shared/report/report.ts'
import { P99_ANSWERS_LEAST, inTimePercent } from '#shared/analysis/score.ts'
import { breachSentence } from '../../localized/fact-words.ts'
import { texts as all } from '../../texts/replay.ts'
import { figureText } from '../cluster/figure-words.ts'
import type { BreachWalk, Round } from './replay.ts'

const texts = all.compare

/** Names that tell the clusters of two rounds apart: their own, or which is which where they have one name. */
export function namesOf(round: Round, other: Round): readonly [string, string] {
  const own = round.replayed.recording.header.cluster
  const its = other.replayed.recording.header.cluster
  return own === its ? [texts.here(own), texts.there(its)] : [own, its]
}

/** The first breach of each claim that a round broke, by time. */
export function firstBreaches({ breaches }: Pick<Round, 'breaches'>): BreachWalk[] {
  return breaches.filter(({ claim }, at) => breaches.findIndex(one => one.claim === claim) === at)
}

/** One figure of two rounds in words; null where a round has nothing to say. */
export interface FigureRow {
  key: string
  label: string
  values: readonly [string | null, string | null]
}

/**
 * The main figures of two rounds of one mission, in slices: how customers fared, how well students decided, what the
 * mission itself counts, and how often claims broke.
 */
export function* figuresBeside(round: Round, other: Round): Generator<void, FigureRow[], void> {
  const reports = [
    yield* reportSteps(round.replayed, round.scenario, { breachSentence }),
    yield* reportSteps(other.replayed, round.scenario, { breachSentence }),
  ] as const
  const row = (key: string, label: string, valueOf: (report: Report) => string | null): FigureRow => ({
    key,
    label,
    values: [valueOf(reports[0]), valueOf(reports[1])],
  })
  const line = (
    key: keyof typeof texts.figures,
    unit: Line['unit'],
    valueOf: (report: Report) => number | null | undefined,
  ): FigureRow => row(key, texts.figures[key], report => valueText({ value: valueOf(report) ?? null, unit }))
  const few = reports.some(({ figures }) => (figures.customers?.answered ?? 0) < P99_ANSWERS_LEAST)
  return [
    line('broke', 'count', ({ breaches }) => breaches.length),
    line('inTime', 'percent', ({ figures }) => inTimePercent(figures.customers?.inTimeShare ?? null)),
    few
      ? line('slowest', 'ms', ({ figures }) => figures.customers?.tookMs.at(-1))
      : line('p99', 'ms', ({ figures }) => figures.customers?.latencyMs['99']),
    ...reports[0].mission.map(({ id, title }) =>
      row(id, title, ({ mission }) => {
        const figure = mission.find(one => one.id === id)
        return figure === undefined || figure.value === null ? null : figureText(figure, '')
      }),
    ),
    line('quality', 'percent', report => {
      const judged = qualityTogether([report])
      return judged === null || judged.offered === 0 ? null : (100 * judged.agreed) / judged.offered
    }),
  ].filter(({ values }) => values.some(value => value !== null))
}
