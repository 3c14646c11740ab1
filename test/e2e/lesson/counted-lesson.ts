// Takes one student through a lesson, up to the end of its first debrief, and lists every request that reaches the
// server. The student takes part in every cue, and the page's timers run for its planned time.

import type { Page } from 'playwright-core'
import type { Cue, LessonPlan, ResolvedCue } from '#shared/classroom/lesson/plan.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { expectOk, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'
import type { BlockingProxy } from '../student/blocking-proxy.ts'
import { continueToClosing, waitForCanvas, waitForRound } from '../student/steps.ts'
import { passTime, waitUntilIdle, withInstantNetwork } from './instant-network.ts'

/** How much of a round the server simulates. The page's timers get the whole planned time. */
const PLAYED_MS = 30_000

interface Lesson {
  plan: LessonPlan
  instructor: TestPage
  clock: TestClock
  proxy: BlockingProxy
  /** A blank page, whose requests will go through `proxy`. */
  page: Page
  /** Takes the page into the class. */
  join(): Promise<void>
  /** Whether the student joins only during the round that the first debrief is about. */
  isLate?: boolean
}

interface LessonRequests {
  /** The paths of all requests, in order. */
  all: string[]
  /** For each round, those from its end until the next round or the end of the class's debrief. */
  afterRounds: string[][]
}

/** Goes through the student's own debrief: every screen. */
async function readDebrief(page: Page): Promise<void> {
  await continueToClosing(page)
  await page.locator('.debrief-extras a[href*="/sheet"]').first().waitFor()
}

/** Runs a lesson in the instructor's class, and closes the page afterwards. */
export async function countLesson(lesson: Lesson): Promise<LessonRequests> {
  const { plan, instructor, clock, proxy, page, isLate = false } = lesson
  const { requests } = proxy
  const afterRounds: string[][] = []
  const firstRequest = requests.length
  await withInstantNetwork(page)
  const command = (body: InstructorCommand): Promise<void> => expectOk(instructor.command(body))
  let hasJoined = false
  let roundEndsAt: number | undefined

  async function join(): Promise<void> {
    await lesson.join()
    await page.locator('.play, .play-screen').first().waitFor()
    hasJoined = true
  }
  async function vote(): Promise<void> {
    await page.locator('.question-options button').first().click()
    await command({ kind: 'close-question', disclosure: 'answer' })
    await page.locator('.question .vote').waitFor()
  }
  async function askAndVote(): Promise<void> {
    await command({ kind: 'ask', text: 'Who?', options: ['A', 'B'], right: { option: 0, why: 'A was first.' } })
    await vote()
    await command({ kind: 'dismiss' })
  }
  function closeRound(): void {
    if (roundEndsAt !== undefined) afterRounds.push(requests.slice(roundEndsAt))
    roundEndsAt = undefined
  }

  async function playRound({ minutes, isPractice, isVoted }: Extract<Cue, { kind: 'round' }>): Promise<void> {
    closeRound()
    await command({ kind: 'start', chaos: true })
    await clock.advance(PLAYED_MS / 2)
    if (!hasJoined && !isPractice) await join()
    await clock.advance(PLAYED_MS / 2)
    if (hasJoined) {
      await waitForRound(page)
      await waitForCanvas(page)
      await passTime(page, minutes * 60_000)
      if (isVoted) await askAndVote()
      await waitUntilIdle(page)
      roundEndsAt = requests.length
    }
    await command({ kind: 'end' })
    await clock.advance(1_000)
    await until('the end of the round', () => instructor.lobby.phase !== 'round')
    if (hasJoined && !isPractice) await readDebrief(page)
  }

  async function follow(cue: ResolvedCue): Promise<void> {
    if (cue.kind === 'round') return playRound(cue)
    if (!hasJoined) return
    if (cue.kind === 'puzzle') {
      await page.locator('.class-puzzle .seq-drawing').waitFor()
      await command({ kind: 'show-attack' })
      await command({ kind: 'predict-attack' })
      await vote()
    } else if (cue.kind === 'rules') {
      await page.locator('.briefing .practise .button-primary').click()
      await page.locator('.coach-steps').waitFor()
    } else if (cue.kind === 'card') {
      await page.locator('.concept-card').waitFor()
      if (cue.isVoted) await askAndVote()
    } else if (cue.kind === 'result' && cue.part === 'cause') await askAndVote()
  }

  await command({ kind: 'session', plan })
  if (!isLate) await join()
  const lastStep = plan.steps.findIndex(({ kind }) => kind === 'debrief')
  for (const position of cuePositionsOf(plan).filter(({ step }) => step <= lastStep)) {
    const { minutes, cues } = plan.steps[position.step]!
    await command({ kind: 'session-go', ...position })
    await follow(cueAt(plan, position)!)
    if (hasJoined) await passTime(page, (minutes * 60_000) / cues.length)
  }
  await waitUntilIdle(page)
  closeRound()
  await page.close()
  return { all: requests.slice(firstRequest), afterRounds }
}
