/**
 * Makes the pictures and the README's animation in `docs/images` (`npm run docs:images`).
 *
 * A class of fifteen plays one round of `election` on a server of its own. One student has a browser; bots play for the
 * others. The leader of the first cluster crashes in the minority of a partition. Its neighbour takes the lead without
 * a majority, while the other side elects a leader for the same term. That must be the only mistake, or the projector
 * would show the mission's example.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { PNG } from 'pngjs'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { DEFAULT_TIMING } from '#server/programs/limits.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { leaderMapWorksheet } from '#shared/lesson/sheets/leader-map/sheet.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { missions } from '#shared/missions/index.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { launch } from '../e2e/browser.ts'
import { drawing, newPage } from '../e2e/page-pool.ts'
import { makeMoveByMouse } from '../e2e/puzzles/steps.ts'
import { advanceToOption, chooseOption } from '../e2e/student/steps.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  openClassAt,
  startTestServer,
  until,
  startRound,
} from '../server/harness/classroom.ts'
import type { TestPage } from '../server/harness/classroom.ts'
import { httpRequest } from '../server/harness/played-class.ts'
import { runBriefly, solutionOf } from '../server/programs/programs.ts'
import { pressSpaceFor, stepThroughStory } from '../e2e/instructor/steps.ts'
import { encodeGif, requireFfmpeg, film } from './animation.ts'

const FOLDER = join(import.meta.dirname, '..', '..', 'docs', 'images')
const PICTURE_BYTES_MAX = 300_000
const ANIMATION_BYTES_MAX = 1_500_000
/** Shown as the server's address, so that no picture has the address of the machine that made it. */
const EXAMPLE_ADDRESS = '192.168.1.20'
/** Long enough for a transition to end and for the cluster diagram to be drawn. */
const SETTLE_MS = 600
/** Separates the first heartbeats of the two leaders in the space-time diagram. */
const RIVAL_DELAY_MS = 2_000
const CLASSMATES = 'Ben Chen Dara Emil Farah Gus Hana Ivo Jun Kira Luis Mina Noor Omar'.split(' ')

interface Classroom {
  code: string
  instructorPage: TestPage
  classmates: Map<string, TestPage>
  instructor: Page
  projector: Page
  /** The one student with a browser: node A of the first cluster. */
  student: Page
}

const screenshots = new Map<string, Buffer>()
const animationFrames: Buffer[] = []

async function capture(name: string, page: Page): Promise<void> {
  // A pointer would bring up the projector view's Sign out button.
  if (!page.url().includes('/projector')) await page.mouse.move(0, 0)
  await page.waitForTimeout(SETTLE_MS)
  screenshots.set(name, await page.screenshot())
}

async function addClip(page: Page, durationMs: number): Promise<void> {
  animationFrames.push(...(await film(page, durationMs)))
}

function write(file: string, content: Buffer, bytesMax: number): void {
  writeFileSync(join(FOLDER, file), content)
  process.stdout.write(`docs/images/${file}, ${Math.round(content.length / 1_000)} KB\n`)
  if (content.length > bytesMax) throw new Error(`${file} is larger than ${bytesMax} bytes`)
}

/** Writes a screenshot with stronger compression than the browser's. */
function writeScreenshot(name: string, screenshot: Buffer): void {
  const picture = PNG.sync.write(PNG.sync.read(screenshot), { colorType: 2, deflateStrategy: 0, filterType: 0 })
  write(`${name}.png`, picture, PICTURE_BYTES_MAX)
}

async function open(path: string): Promise<Page> {
  const page = await newPage(browser)
  await page.route('**/api/addresses', route => route.fulfill({ json: { addresses: [EXAMPLE_ADDRESS] } }))
  await page.goto(server.url + path)
  return page
}

async function gatherClass(): Promise<Classroom> {
  const { code, secret } = await openClassAt(server.url, 'Distributed systems')
  const instructorPage = await joinAt(server.url, code, { role: 'instructor', secret, device: 'docs' })
  const { links } = await instructorPage.first('instructorWelcome')
  const instructor = await open(`/instructor#${code}.${secret}`)
  const projector = await open(`/projector#${code}.${links?.projector ?? ''}`)
  const student = await open(`/?code=${code}`)
  await student.getByLabel('Your name for today').fill('Ana')
  await student.getByRole('button', { name: 'Join' }).click()
  await student.getByText('You are A.').waitFor()
  const classmates = new Map<string, TestPage>()
  for (const name of CLASSMATES) classmates.set(name, await joinAt(server.url, code, { role: 'student', name }))
  await expectOk(
    instructorPage.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5, minutes: 3 }),
  )
  await expectOk(instructorPage.command({ kind: 'stand-in', afterS: 0 }))
  await instructor.getByText('15 students have joined').waitFor()
  await capture('lobby', instructor)
  return { code, instructorPage, classmates, instructor, projector, student }
}

