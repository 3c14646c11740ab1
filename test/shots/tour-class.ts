// Tours a class on the student's page, the instructor view and the projector view, in Spanish, which has the longer
// texts. The three pages stay open from the lobby until the class is closed.
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { timestampsWorksheet } from '#shared/lesson/sheets/timestamps/sheet.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { textsIn as momentTextIn } from '#text/ask-moment'
import { textsIn as commonTextIn } from '#text/common'
import { textsIn as instructorTextIn } from '#text/instructor'
import { textsIn as lessonTextIn } from '#text/lesson-plans'
import { textsIn as playTextIn } from '#text/play'
import { textsIn as privacyTextIn } from '#text/privacy'
import { textsIn as projectorTextIn } from '#text/projector'
import { textsIn as replayTextIn } from '#text/replay'
import { textsIn as voteTextIn } from '#text/vote'
import { advanceClassClock } from '../helpers/held-pages.ts'
import { httpRequest } from '../server/harness/played-class.ts'
import { fetchStoryVote } from '../server/harness/story-vote.ts'
import { openFault, showSection } from '../e2e/instructor/round-steps.ts'
import { hideAdvanced } from '../e2e/instructor/steps.ts'
import { storeSeat } from '../e2e/lesson/partitioned-class.ts'
import { pressUntil, waitForRound, waitForDebrief } from '../e2e/student/steps.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  openClassAt,
  removeStudentAt,
} from '../server/harness/classroom.ts'
import type { TourContext } from './tour-context.ts'
import { PAGE_SCREENS, STUDENT_SCREENS, unscrolled } from './layout-problems.ts'
import type { Screen } from './layout-problems.ts'
import { SHORT_VIEWPORT, WAIT_MS } from '../e2e/page-pool.ts'
import { openStory, showDiagram, showStage } from '../e2e/replay/steps.ts'

/** During a round, the instructor view fits these without scrolling. */
const SMALL_LAPTOPS = [SHORT_VIEWPORT, { width: 1024, height: 600 }].map(unscrolled)

/** Opens a class with two students who connect through the SDK, and one with a page, who is node C. */
async function gatherClass(tour: TourContext) {
  const { opened, instructor, students } = await createTestClass(tour.url, 2)
  const { code, secret } = opened
  const { links } = await instructor.first('instructorWelcome')
  const pages = {
    student: await tour.visit(`/play?code=${code}&lang=es#name=Ana`),
    instructor: await tour.visit(`/instructor?lang=es#${code}.${secret}`),
    projector: await tour.visit(`/projector?lang=es#${code}.${links?.projector}`),
  }
  type Role = keyof typeof pages
  return {
    ...tour,
    code,
    secret,
    instructor,
    students,
    student: pages.student,
    view: pages.instructor,
    /** Sends a command, and lets a running round apply it. */
    async command(command: InstructorCommand): Promise<void> {
      await expectOk(instructor.command(command))
      await tour.clock.advance(100)
    },
    /** Makes a stop once the page of `role` has an element that matches `selector`. */
    async stop(role: Role, name: string, selector: string, screens?: readonly Screen[]): Promise<void> {
      await pages[role].locator(selector).first().waitFor()
      const defaultScreens = role === 'student' ? STUDENT_SCREENS : PAGE_SCREENS
      await tour.capture(`class-${role}-${name}`, pages[role], false, screens ?? defaultScreens)
    },
    stopInLight: (role: Role, name: string) => tour.captureLight(`class-${role}-${name}`, pages[role]),
  }
}

type ClassTour = Awaited<ReturnType<typeof gatherClass>>

export async function tourClass(tour: TourContext): Promise<void> {
  const classTour = await gatherClass(tour)
  for (const part of [
    tourLobby,
    tourRound,
    tourControls,
    tourQuestion,
    tourDebrief,
    tourChallenge,
    tourEnd,
    tourReplay,
  ])
    await part(classTour)
}

async function tourLobby({ student, command, stop, stopInLight }: ClassTour): Promise<void> {
  await stop('student', 'lobby', '.meet')
  await stop('instructor', 'lobby', '.instructor-lobby')
  await stopInLight('student', 'lobby')
  await stop('projector', 'lobby', '.projector-crowd h2')
  await command({ kind: 'show', slide: { kind: 'card', card: 'cap' } })
  await stop('student', 'slide', 'dialog .concept-card')
  await command({ kind: 'show', slide: null })
  await command({ kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 3, minutes: 10 })
  await command({ kind: 'stand-in', afterS: 0 })
  await command({ kind: 'brief' })
  await stop('student', 'goal', '.briefing-goal')
  await student.locator('.practise .button-primary').click()
  await stop('student', 'practice', '.coach-remark')
  await student.locator('.coach-skip').click()
  await stop('student', 'briefing', '.briefing-rules')
  await stop('projector', 'briefing', '.projector-briefing')

  await stop('instructor', 'briefing', '.preview .projector-briefing', [])
}

