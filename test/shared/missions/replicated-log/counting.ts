import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { playWithStudents } from '../../review/debrief/students.ts'

export const mission = missions['replicated-log']!

/** The mission with a wrong commit rule, which also counts the replicas of entries from earlier terms. */
export const countingOldTerms = {
  ...mission,
  protocol: {
    ...mission.protocol,
    rules: { ...mission.protocol.rules, ...mission.protocol.misconceptions['counts-old-terms']!.replaces },
  },
} as Mission

/** Plays Figure 8 with that rule at A. Returns the recording and the time at which A truncates its log. */
export function countedInFigure8(): { recording: Recording; truncatedAtMs: SimMs } {
  let truncatedAtMs = 0
  const { recording } = playWithStudents(countingOldTerms, {
    seed: 1,
    seats: [0],
    position: 'figure-8',
    onFact(fact) {
      if (fact.kind === 'acted' && fact.node === 'A' && fact.action.kind === 'truncate-and-accept')
        truncatedAtMs ||= fact.atMs
    },
  })
  return { recording, truncatedAtMs }
}
