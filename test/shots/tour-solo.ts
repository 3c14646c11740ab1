import { decisionOption, chooseMenuItem, pressUntil, startSoloRound, waitForDebrief } from '../e2e/student/steps.ts'
import type { TourContext } from './tour-context.ts'

/** Tours solo practice: the map, the briefing, the coach, the round's menu, and the screens after the round. */
export async function tourSolo({ capture, visit }: TourContext): Promise<void> {
  const page = await visit('/solo?mission=quorum-store&seed=12')
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  await page.locator('.solo-selected').waitFor()
  await capture('solo-choose', page)
  await page.locator('.solo-options summary').click()
  await capture('solo-options', page)
  await press('Start')
  await page.locator('.solo-briefing').waitFor()
  await capture('solo-briefing', page, true)
  await press('Go')
  await decisionOption(page, 'wait').waitFor()
  await capture('coach-situation', page, true)
  await decisionOption(page, 'reply-value').click()
  await capture('coach-wrong-pick', page, true)
  await decisionOption(page, 'wait').click()
  await decisionOption(page, 'next').waitFor()
  await capture('coach-right-pick', page, true)
  await page.locator('.coach-skip').click()
  await pressUntil(page, '.skip-ahead', '[data-option="reply-fail"]')
  await press('Pause')
  await capture('solo-paused', page, true)
  await press('Menu')
  await capture('solo-menu', page)
  await press('Menu')
  await chooseMenuItem(page, 'End the round')
  await waitForDebrief(page)
  await capture('solo-debrief', page, true)
  await press('Continue')
  await page.locator('[data-step="closing"]').waitFor()
  await capture('solo-closing', page, true)

  for (const mission of ['heartbeat', 'quorum-store']) {
    const policy = await visit(`/solo?mission=${mission}&level=L3&seed=12`)
    await startSoloRound(policy)
    await policy.locator('.metric-now').first().waitFor()
    await policy.getByRole('button', { name: 'Pause', exact: true }).click()
    await capture(`solo-${mission}-L3`, policy, true)
    await policy.close()
  }
}
