// The ending of a messy class's round, on the laptops of its five students.

import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { formatClusterResult } from '#shared/describe/results.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { texts } from '#text/student-debrief'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, factsOf, openClassAt } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import type { MessyClass } from '../../server/harness/messy-class.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { storeSeat } from '../lesson/partitioned-class.ts'
import { openReview, RESULT_BUTTON, waitForDebrief } from './steps.ts'

/** The students' short names, by node. */
const NAMES = { A: 'Student 1', B: 'Student 2', C: 'Student 3', D: 'Student 4', E: 'Idle' }
const PLAYED_MS = 150_000

describe.skipIf(isMissing('headless'))('the ending of a messy class', () => {
  const clock = new TestClock()
  const app = setUpApp('ending', () => ({ clock }))
  let opened: CreatedClass
  let messy: MessyClass

  beforeAll(async () => {
    opened = await openClassAt(app.served.url)
    messy = await joinMessyClass(app.served.url, opened, clock, 5)
    const { instructor } = messy
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'quorum-store', stage: 'guided', level: 'L2', clusterSize: 5 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    messy.addFaults()
    await clock.advance(PLAYED_MS)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advanceUntil('the end', () => instructor.all('recordings')[0])
  }, 120_000)

  async function openEnding(node: string): Promise<Page> {
    const student = [...messy.students.values()][Object.keys(NAMES).indexOf(node)]!
    const page = await app.visit('/healthz')
    await storeSeat(page, { ...opened, token: (await student.first('welcome')).token })
    await page.goto(`${app.served.url}/play?code=${opened.code}`)
    await page.locator('.debrief-cluster .lanes-drawing').waitFor()
    return page
  }

  test("shows each student the cluster's round, and only their own mistakes and score", async () => {
    const { result } = messy.instructor.all('clusterResult').at(-1)!
    let complaintCount = 0
    const mistakeCounts: number[] = []
    for (const node of Object.keys(NAMES)) {
      const page = await openEnding(node)
      expect(await page.locator('.debrief-cluster h2').innerText()).toContain(formatClusterResult(result))
      const lanes = await page.locator('.lanes-node').allTextContents()
      const expected = Object.entries({ ...NAMES, [node]: texts.cluster.you }).map(([id, own]) => `${id} ${own}`)
      expect(lanes.map(title => title.replaceAll(/\s/g, ' '))).toEqual(expected)
      const rows = await page.locator('.lanes li').allTextContents()
      const counts = rows.map(row => row.split(texts.cluster.mistake).length - 1)
      const ownCount = counts[rows.findIndex(row => row.startsWith(`Node ${node}`))]!
      expect(rows.filter(row => row.includes('Mistakes:') && !row.startsWith(`Node ${node}`))).toEqual([])
      expect(await page.locator('main').textContent()).not.toMatch(/Score|\d+ right/)
      const complaints = factsOf(messy.instructor, 0).filter(
        fact => fact.kind === 'complaint-received' && fact.node === node,
      )
      expect(await page.locator('.debrief-complaints q').count()).toBe(complaints.length)

      await page.locator(RESULT_BUTTON).click()
      await page.locator('.debrief-band').waitFor()
      expect(await page.locator('.score-summary').count()).toBe(1)
      expect(await page.locator('.answer-tile:is([data-mark=wrong], [data-mark=harmful])').count()).toBe(ownCount)
      complaintCount += complaints.length
      mistakeCounts.push(ownCount)
    }
    expect(complaintCount).toBeGreaterThan(0)
    expect(mistakeCounts.filter(count => count > 0).length).toBeGreaterThan(2)
  })

  test('says who needed the student, accessibly and on every screen', async () => {
    const page = await openEnding('A')
    expect(await page.locator('.debrief-contributions li').first().innerText()).toMatch(
      /(Student\s\d|Idle) \([B-E]\) needed .* quorum/,
    )
    expect(await page.locator('.debrief-cluster header b').innerText()).toMatch(/^At \d:\d\d: .* (value|write|order)/)
    expect(await page.locator('main .button').allInnerTexts()).toEqual([texts.result.title])
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await expectLayoutFits(page, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
  })

  test('does not come again after a reload, until the student goes back', async () => {
    const page = await openEnding('A')
    await page.locator(RESULT_BUTTON).click()
    await page.reload()
    expect(await page.locator('.debrief-screen').getAttribute('data-step')).toBe('review')
    await page.getByRole('button', { name: texts.back, exact: true }).click()
    await page.locator('.debrief-cluster').waitFor()
  })

  test('draws the lost message behind a mistake, but only after the second try', async () => {
    const { incidents = [] } = messy.instructor.all('clusterResult').findLast(message => message.incidents)!
    const { node } = incidents.find(({ fault }) => fault?.effect === 'lost' || fault?.effect === 'delayed')!
    const page = await openEnding(node!)
    const diagram = page.locator('.debrief-figure .seq-drawing')
    await openReview(page)
    await page.locator('.debrief-offer').waitFor()
    expect(await diagram.count()).toBe(0)
    await waitForDebrief(page)
    await diagram.waitFor()
    expect(await page.locator('.sequence-figure ol').textContent()).toMatch(/lost|delayed/)
    expect(await diagram.locator('.seq-label.seq-mistake').count()).toBe(1)
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await expectLayoutFits(page, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    await page.getByRole('radio', { name: texts.views.picture }).click()
    await page.locator('.debrief-figure .moment-board').waitFor()
  })
})
