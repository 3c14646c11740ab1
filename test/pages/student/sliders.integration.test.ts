import { describe, expect, test } from 'vitest'
import { fireEvent } from '@testing-library/dom'
import { texts as playText } from '#text/play'
import type { Tab } from '../harness/tab.ts'
import { BOARD_SUMMARY, waitForBoard } from './steps.ts'
import { setUpStories } from './story.ts'
import type { Story } from './story.ts'

const { briefStory } = setUpStories()

async function startAtL3(missionId: string, seed = 1): Promise<Story> {
  const story = await briefStory({ missionId, level: 'L3', clusterSize: 5, minutes: 10, seed })
  await story.start()
  return story
}

const sliderOf = (tab: Tab, label: string) => tab.all('.open-slider', label)[0]!.querySelector('input')!
const move = (slider: Element, value: number | string) => fireEvent.input(slider, { target: { value } })
const metricOf = (tab: Tab, title: string) =>
  tab.all('.policy-metrics tr', title)[0]?.querySelector('.metric-now')?.textContent

describe('the sliders of help level L3', () => {
  test('send a value, and show the earlier metrics beside the current ones', async () => {
    const { a, runUntil, runToElement, moves } = await startAtL3('heartbeat')
    expect(sliderOf(a, 'Send interval').getAttribute('aria-valuetext')).toMatch(/^6\ss$/)
    await runUntil('a metric', () => metricOf(a, 'Correct beliefs'))
    move(sliderOf(a, 'Send interval'), 4_000)
    await runToElement(a, '.policy-metrics tr', /Correct beliefs.*was \d+%/)
    expect(await runUntil('the move', () => moves()[0])).toMatchObject({
      node: 'A',
      action: { kind: 'set-interval', intervalMs: 4_000 },
    })
  })

  test('include one for the chosen peer', async () => {
    const { a } = await startAtL3('heartbeat')
    await a.click('radio', 'C')
    await a.find('.open-slider', playText.forPeer({ peer: 'C' }))
    expect(a.all('.open-slider')).toHaveLength(3)
  })

  test('hold a value until the student returns it to its rule', async () => {
    const { a, b, runUntil, runToElement } = await startAtL3('heartbeat')
    const label = 'All timeouts'
    const timeout = sliderOf(a, label)
    const mistakes = () => metricOf(a, 'Avoidable suspicions a minute')
    const before = await runUntil('a metric', mistakes)
    // Bo's heartbeat interval then exceeds Ada's timeout, so she keeps suspecting him.
    move(timeout, timeout.min)
    move(sliderOf(b, 'Send interval'), 12_000)
    await runUntil('false suspicions', () => mistakes() !== before)
    await waitForBoard(a, `timeout ${timeout.getAttribute('aria-valuetext')}`)
    expect(timeout.value).toBe(timeout.min)
    await a.click('button', playText.handBackLong({ label }))
    await runUntil('another timeout', () => timeout.value !== timeout.min)
    await runToElement(a, '.open-slider', new RegExp(`${label}.*${playText.byRule}`))
  })

  test('are disabled while the page is offline', async () => {
    const { a } = await startAtL3('heartbeat')
    const interval = sliderOf(a, 'Send interval')
    a.isClockHeld = false
    a.profile.setOffline(true)
    await a.find('.open-slider.is-refused [aria-disabled="true"]')
    move(interval, 7_000)
    await a.find('.toast', playText.goneShort)
    await expect.poll(() => interval.value).toBe('6000')
    a.profile.setOffline(false)
    await a.waitForNone('.open-slider.is-refused')
  })

  test('change the write quorum of the whole cluster', async () => {
    const { a, b, runUntil, runToElement } = await startAtL3('quorum-store')
    expect([a.all('.decision-option').length, a.all('.open-slider').length]).toEqual([0, 2])
    const before = await runUntil('a write', () => metricOf(b, 'Write latency')?.match(/.*\ss$/)?.[0])
    await a.press('2')
    const writes = await a.find<HTMLInputElement>('input:focus')
    expect([writes.value, writes.max]).toEqual(['3', '5'])
    move(writes, 5)
    await runToElement(a, BOARD_SUMMARY, 'W = 5')
    await runUntil("Bo's slider", () => sliderOf(b, 'W, write quorum').value === '5')
    await runUntil('another latency', () => metricOf(b, 'Write latency') !== before)
    const row = await a.find('.policy-metrics tr', /Write latency.*was \d/)
    expect(row.querySelector('[role="img"]')?.getAttribute('aria-label')).toMatch(/^(met|missed)$/)
  })

  test("reset the cluster's latency histogram for every student", async () => {
    const { a, b, runUntil, runToElement, facts, end } = await startAtL3('latency-budget', 193)
    await runUntil('enough pages for a p99', () => facts('replied').length >= 40)
    expect(b.all(BOARD_SUMMARY, '→')).toEqual([])
    move(sliderOf(a, ''), 39_000)
    // The earlier p99 stays, beside one that is not known yet.
    for (const tab of [a, b]) await runToElement(tab, BOARD_SUMMARY, '→ ?')
    expect(sliderOf(b, '').value).toBe('39000')
    await end()
  })
})
