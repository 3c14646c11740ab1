import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { done, joinAt, openAt } from '../../server/harness/classroom.ts'
import { barriers } from '../../shots/axe.ts'
import { site } from '../browser.ts'
import { WARNED_MS_LEAST } from '#client/model/student/selection.ts'

describe.skipIf(needs('chromium'))('practice alone', () => {
  const at = site('solo')

  test('[SOLO-1] the first ninety seconds, by clicks: send, wait, doubt, trust again, answer; the slow one is not lost', async () => {
    const page = await at.visit('/solo#tutorial'),
      coach = page.locator('.coach')
    const step = (n: number) => coach.getByText(`${n} of 10`, { exact: true }).waitFor()
    const began = Date.now()
    await step(1)
    await page.getByRole('button', { name: 'Say hello' }).click()
    await step(2)
    await step(3)
    await page.getByRole('button', { name: 'Say hello' }).click()
    await step(4)
    // Nobody can doubt before their patience is over.
    expect(await page.getByRole('button', { name: 'Doubt' }).count()).toBe(0)
    await step(5)
    await page.getByRole('button', { name: 'Doubt' }).click()
    await step(7)
    await page.getByRole('button', { name: 'Trust again' }).click()
    await step(9)
    expect(await barriers(page)).toEqual([])
    await page.getByRole('button', { name: 'Answer' }).click()
    await step(10)
    expect(Date.now() - began).toBeLessThan(90_000)
    await page.getByRole('button', { name: 'Done' }).click()
    await page.getByRole('heading', { name: 'Practise alone' }).waitFor()
  })

  test('[SOLO-2] a round with the network disconnected, with a wrong idea to be found; its recording is watched from above', async () => {
    const page = await at.visit('/solo?mission=heartbeat&level=L1&seed=4711')
    await page.getByRole('button', { name: 'Start' }).waitFor()
    expect(await barriers(page)).toEqual([])
    await page.waitForLoadState('networkidle')
    const asked: string[] = []
    page.on('request', request => asked.push(request.url()))
    await page.context().setOffline(true)
    await page.getByRole('checkbox', { name: 'One of your peers believes something wrong' }).check()
    await page.getByRole('button', { name: 'Start' }).click()
    await page.locator('.stage-label', { hasText: 'heard' }).nth(3).waitFor({ state: 'attached', timeout: 40_000 })
    // By hand, as in a class.
    await page.locator('[data-node="B"]').press('Enter')
    await page.getByRole('button', { name: /^Suspect/ }).click()
    await page.waitForTimeout(WARNED_MS_LEAST)
    await page.getByRole('button', { name: /^Suspect/ }).click()
    await page.locator('.stage-label', { hasText: 'suspected' }).first().waitFor({ state: 'attached' })
    const clock = page.locator('.round-timer b')
    await page.getByRole('button', { name: 'Pause' }).click()
    const stood = await clock.innerText()
    await page.waitForTimeout(1_500)
    expect(await clock.innerText()).toBe(stood)
    await page.getByRole('button', { name: 'Go on' }).click()
    await expect.poll(() => clock.innerText()).not.toBe(stood)
    await page.getByRole('button', { name: 'I know who' }).click()
    await page.getByRole('heading', { name: 'Who believed something wrong?' }).waitFor()
    await page.getByRole('radio', { name: 'B', exact: true }).click()
    await page.getByRole('radio', { name: 'It will be back in a moment' }).check()
    expect(await barriers(page)).toEqual([])
    await page.getByRole('button', { name: 'That is my answer' }).click()
    await page.locator('.solo-hunt blockquote').waitFor()
    await page.getByRole('button', { name: 'Lift the fog' }).click()
    await page.locator('.reveal:not(.is-lifting)').waitFor()
    // She suspected before a usual gap was over.
    await page.locator('.reveal-details li', { hasText: 'You suspected B' }).first().waitFor()
    expect(asked).toEqual([])
    // The replay page would come from the server: who presses stays here, and is told what to do.
    await page.getByRole('button', { name: 'See it from above' }).click()
    await page.getByText('Your network is gone, and the replay page comes over it. Save the recording').waitFor()
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save the recording' }).click()
    expect((await saved).suggestedFilename()).toBe('netsplit-heartbeat-4711.jsonl')
    await page.context().setOffline(false)
    const opened = page.context().waitForEvent('page', { predicate: tab => !tab.isClosed() })
    await page.getByRole('button', { name: 'See it from above' }).click()
    const replay = await opened
    await replay.getByRole('slider').first().waitFor()
    await replay.getByText('Practice, round 1').waitFor()
    await expect.poll(() => replay.locator('.stage-label').count()).toBeGreaterThan(0)
    // The result is still there, and the address has the seed.
    expect(await page.locator('.result').count()).toBe(1)
    expect(new URL(page.url()).searchParams.get('seed')).toBe('4711')
    await replay.close()
  })

  test('[SOLO-3] in the lobby it is the first thing to do; the class does not wait, and takes the student along', async () => {
    const { code, secret } = await openAt(at.served.url, 'A class'),
      host = await joinAt(at.served.url, code, { role: 'host', secret })
    const page = await at.visit(`/?code=${code}`)
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByRole('button', { name: 'Play the 90 seconds' }).click()
    await page.getByText('1 of 10').waitFor()
    await page.getByRole('button', { name: 'Leave' }).click()
    await page.getByText('Three things to know').waitFor()
    await page.getByRole('button', { name: 'Play the 90 seconds' }).click()
    await page.locator('.coach').waitFor()
    await page.getByRole('button', { name: 'Say hello' }).waitFor()
    await page.keyboard.press('1')
    await page.getByText('2 of 10').waitFor()
    await done(host.command({ kind: 'brief' }))
    await page.getByText('Your mission').waitFor()
    expect(await page.locator('.coach').count()).toBe(0)
  })
})
