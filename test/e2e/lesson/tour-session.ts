import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TourContext } from '../../shots/tour-context.ts'
import { hideAdvanced, openSessionPlans } from '../instructor/steps.ts'

/**
 * The session part of the screenshot tour: choosing and editing a plan, the presenter view, the session bar and
 * single-screen mode.
 */
export async function tourSession({ url, capture, visit }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'tour' })
  const instructorView = await visit(`/instructor?renderer=canvas#${code}.${secret}`)
  const go = (step: number, cue: number): Promise<void> =>
    expectOk(instructor.command({ kind: 'session-go', step, cue }))
  await openSessionPlans(instructorView)
  await instructorView.getByRole('button', { name: 'Edit: Concepts lecture, 60 minutes' }).click()
  await instructorView.getByRole('radio', { name: 'Concepts 1, 10 min' }).click()
  await capture('session-editor', instructorView)
  await instructorView.getByRole('button', { name: 'All lessons' }).click()
  await capture('session-plans', instructorView)
  await instructorView.getByRole('button', { name: 'Start: Concepts lecture, 60 minutes' }).click()
  await instructorView.getByRole('button', { name: 'Run something else' }).waitFor()
  await hideAdvanced(instructorView)
  await go(6, 0)
  await instructorView.locator('[data-card=cap]').waitFor()
  await capture('session-card', instructorView, true)
  await go(2, 0)
  await instructorView.getByRole('button', { name: 'Start the round' }).waitFor()
  await capture('session-briefing', instructorView)
  const projector = await visit(
    (await instructorView.getByRole('link', { name: 'Open the projector' }).last().getAttribute('href')) ?? '',
  )
  await projector.getByText('Your mission').waitFor()
  await capture('session-projector-rules', projector)
  await projector.close()
  await instructorView.keyboard.press('Space')
  await instructorView.locator('.stage canvas').waitFor()
  await capture('session-round', instructorView)
  await expectOk(instructor.command({ kind: 'end' }))
  await instructorView.goto(`${url}/instructor?renderer=canvas&lang=es#${code}`)
  await instructorView.getByText('Resultados de la ronda 1').waitFor()
  await capture('session-debrief-es', instructorView)
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'demo', missionId: 'election' } }))
  await instructorView.getByText('Ahora en el proyector').waitFor()
  await instructorView.keyboard.press('w')
  await instructorView.locator('.one-screen canvas').waitFor()
  // A fullscreen window cannot be resized.
  await instructorView.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  await capture('session-one-screen-demo-es', instructorView, true)
  await instructor.leave()
}
