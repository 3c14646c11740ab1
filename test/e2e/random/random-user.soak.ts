// A random user on pages that stay open. Random presses rarely change the mission, so the test does that itself. The
// seed fixes the order of the missions and the user's draws, but not the pages' timing: reduce a failure from its
// trace.
import type { Page } from 'playwright-core'
import { describe, expect, onTestFailed, test } from 'vitest'
import { deriveKeys } from '#server/infra/secrets.ts'
import { createRandom } from '#shared/analysis/paced-student.ts'
import { challengeIds } from '#shared/challenges/registry.ts'
import { setupOfStage } from '#shared/classroom/stage-setup.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import { lessonOfClass } from '#shared/lesson/plans/presets.ts'
import { topics } from '#shared/lesson/topics.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import { pathOf } from '#client/model/course/items.ts'
import { courseItems } from '#client/model/course/outline.ts'
import { texts as homeworkTexts } from '#text/homework'
import { isMissing } from '../../helpers/needs.ts'
import { SOAK_SEED, soakCases } from '../../helpers/sample-sizes.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import { LAPTOP_VIEWPORT, launchForSimulation, PHONE_VIEWPORT, setUpApp, visit } from '../browser.ts'
import { createClassWithHomework } from '../homework/steps.ts'
import { openClass } from '../journeys/steps.ts'
import type { Activity } from './follower.ts'
import { passTime, visitWithFakeClock } from './page-time.ts'
import { RandomUser } from './random-user.ts'

const SCRIPTED_STUDENTS = 7
/** A round is played in parts, between which the user acts. Together they outlast the messy class's faults. */
const ROUND_PARTS = { count: 8, ms: 10_000 }
/** The steps on the instructor's page and on the student's. */
const STEPS = { briefing: 8, roundPart: 4, debrief: 25 }
const VISITS_ALONE = { count: 2, steps: 200 }
const PUZZLES = { count: 6, steps: 15 }
/** Random answers nearly always include a mistake that can be tried again, but not in every round. */
const ROUNDS_UNTIL_RETRY_MAX = 5
/** The server's time between two of the instructor's steps in a round. */
const ROUND_STEP_MS = 10_000
const STUDENT_VIEWPORT = SOAK_SEED % 2 === 0 ? PHONE_VIEWPORT : LAPTOP_VIEWPORT
/** What is on screen at the end of an activity. */
const ENDS = {
  debrief: '.exam-reason b',
  puzzles: '.puzzle-ending',
  tour: '.demo-tour[data-step="5"]',
}
/** Stays below the server's limit on messages. */
const RETRY = { interval: 250 }

/** Draws an integer from 0 to `count - 1`, which depends only on the soak's seed, the test's name and `purpose`. */
const draw = (purpose: string, count: number): number =>
  createRng(SOAK_SEED, expect.getState().currentTestName ?? '').between('test', purpose, 0, count - 1)
const drawSeed = (purpose: string): number => 1 + draw(purpose, 999_999)
const pick = <T>(purpose: string, items: readonly T[]): T => items[draw(purpose, items.length)]!

/** Returns the activity that is finished once the page shows `selector`. */
const endingAt = (page: Page, selector: string): Activity => ({
  page,
  isFinished: () => page.locator(selector).first().isVisible(),
})

const hasRetried = ({ trace }: RandomUser): boolean => trace.some(line => line.includes('follow: answer debrief-offer'))

/** Returns a user whose trace is printed if the test fails. */
function createUser(): RandomUser {
  const user = new RandomUser(createRandom(drawSeed('user')))
  onTestFailed(() => void process.stderr.write(`The steps with seed ${SOAK_SEED}:\n${user.trace.join('\n')}\n`))
  return user
}

