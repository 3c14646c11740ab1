import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import { play } from '../../shared/analysis/scripted-students.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { chooseFromMenu } from './steps.ts'

describe.skipIf(isMissing('chromium'))('comparing clusters', () => {
  const app = setUpApp('compare')
  const small = { width: 1024, height: 600 }
  const wide = { width: 1920, height: 1080 }

  test('compares two recordings, finds where they diverge and rejects another mission', async () => {
    const page = await app.visit('/replay')
    const election = missions['election']!
    const file = (name: string, mission: string, strategy: string, cluster = 'Heron'): string => {
      const path = join(app.folder, name)
      const { header, entries } = play(missions[mission] ?? election, { seed: 9, level: 'L1', strategy }).recording
      writeFileSync(path, encodeRecording({ header: { ...header, cluster }, entries }))
      return path
    }
    await page
      .locator('input[type="file"]')
      .first()
      .setInputFiles(file('one.jsonl', 'election', 'good'))
    await chooseFromMenu(page, 'Compare')
    const sheet = page.getByRole('dialog', { name: 'Compare with another cluster' })
    await sheet.locator('input[type="file"]').setInputFiles(file('heartbeat.jsonl', 'heartbeat', 'good'))
    await sheet.getByText(/^That is a round of another mission/).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await sheet.locator('input[type="file"]').setInputFiles(file('two.jsonl', 'election', 'double-voter', 'Otter'))
    await sheet.getByRole('row', { name: /^Safety safe [1-9]\d* violation/ }).waitFor()
    expect(await sheet.getByRole('columnheader').allTextContents()).toEqual(['Heron', 'Otter'])
    await sheet.getByText(/^First decision that differs: A at /).waitFor()
    await expectLayoutFits(page, [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small, wide])
    expect(await findAxeViolations(page)).toEqual([])
  })

  test("gives a class's clusters the same seed on request, and compares them side by side", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 6)
    await startRound(instructor, 3, false, { sameSeed: true })
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    const { recordings } = await instructor.first('recordings')
    const ids = recordings.map(({ id }) => id)
    const seeds = await Promise.all(
      ids.map(
        async id => /"seed":(\d+)/.exec(await (await fetch(`${app.served.url}/api/recordings/${id}`)).text())?.[1],
      ),
    )
    expect(seeds.length).toBeGreaterThan(1)
    expect(new Set(seeds).size).toBe(1)
    const page = await app.visit('/lab')
    await page.evaluate(
      storedClasses => {
        localStorage.setItem('netsplit-host-classes', storedClasses)
      },
      JSON.stringify([{ code: opened.code, secret: opened.secret, title: 'A class' }]),
    )
    await page.goto(`${app.served.url}/replay/${ids[0]}`)
    await chooseFromMenu(page, 'Compare')
    await page.getByRole('dialog').getByText('the same seed as this one').first().waitFor()
    await page.getByRole('dialog').locator('.compare-list button').first().click()
    await page.locator('.compared-metrics').waitFor()
  })
})
