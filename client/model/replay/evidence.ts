import { texts } from '../../texts/cockpit.ts'
import type { ClusterSeen, MetricReading } from '../cluster/cockpit.ts'

/** Most clusters listed under one question, highest values first. */
export const LISTED_CLUSTERS_MAX = 3

type MetricFormatter = (metric: MetricReading) => string

/**
 * Summarises the round's evidence for a debrief question. `subjectId` is a metric, whose value in each cluster is
 * listed, or an invariant, whose violations are listed. Returns null if there is no evidence.
 */
export function evidence(
  facts: string,
  clusters: readonly ClusterSeen[],
  nowMs: (cluster: ClusterSeen) => number,
  format: MetricFormatter,
): string | null {
  const metrics = clusters.flatMap(one =>
    one
      .missionMetrics(nowMs(one))
      .filter(({ id, value }) => id === facts && value !== null)
      .map(metric => ({ name: one.name, metric })),
  )
  const first = metrics[0]
  if (first !== undefined) {
    const ranked = metrics.toSorted((a, b) => (b.metric.value ?? 0) - (a.metric.value ?? 0))
    return `${first.metric.title}: ${listed(ranked.map(({ name, metric }) => texts.evidence.value(format(metric), name)))}.`
  }
  const lamps = clusters.flatMap(one =>
    one
      .lamps(nowMs(one))
      .filter(({ invariant }) => invariant === facts)
      .map(({ standing }) => ({ name: one.name, standing })),
  )
  if (lamps.length === 0) return null
  const broken = lamps
    .flatMap(({ name, standing }) => (standing.state === 'broken' ? [{ name, count: standing.times }] : []))
    .toSorted((a, b) => b.count - a.count)
  const held = lamps.filter(({ standing }) => standing.state === 'kept').length
  if (broken.length === 0 && held === 0) return texts.evidence.untried(facts)
  return broken.length === 0
    ? held === lamps.length
      ? texts.evidence.held(facts)
      : texts.evidence.heldIn(facts, held, lamps.length)
    : texts.evidence.broke(facts, listed(broken.map(({ name, count }) => texts.evidence.brokeIn(count, name))))
}

function listed(parts: readonly string[]): string {
  const more = parts.length - LISTED_CLUSTERS_MAX
  return [...parts.slice(0, LISTED_CLUSTERS_MAX), ...(more > 0 ? [texts.evidence.more(more)] : [])].join(', ')
}
