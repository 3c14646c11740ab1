import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { playWithStudents } from '../../debrief/students.ts'

export const mission = missions['replicated-log']!

/** The mission as a student plays it who commits whatever a majority has. */
export const counting = {
  ...mission,
  rules: { ...mission.rules, ...mission.misconceptions['counts-old-terms']!.replaces },
} as Mission

/** Figure 8 with such a student at A, and when A cuts its log. */
export function countedInFigure8(): { recording: Recording; cutAtMs: SimMs } {
  let cutAtMs = 0
  const { recording } = playWithStudents(counting, {
    seed: 1,
    seats: [0],
    position: 'figure-8',
    onFact(fact) {
      if (fact.kind === 'acted' && fact.node === 'A' && fact.action.kind === 'cut') cutAtMs ||= fact.atMs
    },
  })
  return { recording, cutAtMs }
}
