import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatMoves } from '#shared/describe/results.ts'
import { aggregateMetrics } from '#shared/report/class-metrics.ts'
import { buildReport } from '#shared/report/index.ts'
import { formatMetricValue } from '#shared/report/metric-rows.ts'
import type { Report } from '#shared/report/report.ts'
import { missions } from '#shared/missions/index.ts'
import type { RecordingViewer } from '#shared/wire/recording-info.ts'
import { texts as resultText } from '#text/results'
import { readCsv } from '../../shared/export/csv-reader.ts'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { mockRecordingsApi, encodeClassRecordings, NAMES } from './report-class.ts'
import { startRoundWithStudents } from '../student/seated.ts'
import { sampleCases } from '../../sample-sizes.ts'
import { openDetails, waitForDebrief } from '../student/steps.ts'
import { hideAdvanced, showClassActions, showClassHome, showDrawerSection } from '../instructor/steps.ts'
import { endRound, showSection } from '../instructor/round-steps.ts'
import { parseRecording, replay } from '../../recordings.ts'
import { explore } from './steps.ts'

const texts = encodeClassRecordings()
function reportOn(id: string): Report {
  const read = parseRecording(texts[id] ?? '')
  if (!read.ok) throw new Error(read.error)
  return buildReport(replay(read.recording), missions['election']!)
}
const heron = reportOn('heron')
const ada = NAMES['heron'] ?? ''