async function tourRound(tour: ClassTour): Promise<void> {
  const { clock, code, students, student, visit, capture, command, stop, stopInLight } = tour
  await command({ kind: 'start', chaos: false })
  await waitForRound(student)
  // Two leaders in one term give the other pages a violation to show.
  for (const kind of ['start-election', 'become-leader']) {
    for (const peer of students) await expectOk(peer.act({ kind }))
    await clock.advance(100)
  }
  await clock.advance(5_000)
  await stop('student', 'decision', '.decision-option', [])
  await stopInLight('student', 'decision')
  await pressUntil(student, '[data-option="grant-vote"]', '.is-warned')
  await stop('student', 'warning', '.decision-card', [])
  await command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: 45_000 })
  await command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['C'] }, durationMs: 45_000 })
  await clock.advance(1_000)
  // The page counts a pause from the moment at which it learns of it.
  for (let waitedMs = 0; waitedMs < WAIT_MS && !(await student.locator('.asleep').isVisible()); waitedMs += 500) {
    await advanceClassClock(student, 500)
    await student.waitForTimeout(500)
  }
  await stop('student', 'asleep', '.asleep', [])
  await stop('instructor', 'running', '.fault-label', [])
  await stopInLight('instructor', 'running')
  await command({ kind: 'pause' })
  await stop('student', 'node-paused', '.round-timer .is-paused', [...STUDENT_SCREENS, unscrolled(SHORT_VIEWPORT)])
  await stop('instructor', 'round', '.stage canvas', [...PAGE_SCREENS, ...SMALL_LAPTOPS])
  await stop('projector', 'round', '.projector-timer')
  const late = await visit(`/play?code=${code}&lang=es#name=Luz`)
  await late.getByText(playTextIn('es').noSeatNow).waitFor()
  await capture('class-student-no-seat', late, false, [])
}

/** Tours what the instructor can open during a round, apart from the overlays that a stop finds by itself. */
async function tourControls({ view, stop, captureLayout }: ClassTour): Promise<void> {
  await view.keyboard.press('e')
  await stop('instructor', 'see-as', '.eyes-screen .decision-card', [])
  await view.keyboard.press('Escape')
  await openFault(view, 'latency')
  await stop('instructor', 'fault-form', '.palette-form')
  await view.keyboard.press('Escape')
  await view.locator('.stage ul button').first().press('Enter')
  await stop('instructor', 'node-menu', '.stage-menu')
  await view.keyboard.press('Escape')
  await view.locator('.stage [data-link]').first().press('Enter')
  await stop('instructor', 'link-menu', '.stage-menu')
  await view.keyboard.press('Escape')
  for (const section of ['metrics', 'faults'] as const) {
    await showSection(view, section)
    await captureLayout(`class-instructor-${section}`, view, SMALL_LAPTOPS)
  }
  await hideAdvanced(view)
}

async function tourQuestion({ student, view, command, stop }: ClassTour): Promise<void> {
  await command({ kind: 'halt', cluster: null })
  await command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['C'] }, durationMs: 30_000 })
  await stop('student', 'crashed', '.crashed')
  const right = { option: 1, why: 'Nadie puede distinguir un nodo lento de uno caído.' }
  await command({ kind: 'ask', text: '¿Podía saberlo alguien?', options: ['Sí', 'No'], right })
  await stop('student', 'question', '.question')
  await pressUntil(student, '.question-options button', '.question-options [aria-pressed="true"]')
  await stop('student', 'answered', '.question', [])
  await view.getByRole('button', { name: voteTextIn('es').voteButton, exact: true }).click()
  await stop('instructor', 'tally', 'dialog', [])
  await view.keyboard.press('Escape')
  await command({ kind: 'close-question', disclosure: 'answer' })
  for (const role of ['student', 'projector'] as const) await stop(role, 'right-answer', `text=${right.why}`, [])
  await command({ kind: 'dismiss' })
}

async function tourDebrief(tour: ClassTour): Promise<void> {
  const { url, code, secret, instructor, student, command, stop, stopInLight } = tour
  await command({ kind: 'end' })
  await stop('student', 'cluster', '.debrief-cluster .lanes-drawing')
  await stopInLight('student', 'cluster')
  await waitForDebrief(student)
  await stop('student', 'debrief', '.debrief-headline')
  await stopInLight('student', 'debrief')
  await stop('instructor', 'debrief', '.between-rounds')
  await stop('projector', 'debrief', '.projector-chart')
  const { recordings } = await instructor.first('recordings')
  await command((await fetchStoryVote(url, { code, secret }, recordings[0]!.id)).command)
  await stop('student', 'story-vote', '.story-vote .seq-drawing')
  await command({ kind: 'dismiss' })
  await command({ kind: 'session', plan: null })
  await stop('instructor', 'home', '.past-round')
  await tourEditor(tour)
  await tourTypedQuestion(tour, recordings[0]!.id)
  await command({ kind: 'session', plan: firstLesson })
  await command({ kind: 'session-go', step: 1, cue: 0 })
  await stop('instructor', 'puzzle', '.puzzle-solution')
  await command({ kind: 'session-go', step: 2, cue: 0 })
  await stop('instructor', 'lesson', '.between-rounds')
  await command({ kind: 'session-go', step: 8, cue: 0 })
  for (const role of ['student', 'projector'] as const) await stop(role, 'news', '.stage-news')
}

