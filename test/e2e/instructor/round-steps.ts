// Steps that operate the instructor view during a round.
import type { Locator, Page } from 'playwright-core'
import { showAdvanced } from './steps.ts'

/** Returns Pause, Resume or End round in whichever bar has it. */
const timeControl = (page: Page, name: string): Locator =>
  page.locator('.topbar, .frame-bottom').getByRole('button', { name, exact: true })

export async function pauseRound(page: Page): Promise<void> {
  await timeControl(page, 'Pause').click()
  await page.getByText('All clusters are paused.').waitFor()
}

export async function endRound(page: Page): Promise<void> {
  await timeControl(page, 'End round').click()
  await timeControl(page, 'Yes, end it').click()
}

export async function setSpeed(page: Page, speed: number): Promise<void> {
  await page.getByRole('button', { name: /^Speed / }).click()
  await page.getByRole('button', { name: `${speed}×`, exact: true }).click()
  await page.getByRole('button', { name: `Speed ${speed}×` }).waitFor()
}

/** Opens the settings of a fault from More faults. */
export async function openFault(page: Page, type: string): Promise<void> {
  await page.locator('.more-faults-toggle').click()
  await page.locator('.more-faults summary').click()
  await page.locator(`.more-faults [data-fault="${type}"]`).click()
  await page.locator('.palette-form').waitFor()
}

/** Returns the Heal button of the fault whose label on the stage contains `label`. */
export const healButton = (page: Page, label: string): Locator =>
  page.getByRole('button', { name: new RegExp(`^Heal: .*${label}`, 'i') })

/** Waits until the stage accepts the pointer. */
export const waitForStage = (page: Page): Promise<void> => page.locator('.stage[aria-busy="false"]').waitFor()

const SECTIONS = ['invariants', 'faults', 'metrics', 'lesson', 'class', 'shortcuts'] as const

/** Shows a section of Advanced, in any language, and returns it. */
export async function showSection(page: Page, section: (typeof SECTIONS)[number]): Promise<Locator> {
  const drawer = await showAdvanced(page)
  await drawer.locator('.advanced-tools').getByRole('radio').nth(SECTIONS.indexOf(section)).click()
  return drawer.locator('.advanced-section')
}

/** Returns the row of the safety panel for an invariant, if it has that state. */
export const invariantRow = (page: Page, id: string, state: 'kept' | 'broken'): Locator =>
  page.locator(`.safety-panel [data-invariant="${id}"] .invariant-status-${state}`)