describe.skipIf(isMissing('headless'))('a random user meets no error and no dead end', () => {
  const clock = new TestClock()
  const app = setUpApp('random-user', () => ({ clock }))
  const visitAsStudent = (path: string): Promise<Page> =>
    visitWithFakeClock(app.browser, app.served.url + path, { viewport: STUDENT_VIEWPORT })

  // The user commands the class too, so any of the test's commands may be refused, and is then repeated.
  const isAccepted = async (control: TestPage, command: Parameters<TestPage['command']>[0]): Promise<boolean> =>
    (await control.command(command)).ok

  async function endRound(control: TestPage): Promise<void> {
    await control.command({ kind: 'end' })
    await clock.advance(1_000)
  }

  /** Leads the class from wherever the user has left it to the briefing of a mission. */
  async function brief(control: TestPage, mission: Mission, stage: RoundStage): Promise<boolean> {
    await endRound(control)
    await control.command({ kind: 'plan', plan: null })
    const setup = setupOfStage(mission, stage, mission.setup.nodes.defaultCount)
    return (await isAccepted(control, { kind: 'set-up', ...setup })) && isAccepted(control, { kind: 'brief' })
  }

  /** Returns an activity of the instructor, in which the server's time passes. */
  const teaching = (page: Page, control: TestPage, isFinished: Activity['isFinished']): Activity => ({
    page,
    isFinished,
    async wait() {
      const ms = control.lobby.phase === 'round' ? ROUND_STEP_MS : RETRY.interval
      await Promise.all([clock.advance(ms), page.waitForTimeout(RETRY.interval)])
    },
  })

  test('in a messy class that plays every mission', async () => {
    const user = createUser()
    const { code, secret } = await openClassAt(app.served.url)
    const student = await visitAsStudent(`/play?code=${code}#name=Ana`)
    const scripted = await joinMessyClass(app.served.url, { code, secret }, clock, SCRIPTED_STUDENTS)
    const control = scripted.instructor
    // A co-instructor can neither close the class nor replace its keys, which would end the test.
    const keys = deriveKeys(secret)
    const instructor = await app.visit(`/instructor#${code}.${keys.coInstructor}`)
    const projector = await app.visit(`/projector#${code}.${keys.projector}`)
    const homes = new Map([instructor, student].map(page => [page, page.url()]))

    async function useAll(stepCount: number): Promise<void> {
      user.trace.push(`== ${control.lobby.missionId}, ${control.lobby.stage}, ${control.lobby.phase}`)
      for (const [page, home] of homes) {
        await user.use(page, stepCount)
        if (new URL(page.url()).pathname !== new URL(home).pathname) await page.goto(home)
      }
      await user.use(projector, 1)
    }

    const random = createRandom(SOAK_SEED + 1)
    const remaining = Object.values(missions)
    while (remaining.length > 0) {
      const mission = remaining.splice(Math.floor(random() * remaining.length), 1)[0]!
      const stage = ROUND_STAGES[Math.floor(random() * ROUND_STAGES.length)]!
      await brief(control, mission, stage)
      await useAll(STEPS.briefing)
      await expect
        .poll(
          async () => (await brief(control, mission, stage)) && isAccepted(control, { kind: 'start', chaos: true }),
          RETRY,
        )
        .toBe(true)
      scripted.addFaults()
      for (let part = 0; part < ROUND_PARTS.count; part++) {
        await control.command({ kind: 'resume' })
        await clock.advance(ROUND_PARTS.ms)
        await useAll(STEPS.roundPart)
      }
      await expect.poll(() => endRound(control).then(() => control.lobby.phase), RETRY).not.toBe('round')
      // If the user has started a lesson, the students compare screens until the instructor goes on.
      await user.finish(teaching(instructor, control, () => control.lobby.shown?.kind !== 'screens'))
      // A question would take the place of the debrief.
      await control.command({ kind: 'dismiss' })
      // As the instructor, the user may have led the class past the debrief already.
      if (control.lobby.phase === 'debrief') await user.finish(endingAt(student, ENDS.debrief))
      await useAll(STEPS.debrief)
      await user.finish(teaching(instructor, control, () => control.lobby.phase === 'round'))
    }
    expect(hasRetried(user), 'the student has played a second try').toBe(true)
  })

  test("in a class's challenge", async () => {
    const user = createUser()
    const { code, secret, instructor: control } = await openClass(app)
    const student = await visitAsStudent(`/play?code=${code}#name=Ana`)
    await student.locator('.meet').waitFor()
    const slide = { kind: 'challenge', missionId: pick('challenge', challengeIds) } as const
    expect(await isAccepted(control, { kind: 'show', slide })).toBe(true)
    const showsVote = () => passTime(student, RETRY.interval).then(() => student.locator('.class-ballot').isVisible())
    await expect.poll(showsVote).toBe(true)
    await user.use(student, STEPS.debrief)
    const page = await app.visit(`/instructor#${code}.${deriveKeys(secret).coInstructor}`)
    await user.finish(teaching(page, control, () => control.lobby.shown === undefined))
  })

  test('in a lesson', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const { instructor: control } = await joinMessyClass(app.served.url, { code, secret }, clock, SCRIPTED_STUDENTS)
    expect(await isAccepted(control, { kind: 'session', plan: lessonOfClass(pick('topic', topics)) })).toBe(true)
    const page = await app.visit(`/instructor#${code}.${deriveKeys(secret).coInstructor}`)
    await createUser().exploreAndFinish(teaching(page, control, () => control.all('session').at(-1)?.running === null))
  })

  test.each(['/course', '/solo?mission=quorum-store', '/puzzles'])('alone at %s', async path => {
    const user = createUser()
    const page = await visitAsStudent(path)
    for (let count = 0; count < VISITS_ALONE.count; count++) {
      if (count > 0) await page.goto(app.served.url + path)
      await user.use(page, VISITS_ALONE.steps)
      await user.finish(endingAt(page, `${ENDS.debrief}, ${ENDS.puzzles}`))
    }
  })

  describe.each(soakCases(Object.values(missions), 4))('alone in $id', mission => {
    const visitRound = async (query: string, count = 0): Promise<Activity> =>
      endingAt(
        await visitAsStudent(`/solo?mission=${mission.id}&${query}&seed=${drawSeed(`round ${count}`)}`),
        ENDS.debrief,
      )
    const stages = selfPacedStagesOf(mission)

    // Exploring often ends a round early or shows the answer, so this user only follows.
    test('with mistakes and a second try', async () => {
      const user = createUser()
      for (let count = 0; !hasRetried(user); count++) {
        expect(count, 'rounds without a second try').toBeLessThan(ROUNDS_UNTIL_RETRY_MAX)
        await user.finish(await visitRound(`stage=${stages[(SOAK_SEED + count) % stages.length]}`, count))
      }
    })

    test('exploring a round', async () => {
      const queries = [
        ...stages.map(stage => `stage=${stage}`),
        ...Object.keys(mission.setup.positions ?? {}).map(position => `position=${position}`),
      ]
      await createUser().exploreAndFinish(await visitRound(pick('round', queries)))
    })
  })

  test('in several series of puzzles', async () => {
    const user = createUser()
    const puzzles = courseItems.filter(({ kind }) => kind === 'puzzle')
    for (let count = 0; count < PUZZLES.count; count++) {
      const page = await visitAsStudent(pathOf(pick(`puzzle ${count}`, puzzles)))
      await user.use(page, PUZZLES.steps)
      await user.finish(endingAt(page, ENDS.puzzles))
      await page.close()
    }
  })

  test('in the course, from a topic’s page to the end of its last round', async () => {
    const mission = pick('topic', Object.values(missions))
    const position = findTopic(mission.id)?.finalPosition
    const lastRound = position === undefined ? 'stage=unguided' : `position=${position}`
    const page = await visitAsStudent(`/course#${mission.id}`)
    await createUser().finish({
      page,
      isFinished: () => page.url().includes(lastRound) && page.locator(ENDS.debrief).isVisible(),
    })
  })

  test('in homework, until it is handed in', async () => {
    const { id, setup } = pick('mission', Object.values(missions))
    const spec = { mission: id, level: 'L2', nodes: setup.nodes.defaultCount } as const
    const page = await visitAsStudent((await createClassWithHomework(app.served.url, spec)).path)
    await page.getByLabel(homeworkTexts.name).fill('Ana')
    const user = createUser()
    await user.finish(endingAt(page, ENDS.debrief))
    await user.exploreAndFinish(endingAt(page, `button:has-text("${homeworkTexts.handInAgain}")`))
  })

  test('in the tour of the demo class', async () => {
    const page = await visit(await launchForSimulation(), `${app.served.url}/demo`)
    // The class runs in a worker, whose clock cannot be faked.
    const wait = async (): Promise<void> => {
      await page.waitForTimeout(RETRY.interval)
      await page.locator('.demo-busy').waitFor({ state: 'hidden' })
      // The card is in a frame, where the follower does not look.
      const skip = page.getByRole('button', { name: 'Skip' })
      if (await skip.isVisible()) await skip.click()
    }
    await createUser().finish({ ...endingAt(page, ENDS.tour), wait })
  })
})