/** The nodes that lead the first cluster now. */
function leadersOf(instructorPage: TestPage, mission = missions['election']!): readonly NodeId[] {
  const leaders = watchLeaders(mission)
  for (const fact of factsOf(instructorPage, 0)) leaders.onFact(fact)
  return leaders.current()
}

async function playRound({ instructorPage, classmates, instructor, projector, student }: Classroom): Promise<void> {
  const reach = (atMs: number): Promise<boolean> =>
    until(`${atMs} ms of the round`, () => (factsOf(instructorPage, 0).at(-1)?.atMs ?? 0) >= atMs)
  await instructor.getByRole('radio', { name: /^Single round/ }).check()
  await instructor.getByRole('button', { name: 'Start the briefing' }).click()
  await instructor.getByRole('button', { name: 'Start the round' }).waitFor()
  await expectOk(instructorPage.command({ kind: 'start', chaos: false }))
  await expectOk(instructorPage.command({ kind: 'pause' }))
  for (const cluster of instructorPage.lobby.clusters)
    for (const seat of cluster.seats)
      await expectOk(instructorPage.command({ kind: 'bot', student: seat.student, on: true }))
  await expectOk(instructorPage.command({ kind: 'speed', speed: 4 }))
  await expectOk(instructorPage.command({ kind: 'resume' }))
  await reach(42_000)
  await expectOk(instructorPage.command({ kind: 'speed', speed: 1 }))
  await addClip(instructor, 2_500)

  const seats = [...(instructorPage.lobby.clusters[0]?.seats ?? [])]
  const [leader] = leadersOf(instructorPage)
  // A partition between D, E and the rest is drawn as one line, both in the cluster and in the space-time diagram.
  const rival = seats.find(({ node }) => node === (leader === 'E' ? 'D' : 'E'))
  const rivalPage = classmates.get(rival?.name ?? '')
  if ((leader !== 'D' && leader !== 'E') || rival === undefined || rivalPage === undefined)
    throw new Error('the pictures need D or E as the first leader: try another seed')
  const params = { side: ['D', 'E'] }
  await expectOk(instructorPage.command({ kind: 'fault', cluster: 0, type: 'partition', params, durationMs: 75_000 }))
  const crash = { type: 'crash', params: { nodes: [leader] }, durationMs: 20_000 }
  await expectOk(instructorPage.command({ kind: 'fault', cluster: 0, ...crash }))
  const setBot = (seat: { student: string }, on: boolean) =>
    expectOk(instructorPage.command({ kind: 'bot', student: seat.student, on }))
  await setBot(seats[0]!, false)
  await addClip(instructor, 3_000)

  await advanceToOption(student, 'grant-vote')
  await capture('student', student)
  await addClip(student, 2_000)
  await chooseOption(student, 'grant-vote')
  await addClip(student, 1_500)
  await until('a leader on the majority side', () => leadersOf(instructorPage).some(node => node !== leader))
  await until("the rival's timeout", () =>
    factsOf(instructorPage, 0).some(
      fact => fact.kind === 'acted' && fact.node === rival.node && fact.action.kind === 'start-election',
    ),
  )
  await setBot(rival, false)
  await student.waitForTimeout(RIVAL_DELAY_MS)
  await expectOk(rivalPage.act({ kind: 'become-leader' }))
  await instructor.locator('.live-incident').waitFor()
  await capture('instructor', instructor)
  await capture('projector', projector)
  await addClip(instructor, 4_500)

  for (const seat of [seats[0]!, rival]) await setBot(seat, true)
  await expectOk(instructorPage.command({ kind: 'speed', speed: 4 }))
  await until('the debrief', () => instructorPage.lobby.phase === 'debrief')
}

async function reviewRound({ instructor, projector }: Classroom, recording: string): Promise<void> {
  await pressSpaceFor(instructor, 'Who caused it?')
  await instructor.locator('.preview .projector-vote').waitFor()
  await capture('debrief', instructor)
  await projector.locator('.projector-vote').waitFor()
  await capture('cause', projector)
  for (const label of ['Start the vote', 'Show the answer']) await pressSpaceFor(instructor, label)
  await stepThroughStory(instructor, projector, 'What if')
  await capture('story', projector)
  const replay = await open(`/replay/${recording}`)
  await replay.locator('.lanes-bar.is-fault').first().click()
  await replay.locator('.stage[aria-busy="false"] canvas').waitFor()
  await capture('overview', replay)
  await replay.locator('.replay-row[data-tone="harm"]').first().click()
  await replay.locator('.replay-panes [data-mark="wrong"]').waitFor()
  await capture('replay', replay)
}