/** Goes from the class home to a new lesson, its list of faults, and the bots that rehearse its round. */
async function tourEditor({ view, stop }: ClassTour): Promise<void> {
  const { titles, rehearsal } = lessonTextIn('es')
  await view.getByRole('button', { name: titles.own }).click()
  await stop('instructor', 'new-lesson', '.plan-halves')
  for (const [name, opener] of Object.entries({
    'fault-sources': '.faults-choice',
    'fault-step': '.faults-head button',
  })) {
    await view.locator(`.plan-editor ${opener}`).click()
    await stop('instructor', name, `[data-dialog="${name}"] .${name}`)
    await view.locator(`[data-dialog="${name}"] .sheet-close`).click()
  }
  await view.getByRole('button', { name: rehearsal.open }).click()
  await stop('instructor', 'rehearsal', '.rehearsal .fault-bar')
  for (const name of ['rehearsal', 'plans']) await view.locator(`[data-dialog="${name}"] .sheet-close`).first().click()
}

/** Asks about a moment without a card, whose question has to be typed. */
async function tourTypedQuestion({ url, view, capture }: ClassTour, recordingId: string): Promise<void> {
  const replay = await view.context().newPage()
  await replay.setViewportSize(view.viewportSize()!)
  await replay.emulateMedia({ reducedMotion: 'reduce' })
  await replay.goto(`${url}/replay/${recordingId}?lang=es#t=0&node=A`)
  await replay.getByRole('button', { name: momentTextIn('es').ask }).click()
  await replay.locator('[data-dialog="ask-class"] textarea').first().waitFor()
  await capture('replay-typed-question', replay)
  await replay.close()
}

async function tourChallenge({ students, command, stop, stopInLight }: ClassTour): Promise<void> {
  const missionId = 'quorum-store'
  await command({ kind: 'show', slide: { kind: 'challenge', missionId } })
  await stop('projector', 'challenge-task', '.challenge-mark', [])
  for (const peer of students) await expectOk(peer.propose(missionId, 1, { readQuorum: 3, writeQuorum: 2 }))
  // They are no majority, so the close runs their proposal.
  for (const on of [true, false]) await command({ kind: 'close-challenge', on })
  await stop('projector', 'challenge', '.challenge-complaint')
  for (const [index, peer] of students.entries())
    await expectOk(peer.propose(missionId, 2, { readQuorum: 5, writeQuorum: 1 + index }))
  await stop('student', 'challenge', '.class-challenge:has(.challenge-complaint) .class-ballot li')
  await stopInLight('student', 'challenge')
  await stop('instructor', 'challenge', '.notes .votes-count')
  await command({ kind: 'close-challenge', on: true })
  await stop('student', 'challenge-closed', '.class-challenge:not(:has(.challenge-complaint)) .class-ballot h3', [])
  await stop('projector', 'challenge-closed', '.challenge-plot .challenge-mark.is-won')
  await command({ kind: 'show', slide: null })
}

/** Tours the notices for a student who cannot play, and the closed class. */
async function tourEnd({ url, code, secret, instructor, student, view, command, stop }: ClassTour): Promise<void> {
  const token = await student.evaluate(key => JSON.parse(localStorage.getItem(key)!).token, `netsplit-seat-${code}`)
  await joinAt(url, code, { role: 'student', name: 'Ana', token })
  await stop('student', 'other-tab', `text=${commonTextIn('es').link.replaced}`)
  await student.getByRole('button', { name: playTextIn('es').playHere }).click()
  await student.locator('.briefing-goal, .debrief-screen, dialog').first().waitFor()
  const seats = [...instructor.lobby.clusters].flatMap(cluster => [...cluster.seats])
  await removeStudentAt(url, { code, secret }, seats.find(({ name }) => name === 'Ana')!.student)
  await stop('student', 'removed', `text=${commonTextIn('es').link.removed}`, [])
  await command({ kind: 'close' })
  await stop('projector', 'closed', `text=${projectorTextIn('es').overNote}`, [])
  await stop('instructor', 'closed', `text=${instructorTextIn('es').link.over}`, [])
  const { retention } = privacyTextIn('es')
  await view.goto(`${url}/privacy#${code}`)
  await view.getByRole('button', { name: retention.all }).click()
  await stop('instructor', 'privacy', `text=${retention.sureAll.yes}`)
}

