import { done, joinAt, openAt } from '../../server/harness/classroom.ts'
import type { Walk } from '../../shots/tour-class.ts'

/**
 * The session part of the screenshot tour: choosing and editing a plan, the presenter view, the session bar and
 * single-screen mode.
 */
export async function session({ url, look, visit }: Walk): Promise<void> {
  const { code, secret } = await openAt(url)
  const host = await joinAt(url, code, { role: 'host', secret, device: 'tour' })
  const cockpit = await visit(`/host?renderer=canvas#${code}.${secret}`)
  const go = (step: number, cue: number): Promise<void> => done(host.command({ kind: 'session-go', step, cue }))
  await cockpit.getByRole('button', { name: 'Session', exact: true }).click()
  await cockpit.getByRole('button', { name: 'Change: The lesson, 60 minutes' }).click()
  await cockpit.getByRole('button', { name: 'Concepts 1, 10 min' }).click()
  await look('session-editor', cockpit)
  await cockpit.getByRole('button', { name: 'All plans' }).click()
  await look('session-plans', cockpit)
  await cockpit.getByRole('button', { name: 'Start: The lesson, 60 minutes' }).click()
  await cockpit.getByText('On the wall now').waitFor()
  await go(6, 0)
  await cockpit.locator('[data-card=cap]').waitFor()
  await look('session-card', cockpit, true)
  await go(2, 0)
  await cockpit.getByRole('button', { name: 'Next Start the round' }).waitFor()
  await look('session-briefing', cockpit)
  const wall = await visit(
    (await cockpit.getByRole('link', { name: 'Open the wall' }).last().getAttribute('href')) ?? '',
  )
  await wall.getByText('Your mission').waitFor()
  await look('session-wall-rules', wall)
  await wall.close()
  await cockpit.keyboard.press('Space')
  await cockpit.getByRole('button', { name: /^\+1 min/ }).waitFor()
  await look('session-round', cockpit)
  await done(host.command({ kind: 'end' }))
  await cockpit.goto(`${url}/host?renderer=canvas&lang=es#${code}`)
  await cockpit.getByText('El peor momento').first().waitFor()
  await look('session-debrief-es', cockpit)
  await done(host.command({ kind: 'show', slide: { kind: 'demo', scenario: 'election' } }))
  await cockpit.getByText('Ahora en el muro').waitFor()
  await cockpit.keyboard.press('w')
  await cockpit.locator('.one-screen canvas').waitFor()
  // A fullscreen window cannot be resized.
  await cockpit.evaluate(() => document.fullscreenElement && document.exitFullscreen())
  await look('session-one-screen-demo-es', cockpit, true)
  await host.leave()
}
