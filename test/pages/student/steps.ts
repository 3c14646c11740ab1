// What a student does on the briefing, the round's screen and the debrief.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { CONFIRM_MS_MIN, PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'
import { TIME_CALL_MS_MIN } from '#client/screens/debrief/round-then-debrief.tsx'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts as coachText } from '#text/coach'
import { texts as playText } from '#text/play'
import { texts as soloText } from '#text/solo'
import { texts as debriefText } from '#text/student-debrief'
import { savedSoloRound } from '../../e2e/student/resume-solo.ts'
import { optionSelector } from '../../e2e/student/steps.ts'
import type { Site } from '../harness/site.ts'
import type { Profile, Tab } from '../harness/tab.ts'

const ANIMATION_MS_MAX = 10_000
export const BOARD_SUMMARY = '.live-board .sr-only'

/** Waits until the board's text for screen readers contains `text`. */
export const waitForBoard = (tab: Tab, text: string | RegExp) => tab.find(BOARD_SUMMARY, text)

/** Returns the key of the situation on the decision card. */
export const cardKeyOf = (tab: Tab): string => tab.all('.decision-card')[0]?.dataset['card'] ?? ''

/**
 * Goes once through the queue, until a card whose key starts with `cardKey` has the option. Returns whether one has.
 */
export async function showOption(tab: Tab, id: string, cardKey = ''): Promise<boolean> {
  for (let left = Number(tab.texts('.queue-stack b')[0] ?? 0); ; left--) {
    if (cardKeyOf(tab).startsWith(cardKey) && tab.all(optionSelector(id)).length > 0) return true
    if (left === 0) return false
    tab.all('.queue-stack')[0]?.click()
    await nextTurn()
  }
}

/** Presses an option of the card, and confirms a warning. Returns whether there was one. `time` lets time pass. */
export async function chooseOption(tab: Tab, id: string, time: { advance(ms: number): Promise<void> } = tab) {
  const selector = optionSelector(id)
  // The coach offers its next step only after an animation.
  for (let ms = 0; ms < ANIMATION_MS_MAX && tab.all(selector).length === 0; ms += 500) await time.advance(500)
  await tab.find(selector)
  while (tab.all('.decision-card:not([data-ready])').length > 0) await time.advance(PRESS_GUARD_MS + 1)
  await tab.user.click(await tab.find(selector))
  if (tab.all(`.is-warned${selector}`).length === 0) return { wasWarned: false }
  await tab.find('.decision-rule.is-alert')
  await time.advance(CONFIRM_MS_MIN)
  await tab.user.click(await tab.find(selector))
  return { wasWarned: true }
}

/** In a class's first briefing of a mission and role, skips the coach and waits for the rules. */
export async function skipCoach(tab: Tab): Promise<void> {
  await tab.click('button', coachText.skip)
  await tab.find('.briefing-rules')
}

/** Starts the round that `query` names. Its time passes only in `advance`. */
export async function startSoloRound(site: Site, query: string): Promise<Tab> {
  const tab = await site.visit(`/solo?${query}`)
  await tab.click('button', soloText.briefing.go)
  tab.isClockHeld = true
  await tab.click('button', coachText.skip)
  await tab.find('.round-timer')
  return tab
}

/** Opens `/solo` with a recording restored and paused at `untilMs`, as after a reload. */
export async function resumeSoloRound(profile: Profile, recording: Recording, untilMs: number): Promise<Tab> {
  const tab = profile.newTab()
  const { search, saved } = savedSoloRound(missions[recording.header.missionId]!, recording, untilMs)
  tab.sessionStorage.setItem('netsplit-practice', saved)
  await tab.goto(`/solo${search}`)
  return tab
}

export async function chooseMenuItem(tab: Tab, name: string): Promise<void> {
  for (const button of [playText.menu, name]) await tab.click('button', button)
}

/** Waits for the round to end, and spares the test the real seconds for which time is called. */
export async function passTimeCall(tab: Tab): Promise<void> {
  await tab.waitForNone('.round-timer')
  if (tab.all('.time-call').length > 0) await tab.advance(TIME_CALL_MS_MIN, TIME_CALL_MS_MIN)
}

/** Waits for the debrief, and goes past the cluster's screen. */
export async function openReview(tab: Tab): Promise<void> {
  await passTimeCall(tab)
  await tab.find('.debrief-screen')
  if (tab.all('.debrief-cluster').length > 0) await tab.click('button', debriefText.result.title)
}

/** Opens the debrief's review, and goes past its offer of a second try. */
export async function waitForDebrief(tab: Tab): Promise<void> {
  await openReview(tab)
  if (tab.all('.debrief-offer').length > 0) await tab.click('button', debriefText.offer.showAnswer)
}

/** Goes through the debrief to its closing card. */
export async function continueToClosing(tab: Tab): Promise<void> {
  await waitForDebrief(tab)
  while (tab.all('.debrief-closing').length === 0) await tab.click('button', debriefText.continue)
}

/** Returns the kind of the debrief's review, `safety-violation` for a mistake that caused one, or null without any. */
export async function reviewKind(tab: Tab): Promise<string | null> {
  const { kind = null, violation = 'liveness' } = (await tab.find('.debrief-headline')).dataset
  return kind === 'mistake' && violation !== 'liveness' ? 'safety-violation' : kind
}

/** Skips the coach, and waits for the briefing of a role. */
export async function expectBriefedAs(tab: Tab, missionId: string, role: string): Promise<void> {
  await skipCoach(tab)
  await tab.find('.briefing-you', missions[missionId]!.lesson.roles![role]!.description)
}
