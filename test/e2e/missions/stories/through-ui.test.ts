import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { isMissing } from '../../../needs.ts'
import { drawPartition, setUpApp } from '../../browser.ts'
import {
  advanceToOption,
  boardSummary,
  chooseOption,
  openDetails,
  pressOption,
  waitForBoard,
} from '../../student/steps.ts'
import { beginMission, endMission } from './mission-class.ts'
import { reviewRank, SOUND_RANK } from './story.ts'
import { invariantRow, setSpeed, showSection } from '../../instructor/round-steps.ts'

/** Goes through the students' queues, and returns the first page whose card has the option `id`. */
async function firstWithOption(pages: readonly Page[], id: string): Promise<Page> {
  let found: Page | undefined
  await expect
    .poll(
      async () => {
        for (const page of pages) {
          if (await page.locator(`[data-option="${id}"]`).isVisible()) return (found = page)
          await page.locator('.queue-stack').dispatchEvent('click')
        }
        return undefined
      },
      { interval: CONFIRM_MS_MIN },
    )
    .toBeDefined()
  return found ?? fail('a page has the option')
}

/** Returns the right option for the two vector clocks with which the board's summary ends. */
function orderOption(summary: string): string {
  const vectors = [...summary.matchAll(/: (\d+(?:, \d+)+)\./g)].map(([, values = '']) => values.split(', ').map(Number))
  expect(vectors).toHaveLength(2)
  const [left = [], right = []] = vectors
  const isAtMost = (vector: number[], other: number[]): boolean =>
    vector.every((value, index) => value <= (other[index] ?? 0))
  if (isAtMost(left, right)) return 'left-first'
  return isAtMost(right, left) ? 'right-first' : 'concurrent'
}

/** Plays missions other than `election` entirely through the UI, with an instructor and two students. */
describe.skipIf(isMissing('chromium'))('missions played through the UI', () => {
  /** For each mission, a seed with which A or B soon gets the client request that the test needs. */
  const SEED_BY_MISSION: { readonly [mission: string]: number } = {
    heartbeat: 2,
    'quorum-store': 168,
    'logical-clocks': 5,
  }
  let seed = 0
  const app = setUpApp('missions', () => ({ newSeed: () => seed }))

  const begin = (mission: string, level: Level, nodes?: number) => {
    seed = SEED_BY_MISSION[mission] ?? 0
    return beginMission(app, mission, level, nodes, 10)
  }

  test('heartbeat: warns about a premature suspicion, allows trusting again and reviews the mistake', async () => {
    const {
      instructor,
      students: [ada],
    } = await begin('heartbeat', 'L2')
    if (ada === undefined) throw new Error('a student')
    // The partition silences some of A's peers. Their cards appear well before the timeout.
    await drawPartition(instructor)
    await advanceToOption(ada, 'suspect')
    await setSpeed(instructor, 0.25)
    await pressOption(ada, 'suspect')
    await ada.locator('.decision-rule.is-alert').waitFor()
    await ada.waitForTimeout(CONFIRM_MS_MIN)
    await ada.locator('.is-warned[data-option="suspect"]').click()
    await waitForBoard(ada, 'You suspect')

    await instructor.getByRole('button', { name: 'Heal: Partition' }).click()
    await setSpeed(instructor, 2)
    await advanceToOption(ada, 'trust')
    await chooseOption(ada, 'trust')
    await expect.poll(() => boardSummary(ada).textContent()).not.toContain('You suspect')
    await endMission(instructor, ada)
    expect(await reviewRank(ada)).not.toMatch(SOUND_RANK)
    await openDetails(ada)
    await ada.locator('.debrief-details .policy-metrics').waitFor()
  })

  test('quorum-store: queries the replicas, then reads or writes and replies to the client', async () => {
    const { instructor, students } = await begin('quorum-store', 'L2')
    await setSpeed(instructor, 2)
    const coordinator = await firstWithOption(students, 'reply-fail')
    await setSpeed(instructor, 1)
    const waitForQuorum = (verb: string) => waitForBoard(coordinator, new RegExp(`[345] ${verb}`))
    await waitForQuorum('replied')
    const isWrite = await coordinator.locator('[data-option="store"]').isVisible()
    if (isWrite) {
      await chooseOption(coordinator, 'store')
      await waitForQuorum('stored')
    }
    await chooseOption(coordinator, isWrite ? 'reply-ok' : 'reply-value')
    await coordinator.locator('.tally-line.is-served[data-count="1"]').waitFor()
    const replay = await endMission(instructor, coordinator)
    expect(await replay.locator('body').innerText()).not.toContain('undefined')
  })

  test('logical-clocks: checks a right and a wrong answer about the order of two events', async () => {
    const {
      instructor,
      students: [page],
    } = await begin('logical-clocks', 'L2', 3)
    if (page === undefined) throw new Error('a student')
    await showSection(instructor, 'invariants')
    const violations = instructor.locator('.feed .violation')
    /** Waits until a client asks the student which of two events came first, and answers from the board's vectors. */
    const answer = async (isCorrect: boolean): Promise<void> => {
      await setSpeed(instructor, 4)
      await advanceToOption(page, 'concurrent')
      await setSpeed(instructor, 0.5)
      const cardKey = await page.locator('.decision-card').getAttribute('data-card')
      const rightOption = orderOption((await boardSummary(page).textContent()) ?? '')
      const wrongOption = rightOption === 'concurrent' ? 'left-first' : 'concurrent'
      await chooseOption(page, isCorrect ? rightOption : wrongOption)
      await page.locator(`[data-card="${cardKey}"]`).waitFor({ state: 'detached' })
    }
    await answer(true)
    await invariantRow(instructor, 'right-answer', 'kept').waitFor()
    expect(await violations.count()).toBe(0)
    await answer(false)
    await invariantRow(instructor, 'right-answer', 'broken').waitFor()
    await expect.poll(() => violations.count()).toBe(1)
    const replay = await endMission(instructor, page)
    expect(await replay.locator('body').innerText()).not.toContain('undefined')
  })
})
