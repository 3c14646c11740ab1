import { texts } from '#text/outages'
import { findOutage } from '../outages/index.ts'
import { fail } from '../sim/model/assert.ts'

/** Returns an outage's title, story, cure and simplification. Throws for an unknown id. */
export const describeOutage = (id: string) => texts.stories[findOutage(id)?.id ?? fail(`no outage ${id}`)]

/** Says in how many clusters an outage's point measured anything, and what it measured in the worst of them. */
export function describeClassFinding(id: string, clusters: readonly { name: string; value: number }[]): string {
  const hit = clusters.filter(({ value }) => value > 0).toSorted((a, b) => b.value - a.value)
  const [worst] = hit
  const finding = describeOutage(id).finding({ value: worst?.value ?? 0 })
  return worst === undefined || clusters.length === 1
    ? texts.inRound({ finding })
    : texts.inClusters({ count: hit.length, total: clusters.length, cluster: worst.name, finding })
}
