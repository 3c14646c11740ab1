import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, startRound } from '../../server/harness/classroom.ts'
import { startLargeClass } from '../../server/harness/large-class.ts'
import { setUpApp } from '../browser.ts'
import { waitForRound } from '../student/steps.ts'

describe.skipIf(isMissing('chromium'))("the instructor view's headline", () => {
  const app = setUpApp('attention')

  test('lists the leaderless, idle and split-brain clusters of eight in order, and clears once they recover', async () => {
    // All students are idle in the third cluster, and two in the sixth.
    const { code, secret, instructor, students, setBots } = await startLargeClass(app.served.url, [
      [],
      [],
      [0, 1, 2, 3, 4],
      [],
      [],
      [1, 3],
    ])
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    const page = await app.visit(`/instructor?renderer=canvas#${code}.${secret}`)
    const headline = page.locator('.round-headline')
    const names = [...instructor.lobby.clusters].map(({ name }) => name)
    await expect.poll(() => headline.textContent()).toContain(`${names[2]}: no leader`)
    await expect.poll(() => headline.textContent()).toContain(`${names[5]}: 2 students are idle`)
    const plan: FaultPlan = {
      format: PLAN_FORMAT,
      title: 'Cut the leader off',
      missionId: null,
      seed: null,
      steps: [{ do: 'fault', atMs: 0, type: 'partition', params: { side: ['leader'] }, durationMs: null }],
    }
    await expectOk(instructor.command({ kind: 'run-plan', cluster: 0, plan }))
    await page.locator('.cluster-row', { hasText: '2 leaders' }).waitFor()
    await expect.poll(() => headline.textContent()).toContain(`${names[0]}: two leaders`)
    expect(await headline.locator('h2').textContent()).toContain(`${names[2]}: no leader`)

    await page.locator('.cluster-row', { hasText: '2 idle' }).click()
    await expect.poll(() => page.locator('.stage-label.is-idle').count()).toBe(2)
    await page.keyboard.press('r')
    await page.locator('.people .seat', { hasText: 'idle' }).first().waitFor()
    await setBots([...(students[2] ?? []), ...(students[5] ?? [])], true)
    await expectOk(instructor.command({ kind: 'halt', cluster: null }))
    await expect.poll(() => headline.locator('h2').textContent()).toBe('No cluster needs help')
  })

  test('tells a student that a bot plays, returns the node on a key press, and shows stars afterwards', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const page = await app.visit(`/?code=${opened.code}`)
    const standInNotice = page.getByText('Your node plays by its rules.')
    await page.getByRole('button', { name: 'Join' }).click()
    await page.locator('.meet-node').waitFor()
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    await waitForRound(page)
    await expectOk(
      instructor.command({ kind: 'bot', student: instructor.lobby.clusters[0]?.seats[0]?.student ?? '', on: true }),
    )
    await standInNotice.waitFor()
    await page.keyboard.press('9')
    await standInNotice.waitFor({ state: 'detached' })
    await expectOk(instructor.command({ kind: 'end' }))
    await page.getByRole('list', { name: /^\d of 3 stars$/ }).waitFor()
    await page.goto(
      `${app.served.url}/projector#${opened.code}.${(await instructor.first('instructorWelcome')).links?.projector}`,
    )
    await page.getByRole('img', { name: /^Heron, .*\d of 3 stars$/ }).waitFor()
  })
})
