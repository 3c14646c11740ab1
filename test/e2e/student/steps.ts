// What a student does on the briefing, the round's screen and the debrief. The page must be in English.

import type { FrameLocator, Locator, Page } from 'playwright-core'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'

/** Matches the option `id`, also if its id continues with a peer or an amount, as in `borrow B`. */
export const optionSelector = (id: string): string => `:is([data-option="${id}"], [data-option^="${id} "])`

/** An option of the decision card, once the card accepts presses. */
export const decisionOption = (page: Page, id: string): Locator => page.locator(`[data-ready] ${optionSelector(id)}`)

/** The board's text for screen readers. */
export const boardSummary = (page: Page): Locator => page.locator('.live-board .sr-only')

/**
 * Presses an option once, and returns whether the card warns against it.
 *
 * The card ignores presses for a moment after its options change, which can happen between Playwright finding a button
 * and clicking it. So Playwright only checks that the button can be clicked, and the page presses it in the same task
 * in which it finds the card ready.
 */
async function pressOption(page: Page, id: string): Promise<{ isWarned: boolean }> {
  for (;;) {
    await decisionOption(page, id).click({ trial: true })
    const result = await page.evaluate(async selector => {
      const button = document.querySelector<HTMLElement>(`[data-ready] ${selector}`)
      if (button === null) return null
      button.click()
      // Preact renders in a microtask.
      await Promise.resolve()
      return { isWarned: button.classList.contains('is-warned') }
    }, optionSelector(id))
    if (result !== null) return result
  }
}

/** Presses an option, and presses it again if the card warns against it. */
export async function chooseOption(page: Page, id: string): Promise<void> {
  const { isWarned } = await pressOption(page, id)
  if (!isWarned) return
  await page.waitForTimeout(CONFIRM_MS_MIN)
  await pressOption(page, id)
}

export const waitForRound = (page: Page): Promise<void> => page.locator('.round-timer').waitFor()

/** The button that leads from the cluster's screen to the student's own result. */
export const RESULT_BUTTON = '[data-step="cluster"] .button-primary'

/** Waits for the debrief, and goes past the cluster's screen, by keyboard and in any language. */
export async function openReview(page: Page | FrameLocator): Promise<void> {
  await page.locator('.debrief-screen').waitFor()
  if (await page.locator(RESULT_BUTTON).isVisible()) await page.locator(RESULT_BUTTON).press('Enter')
}

/** Opens the debrief's review, and goes past its offer of a second try. */
export async function waitForDebrief(page: Page): Promise<void> {
  await openReview(page)
  const showAnswer = page.locator('.debrief-offer + footer .debrief-buttons > :last-child')
  if (await showAnswer.isVisible()) await showAnswer.press('Enter')
}

export const skipCoachButton = (page: Page): Locator => page.getByRole('button', { name: 'Skip examples' })

/** Opens the coach from a class's lobby or first briefing. */
export async function openCoach(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Try a few examples' }).click()
  await page.getByText(/Example 1 of \d/).waitFor()
}

/** In a class's first briefing of a mission and role, skips the coach and waits for the rules. */
export async function skipCoach(page: Page): Promise<void> {
  await skipCoachButton(page).click()
  await page.locator('.briefing-rules').waitFor()
}

/** Resumes a solo round that is paused, as it is after a reload. */
export const resumeRound = (page: Page): Promise<void> => page.locator('.play-resume').click()

/** Goes from a solo or homework briefing to the round, skipping the coach if it appears. */
export async function leaveBriefing(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Go', exact: true }).click()
  const skip = skipCoachButton(page)
  await skip.or(page.locator('.round-timer')).waitFor()
  if (await skip.isVisible()) await skip.click()
  await waitForRound(page)
}

export async function chooseMenuItem(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('group', { name: 'Menu' }).getByRole('button', { name }).click()
}

export const waitForBoard = (page: Page, text: string | RegExp): Promise<void> =>
  boardSummary(page).filter({ hasText: text }).waitFor()
export const waitForCanvas = (page: Page): Promise<void> => page.locator('.live-board-canvas canvas').waitFor()

/** Clicks the first element that matches `selector`, again and again, until `goal` matches one that contains `text`. */
export async function pressUntil(page: Page, selector: string, goal: string, text = ''): Promise<void> {
  await page.waitForFunction(
    wanted => {
      if ([...document.querySelectorAll(wanted.goal)].some(it => it.textContent.includes(wanted.text))) return true
      document.querySelector<HTMLElement>(wanted.selector)?.click()
      return false
    },
    { selector, goal, text },
    { polling: CONFIRM_MS_MIN },
  )
}

/** Goes through the queue until the card has the option `id`. */
export const advanceToOption = (page: Page, id: string): Promise<void> =>
  pressUntil(page, '.queue-stack:enabled', optionSelector(id))

/** In a solo round of `heartbeat`, skips ahead until a peer is silent, and suspects it. */
export const suspectSilentPeer = (page: Page): Promise<void> =>
  pressUntil(page, '[data-option="suspect"], .skip-ahead', '.live-board .sr-only', 'You suspect')

/** The button on the board of `election` that starts the next term. */
export const electionButton = (page: Page): Locator => page.getByRole('button', { name: 'Start an election for term' })

/** Starts an election on the board, despite any warning, and waits until the node is a candidate. */
export async function startElection(page: Page): Promise<void> {
  await electionButton(page).click()
  if (await page.locator('.decision-rule.is-alert').isVisible()) {
    await page.waitForTimeout(CONFIRM_MS_MIN)
    await electionButton(page).click()
  }
  await waitForBoard(page, 'You are a candidate')
}

/** Goes through the debrief to its closing card, by keyboard and in any language. */
export async function continueToClosing(page: Page | FrameLocator): Promise<void> {
  await page.locator('.debrief-screen').waitFor()
  while (!(await page.locator('.debrief-closing').isVisible()))
    await page.locator('.debrief-buttons > :last-child').press('Enter')
}

/** Opens the replay from the debrief, and returns its tab once its moment is shown. */
export async function openReplay(page: Page): Promise<Page> {
  await waitForDebrief(page)
  const opened = page.context().waitForEvent('page', { predicate: tab => !tab.isClosed() })
  await page.getByRole('button', { name: 'Replay', exact: true }).click()
  const replay = await opened
  await replay.locator('.replay-panes').waitFor()
  return replay
}
