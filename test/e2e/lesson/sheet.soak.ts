import { describe, expect, test } from 'vitest'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { missionOf } from '#shared/missions/index.ts'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, joinAt } from '../../server/harness/classroom.ts'
import { playWithStudents } from '../../shared/review/debrief/students.ts'
import { setUpApp } from '../browser.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import { playPartitionedRound, storeSeat } from './partitioned-class.ts'
import { continueToClosing } from '../student/steps.ts'

describe.skipIf(isMissing('chromium'))('worksheets offline and without a class', () => {
  const app = setUpApp('sheet-days')

  test('opens a sheet from the debrief, keeps an offline draft across a reload and submits it on reconnect', async () => {
    const played = await playPartitionedRound(app.served.url)
    const play = await app.visit('/sheet')
    await storeSeat(play, played)
    await play.goto(`${app.served.url}/play?code=${played.code}`)
    await continueToClosing(play)
    const opening = play.context().waitForEvent('page')
    await play.getByRole('link', { name: 'All worksheets' }).click()
    const page = await opening
    const text = page.getByLabel('Your explanation')
    await page.getByRole('link', { name: 'Replication or sharding?' }).click()
    expect(page.url()).not.toContain(played.token)
    let isDown = true
    await page.route('**/work/own/*', route =>
      isDown && route.request().method() === 'PUT' ? route.abort() : route.continue(),
    )
    await text.fill('Replication copies, sharding splits.')
    await page.getByText('Saved in this browser only.').waitFor()
    await page.reload()
    expect(await text.inputValue()).toBe('Replication copies, sharding splits.')
    await text.press('Control+Enter')
    await page.getByText('Handing in.').waitFor()
    isDown = false
    await page.getByText(/^Handed in .+\.$/).waitFor()
    expect(await page.evaluate(() => Object.keys(localStorage).filter(key => key.includes('draft')))).toEqual([])
    await page.close()
  })

  test('fills a sheet from a solo round and syncs typing to a second tab', async () => {
    const mission = missionOf({ missionId: 'quorum-store' })
    const solo = await app.visit('/course')
    await resumeSoloRound(
      solo,
      mission,
      playWithStudents(mission, { seed: 1, seats: [0], durationMs: 120_000 }).recording,
      120_000,
    )
    await continueToClosing(solo)
    const opening = solo.context().waitForEvent('page')
    await solo.getByRole('link', { name: 'All worksheets' }).click()
    const page = await opening
    await page.getByRole('link', { name: 'Replication or sharding?' }).click()
    await page.getByText('you were A').first().waitFor()
    await solo.goto(`${app.served.url}/sheet?sheet=explain`)
    await solo.getByText('filled with an example').waitFor()
    await page.getByLabel('The product').fill('A shop')
    await expect.poll(() => solo.getByLabel('The product').inputValue()).toBe('A shop')
    await solo.getByText('you were A').first().waitFor()
    await page.close()
  })

  test('keeps the debrief on the played mission after the next is chosen, and fetches the work once', async () => {
    const { url } = app.served
    const played = await playPartitionedRound(url)
    const instructor = await joinAt(url, played.code, { role: 'instructor', secret: played.secret })
    const play = await app.visit('/sheet')
    const requestedUrls: string[] = []
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'heartbeat', level: 'L2', clusterSize: 5, minutes: 5 }),
    )
    await storeSeat(play, played)
    play.on('request', request => requestedUrls.push(request.url()))
    await play.goto(`${url}/play?code=${played.code}`)
    expect(await play.locator('.work-keys a').first().getAttribute('href')).toContain('sheet=partition-table')
    expect(requestedUrls.filter(requestUrl => requestUrl.endsWith('/work/own'))).toHaveLength(1)
    await instructor.leave()
  })

  test('restores the cursor after a reload, in mid-sentence and after Enter', async () => {
    const page = await app.visit('/sheet?sheet=partition-table')
    const reload = async (row: number): Promise<void> => {
      await page.getByText('Saved in this browser only.').waitFor()
      await page.reload()
      await page.locator(`.is-hot[data-row="${row}"]`).waitFor()
    }
    await page.locator('.is-hot').waitFor()
    await page.keyboard.type('1Every read')
    await reload(0)
    await page.keyboard.type(' meets it.\n')
    await reload(1)
    await page.locator('.is-done').getByText('Every read meets it.').waitFor()
  })

  test.each(['en', 'es'])('prints every sheet blank on one A4 page each: %s', async language => {
    const page = await app.visit(`/sheet?lang=${language}`)
    await page.getByRole('listitem').first().waitFor()
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(SHEET_IDS.length)
  })
})