describe.skipIf(isMissing('chromium'))('the report page', () => {
  const app = setUpApp('report')
  async function openReport(viewer: RecordingViewer | null, recordings = texts, reusedPage?: Page): Promise<Page> {
    const page = reusedPage ?? (await app.laptop())
    await mockRecordingsApi(page, recordings, viewer)
    await page.goto(`${app.served.url}/report/heron`)
    await page.getByRole('heading', { name: 'Heron, round 2' }).waitFor()
    return page
  }
  const download = async (page: Page, button: string): Promise<string> => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: button }).press('Enter'),
    ])
    return readFileSync(await file.path(), 'utf8')
  }
  const downloadSeatsCsv = async (page: Page): Promise<string> => {
    await page.getByRole('button', { name: 'CSV' }).press('Enter')
    const text = await download(page, 'Nodes and who played them')
    await page.keyboard.press('Escape')
    return text
  }
  const countPrintedPages = async (page: Page): Promise<number> =>
    (await page.pdf({ preferCSSPageSize: true })).toString('latin1').split(/\/Type\s*\/Page\b(?!s)/).length - 1
  const names = (page: Page): Promise<string[]> => page.locator('.report-name').allInnerTexts()

  test("shows the instructor metrics, violations, names and each node's report, accessibly", async () => {
    const page = await openReport('instructor')
    const line = (label: string): Promise<string> =>
      page.locator('.report-lines > div', { hasText: label }).locator('dd').innerText()
    expect(await line('Requests made')).toBe(String(heron.metrics.clients?.asked))
    expect(await page.locator('.report-stars svg').getAttribute('aria-label')).toBe(resultText.stars(heron.result!))
    expect(await page.locator('.report-glance').innerText()).toContain(
      resultText.availability(heron.result!.availability),
    )
    expect(await page.locator('.report-cause .chain li').allInnerTexts()).toEqual(
      heron.causes.flatMap(({ chain }) => chain.map(({ sentence }) => expect.stringContaining(sentence))),
    )
    expect(await line('99th percentile')).toBe(
      formatMetricValue({ value: heron.metrics.clients?.latencyMs['99'] ?? null, unit: 'ms' }),
    )
    expect(await page.locator('.report-table tr', { hasText: 'Without a leader' }).innerText()).toContain('met')
    expect(await page.locator('.report-strip i').count()).toBe(heron.metrics.clients?.answered)
    expect(await page.getByRole('img', { name: 'How soon the answers came.' }).getAttribute('aria-label')).toContain(
      `p50: ${formatMetricValue({ value: heron.metrics.clients?.latencyMs['50'] ?? null, unit: 'ms' })}`,
    )
    const [violation] = heron.violations
    const link = page.getByRole('link', { name: `Watch it: ${violation?.invariantName}` })
    expect(await link.getAttribute('href')).toBe(`/replay/heron#violation=${violation?.fact}`)
    await page.getByText('from this cause').click()
    expect(await page.locator('.violation p').innerText()).toBe(violation?.sentence)
    expect(await names(page)).toEqual([ada, '', '', '', ''])
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Report on A' }).press('Enter')
    await page.getByRole('heading', { level: 1, name: ada }).waitFor()
    expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('MAIN')
    const quality = heron.seats[0]!.quality!
    expect(await page.locator('.decisions > p').innerText()).toContain(formatMoves(quality.moves))
    expect(await page.locator('.decisions li').allInnerTexts()).toHaveLength(quality.mistakes.length)
    expect(await page.locator('.report-seat .violation').count()).toBe(1)
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('radio', { name: 'A', exact: true }).focus()
    await page.keyboard.press('ArrowRight')
    await page.getByRole('heading', { level: 1, name: 'B of Heron' }).waitFor()
    expect(await page.locator('.decisions').innerText()).toContain('no student played here')
  })

  test('exports CSV with names escaped as text, and the report as JSON', async () => {
    const page = await openReport('instructor')
    const rows = readCsv(await downloadSeatsCsv(page))
    expect(rows.find(row => row[0] === 'Heron' && row[1] === 'A')?.[2]).toBe(`'${ada}`)
    expect(JSON.parse(await download(page, 'JSON'))).toEqual(
      JSON.parse(
        JSON.stringify({
          ...heron,
          seats: heron.seats.map(seat => ({ name: seat.node === 'A' ? ada : null, ...seat })),
        }),
      ),
    )
  })

  test('shows a student only their own seat, and other viewers no names or class view', async () => {
    const student = await openReport('student')
    expect(await names(student)).toEqual([ada])
    expect(await student.locator('.report-seats tbody tr').allInnerTexts()).toEqual([expect.stringContaining('you')])
    expect(await student.locator('.is-own').getByRole('button', { name: 'My report' }).count()).toBe(1)
    expect(await student.getByRole('radiogroup', { name: 'What is shown' }).getByRole('radio').allInnerTexts()).toEqual(
      ['The cluster', 'A'],
    )
    await student.getByText('Students see only their own moves.').waitFor()
    expect(await student.locator('.report-glance').innerText()).toContain('moves right')
    expect((JSON.parse(await download(student, 'JSON')) as Report).seats.map(({ node }) => node)).toEqual(['A'])
    expect(await findAxeViolations(student)).toEqual([])
    expect(await student.getByRole('radio', { name: 'Whole class' }).count()).toBe(0)
    for (const viewer of ['anyone', null] as const) {
      const page = await openReport(viewer, texts, student)
      expect([
        await names(page),
        await page.locator('.is-own').count(),
        await page.getByRole('radio', { name: 'Whole class' }).count(),
      ]).toEqual([[], 0, 0])
      expect(await page.content()).not.toContain('HYPERLINK')
      expect(await downloadSeatsCsv(page)).not.toContain('HYPERLINK')
    }
  })

  test('shows the whole class with combined percentiles, and names clusters that fail to load', async () => {
    const page = await openReport('instructor')
    const together = aggregateMetrics(['heron', 'osprey', 'plover'].map(reportOn))
    await page.getByRole('radio', { name: 'The cluster' }).focus()
    await page.keyboard.press('ArrowRight')
    await expect
      .poll(() => page.locator('.report-class tbody th').allInnerTexts())
      .toEqual(['Heron', 'Osprey', 'Plover'])
    const cells = await page.locator('.report-class tfoot td').allInnerTexts()
    expect(cells.slice(2, 6)).toEqual(
      (['50', '95', '99', '99.9'] as const).map(percent =>
        formatMetricValue({ value: together.clients?.latencyMs[percent] ?? null, unit: 'ms' }),
      ),
    )
    expect(await names(page)).toEqual(Object.values(NAMES))
    expect(await findAxeViolations(page)).toEqual([])
    const { osprey: _lost, ...rest } = texts
    const part = await openReport('instructor', rest, page)
    await part.getByRole('radio', { name: 'Whole class' }).click()
    await part.getByText('Osprey is missing here.').waitFor()
    await expect.poll(() => part.locator('.report-class tbody th').allInnerTexts()).toEqual(['Heron', 'Plover'])
  })

  test('prints on white without toolbars, optionally with one page per student', async () => {
    const page = await openReport('instructor')
    const plain = await countPrintedPages(page)
    expect(plain).toBe(2)
    await page.getByLabel('One page for each student').press('Space')
    expect(await countPrintedPages(page)).toBe(plain + 1)
    await page.getByRole('radio', { name: 'Whole class' }).click()
    await expect.poll(() => page.locator('.report-each-pages > .report-paper').count()).toBe(3)
    await page.locator('.report > main .notice').waitFor({ state: 'detached' })
    const each = await countPrintedPages(page)
    await page.getByLabel('One page for each student').press('Space')
    const alone = await countPrintedPages(page)
    expect([alone <= 2, each]).toEqual([true, alone + 3])
    await page.getByLabel('One page for each student').press('Space')
    await page.emulateMedia({ media: 'print' })
    expect(
      await page.locator('.topbar, .report-ways').evaluateAll(all => all.map(element => element.checkVisibility())),
    ).toEqual([false, false])
    expect(await page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toMatch(
      /^rgba?\(0, 0, 0, 0\)$|255, 255, 255/,
    )
    expect(
      await page
        .locator('.report-each-pages > .report-paper')
        .evaluateAll(all => all.map(element => getComputedStyle(element).breakBefore)),
    ).toEqual(['page', 'page', 'page'])
    // At paper width, nothing overflows.
    await page.setViewportSize({ width: 688, height: 1_000 })
    expect(
      await page.evaluate(() =>
        [...document.querySelectorAll('.report *')]
          .filter(element => element.checkVisibility() && element.getBoundingClientRect().right > innerWidth + 1)
          .map(element => element.className),
      ),
    ).toEqual([])
  })

  test('reports on a local file and rejects one that is not a recording', async () => {
    const page = await app.visit('/report')
    const file = join(app.folder, 'osprey.jsonl')
    const none = join(app.folder, 'none.jsonl')
    writeFileSync(file, texts['osprey'] ?? '')
    writeFileSync(none, 'no recording')
    await page.locator('input[type=file]').setInputFiles(none)
    await page.getByRole('alert').getByText('cannot be replayed').waitFor()
    await page.locator('input[type=file]').setInputFiles(file)
    await page.getByRole('heading', { name: 'Osprey, round 2' }).waitFor()
    expect(await page.getByRole('link').count()).toBe(0)
    const gone = await app.visit('/report/none')
    await gone.getByText('no recording under this address').waitFor()
  })

  test('is linked from both debriefs, the lobby and a closed class, and bookmarks reach the replay', async () => {
    const {
      opened: { code, secret },
      pages: [student],
    } = await startRoundWithStudents(app, ['Ada'], { missionId: 'election', level: 'L2', clusterSize: 5, minutes: 5 })
    const instructor = await app.visit(`/instructor#${code}.${secret}`)
    const sizes = sampleCases([{ width: 1024, height: 600 }, LAPTOP_VIEWPORT, SHORT_VIEWPORT], 1)
    await instructor.locator('.stage canvas').waitFor()
    const fits = async (page: Page): Promise<void> => {
      await expectLayoutFits(page, sizes, false)
      await page.setViewportSize(LAPTOP_VIEWPORT)
      expect(await findAxeViolations(page)).toEqual([])
    }
    const end = async (): Promise<void> => {
      await endRound(instructor)
    }
    await showSection(instructor, 'faults')
    await instructor.keyboard.press('k')
    await instructor.getByRole('img', { name: /^Marked at / }).waitFor()
    await instructor.getByRole('button', { name: 'Mark this moment' }).click()
    await expect.poll(() => instructor.getByRole('img', { name: /^Marked at / }).count()).toBe(2)
    await fits(instructor)
    await end()
    await openDetails(student)
    const link = student.getByRole('link', { name: 'Your report' })
    const [reportPath = '', seat] = ((await link.getAttribute('href')) ?? '').split('#')
    const replayPath = reportPath.replace('/report/', '/replay/')
    expect(seat).toBe('own')
    await showDrawerSection(instructor, 'Results')
    expect(
      await instructor
        .locator('.debrief-metrics')
        .getByRole('link', { name: 'Report on' })
        .first()
        .getAttribute('href'),
    ).toBe(reportPath)
    const other = await app.visit(reportPath)
    await expect
      .poll(() => other.locator('.report-seats tbody td:nth-child(2)').allInnerTexts())
      .toEqual(['student', 'bot', 'bot', 'bot', 'bot'])
    await other.goto(app.served.url + replayPath)
    await explore(other)
    await expect.poll(() => other.getByRole('img', { name: /^Bookmark at / }).count()).toBe(2)
    await other.goto('about:blank')

    // Go from the briefing back to the lobby, where the debrief's links are gone.
    await showDrawerSection(instructor, 'Next round')
    await instructor.getByRole('button', { name: 'Start the briefing' }).click()
    await instructor.getByRole('button', { name: 'Back', exact: true }).click()
    await instructor.locator('.instructor-lobby').waitFor()
    await hideAdvanced(instructor)
    const report = (page: Page) => page.getByRole('link', { name: 'Report on Heron, round 1' })
    expect(await report(student).getAttribute('href')).toBe(reportPath)
    await fits(student)
    const listClusters = async (): Promise<void> => {
      await instructor.locator('.past-lessons').waitFor()
      for (const button of await instructor.locator('.past-round button').all()) await button.press('Enter')
    }
    await showClassHome(instructor)
    await listClusters()
    expect(await instructor.getByRole('link', { name: 'Replay of Heron, round 1' }).getAttribute('href')).toBe(
      replayPath,
    )
    await fits(instructor)
    await instructor.getByRole('button', { name: 'Back to the class' }).click()
    await fits(instructor)

    await instructor.getByRole('button', { name: 'Start the briefing' }).click()
    await instructor.getByRole('button', { name: 'Start the round' }).click()
    await instructor.locator('.stage canvas').waitFor()
    await end()
    await waitForDebrief(student)
    await fits(student)
    await openDetails(student)
    expect(await report(student).getAttribute('href')).toBe(reportPath)
    await fits(student)
    await showClassActions(instructor)
    await instructor.getByRole('button', { name: 'Close the class' }).click()
    await instructor.getByRole('button', { name: 'Yes, close for everybody' }).click()
    for (const page of [instructor, student]) {
      await page.getByRole('heading', { name: /^The class is over/ }).waitFor()
      if (page === instructor) await listClusters()
      expect(await report(page).getAttribute('href')).toBe(reportPath)
      expect(await page.getByRole('link', { name: /^Replay of Heron/ }).count()).toBe(2)
      await fits(page)
      // The links survive a reload.
      await page.reload()
      if (page === instructor) await listClusters()
      expect(await report(page).getAttribute('href')).toBe(reportPath)
    }
    await student.goto(`${app.served.url}/?code=${code}`)
    await student.getByRole('link', { name: 'Your rounds' }).click()
    await report(student).click()
    await expect.poll(() => student.context().pages().length).toBe(2)
    const own = student.context().pages()[1]!
    await own.getByRole('heading', { name: 'Heron, round 1' }).waitFor()
    expect(await own.locator('.report-seats tbody tr').count()).toBe(1)
  })
})
