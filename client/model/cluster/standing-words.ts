import type { Standing } from '#shared/analysis/trials.ts'
import { lengthText } from '#shared/i18n/format.ts'
import { texts } from '../../texts/common.ts'

/** Safety of 100; a cluster that nothing tried has earned none. */
export const safetyText = (safety: number | null): string => (safety === null ? texts.lamp.untried : String(safety))

/** Whether anything tried one of these clusters: where nothing did, that nothing broke is no merit. */
export const isTried = (clusters: readonly { score(): { safety: number | null } }[]): boolean =>
  clusters.some(one => one.score().safety !== null)

/** What became of a promise, e.g. `kept twice`; `nowMs`: the time from which what is due is counted. */
export function standingText(standing: Standing, nowMs: number): string {
  switch (standing.state) {
    case 'kept':
      return texts.lamp.kept(standing.times)
    case 'broken':
      return texts.lamp.broken(standing.times)
    case 'due':
      return standing.atMs === null ? texts.lamp.due : texts.lamp.dueIn(lengthText(standing.atMs - nowMs))
    case 'untried':
      return texts.lamp.untried
  }
}
