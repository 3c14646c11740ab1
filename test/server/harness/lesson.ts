import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { cuePositionsOf, roundCueAt } from '#shared/lesson/plans/cues.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { createTestClass, expectOk, until } from './classroom.ts'
import type { TestPage } from './classroom.ts'
import type { TestClock } from './clock.ts'

/** Jumps to the first round of a running lesson that is not practice, and starts it, by default without faults. */
export async function startGuidedRound(instructor: TestPage, plan: LessonPlan, chaos = false): Promise<void> {
  const position = cuePositionsOf(plan).find(at => roundCueAt(plan, at)?.isVoted)!
  await expectOk(instructor.command({ kind: 'session-go', ...position }))
  await expectOk(instructor.command({ kind: 'start', chaos }))
}

/** Opens a class and pauses its lesson on `election` in round 1, after a violation in the second of two clusters. */
export async function pausedLesson(url: string, clock?: TestClock): ReturnType<typeof createTestClass> {
  const created = await createTestClass(url, 6)
  const { instructor, students } = created
  const plan = missionLesson('election')
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 }))
  await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
  await expectOk(instructor.command({ kind: 'session', plan }))
  await startGuidedRound(instructor, plan)
  await until('the round', () => instructor.lobby.phase === 'round')
  const id = instructor.lobby.clusters[1]?.seats[2]?.student
  const culprit = students.find(page => page.all('welcome')[0]?.student === id)!
  for (const kind of ['start-election', 'become-leader']) await expectOk(culprit.act({ kind }))
  await clock?.advanceUntil('the violation', () =>
    instructor.all('clusterResult').some(({ incidents }) => incidents?.length),
  )
  await instructor.first('clusterResult', ({ incidents }) => Boolean(incidents?.length))
  await expectOk(instructor.command({ kind: 'pause' }))
  return created
}
