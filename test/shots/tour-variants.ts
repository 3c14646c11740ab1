import { expectOk, joinAt, openClassAt } from '../server/harness/classroom.ts'
import type { TourContext } from './tour-context.ts'
import { newContext } from '../e2e/page-pool.ts'
import { waitForDebrief } from '../e2e/student/steps.ts'
import { openFault } from '../e2e/instructor/round-steps.ts'

/** Tours a round in Spanish and in the light theme, and the screens for rejected students. */
export async function tourVariants({ browser, url, capture, visit }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url, 'Sistemas distribuidos')
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'others' })
  const instructorView = await visit(`/instructor?lang=es#${code}.${secret}`)
  await instructorView.getByText('Pon el código en el proyector.').waitFor()
  await capture('instructor-lobby-spanish', instructorView)
  const lightContext = await newContext(browser, { reducedMotion: 'reduce' })
  try {
    await lightContext.addInitScript(() => localStorage.setItem('netsplit-theme', 'light'))
    const student = await visit(`/play?code=${code}&lang=es#name=Marta`)
    const lightStudent = await lightContext.newPage()
    await student.getByText('Eres A.').waitFor()
    await capture('lobby-spanish', student)
    await lightStudent.goto(`${url}/play?code=${code}#name=Luz`)
    await lightStudent.getByText('You are B.').waitFor()
    await capture('lobby-light', lightStudent)
    const third = await joinAt(url, code, { role: 'student', name: 'Tres' })
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 3, minutes: 10 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await expectOk(third.act({ kind: 'start-election' }))
    await student.locator('.decision-option').first().waitFor()
    await capture('play-spanish', student, true)
    await lightStudent.locator('.decision-option').first().waitFor()
    await capture('round-light', lightStudent, true)
    await openFault(instructorView, 'partition')
    await instructorView.getByRole('button', { name: 'Empezar', exact: true }).waitFor()
    await capture('instructor-spanish', instructorView, true)
    // The partition must last until a second instructor view has opened.
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    await instructorView.getByRole('button', { name: 'Empezar', exact: true }).click()
    await instructorView.locator('.mini-partition').first().waitFor()
    const lightInstructor = await lightContext.newPage()
    await lightInstructor.goto(`${url}/instructor#${code}.${secret}`)
    await lightInstructor.locator('.mini-partition').first().waitFor()
    await capture('instructor-light', lightInstructor, true)
    const late = await visit(`/play?code=${code}#name=Late`)
    await late.getByText('Every seat of this round is taken').waitFor()
    await capture('play-full', late)
    const secondTab = await lightContext.newPage()
    await secondTab.goto(`${url}/play?code=${code}`)
    await lightStudent.getByText('opened in another tab').waitFor()
    await capture('play-elsewhere', lightStudent)
    await expectOk(instructor.command({ kind: 'end' }))
    await waitForDebrief(student)
    await capture('debrief-spanish', student)
    await waitForDebrief(secondTab)
    await capture('debrief-light', secondTab)
    await instructorView.getByRole('link', { name: 'Abrir la repetición' }).waitFor()
    await capture('instructor-debrief-spanish', instructorView)
    const replayPath = await instructorView.locator('a[href^="/replay/"]').first().getAttribute('href')
    const replay = await visit(`${replayPath?.split('#')[0]}?lang=es`)
    await replay.locator('.replay-story[aria-busy="false"]').waitFor()
    await capture('replay-spanish', replay, true)
    await expectOk(instructor.command({ kind: 'close' }))
  } finally {
    await lightContext.close()
  }
}
