import { texts } from '#text/instructor-view'
import type { ObservedCluster, MetricReading } from './instructor-model.ts'

/** Most clusters listed under one question, highest values first. */
export const LISTED_CLUSTERS_MAX = 3

type MetricFormatter = (metric: MetricReading) => string

/**
 * Summarises the round's evidence for a debrief question. `subjectId` is a metric, whose value in each cluster is
 * listed, or an invariant, whose violations are listed. Returns null if there is no evidence.
 */
export function describeQuestionEvidence(
  subjectId: string,
  clusters: readonly ObservedCluster[],
  nowMs: (cluster: ObservedCluster) => number,
  format: MetricFormatter,
): string | null {
  const metrics = clusters.flatMap(cluster =>
    cluster
      .missionMetrics(nowMs(cluster))
      .filter(({ id, value }) => id === subjectId && value !== null)
      .map(metric => ({ name: cluster.name, metric })),
  )
  const first = metrics[0]
  if (first !== undefined) {
    const ranked = metrics.toSorted((a, b) => (b.metric.value ?? 0) - (a.metric.value ?? 0))
    return `${first.metric.title}: ${listFirstClusters(ranked.map(({ name, metric }) => texts.evidence.value({ value: format(metric), cluster: name })))}.`
  }
  const statuses = clusters.flatMap(cluster =>
    cluster
      .invariantStatuses(nowMs(cluster))
      .filter(({ invariant }) => invariant === subjectId)
      .map(({ name, status }) => ({ name: cluster.name, invariantName: name, status })),
  )
  const invariantName = statuses[0]?.invariantName
  if (invariantName === undefined) return null
  const violated = statuses
    .flatMap(({ name, status }) => (status.state === 'broken' ? [{ name, count: status.times }] : []))
    .toSorted((a, b) => b.count - a.count)
  const heldCount = statuses.filter(({ status }) => status.state === 'kept').length
  if (violated.length === 0 && heldCount === 0) return texts.evidence.notExercised({ invariant: invariantName })
  return violated.length === 0
    ? heldCount === statuses.length
      ? texts.evidence.held({ invariant: invariantName })
      : texts.evidence.heldIn({ invariant: invariantName, held: heldCount, all: statuses.length })
    : texts.evidence.broke({
        invariant: invariantName,
        where: listFirstClusters(violated.map(({ name, count }) => texts.evidence.brokeIn({ count, cluster: name }))),
      })
}

function listFirstClusters(parts: readonly string[]): string {
  const more = parts.length - LISTED_CLUSTERS_MAX
  return [...parts.slice(0, LISTED_CLUSTERS_MAX), ...(more > 0 ? [texts.evidence.more({ count: more })] : [])].join(
    ', ',
  )
}