async function tourReplay({ url, instructor, view: page, capture }: ClassTour): Promise<void> {
  const { recordings } = await instructor.first('recordings')
  const violation = factsOf(instructor, 0).find(({ kind }) => kind === 'violated')
  await page.goto(`${url}/replay/${recordings[0]?.id}#violation=${violation?.n}&node=C`)
  await page.locator('.replay-panes').waitFor()
  const screens = [...PAGE_SCREENS, ...SMALL_LAPTOPS]
  await capture('replay-moment', page, true, screens)
  await capture('replay-story', await openStory(page), true, screens)
  await page.keyboard.press('Escape')
  await showDiagram(page)
  await capture('replay-diagram', page, true, SMALL_LAPTOPS)
  await page.getByRole('radio', { name: replayTextIn('es').panes.views.picture }).click()
  await showStage(page)
  await capture('replay-stage', page, true, SMALL_LAPTOPS)
  await page.getByRole('radio', { name: replayTextIn('es').list.cluster }).click()
  await capture('replay-overview', page, true, [...PAGE_SCREENS, SHORT_VIEWPORT])
}

/** Tours the dialogs that need a particular history, and the pages that no other part visits. */
export async function tourRareDialogs({ url, visit, capture }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url)
  const ana = await joinAt(url, code, { role: 'student', name: 'Ana' })
  const { token, student } = await ana.first('welcome')
  const request = (key: string, method: string, route: string, body: object) =>
    httpRequest(url, `/api/classes/${code}/work${route}`, { keys: [key], method, body })
  const page = await visit('/healthz')
  async function stop(name: string, path: string, selector: string): Promise<void> {
    await page.goto(url + path)
    await page.locator(selector).first().waitFor()
    await capture(`dialogs-${name}`, page)
  }

  await stop('missing-page', '/missing?lang=es', '#app h1')
  await stop('invalid-link', `/sheet?class=${code}#name=Ana&seat=${token}x`, 'dialog')
  await request(secret, 'POST', '/list', { people: [{ key: 'b1', name: 'Ben' }] })
  await stop('namesake', `/play?code=${code}#name=Ben`, 'dialog')

  const blank = createSheetWork('stamps')
  const filled = { ...blank, answers: timestampsWorksheet.exampleAnswers(timestampsWorksheet.text.example) }
  for (const [index, content] of [blank, filled].entries())
    await request(token, 'PUT', '/own/sheet.stamps.r0', {
      baseRevision: index,
      writer: 'tour',
      count: index + 1,
      submit: true,
      content,
    })
  await request(secret, 'PUT', `/handed/sheet.stamps.r0/${student}/mark`, { of: 2, level: 'target', line: 'Bien.' })
  await storeSeat(page, { code, secret, token })
  await stop('graded-sheet', `/sheet?class=${code}&sheet=stamps`, 'text=Bien.')

  const running = await createTestClass(url, 0)
  await page.goto(`${url}/instructor#${running.opened.code}.${running.opened.secret}`)
  await page.getByRole('button', { name: lessonTextIn('es').label, exact: true }).click()
  await expectOk(running.instructor.command({ kind: 'session', plan: firstLesson }))
  await page.getByRole('button', { name: lessonTextIn('es').choose.restart }).click()
  await page.locator('[data-dialog="replace-lesson"]').waitFor()
  await capture('dialogs-replace-lesson', page)

  await page.goto(`${url}/instructor#${code}.${secret}`)
  await page.locator('.instructor-lobby').waitFor()
  await page.getByRole('button', { name: lessonTextIn('es').edit.open }).click()
  for (const [name, button] of Object.entries({ slide: 'Añadir una diapositiva', question: 'Añadir una pregunta' })) {
    await page.getByRole('button', { name: button }).click()
    await capture(`dialogs-own-${name}`, page)
  }
  await stop('students', `/instructor?students#${code}`, '.student-rows li')
  const captureDialog = async (name: string, button: string): Promise<void> => {
    await page.locator('.student-actions').getByRole('button', { name: button }).click()
    await page.locator('dialog dialog[open]').waitFor()
    await capture(`dialogs-${name}`, page)
    await page.keyboard.press('Escape')
  }
  await captureDialog('class-list', 'Añadir estudiantes')
  await page.getByRole('checkbox', { name: 'Ana' }).check()
  await capture('dialogs-student', page)
  await captureDialog('personal-link', 'Enlace personal')
  await stop('saved-classes', '/instructor', '.saved-classes')
  await stop('recent-classes', '/', '.join-others section > .link')
  await stop('demo', '/demo', '.demo-tour')
}
