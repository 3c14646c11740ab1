import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { PAUSE_MS_MAX } from '#shared/sim/model/limits.ts'
import { texts as playText } from '#text/play'
import { texts as soloText } from '#text/solo'
import { texts as examText } from '#text/exam'
import { parseReplayFragment } from '#client/model/replay/address.ts'
import { texts as debriefText } from '#text/student-debrief'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { until } from '../../server/harness/classroom.ts'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import { answerCorrectly, playDecisionCards } from '../../shared/missions/card-students.ts'
import {
  chooseMenuItem,
  chooseOption,
  continueToClosing,
  resumeSoloRound,
  showOption,
  startSoloRound,
  waitForBoard,
  openReview,
  waitForDebrief,
} from './steps.ts'

const site = setUpSite()

const timeOf = (tab: Tab) => /\d+:\d+/.exec(tab.texts('.round-timer').join())?.[0]

describe('a self-paced round', () => {
  /** The first card is about a write with too few replies. */
  const start = () => startSoloRound(site, 'mission=quorum-store&seed=3')

  test('shows and speaks the round’s time and length while time is stopped', async () => {
    const tab = await start()
    await expect.poll(() => tab.advance(250).then(() => tab.text())).toContain(playText.pacing.stopped)
    expect(tab.texts('.round-timer').join()).toMatch(/^(0:0\d) \/ 3:00 \1 into a round of 3:00 $/)
  })

  test('performs a wrong move without a warning, and then names the mistake', async () => {
    const tab = await start()
    expect(await chooseOption(tab, 'store')).toEqual({ wasWarned: false })
    await tab.find('.decision-head', playText.pacing.unsafe({ label: 'Store as v1' }))
    await tab.advance(500)
    expect(tab.readings().join()).toContain('A read quorum must overlap')
  })

  test('stays at the moment of a mistake until the student goes on', async () => {
    const tab = await start()
    await chooseOption(tab, 'store')
    await tab.advance(3_000)
    expect(timeOf(tab)).toBe('0:04')
    await waitForBoard(tab, 'A holds 100')
    await chooseOption(tab, 'continue')
    await waitForBoard(tab, 'A holds 101')
  })

  test('answers a wrong Wait with the right button and the card’s rule, and does not blame the student’s speed', async () => {
    const tab = await start()
    while (tab.all('[data-option="continue"]').length === 0) {
      while (tab.all('[data-option="wait"]').length === 0) await tab.advance(500)
      await chooseOption(tab, 'wait')
    }
    expect(tab.texts('.decision-head h2').join('')).toMatch(/^Wrong: Wait\. Right: (Store|Return|Write back)/)
    expect(tab.texts('.decision-rule').join('')).toMatch(/3 replies/)
  })

  test('calls a decision mastered only after a right answer without its rule', async () => {
    const tab = await startSoloRound(site, 'mission=heartbeat&seed=3')
    const mastered = playText.pacing.mastered.replaceAll('**', '')
    const ruleOfEachCard: string[] = []
    while (!tab.text().includes(mastered)) {
      while (tab.all('.decision-option').length === 0) await tab.advance(500)
      ruleOfEachCard.push(tab.texts('.decision-rule').join(''))
      await chooseOption(tab, tab.all('.decision-option').at(-1)!.dataset['option']!)
    }
    expect(ruleOfEachCard[0]).not.toBe('')
    expect(ruleOfEachCard.at(-1)).toBe('')
  })
})

