import type { Page } from 'playwright-core'
import { conceptCardsOfMission } from '#shared/lesson/cards/registry.ts'
import { resumeSoloRound } from '../../e2e/student/resume-solo.ts'
import { expectOk, joinAt, openClassAt, until } from '../../server/harness/classroom.ts'
import { playWithStudents } from '../../shared/debrief/students.ts'
import { countedInFigure8, mission } from '../../shared/missions/replicated-log/counting.ts'
import type { TourContext } from '../tour-context.ts'
import { showAdvanced, showDrawerSection } from '../../e2e/instructor/steps.ts'
import { skipCoach, waitForDebrief } from '../../e2e/student/steps.ts'
import { explore } from '../../e2e/replay/steps.ts'

/** Tours the start positions of `replicated-log`, in solo play and in a class. */
export async function tourPositions(walk: TourContext): Promise<void> {
  if (walk.wants('position-alone')) await tourSoloPositions(walk)
  if (walk.wants('position-class')) await tourFigure7InClass(walk)
  for (const lang of ['en', 'es']) if (walk.wants(`position-eight-${lang}`)) await tourFigure8InClass(walk, lang)
}

/** Goes from the first screen of a debrief to the question of the start position, in any language. */
async function continueToPosition(page: Page): Promise<void> {
  await waitForDebrief(page)
  await page.locator('[data-step="review"] .debrief-buttons button').last().click()
}

async function tourSoloPositions({ visit, capture }: TourContext): Promise<void> {
  const page = await visit('/solo?mission=replicated-log&position=figure-8')
  const eight = countedInFigure8()
  const seven = playWithStudents(mission, { seed: 1, seats: [5], position: 'figure-7', durationMs: 180_000 })
  await page.locator('.solo-options summary').click()
  await page.getByText('You are A,').waitFor()
  await capture('position-alone-choice', page, true)
  for (const [name, { recording }, atMs] of [
    ['8-start', eight, 1_000],
    ['8-cut', eight, eight.truncatedAtMs + 500],
    ['8-gone', eight, eight.truncatedAtMs + 4_000],
    ['7-start', seven, 8_000],
  ] as const) {
    await resumeSoloRound(page, mission, recording, atMs)
    await page.locator('.pause-notice').waitFor()
    await capture(`position-alone-${name}`, page, true)
    await page.goto(new URL('/', page.url()).href)
  }
  for (const [name, { recording }] of [
    ['8-end', eight],
    ['8-waited', playWithStudents(mission, { seed: 1, seats: [0], position: 'figure-8', durationMs: 70_000 })],
    ['7-end', seven],
  ] as const) {
    await resumeSoloRound(page, mission, recording, recording.header.settings.durationMs)
    await continueToPosition(page)
    await page.locator('.position-picture del').first().waitFor()
    await capture(`position-alone-${name}`, page, true)
    await page.goto(new URL('/', page.url()).href)
  }
}

/** Three clusters at L3, which runs at ten times the normal speed. */
async function tourFigure7InClass({ url, visit, capture }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url, 'Raft')
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'tour' })
  const projector = await visit(
    `/projector#${code}.${(await instructor.first('instructorWelcome')).links?.projector ?? ''}`,
  )
  const instructorView = await visit(`/instructor#${code}.${secret}`)
  const student = await visit(`/play?code=${code}#name=Ada`)
  for (let n = 1; n < 16; n++) await joinAt(url, code, { role: 'student', name: `Student ${n}` })
  await expectOk(
    instructor.command({ kind: 'set-up', missionId: mission.id, level: 'L3', clusterSize: 7, position: 'figure-7' }),
  )
  await showAdvanced(instructorView)
  await instructorView.getByLabel('Start from').waitFor()
  await capture('position-class-set-up', instructorView, true)
  await expectOk(instructor.command({ kind: 'brief' }))
  await skipCoach(student)
  await student.getByRole('heading', { name: /Figure 7/ }).waitFor()
  await capture('position-class-briefing', student, true)
  await capture('position-class-projector-briefing', projector, true)
  await student.close()
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await until('a minute', () => instructor.all('times').some(({ nowMs }) => (nowMs[0] ?? 0) > 60_000))
  await expectOk(instructor.command({ kind: 'end' }))
  await projector.locator('.projector-chart').waitFor()
  await projector.keyboard.press('Space')
  await projector.locator('.position-picture').waitFor()
  await capture('position-class-projector-question', projector, true)
  await projector.keyboard.press('Space')
  for (const page of [projector, instructorView]) await page.locator('.closing-round').waitFor()
  await capture('position-class-projector-answer', projector, true)
  await capture('position-class-debrief', instructorView)
  await expectOk(instructor.command({ kind: 'close' }))
}

