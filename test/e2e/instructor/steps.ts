// Steps that the browser tests of the instructor view share.
import type { Locator, Page } from 'playwright-core'
import { texts as betweenTexts } from '#text/between-rounds'
import { texts as lessonPlanText } from '#text/lesson-plans'

/** Switches Advanced on, unless it is on already, and returns its drawer. The browser remembers the switch. */
export async function showAdvanced(page: Page): Promise<Locator> {
  await page.locator('.frame-switch').setChecked(true)
  // A focused switch would take the next Space.
  await page.locator('.frame-switch').blur()
  return page.locator('.frame-drawer, .round-advanced')
}

/** Returns the yellow button of the bottom bar, which Space presses. */
export const nextButton = (page: Page): Locator => page.locator('.frame-next')

const CONTROLS = 'button, a[href], input, select, textarea, summary, [role="slider"], [role="button"]'

/** Returns the names of the controls that the page renders, including those to which one has to scroll. */
export function visibleControls(page: Page): Promise<string[]> {
  return page
    .locator(CONTROLS)
    .evaluateAll(controls =>
      controls
        .filter(
          control => control.checkVisibility({ visibilityProperty: true }) && !control.closest('[inert], .sr-only'),
        )
        .map(control => control.getAttribute('aria-label') ?? (control.closest('label') ?? control).textContent ?? ''),
    )
}

export async function hideAdvanced(page: Page): Promise<void> {
  await page.locator('.frame-switch').setChecked(false)
  await page.locator('.frame-switch').blur()
}

/** Presses Space once the yellow button announces `label`. */
export async function pressSpaceFor(page: Page, label: string | RegExp): Promise<void> {
  await nextButton(page).filter({ hasText: label }).waitFor()
  await page.keyboard.press('Space')
}

/**
 * Presses Space from the slide before a story to its last step, or until the button offers `nextLabel`. Waits each time
 * until `projector` shows the instructor's sentence.
 */
export async function stepThroughStory(page: Page, projector: Page, nextLabel?: string): Promise<void> {
  const endNote = page.getByText(betweenTexts.story.end)
  let sentences = page.locator('.on-projector:has(.projector-story) .read-aloud p')
  await pressSpaceFor(page, lessonPlanText.results.story)
  for (;;) {
    const sentence = await sentences.innerText()
    await projector.locator('.story-step-sentence', { hasText: sentence }).waitFor()
    if (await endNote.isVisible()) return
    if (nextLabel !== undefined && (await nextButton(page).innerText()).includes(nextLabel)) return
    sentences = page.locator('.read-aloud p', { hasNotText: sentence })
    await page.keyboard.press('Space')
  }
}

/** In the lobby, chooses a single round of a mission without planned faults. */
export async function chooseSingleRound(page: Page, missionId: string): Promise<void> {
  await page.getByRole('radio', { name: /^Single round/ }).check()
  await page.getByRole('combobox', { name: 'Mission' }).selectOption(missionId)
  await chooseFaults(page, 'None')
  await page.getByRole('button', { name: 'Faults None' }).waitFor()
}

/** Chooses the entry of the Faults list whose name contains `name`. */
export async function chooseFaults(page: Page, name: string): Promise<void> {
  await page.locator('.faults-choice').click()
  await page.locator('.fault-sources').getByRole('button', { name }).click()
}

/** Opens the list of lessons from the lobby. */
export const openLessonPlans = (page: Page): Promise<void> =>
  page.getByRole('button', { name: lessonPlanText.label, exact: true }).click()