describe('a solo round with a running clock', () => {
  test('is paused by its button and while a drawer is open', async () => {
    const tab = await startSoloRound(site, 'mission=quorum-store&stage=guided&seed=1')
    const isRunning = async (): Promise<boolean> => {
      const before = timeOf(tab)
      await tab.advance(1_500)
      return timeOf(tab) !== before
    }
    await tab.click('button', playText.rules)
    await tab.find('.round-timer', playText.paused)
    expect(await isRunning()).toBe(false)
    await tab.press('{Escape}')
    expect(await isRunning()).toBe(true)
    // Closing a drawer does not end a pause that the student chose.
    for (const name of [playText.pause, playText.messages]) await tab.click('button', name)
    await tab.press('{Escape}')
    expect(await isRunning()).toBe(false)
    await tab.click('button', playText.resume, '.play-bar')
    expect(await isRunning()).toBe(true)
  })

  test('closes only the menu on Escape, and the drawer on the next', async () => {
    const tab = await startSoloRound(site, 'mission=quorum-store&stage=guided&seed=1')
    for (const name of [playText.rules, playText.menu]) await tab.click('button', name)
    await tab.press('{Escape}')
    expect(tab.texts('.play-bar [aria-expanded="true"]')).toEqual([playText.rules])
    await tab.press('{Escape}')
    expect(tab.all('.drawer')).toEqual([])
  })

  test('skips ahead to the next decision', async () => {
    const tab = await startSoloRound(site, 'mission=heartbeat&stage=guided&seed=4711')
    await tab.click('button', playText.pause)
    const before = timeOf(tab)
    await tab.press('s')
    await tab.find('[data-option="suspect"]')
    expect(timeOf(tab)).not.toBe(before)
    expect(tab.all('.skip-ahead')).toEqual([])
  })

  test('is restored, paused, after a reload', async () => {
    const tab = await startSoloRound(site, 'mission=heartbeat&stage=guided&seed=4711')
    await tab.press('s')
    await chooseOption(tab, 'suspect')
    await tab.advance(500)
    await tab.reload()
    await tab.waitForText(playText.pausedSolo)
    await waitForBoard(tab, 'You suspect')
  })

  test('does not advance while the laptop sleeps, and performs a pending action once', async () => {
    // The student leaves every read unanswered, so A has a card when the fault plan pauses it.
    let pausedAtMs = Infinity
    const recording = playDecisionCards(missions['lease']!, {
      seed: 2,
      stage: 'guided',
      isSolo: true,
      strategy: turn =>
        turn.situation.options.some(({ id }) => id === 'answer-from-cache') ? null : answerCorrectly(turn),
      onFact({ kind, node, atMs }) {
        if (kind === 'paused' && node === 'A') pausedAtMs = Math.min(pausedAtMs, atMs)
      },
    })
    const tab = await resumeSoloRound(site.newProfile(), recording, pausedAtMs + 3_000)
    tab.isClockHeld = true
    await tab.click('button', playText.resume, '.play-bar')
    await showOption(tab, 'answer-from-cache')
    await chooseOption(tab, 'answer-from-cache')
    tab.sleep(600_000)
    await tab.press('1')
    await tab.find('.asleep', 'You pressed')
    await tab.find('.asleep-time b', /^[12]?\d\ss$/)
    await tab.advance(PAUSE_MS_MAX, 3_000)
    // The page saves its recording when it unloads.
    await tab.reload()
    expect(tab.sessionStorage.getItem('netsplit-practice')?.match(/"kind":"answer-from-cache"/g)).toHaveLength(1)
  })
})