async function gradeSheets({ code, classmates, instructor }: Classroom, recording: string): Promise<void> {
  const sheet = leaderMapWorksheet
  const { moments } = sheet.examplePrefill
  const content = {
    ...createSheetWork(sheet.id),
    from: { mission: 'election', recording, cluster: 'Heron', round: 1, node: 'C' },
    // Data that equals the example's would be labelled as the example.
    given: { moments: moments.map(moment => ({ ...moment, atMs: moment.atMs + 1 })) },
    answers: sheet.exampleAnswers(sheet.text.example),
  }
  const authors = [...classmates.values()].slice(0, 11)
  for (const author of authors) {
    const { token } = await author.first('welcome')
    const body = { baseRevision: 0, writer: 'docs', count: 1, submit: true, content }
    await httpRequest(server.url, `/api/classes/${code}/work/own/sheet.${sheet.id}.r1`, {
      keys: [token],
      method: 'PUT',
      body,
    })
  }
  await instructor.goto(`${server.url}/grades?class=${code}`)
  await instructor.getByText(`Handed in: ${authors.length}`).waitFor()
  for (const key of ['3', '4', '2']) {
    await instructor.locator('.marking-sheet .ws-paper').waitFor()
    await instructor.keyboard.press(key)
  }
  await instructor.getByText('All grades are saved.').waitFor()
  await capture('grading', instructor)
}

async function breakPuzzle(): Promise<void> {
  const puzzle = findPuzzle('gc-pause')!
  const page = await newPage(browser)
  await page.goto(`${server.url}/puzzles${formatAddress(puzzle)}`)
  for (const move of puzzle.attack) await makeMoveByMouse(page, puzzle, move)
  await capture('puzzle', page)
  await page.goto(`${server.url}/course`)
  await page.getByText('Never lose an update').waitFor()
  await capture('course', page)
}

/** Projects a cluster of Raft whose leader is in the minority of a partition, once the other side has a leader. */
async function projectCluster(): Promise<void> {
  const mission = missions['replicated-log']!
  const { opened, instructor: instructorPage } = await createTestClass(server.url, 0)
  const address = `#${opened.code}.${opened.secret}`
  const instructor = await open(`/instructor${address}`)
  const projector = await instructor.context().newPage()
  await projector.goto(`${server.url}/projector${address}`)
  await startRound(instructorPage, 5, false, { mission: mission.id, level: 'L2' })
  await instructor.locator('.stage-head').getByRole('button', { name: 'Show on projector' }).click()
  const nowMs = (): number => factsOf(instructorPage, 0).at(-1)?.atMs ?? 0
  await until('a log', () => nowMs() > 40_000)
  const partition = { type: 'partition', params: { side: ['leaders-minority'] }, durationMs: null }
  await expectOk(instructorPage.command({ kind: 'fault', cluster: 0, seed: 1, ...partition }))
  await until('two leaders', () => leadersOf(instructorPage, mission).length === 2)
  const electedMs = nowMs()
  await until('a commit', () => nowMs() > electedMs + 25_000)
  await expectOk(instructorPage.command({ kind: 'pause' }))
  await capture('projector-cluster', projector)
}

async function reportProgram(): Promise<void> {
  const command = solutionOf('broadcast', { hasBug: true })
  const { report } = await runBriefly('broadcast', command, {
    ...DEFAULT_TIMING,
    nodeCount: 5,
    faults: ['partition'],
    requestsPerSecond: 10,
  })
  const page = await browser.newPage({ viewport: { width: 1366, height: 700 } })
  await page.goto(pathToFileURL(report!).href)
  await capture('program', page)
}

requireFfmpeg()
mkdirSync(FOLDER, { recursive: true })
drawing.everyFrame = true
const server = await startTestServer()
const browser = await launch()
try {
  const classroom = await gatherClass()
  await playRound(classroom)
  const { recordings } = await classroom.instructorPage.first('recordings')
  const recording = recordings[0]?.id ?? ''
  await reviewRound(classroom, recording)
  await gradeSheets(classroom, recording)
  await projectCluster()
  await breakPuzzle()
  await reportProgram()
} finally {
  await browser.close()
  await server.stop()
  for (const [name, screenshot] of screenshots) writeScreenshot(name, screenshot)
}
write('play.gif', encodeGif(animationFrames), ANIMATION_BYTES_MAX)
process.exit(0)