/** Figure 8 with two clusters in one language: the logs while the plan waits, all debriefs and a projected card. */
async function tourFigure8InClass({ url, visit, capture }: TourContext, lang: string): Promise<void> {
  const { code, secret } = await openClassAt(url, 'Raft')
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'tour' })
  const projector = await visit(
    `/projector?lang=${lang}#${code}.${(await instructor.first('instructorWelcome')).links?.projector ?? ''}`,
  )
  const instructorView = await visit(`/instructor?lang=${lang}#${code}.${secret}`)
  const student = await visit(`/play?code=${code}&lang=${lang}#name=Ada`)
  const name = `position-eight-${lang}`
  const waitUntilMs = (ms: number) =>
    until(`${ms} ms`, () => instructor.all('times').some(({ nowMs }) => (nowMs[0] ?? 0) > ms))
  for (let n = 1; n < 8; n++) await joinAt(url, code, { role: 'student', name: `Student ${n}` })
  await showAdvanced(instructorView)
  await instructorView.locator('.mission-field select').selectOption('replicated-log/figure-8')
  await until('the position', () => instructor.lobby.position === 'figure-8')
  await capture(`${name}-set-up`, instructorView, true)
  await expectOk(
    instructor.command({ kind: 'set-up', missionId: mission.id, level: 'L3', clusterSize: 5, position: 'figure-8' }),
  )
  await expectOk(instructor.command({ kind: 'brief' }))
  await projector.locator('.position-picture').waitFor()
  await capture(`${name}-projector-briefing`, projector, true)
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await waitUntilMs(14_000)
  await expectOk(instructor.command({ kind: 'pause' }))
  await instructorView.locator('.held .is-final').first().waitFor()
  await capture(`${name}-instructor-view`, instructorView, true)
  await expectOk(instructor.command({ kind: 'resume' }))
  await waitUntilMs(60_000)
  await expectOk(instructor.command({ kind: 'end' }))
  await projector.locator('.projector-chart').waitFor()
  await projector.keyboard.press('Space')
  await projector.locator('.projector-closing').waitFor()
  await projector.keyboard.press('Space')
  await continueToPosition(student)
  for (const page of [projector, instructorView, student]) await page.locator('.closing-round').waitFor()
  await capture(`${name}-projector-answer`, projector, true)
  await capture(`${name}-student`, student)
  await capture(`${name}-debrief`, instructorView)
  await showDrawerSection(instructorView, lang === 'es' ? 'Lección' : 'Lesson')
  await instructorView.locator('.card-links button').nth(conceptCardsOfMission(mission.id).indexOf('compared')).click()
  await projector.locator('.projector-closing').waitFor({ state: 'detached' })
  await projector.getByText('FLP').first().waitFor()
  await capture(`${name}-projector-card`, projector, true)
  const replay = await visit(`/replay/${(await instructor.first('recordings')).recordings[0]?.id}?lang=${lang}#t=0`)
  await explore(replay, 'cluster')
  await replay.locator('.held .is-final').first().waitFor()
  await capture(`${name}-replay`, replay, true)
  await expectOk(instructor.command({ kind: 'close' }))
}
