import { formatMoves, formatSafety } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { buildReportInSteps } from '#shared/review/report/index.ts'
import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { MetricRow } from '#shared/review/report/metric-rows.ts'
import type { Report } from '#shared/review/report/report.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { texts as all } from '#text/replay'
import { formatMetric } from '../cluster/format-metric.ts'
import type { ReplayRound } from './replay.ts'

const texts = all.compare

/** With fewer replies, the 99th percentile is the slowest reply and is labelled as such. */
const P99_SAMPLES_MIN = 100

/** Returns why two rounds cannot be compared, or null if they have the same mission and size. */
export function comparisonError(round: ReplayRound, other: ReplayRound): string | null {
  if (round.mission.id !== other.mission.id) return texts.otherMission({ title: other.mission.title })
  const nodes = other.replayed.recording.header.nodes.length
  return nodes === round.replayed.recording.header.nodes.length ? null : texts.otherSize({ nodes })
}

/** Describes the first decision that only one of two rounds has. Returns null without one, or if their seeds differ. */
export function describeFirstDifference(round: ReplayRound, other: ReplayRound): string | null {
  const { seed, nodes } = round.replayed.recording.header
  if (seed !== other.replayed.recording.header.seed) return null
  const pressesOf = ({ replayed }: ReplayRound) => inputsOf(replayed.recording).filter(input => input.kind === 'act')
  const firstOnlyIn = (source: ReplayRound, reference: ReplayRound) => {
    const expected = pressesOf(reference)
    const press = pressesOf(source).find((own, index) => JSON.stringify(own) !== JSON.stringify(expected[index]))
    return press === undefined ? [] : [{ ...press, source }]
  }
  const [first] = [...firstOnlyIn(other, round), ...firstOnlyIn(round, other)].toSorted((a, b) => a.atMs - b.atMs)
  if (first === undefined) return null
  const { atMs, seat, action, source } = first
  const self = source.cursor.at(atMs).selves[seat]
  const did = (self && round.mission.protocol.actions[action.kind]?.label(self)) ?? action.kind
  return texts.decision({ node: nodes[seat] ?? '', clock: formatClock(atMs), did })
}

/** Returns the names of two rounds' clusters, qualified if they are the same. */
export function distinctClusterNames(round: ReplayRound, other: ReplayRound): readonly [string, string] {
  const name = round.replayed.recording.header.cluster
  const otherName = other.replayed.recording.header.cluster
  return name === otherName ? [texts.here({ cluster: name }), texts.there({ cluster: otherName })] : [name, otherName]
}

/** One metric's formatted values in two rounds; null where a round has none. */
export interface MetricComparison {
  key: string
  label: string
  values: readonly [string | null, string | null]
}

/** Compares two rounds of one mission by result, client latency, mission metrics and moves. Yields periodically. */
export function* compareMetrics(round: ReplayRound, other: ReplayRound): Generator<void, MetricComparison[], void> {
  const reports = [
    yield* buildReportInSteps(round.replayed, round.mission, round.evaluation),
    yield* buildReportInSteps(other.replayed, round.mission, other.evaluation),
  ] as const
  const row = (key: string, label: string, valueOf: (report: Report) => string | null): MetricComparison => ({
    key,
    label,
    values: [valueOf(reports[0]), valueOf(reports[1])],
  })
  const numericRow = (
    key: keyof typeof texts.metrics,
    unit: MetricRow['unit'],
    valueOf: (report: Report) => number | null | undefined,
  ): MetricComparison =>
    row(key, texts.metrics[key], report => formatMetricValue({ value: valueOf(report) ?? null, unit }))
  const resultRow = (key: string, label: string, format: (result: RoundResult) => string | null): MetricComparison => ({
    key,
    label,
    values: [round.result && format(round.result), other.result && format(other.result)],
  })
  const hasFewSamples = reports.some(({ metrics }) => (metrics.clients?.answered ?? 0) < P99_SAMPLES_MIN)
  return [
    resultRow('stars', texts.metrics.stars, ({ stars }) => resultText.stars({ stars })),
    resultRow('safety', resultText.safetyLabel, ({ safety }) => formatSafety(safety)),
    resultRow('availability', resultText.availabilityLabel, ({ availability }) =>
      availability.ended === 0 ? null : resultText.availability(availability),
    ),
    hasFewSamples
      ? numericRow('slowest', 'ms', ({ metrics }) => metrics.clients?.sortedLatenciesMs.at(-1))
      : numericRow('p99', 'ms', ({ metrics }) => metrics.clients?.latencyMs['99']),
    ...reports[0].missionMetrics.map(({ id, title }) =>
      row(id, title, ({ missionMetrics }) => {
        const metric = missionMetrics.find(item => item.id === id)
        return metric === undefined || metric.value === null ? null : formatMetric(metric, '')
      }),
    ),
    resultRow('moves', resultText.movesLabel, ({ moves }) =>
      moves.right + moves.wrong + moves.late === 0 ? null : formatMoves(moves),
    ),
  ].filter(({ values }) => values.some(value => value !== null))
}
