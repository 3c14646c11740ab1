import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { done } from '../../server/harness/classroom.ts'
import { barriers } from '../../shots/axe.ts'
import { fitsAt, laptop, low, site } from '../browser.ts'
import { annAt } from './ann.ts'

describe.skipIf(needs('chromium'))('a node that stands still', () => {
  const at = site('asleep', () => ({ newSeed: () => 1 })),
    ann = annAt(at)

  test('[ASLEEP-1] a key stays down through a lost network and a reload, and acts once on waking', async () => {
    const { page, host } = await ann(),
      words = page.locator('.asleep'),
      screen = (): Promise<string[]> => page.locator('.own-clock time, .now').allTextContents()
    await done(host.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 25_000 }))
    await words.getByText('A stands still, and does not know it.').waitFor()
    const last = await screen(),
      soFar = await words.locator('.asleep-time b').innerText()
    await expect.poll(() => words.locator('.asleep-time b').innerText()).not.toBe(soFar)
    expect(await screen()).toEqual(last)
    await done(host.command({ kind: 'speed', speed: 0.25 }))
    await page.keyboard.press('5')
    await page.keyboard.press('y')
    const pressAgain = async (): Promise<void> => {
      await words.getByText('You pressed').waitFor()
      await page.locator('.dock .key-pressed', { hasText: 'for term 1' }).waitFor()
      await page.keyboard.press('5')
    }
    await pressAgain()
    await page.context().setOffline(true)
    await page.getByText('Your network is gone').first().waitFor()
    await page.context().setOffline(false)
    await pressAgain()
    await page.reload()
    await pressAgain()
    await fitsAt(page, [low, laptop])
    expect(await barriers(page)).toEqual([])
    await done(host.command({ kind: 'speed', speed: 4 }))
    await page.getByText(/Only its clock tells: 25\ss are gone\. You were right\./).waitFor()
    await host.first('facts', ({ facts }) => facts.some(({ kind }) => kind === 'resumed'))
    const facts = host.all('facts').flatMap(told => told.facts)
    expect(facts.filter(fact => fact.kind === 'acted' && fact.rule === null)).toMatchObject([
      { action: { kind: 'stand' }, atMs: facts.find(({ kind }) => kind === 'resumed')?.atMs },
    ])
  })

  test('[ASLEEP-2] a practice round is there after a reload, and waits', async () => {
    const page = await at.visit('/solo?mission=election&seed=1'),
      role = page.locator('.plate').getByText('Candidate')
    await page.locator('button[type=submit]').click()
    await page.locator('.stage canvas').waitFor()
    await page.keyboard.press('5')
    await role.waitFor()
    await page.reload()
    await page.getByRole('button', { name: 'Go on' }).waitFor()
    await role.waitFor()
  })
})
