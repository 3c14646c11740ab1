import { courseEntries } from '#shared/missions/registry.ts'
import { expectOk, joinAt, openClassAt, startRound, until } from '../server/harness/classroom.ts'
import type { TourContext } from './tour-context.ts'
import { showClassActions, showDrawerSection } from '../e2e/instructor/steps.ts'

/** Tours the course map: for a new class, after two missions in Spanish with the light theme, and in solo practice. */
export async function tourCourse({ url, capture, visit }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'tour' })
  const instructorView = await visit(`/instructor#${code}.${secret}`)
  const missionMenu = instructorView.getByRole('combobox', { name: 'Mission' })
  await missionMenu.waitFor()
  await capture('course-lobby', instructorView)
  await missionMenu.selectOption('course-map')
  await instructorView.getByText('Begin here').waitFor()
  await capture('course-new', instructorView, true)
  await instructorView.keyboard.press('Escape')
  await showClassActions(instructorView)
  await instructorView.getByRole('button', { name: 'Light' }).click()
  const played = courseEntries.slice(0, 2)
  for (const { id } of played) {
    await startRound(instructor, 5, false, { mission: id })
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
  }
  await instructorView.goto(`${url}/instructor?lang=es#${code}`)
  const drawer = await showDrawerSection(instructorView, 'Próxima ronda')
  await drawer.getByRole('combobox', { name: 'Misión' }).selectOption('course-map')
  await instructorView.getByText('Jugadas: 2').waitFor()
  await instructorView.getByRole('radio', { name: /^Elección/ }).check()
  await capture('course-played-light-es', instructorView, true)
  await instructor.leave()
  const practice = await visit('/solo')
  await practice.locator('.solo-selected').waitFor()
  await capture('course-practice', practice, true)
  await practice.evaluate(ids => localStorage.setItem('netsplit-played', ids), played.map(({ id }) => id).join(' '))
  await practice.goto(`${url}/solo?lang=es`)
  await practice.locator('.solo-selected').waitFor()
  await capture('course-practice-es', practice, true)
}
