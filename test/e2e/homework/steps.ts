import type { Page } from 'playwright-core'
import { SLEEP_GAP_MS } from '#client/room/wake-events.ts'
import type { Exercise, ExerciseSpec } from '#shared/classroom/exercises.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { exercisePath } from '#shared/wire/homework.ts'
import { texts } from '#text/homework'
import { texts as tabText } from '#text/homework-tab'
import { openClassAt } from '../../server/harness/classroom.ts'
import { leaveBriefing, waitForDebrief } from '../student/steps.ts'

/** Shared steps for the homework tests. */

export const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

/** Creates a class with a `heartbeat` exercise. Returns the students' `path` and the instructor's `tab` path. */
export async function createClassWithHomework(url: string, overrides: Partial<ExerciseSpec> = {}) {
  const { code, secret } = await openClassAt(url, 'Distributed systems, day 1')
  const spec = { mission: 'heartbeat', level: 'L1', nodes: 5, sheets: ['reflection'] }
  const response = await fetch(`${url}/api/classes/${code}/work/homework`, {
    method: 'POST',
    headers: { [KEYS_HEADER]: `Bearer ${secret}`, 'content-type': 'application/json' },
    body: JSON.stringify({ ...spec, dueAtMs: Date.now() + 86_400_000, ...overrides }),
  })
  if (!response.ok) throw new Error(await response.text())
  const exercise = (await response.json()) as Exercise
  return { code, exercise, path: exercisePath(code, exercise), tab: `/grades?class=${code}&tab=homework#${secret}` }
}

/** Gives the homework that a page sets next the settings that its form does not offer. */
export async function overrideNextHomework(page: Page, overrides: Partial<ExerciseSpec>): Promise<void> {
  await page.route(
    '**/work/homework',
    route => route.continue({ postData: { ...route.request().postDataJSON(), ...overrides } }),
    { times: 1 },
  )
}

/**
 * Presses the first button of each card until `selector` matches. The page's clock jumps ahead every 40 ms. The round's
 * timer may wait 500 ms, and the jumps in that time must stay below `SLEEP_GAP_MS`, or the round never advances.
 */
async function answerCardsUntil(page: Page, selector: string): Promise<void> {
  await page.evaluate(
    async ([wanted, jumpMs]) => {
      const now = performance.now.bind(performance)
      let skippedMs = 0
      performance.now = () => now() + skippedMs
      while (document.querySelector(wanted) === null) {
        document.querySelector<HTMLElement>('.play-resume, .decision-option:not([aria-disabled])')?.click()
        skippedMs += jumpMs
        await new Promise(resolve => setTimeout(resolve, 40))
      }
    },
    [selector, SLEEP_GAP_MS / 16] as const,
  )
}

/** Enters a name, starts the round, and waits for its first question. */
export async function beginRound(page: Page, name: string): Promise<void> {
  await page.getByLabel(texts.name).fill(name)
  await press(page, texts.start)
  await leaveBriefing(page)
  await answerCardsUntil(page, '.decision-option')
}

export async function finishRound(page: Page): Promise<void> {
  await answerCardsUntil(page, '.debrief-screen')
  await waitForDebrief(page)
}

/** Plays the rest of the round, and writes on the worksheet. */
export async function endAndWrite(page: Page, text: string): Promise<void> {
  await finishRound(page)
  await press(page, texts.goOn.sheets)
  await page.locator('.ws-form textarea').first().fill(text)
}

export async function pasteCodes(instructor: Page, text: string): Promise<void> {
  await press(instructor, tabText.codes.title)
  await instructor.getByLabel(tabText.codes.label).fill(text)
  await press(instructor, tabText.codes.check)
}

/** Changes one character of a code. */
export const withTypo = (code: string): string => code.slice(0, 20) + (code[20] === '7' ? '8' : '7') + code.slice(21)
