import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { createSpaceTimeChart, NO_FILTER } from '#client/model/diagram/chart.ts'
import { searchFacts, buildSearchIndex } from '#client/model/diagram/search.ts'
import { defaultRange, pageToPosition, fullRange, clampRange, zoomRange } from '#client/model/diagram/axis-range.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { setUpApp } from '../browser.ts'
import { replay } from '../../recordings.ts'

const round = runToCompletion(
  buildReplayRound(
    replay(
      recordHeadlessRound(missions['quorum-store']!, {
        seed: 1,
        nodes: 5,
        durationMs: 300_000,
        rules: 'no-overlap',
        chaos: 'default',
      }),
    ),
  ),
)
const chart = createSpaceTimeChart(round, 'true')
const logical = createSpaceTimeChart(round, 'logical')
/** The page opens at the effect of the earliest cause, and the B key jumps to it. */
const firstViolation = round.violations[round.causes[0]!.effect]!

describe.skipIf(isMissing('chromium'))('the space-time diagram', () => {
  const app = setUpApp('diagram')
  async function openReplay(recording = round.replayed.recording): Promise<Page> {
    const path = join(app.folder, 'round.jsonl')
    const page = await app.visit('/replay')
    writeFileSync(path, encodeRecording(recording))
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.locator('.diagram-plot').waitFor()
    await expect.poll(() => diagramAttribute(page, 'messages')).not.toBeNull()
    return page
  }
  const diagramAttribute = (page: Page, name: string): Promise<string | null> =>
    page.locator('.diagram-lower').getAttribute(`data-${name}`)
  const visibleRange = async (page: Page): Promise<string> =>
    `${await diagramAttribute(page, 'from')} ${await diagramAttribute(page, 'to')}`
  const formatRange = ({ from, to }: { from: number; to: number }): string => `${Math.round(from)} ${Math.round(to)}`
  const fact = (page: Page): Promise<string | null> => page.locator('.scrub-fact').textContent()

  test('zooms, pans and resets by keyboard, and draws the messages in the visible range', async () => {
    const page = await openReplay()
    const view = defaultRange(chart.axis, firstViolation, firstViolation.atMs)
    await page.keyboard.press('b')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(view))
    expect(Number(await diagramAttribute(page, 'messages'))).toBe(chart.lines(view, NO_FILTER, Infinity)?.length)
    await page.locator('.diagram-plot').focus()
    await page.keyboard.press('+')
    const near = zoomRange(chart.axis, view, 1 / 1.5, firstViolation.atMs)
    await expect.poll(() => visibleRange(page)).toBe(formatRange(near))
    await expect
      .poll(async () => Number(await diagramAttribute(page, 'messages')))
      .toBe(chart.lines(near, NO_FILTER, Infinity)?.length)
    const before = await fact(page)
    await page.keyboard.press('Shift+ArrowLeft')
    await expect
      .poll(() => visibleRange(page))
      .toBe(
        formatRange(
          clampRange(chart.axis, {
            from: near.from - (near.to - near.from) / 4,
            to: near.to - (near.to - near.from) / 4,
          }),
        ),
      )
    expect(await fact(page)).toBe(before)
    await page.keyboard.press('9')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(fullRange(chart.axis)))
    await page.keyboard.press('0')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(view))
    // An unmodified arrow key still steps, and the view follows the cursor.
    await page.keyboard.press('ArrowLeft')
    await expect.poll(() => fact(page)).toBe(`fact ${firstViolation.n - 1}`)
    await page.keyboard.press('Home')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(pageToPosition(chart.axis, view, 0)))
  })

  test('switches to logical time and highlights the causal past and future of the current fact', async () => {
    const page = await openReplay()
    await page.keyboard.press('b')
    await page.locator('.diagram-plot').focus()
    await page.keyboard.press('t')
    await expect.poll(() => diagramAttribute(page, 'axis')).toBe('logical')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(defaultRange(logical.axis, firstViolation, 0)))
    await page.keyboard.press('t')
    await expect.poll(() => diagramAttribute(page, 'axis')).toBe('true')
    expect(await diagramAttribute(page, 'cones')).toBe('')
    await page.keyboard.press('l')
    await page.getByText(`Highlighted: the causal past and future of fact ${firstViolation.n}`).waitFor()
    const messages = Number(await diagramAttribute(page, 'messages'))
    const lit = Number(await diagramAttribute(page, 'cones'))
    expect(lit).toBeLessThan(messages)
    await page.keyboard.press('ArrowLeft')
    await page.getByText(`Highlighted: the causal past and future of fact ${firstViolation.n - 1}`).waitFor()
    await expect.poll(async () => Number(await diagramAttribute(page, 'cones'))).toBeGreaterThan(0)
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('filters by node and message type, and searches, by keyboard', async () => {
    const page = await openReplay()
    const view = defaultRange(chart.axis, firstViolation, 0)
    await expect.poll(() => visibleRange(page)).toBe(formatRange(view))
    await page.locator('.diagram-plot').focus()
    // On a laptop, the filters of this mission are behind one button.
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Filter, search', expanded: true }).waitFor()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    const ofA = chart.lines(view, { nodes: new Set(['A']), kinds: new Set() }, Infinity)?.length
    await expect.poll(async () => Number(await diagramAttribute(page, 'messages'))).toBe(ofA)
    expect(ofA).toBeLessThan(chart.lines(view, NO_FILTER, Infinity)?.length ?? 0)
    await page.getByRole('button', { name: 'query', exact: true }).focus()
    await page.keyboard.press('Enter')
    await expect
      .poll(async () => Number(await diagramAttribute(page, 'messages')))
      .toBe(chart.lines(view, { nodes: new Set(['A']), kinds: new Set(['query']) }, Infinity)?.length)
    await page.keyboard.press('/')
    await page.keyboard.type('client 1 write')
    const matches = searchFacts(
      runToCompletion(buildSearchIndex(round.replayed.facts, round.mission)),
      'client 1 write',
    )
    expect(matches.length).toBeGreaterThan(2)
    await expect
      .poll(() => page.locator('.diagram-search output').getAttribute('data-matches'))
      .toBe(String(matches.length))
    await page.keyboard.press('Enter')
    await expect.poll(() => fact(page)).toBe(`fact ${matches[0]}`)
    await page.keyboard.press('Enter')
    await expect.poll(() => fact(page)).toBe(`fact ${matches[1]}`)
    await page.keyboard.press('Shift+Enter')
    await page.keyboard.press('Shift+Enter')
    await expect.poll(() => fact(page)).toBe(`fact ${matches.at(-1)}`)
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Filter, search', expanded: false }).waitFor()
    // Focus returns to the diagram, so its shortcuts work again.
    await page.keyboard.press('9')
    await expect.poll(() => visibleRange(page)).toBe(formatRange(fullRange(chart.axis)))
    await page.keyboard.press('/')
    expect(await page.locator('.diagram-search input').inputValue()).toBe('')
  })

  test('zooms at the pointer, pans by dragging, and shows and selects a fact with the mouse', async () => {
    const page = await openReplay()
    const view = defaultRange(chart.axis, firstViolation, 0)
    await expect.poll(() => visibleRange(page)).toBe(formatRange(view))
    const box = (await page.locator('.diagram-plot').boundingBox())!
    const left = 52
    const right = box.width - 14
    const x = (time: number): number => box.x + left + ((time - view.from) / (view.to - view.from)) * (right - left)
    const step = firstViolation.steps.at(-1)!.fact
    const seat = chart.nodes.indexOf(step.node!)
    await page.mouse.move(x(step.atMs), box.y + 62 + ((seat + 0.5) * (box.height - 92)) / chart.nodes.length)
    // Where several facts coincide, the tooltip shows the first.
    await expect.poll(() => page.locator('.diagram-tip').innerText()).toContain(formatClock(step.atMs))
    await page.mouse.down()
    await page.mouse.up()
    await expect.poll(() => page.locator('.scrub-clock time').innerText()).toBe(formatClock(step.atMs))
    await page.mouse.move(x(step.atMs), box.y + box.height / 2)
    await page.mouse.wheel(0, -300)
    await expect
      .poll(async () => Number(await diagramAttribute(page, 'to')) - Number(await diagramAttribute(page, 'from')))
      .toBeCloseTo((view.to - view.from) / Math.E, -1)
    const from = Number(await diagramAttribute(page, 'from'))
    const to = Number(await diagramAttribute(page, 'to'))
    expect((step.atMs - from) / (to - from)).toBeCloseTo((step.atMs - view.from) / (view.to - view.from), 2)
    const time = await page.locator('.scrub-clock time').innerText()
    await page.mouse.down()
    await page.mouse.move(x(step.atMs) - 200, box.y + box.height / 2, { steps: 4 })
    await page.mouse.up()
    await expect
      .poll(async () => Number(await diagramAttribute(page, 'from')) - from)
      .toBeCloseTo(((to - from) * 200) / (right - left), -1)
    expect(await page.locator('.scrub-clock time').innerText()).toBe(time)
  })

  test('fits at every size and collapses its toolbar on a small page', async () => {
    const page = await openReplay(
      recordHeadlessRound(missions['election']!, {
        seed: 7,
        nodes: 5,
        durationMs: 300_000,
        rules: 'good',
        chaos: 'default',
      }),
    )
    await page.getByRole('radio', { name: 'C', exact: true }).click()
    for (const [width, height] of [
      [1366, 768],
      [1366, 600],
      [1920, 1080],
      [1024, 600],
    ] as const) {
      await page.setViewportSize({ width, height })
      await expect.poll(() => findLayoutProblems(page, true), { message: `${width}x${height}` }).toEqual([])
      const covered = (): Promise<number> =>
        page.evaluate(() =>
          Math.round(
            (document.querySelector('.replay-views')?.getBoundingClientRect().left ?? 0) -
              (document.querySelector('.diagram-bar')?.getBoundingClientRect().right ?? 0),
          ),
        )
      await expect.poll(covered, { message: `the bar beside the switch at ${width}x${height}` }).toBeGreaterThan(0)
    }
    await page.getByRole('button', { name: 'Filter, search' }).click()
    await page.getByRole('searchbox', { name: 'Search' }).waitFor()
    expect(await findLayoutProblems(page, true)).toEqual([])
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('describes the visible range for screen readers', async () => {
    const page = await openReplay()
    const view = defaultRange(chart.axis, firstViolation, 0)
    const lines = chart.lines(view, NO_FILTER, Infinity) ?? []
    const count = new Set(lines.map(({ line }) => `${line.sent} ${line.again}`)).size
    await expect
      .poll(() => page.locator('.diagram > .sr-only').first().textContent())
      .toContain(`${formatClock(view.to)}. ${count} messages:`)
  })
})
