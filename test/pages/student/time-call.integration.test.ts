import { describe, expect, test } from 'vitest'
import { TIME_CALL_MS_MAX, TIME_CALL_MS_MIN } from '#client/screens/debrief/round-then-debrief.tsx'
import { missions } from '#shared/missions/index.ts'
import { texts } from '#text/play'
import { texts as soloText } from '#text/solo'
import { texts as debriefText } from '#text/student-debrief'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import type { Tab } from '../harness/tab.ts'
import { chooseMenuItem, resumeSoloRound } from './steps.ts'
import { setUpStories } from './story.ts'

const { site, briefStory } = setUpStories()
const ROUND_MS = 120_000

const countdownOf = (tab: Tab): string => tab.texts('.round-timer .is-ending').join()
const warningOf = (tab: Tab): string => tab.texts('.play-bar-centre [role="status"]').join()

async function startRound() {
  const story = await briefStory({ missionId: 'quorum-store', names: ['Ada'], minutes: ROUND_MS / 60_000 })
  await story.start()
  return story
}

/** Ends a round early, while a card is showing. The page's clock stands still. */
async function endRound(answerRecording?: () => Promise<Response | undefined>) {
  const story = await startRound()
  const { a } = story
  a.profile.intercept = ({ url }) => (url.includes('/api/recordings/') ? answerRecording?.() : undefined)
  await story.runToOption(a, 'wait')
  await story.command({ kind: 'end' })
  await site.clock.advance(1_000)
  await a.find('.time-call [role="alert"]', texts.end.time)
  return story
}

describe('the last ten seconds of a round', () => {
  test('are counted down and announced once, wait during a pause, and go with an extension', async () => {
    const { a, advance, command, runUntil } = await startRound()
    await advance(ROUND_MS - 12_000)
    expect([countdownOf(a), warningOf(a)]).toEqual(['', ''])
    await runUntil('the countdown', () => countdownOf(a) !== '', 250)
    const warning = warningOf(a)
    expect(warning).toBe(texts.end.warning({ ms: 10_000 }))
    await advance(3_000)
    await command({ kind: 'pause' })
    await a.find('.round-timer', texts.paused)
    const countdown = countdownOf(a)
    expect(countdown).toMatch(/^ends in [678]\ss$/)
    await advance(3_000)
    expect([countdownOf(a), warningOf(a)]).toEqual([countdown, warning])
    await command({ kind: 'extend' })
    await a.waitForNone('.is-ending')
    expect(warningOf(a)).toBe('')
  })
})

describe('the end of a round in a class', () => {
  test('leaves the board without controls for two seconds, and then shows the result without a loading screen', async () => {
    const { a } = await endRound()
    const board = await a.find('.live-board')
    let wasLoadingShown = false
    new a.window.MutationObserver(() => (wasLoadingShown ||= a.text().includes(debriefText.waiting))).observe(a.body, {
      childList: true,
      subtree: true,
    })
    await a.press('10?{Enter} ')
    await a.advance(TIME_CALL_MS_MIN - 1, 10)
    expect(board.isConnected).toBe(true)
    expect(a.all('button, [role="slider"], .drawer, .debrief')).toEqual([])
    await a.advance(1)
    a.isClockHeld = false
    await a.find('.debrief-screen')
    expect(a.all('.play-screen')).toEqual([])
    expect(wasLoadingShown).toBe(false)
  })

  test('keeps the board while the result is late, but not for ever', async () => {
    const { a } = await endRound(() => new Promise(() => {}))
    await a.advance(2 * TIME_CALL_MS_MIN)
    expect(a.all('.time-call')).toHaveLength(1)
    await a.advance(TIME_CALL_MS_MAX, 1_000)
    await a.find('.debrief-waiting')
  })

  test('gives way to a debrief that has failed', async () => {
    const { a } = await endRound(async () => new Response('', { status: 404 }))
    await a.advance(TIME_CALL_MS_MIN)
    await a.find('.debrief-failed', debriefText.unavailable)
  })

  test('gives way to a vote at once, and does not return after it', async () => {
    const { a, command } = await endRound()
    await command({ kind: 'ask', text: 'Who is stale?', options: ['Ada', 'Ben'] })
    await a.find('.question-page', 'Who is stale?')
    expect(a.all('.play-screen')).toEqual([])
    await command({ kind: 'dismiss' })
    await a.waitForNone('.question-page')
    expect(a.all('.play-screen')).toEqual([])
  })

  test('is not called again after a reload', async () => {
    const { a } = await endRound()
    a.isClockHeld = false
    await a.reload()
    const first = await a.find('.time-call, .debrief')
    expect(first.className).toContain('debrief')
  })
})

describe('the end of a solo round', () => {
  async function resumeAt(untilMs: number): Promise<Tab> {
    const { recording } = playSoloRound(missions['heartbeat']!, { seed: 1, durationMs: ROUND_MS })
    const tab = await resumeSoloRound(site.newProfile(), recording, untilMs)
    await tab.find('.round-timer')
    tab.isClockHeld = true
    return tab
  }

  test('calls time without an invitation to talk', async () => {
    const tab = await resumeAt(ROUND_MS - 1_000)
    expect(countdownOf(tab)).toBe(texts.end.countdown({ ms: 1_000 }))
    await tab.click('button', texts.resume, '.play-bar')
    await tab.advance(TIME_CALL_MS_MIN)
    expect(tab.texts('.time-call')).toEqual([texts.end.timeAlone])
    await tab.advance(TIME_CALL_MS_MIN)
    await tab.find('.debrief-screen')
  })

  test('does not keep a student waiting who ended it', async () => {
    const tab = await resumeAt(10_000)
    await chooseMenuItem(tab, soloText.end)
    await tab.advance(TIME_CALL_MS_MIN / 4, 10)
    await tab.find('.debrief-screen')
  })
})
