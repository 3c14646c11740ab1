import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { savedSoloRound } from '../e2e/student/resume-solo.ts'
import { expectOk, startRound } from '../server/harness/classroom.ts'
import { playSoloRound } from '../shots/solo-rounds.ts'
import { setUpSite } from './harness/site.ts'
import type { Tab } from './harness/tab.ts'
import { openClass } from './instructor/steps.ts'

/**
 * Calls `tick` until the element at `selector` has shown `count` texts. Returns what the live regions held meanwhile.
 */
async function listen(tab: Tab, selector: string, count: number, tick: () => Promise<void>): Promise<string[]> {
  const seen = new Set<string | undefined>()
  const heard = new Set<string>()
  async function countTexts(): Promise<number> {
    await tick()
    for (const text of tab.texts('[role="status"], [role="alert"], [aria-live="polite"]')) heard.add(text)
    for (const text of tab.readings()) heard.add(text)
    return seen.add(tab.texts(selector)[0]).size
  }
  await expect.poll(countTexts, { interval: 1 }).toBe(count)
  return [...heard]
}

const recordRound = (id: string) => playSoloRound(missions[id]!, { seed: 7, durationMs: 180_000 }).recording

describe('a screen reader', () => {
  const site = setUpSite()

  /** Starts a solo round, whose time passes only in `advance`. */
  async function playSolo(id: string): Promise<Tab> {
    const { search, saved } = savedSoloRound(missions[id]!, recordRound(id), 1)
    const tab = site.newProfile().newTab()
    tab.sessionStorage.setItem('netsplit-practice', saved)
    await tab.goto(`/solo${search}`)
    const resume = await tab.find('.play-resume')
    tab.isClockHeld = true
    await tab.user.click(resume)
    return tab
  }

  test('hears about a silent peer once, and again when the timeout has passed', async () => {
    const tab = await playSolo('heartbeat')
    const skipAhead = async (): Promise<number> => {
      tab.all('.skip-ahead')[0]?.click()
      await tab.advance(500)
      return tab.all('[data-option^="suspect"]').length
    }
    await expect.poll(skipAhead, { interval: 1 }).toBeGreaterThan(0)
    const heard = await listen(tab, '.decision-head h2', 10, () => tab.advance(250))
    expect(heard.filter(text => text.includes('has been silent'))).toEqual([
      expect.stringMatching(/for 1\d s/),
      expect.stringMatching(/for 2\d s/),
    ])
  })

  test('hears about a cluster without a leader once', async () => {
    const { instructor, openView } = await openClass(site, 3)
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await startRound(instructor, 3, false, { level: 'L2' })
    await site.clock.advance(15_000)
    const view = await openView()
    await view.find('.round-headline h2', 'no leader')
    const heard = await listen(view, '.round-headline h2', 3, () =>
      site.clock.advance(100).then(() => view.advance(100)),
    )
    expect(heard.filter(text => text.includes('no leader'))).toHaveLength(1)
  })

  test('gets the value of a moved slider', async () => {
    const tab = await playSolo('election')
    const slider = await tab.findControl('slider', /timeout/)
    slider.focus()
    await tab.press('{Home}')
    expect(slider.getAttribute('aria-valuetext')).toMatch(/^10\ss$/)
  })

  test('gets the value that a button on the board shows', async () => {
    await (await playSolo('logical-clocks')).findControl('button', /retransmission interval.*every \d+ s$/i)
  })

  test("gets the time at a replay's cursor", async () => {
    const tab = await site.visit('/replay')
    const file = new File([encodeRecording(recordRound('heartbeat'))], 'round.jsonl')
    await tab.user.upload(await tab.find('input[type="file"]'), file)
    expect((await tab.find('.lanes-cursor')).getAttribute('aria-valuetext')).toMatch(/^\d\d:\d\d\.\d$/)
  })
})
