import { expect, test } from 'vitest'
import { scenarios } from '#shared/missions/index.ts'
import { sit } from '../../shared/reveal/students.ts'
import { site } from '../browser.ts'
import { takeUp } from '../student/played-so-far.ts'

const here = site('silent-till')

test('a till that has received nothing is offered a bet before its first client request', async () => {
  const mission = scenarios['exactly-once']!
  const { recording } = sit(mission, { seed: 1, seats: [0], durationMs: 120_000, slips: 'idle' })
  const page = await here.visit('/solo')
  await takeUp(page, mission, recording, 0)
  await page.getByRole('button', { name: 'Go on' }).click()
  await page.locator('.bet .key').first().waitFor()
  expect(await page.locator('.ticket').count()).toBe(0)
})
