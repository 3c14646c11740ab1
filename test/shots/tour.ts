import type { Class, Walk } from './tour-class.ts'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { done, joinAt, openAt, until } from '../server/harness/classroom.ts'
import type { TestPage } from '../server/harness/classroom.ts'
import { aside } from './tour-aside.ts'
import { cards } from './lesson/tour-cards.ts'
import { tourQuestions } from './lesson/tour-asking.ts'
import { course } from './tour-course.ts'
import { homework } from '../e2e/homework/tour.ts'
import { tourInstructorRound, tourInstructorDialogs } from './tour-host.ts'
import { marks } from './lesson/tour-marks.ts'
import { missions } from './tour-missions.ts'
import { others } from './tour-other.ts'
import { sheets } from './lesson/tour-sheets.ts'
import { solo } from './tour-solo.ts'
import { tourStudentQuestions, studentDown, studentVotes } from './tour-student.ts'
import { term } from '../e2e/marks/tour-term.ts'
import { session } from '../e2e/lesson/tour-session.ts'
import { newContext } from '../e2e/laptops.ts'
import { tourDebriefs } from './tour-reveal.ts'
import { positions } from './lesson/tour-positions.ts'

/** A tour through every page and state, driven as a user would. The caller decides what to do at each stop. */

export interface Stop {
  name: string
  page: Page
  /** True if the page must fit without scrolling. */
  fits: boolean
}
export type Look = (stop: Stop) => Promise<void>

/** The parts of the tour, by the name that `--part` accepts. */
const PARTS = {
  session,
  aside,
  asking: tourQuestions,
  solo,
  lesson,
  others,
  reveal: tourDebriefs,
  missions,
  positions,
  course,
  cards,
  sheets,
  term,
  marks,
  homework,
}
export type Part = keyof typeof PARTS
export const ALL = Object.keys(PARTS) as Part[]

/**
 * Runs the whole tour or some of its parts. `onStop` is called only for stops whose name contains `only`; the others
 * are still passed through.
 */
export async function tour(
  browser: Browser,
  url: string,
  look: Look,
  only = '',
  parts: readonly Part[] = ALL,
): Promise<void> {
  const contexts: BrowserContext[] = []
  const walk: Walk = {
    browser,
    url,
    wants: name => name.includes(only) || only.includes(name),
    look: async (name, page, fits = false) => {
      if (name.includes(only)) await look({ name, page, fits })
    },
    async visit(path) {
      const context = await newContext(browser, { reducedMotion: 'reduce' })
      contexts.push(context)
      const page = await context.newPage()
      page.on('pageerror', error => {
        throw error
      })
      await page.goto(url + path)
      return page
    },
  }
  for (const part of parts) {
    try {
      await PARTS[part](walk)
    } finally {
      for (const context of contexts.splice(0)) await context.close()
    }
  }
}

