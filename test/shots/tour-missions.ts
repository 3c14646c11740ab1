import { missions } from '#shared/missions/index.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, SimMs } from '#shared/sim/model/types.ts'
import type { Recording } from '#shared/recording/format.ts'
import { resumeSoloRound } from '../e2e/student/resume-solo.ts'
import { playWithStudents } from '../shared/debrief/students.ts'
import type { TourContext } from './tour-context.ts'

/** Number of seeds to try, enough for the student to get every role. */
const SEEDS = 40
/** By these times the fault plan is active and, at L3, the metrics have data. */
const FROM_MS = { L1: 70_000, L2: 70_000, L3: 280_000 } as const

/** Tours the student's screen for each mission, role and level, at a moment that needs a decision. */
export async function tourMissions({ visit, capture, wants }: TourContext): Promise<void> {
  for (const mission of Object.values(missions))
    for (const level of ['L1', 'L2', 'L3'] as const) {
      if (!wants(`mission-${mission.id}-${level}`)) continue
      for (const [role, { recording, atMs }] of findDecisionPoints(mission, level)) {
        const page = await visit('/solo')
        await resumeSoloRound(page, mission, recording, atMs)
        await page.locator('.stage-container canvas').waitFor()
        await capture(`mission-${mission.id}-${level}${role === undefined ? '' : `-${role}`}`, page, true)
        await page.close()
      }
    }
}

type DecisionPoint = { recording: Recording; atMs: SimMs }

function findDecisionPoints(
  mission: Mission,
  level: Level & keyof typeof FROM_MS,
): Map<string | undefined, DecisionPoint> {
  const pointsByRole = new Map<string | undefined, DecisionPoint>()
  for (let seed = 1; seed <= (mission.setup.assignRoles === undefined ? 1 : SEEDS); seed++) {
    const role = clusterInfoOf(mission, { seed, settings: { nodes: 5, level } }).roles?.['A']
    if (pointsByRole.has(role)) continue
    const { recording, events } = playWithStudents(mission, {
      seed,
      level,
      seats: [mission.setup.practiceSeat ?? 0],
    })
    const decision = events[0]?.find(({ what, atMs }) => what === 'decision' && atMs >= FROM_MS[level])
    pointsByRole.set(role, { recording, atMs: (decision?.atMs ?? FROM_MS[level]) + 1_000 })
  }
  return pointsByRole
}