describe('the debrief', () => {
  async function openDebrief(missionId: string, mistakePercent: number): Promise<Tab> {
    const { recording } = playSoloRound(missions[missionId]!, { seed: 1, mistakePercent, durationMs: 120_000 })
    const tab = await resumeSoloRound(site.newProfile(), recording, 120_000)
    await openReview(tab)
    return tab
  }

  async function findReplay(tab: Tab): Promise<Tab> {
    const replay = await until('the replay', () => tab.profile.tabs.find(({ url }) => url.hash.includes('node=A')))
    await replay.find('.moment-options')
    return replay
  }

  test('opens the replay on the answer that is selected', async () => {
    const tab = await openDebrief('quorum-store', 30)
    const tile = await tab.find<HTMLInputElement>('.answer-tile input:not(:checked)')
    await tab.user.click(tile)
    await tab.click('button', debriefText.replay)
    expect(parseReplayFragment((await findReplay(tab)).url.hash).decision).toBe(tile.value)
  })

  test('tells a faultless student who began to lead while their node was cut off, as the replay lists', async () => {
    const recording = playDecisionCards(missions['replicated-log']!, { seed: 1, isSolo: true, stage: 'guided' })
    const tab = await resumeSoloRound(site.newProfile(), recording, recording.header.settings.durationMs)
    await openReview(tab)
    await tab.find('.debrief-notes', 'node B began to act as the leader')
    await tab.click('button', debriefText.replay)
    await (await findReplay(tab)).find('.replay-list', 'The node was cut off')
  })

  test.each([
    ['the three stars of a round that was ended with 0:46 left', 46_000, 3, { 'heartbeat:unguided': 3 }],
    ['nothing of a round that was ended too early for a star', 170_000, 0, {}],
  ])('stores %s', async (_title, leftMs, stars, rounds) => {
    const { recording } = playSoloRound(missions['heartbeat']!, { seed: 1, mistakePercent: 0, durationMs: 180_000 })
    const untilMs = 180_000 - leftMs
    const entries = recording.entries.filter(entry => entry.t === 'input' && entry.input.atMs <= untilMs)
    const tab = await resumeSoloRound(site.newProfile(), { ...recording, entries }, untilMs)
    await chooseMenuItem(tab, soloText.end)
    await openReview(tab)
    await tab.find(`.score-stars[data-stars="${stars}"]`)
    await continueToClosing(tab)
    expect(JSON.parse(tab.profile.localStorage.getItem('netsplit-progress') ?? '{"rounds":{}}').rounds).toEqual(rounds)
  })

  test('compares a second round with the first, also after a reload', async () => {
    const tab = await openDebrief('heartbeat', 4)
    await waitForDebrief(tab)
    const stars = (await tab.find('.score-stars')).getAttribute('aria-label')
    await continueToClosing(tab)
    await tab.click('button', soloText.sameRound)
    await tab.find('.round-timer')
    await tab.advance(1_000)
    await tab.reload()
    await chooseMenuItem(tab, soloText.end)
    await waitForDebrief(tab)
    await tab.waitForText(`Before: ${stars}.`)
  })

  test('offers a wrong answer’s card again without its answer, and ignores the keys of the round', async () => {
    const tab = await openDebrief('quorum-store', 10)
    await tab.find('.debrief-offer .decision-card[data-ready]')
    await tab.user.keyboard('120{Enter} ')
    expect(tab.all('.debrief-offer')).toHaveLength(1)
    expect(tab.all('.debrief-panel, .moment-options, .debrief-notes')).toEqual([])
  })

  test('judges a second try at once, keeps the score, and does not hide the answer after a reload', async () => {
    const tab = await openDebrief('quorum-store', 30)
    const { textContent: result } = await tab.find('.debrief-band', /Score \d+\s*\d+ right, [1-9]\d* wrong/)
    const { option } = (await tab.find('.decision-option')).dataset
    await chooseOption(tab, option!)
    await tab.find(`.moment-options [data-option="${option}"]`, 'Second try: ')
    expect(tab.texts('.debrief-band')).toEqual([result])
    await tab.reload()
    await tab.find('.debrief-panel[aria-pressed="true"][data-panel="truth"]')
  })

  test("explains the closing card's question after the first answer, which cannot be changed", async () => {
    const tab = await openDebrief('heartbeat', 4)
    await continueToClosing(tab)
    await tab.find('.debrief-closing', 'Heartbeat failure detector')
    expect(tab.texts('.exam-reason')).toEqual([''])
    const [asked] = tab.texts('.exam-question > p')
    const exam = missions['heartbeat']!.play.closing.exams.find(({ question }) => question === asked)!
    const [answer = '', wrongAnswer = ''] = exam.answers
    for (const text of [wrongAnswer, answer]) await tab.user.click(await tab.find('.exam-question button', text))
    await tab.find('.exam-reason', `${examText.wrong({ answer })} ${exam.reason}`)
  })
})
