import { texts } from '../../texts/cockpit.ts'
import type { ClusterSeen, FigureSeen } from '../cluster/cockpit.ts'

/** Most clusters listed under one question, highest values first. */
export const NAMED_MOST = 3

type Told = (figure: FigureSeen) => string

/**
 * Summarises the round's evidence for a debrief question. `subjectId` is a metric, whose value in each cluster is
 * listed, or an invariant, whose violations are listed. Returns null if there is no evidence.
 */
export function evidence(
  facts: string,
  clusters: readonly ClusterSeen[],
  nowMs: (cluster: ClusterSeen) => number,
  told: Told,
): string | null {
  const figures = clusters.flatMap(one =>
    one
      .figures(nowMs(one))
      .filter(({ id, value }) => id === facts && value !== null)
      .map(figure => ({ name: one.name, figure })),
  )
  const first = figures[0]
  if (first !== undefined) {
    const ranked = figures.toSorted((a, b) => (b.figure.value ?? 0) - (a.figure.value ?? 0))
    return `${first.figure.title}: ${listed(ranked.map(({ name, figure }) => texts.evidence.value(told(figure), name)))}.`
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
  const more = parts.length - NAMED_MOST
  return [...parts.slice(0, NAMED_MOST), ...(more > 0 ? [texts.evidence.more(more)] : [])].join(', ')
}