async function lesson(walk: Walk): Promise<void> {
  const { url, look, visit } = walk
  const instructorView = await visit('/host')
  await instructorView.getByRole('button', { name: 'Open the class' }).waitFor()
  await look('host-open', instructorView)
  const { code, secret } = await openAt(url, 'Distributed systems, day 1')
  const instructor = await joinAt(url, code, { role: 'host', secret, device: 'tour' })
  await instructorView.goto(`${url}/host#${code}.${secret}`)
  await instructorView.reload()
  await instructorView.getByRole('button', { name: 'Brief the class' }).waitFor()
  await look('host-lobby-empty', instructorView)
  const projectorKey = (await instructor.first('hostWelcome')).links?.projector ?? ''
  const projector = await visit(`/wall#${code}.${projectorKey}`)
  const student = await visit(`/?code=${code}`)
  await student.getByText('Nobody is here yet.').waitFor()
  await look('join-found', student)
  await student.getByRole('button', { name: 'Join the class' }).click()
  await student.getByText('You are A.').waitFor()
  await look('lobby-alone', student, true)
  const others: TestPage[] = []
  for (const name of ['Calm Badger', 'Quiet Fox']) others.push(await joinAt(url, code, { role: 'student', name }))
  await student.getByText('Quiet Fox').waitFor()
  await look('lobby', student, true)
  await look('host-lobby', instructorView)
  await instructorView.getByRole('button', { name: 'Session', exact: true }).click()
  await instructorView.getByRole('dialog').waitFor()
  await look('host-session-plans', instructorView)
  await instructorView.keyboard.press('Escape')
  await projector.getByText('of 5 here').waitFor()
  await look('wall-lobby', projector)
  await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L1', clusterSize: 3, minutes: 10 }))
  // Disable stand-in bots: a capture can outlast their delay, and a bot would then answer what the next stop needs.
  await done(instructor.command({ kind: 'stand-in', afterS: 0 }))
  await done(instructor.command({ kind: 'brief' }))
  await student.getByText('Your mission').waitFor()
  await look('briefing', student, true)
  await look('wall-briefing', projector)
  await instructorView.getByRole('button', { name: 'Start the round' }).waitFor()
  await look('host-briefing', instructorView)
  const seat = [...(instructor.lobby.clusters[0]?.seats ?? [])].find(({ node }) => node === 'A')
  const on: Class = {
    ...walk,
    code,
    secret,
    instructor,
    others,
    student,
    instructorView,
    projector,
    own: { id: seat?.student ?? '', node: 'A' },
  }
  await done(instructor.command({ kind: 'start', chaos: false }))
  await instructorView.getByRole('button', { name: 'Halt chaos' }).waitFor()
  await look('round-quiet', student, true)
  await look('host-round-calm', instructorView, true)
  await studentVotes(on)
  await tourInstructorRound(on)
  await studentDown(on)
  await tourStudentQuestions(on)
  await tourInstructorDialogs(on)
  await done(instructor.command({ kind: 'end' }))
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
  await student.getByText('The round is over.').waitFor()
  await student.getByText('Watch your cluster from above').waitFor()
  await look('debrief', student, true)
  await look('host-debrief', instructorView)
  await instructorView
    .getByRole('button', { name: /^Ask on all screens/ })
    .first()
    .click()
  await instructorView.getByRole('dialog').waitFor()
  await look('host-debrief-ask', instructorView)
  await instructorView.keyboard.press('Escape')
  await done(instructor.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] }))
  await student.getByText('Your instructor asks').waitFor()
  await look('debrief-asked', student, true)
  await done(instructor.command({ kind: 'dismiss' }))
  await student.getByText('Talk about it').waitFor()
  await projector.locator('.true-map').waitFor()
  await projector.keyboard.press('Space')
  await look('wall-reveal', projector)
  await projector.keyboard.press('Space')
  await projector.getByText('The fog has lifted').waitFor()
  await look('wall-debrief', projector)
  const { recordings } = await instructor.first('recordings')
  const replay = await visit(`/replay/${recordings[0]?.id ?? ''}`)
  await replay.locator('.stage-host canvas').waitFor()
  // Go to the first fact of the first violation's witness.
  await replay.keyboard.press('b')
  await replay.keyboard.press('.')
  await replay.locator('.walk-steps .is-current').waitFor()
  await look('replay', replay)
  await replay.getByRole('radio', { name: 'C', exact: true }).click()
  await look('replay-horizon', replay)
  await replay.keyboard.press('l')
  await look('replay-diagram', replay)
  await replay.keyboard.press('l')
  await replay.getByRole('radio', { name: "C's screen" }).click()
  await replay.locator('.eyes-screen').waitFor()
  await look('replay-eyes', replay)
  await replay.getByRole('button', { name: 'Projector' }).click()
  await replay.locator('.is-wall').waitFor()
  await look('replay-projector-eyes', replay)
  await replay.keyboard.press('v')
  await replay.locator('.diagram').waitFor()
  await look('replay-projector', replay)
  await replay.keyboard.press('w')
  await replay.locator('.what-if').waitFor()
  await look('replay-projector-what-if', replay)
  await replay.keyboard.press('p')
  await replay.locator('.is-wall').waitFor({ state: 'detached' })
  await replay.getByRole('button', { name: 'Another change' }).click()
  await replay.getByRole('dialog').waitFor()
  await look('replay-compose', replay)
  await replay.keyboard.press('Escape')
  await replay.getByRole('dialog').waitFor({ state: 'detached' })
  await replay.locator('.what-if').getByRole('radio', { name: 'by the rules' }).check()
  await replay.locator('.what-if-stop').waitFor({ state: 'detached', timeout: 90_000 })
  await look('replay-what-if', replay)
  await replay.getByRole('button', { name: 'Show this history' }).click()
  await replay.locator('.replay-branch').waitFor()
  await look('replay-branch', replay)
  await done(instructor.command({ kind: 'remove', student: on.own.id }))
  await student.getByRole('button', { name: 'Join again' }).waitFor()
  await look('removed', student)
  await done(instructor.command({ kind: 'close' }))
  await instructorView.getByText('The class is over').waitFor()
  await look('host-closed', instructorView)
  await projector.getByText('The class is over.').waitFor()
  await look('wall-closed', projector)
}
