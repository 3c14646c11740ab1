// Measures what the pages download, in English, with an empty cache. A browser shows which files a page requests, and
// their gzipped sizes come from the build. The server's clock is held, so every run shows the same screens.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Browser } from 'playwright-core'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createClassWithHomework, press } from '../../e2e/homework/steps.ts'
import { newContext } from '../../e2e/page-pool.ts'
import { leaveBriefing, openCoach, waitForCanvas, waitForRound } from '../../e2e/student/steps.ts'
import { createTestClass, expectOk, startTestServer, until } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import type { Metric } from '../baseline.ts'

const DIST = join(REPO_ROOT, 'dist')
/** The pages are measured with the largest mission. */
const MISSION_ID = 'replicated-log'
const KB_MAX = { join: 100, round: 420, script: 350 }
/** Versions of zlib compress slightly differently. */
const TOLERANCE = { percent: 2 }
/** A page that requests no file for this long has finished loading. A slow machine can only count too little. */
const QUIET_MS = 1_000
/** Occurs only in the chunk that holds Phaser. */
const PHASER_MARKER = 'phaser.io'

const read = (file: string): Buffer => readFileSync(join(DIST, file))
const kbOf = (file: string): number => gzipSync(read(file), { level: 9 }).length / 1_024

function weigh(name: string, files: readonly string[], goal?: number): Metric {
  if (files.length === 0) throw new Error(`Found no files for ${name}.`)
  return { name: `${name}, KB`, value: files.reduce((sum, file) => sum + kbOf(file), 0), tolerance: TOLERANCE, goal }
}

/** Keeps the start page from loading its picture, which waits for the browser to be idle. Runs in the page. */
function holdBackPicture(): void {
  if (location.pathname === '/') window.requestIdleCallback = () => 0
}

/** Opens a page in a new context. `listFiles` returns the assets that it and its workers have requested. */
async function open(browser: Browser, url: string) {
  const context = await newContext(browser)
  const files = new Set<string>()
  context.on('request', request =>
    request
      .url()
      .match(/assets\/[^?]+/)
      ?.forEach(file => files.add(file)),
  )
  await context.addInitScript(holdBackPicture)
  const page = await context.newPage()
  await page.goto(url)
  async function listFiles(): Promise<string[]> {
    // Some pages poll, so their network is never idle.
    for (let count = 0; count < files.size;) {
      count = files.size
      await page.waitForTimeout(QUIET_MS)
    }
    return [...files]
  }
  return { page, listFiles, close: () => listFiles().finally(() => context.close()) }
}

async function weighPages(browser: Browser, url: string, clock: TestClock): Promise<Metric[]> {
  const { opened, instructor } = await createTestClass(url, 0)
  // Set the mission first, or the page would also load the class's default mission.
  await expectOk(instructor.command({ kind: 'set-up', missionId: MISSION_ID, level: 'L2', clusterSize: 5 }))
  const student = await open(browser, `${url}/?code=${opened.code}`)
  await student.page.locator('.join-found b').waitFor()
  const joinFiles = await student.listFiles()
  await student.page.locator('[type="submit"]').click()
  await student.page.locator('.lobby').waitFor()
  await expectOk(instructor.command({ kind: 'brief' }))
  await openCoach(student.page)
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await clock.advance(5_000)
  await waitForRound(student.page)
  await waitForCanvas(student.page)
  const projector = await open(browser, `${url}/projector#${opened.code}.${opened.secret}`)
  await projector.page.locator('.projector-play').waitFor()
  await expectOk(instructor.command({ kind: 'end' }))
  await clock.advance(1_000)
  await student.page.locator('.debrief-headline').waitFor()
  const studentFiles = await student.close()
  await projector.page.locator('.projector-chart').waitFor()
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'result', part: 'cause' } }))
  await projector.page.locator('.projector-vote, .projector-no-vote').waitFor()

  const id = await until('the recording', () => instructor.all('recordings').at(-1)?.recordings[0]?.id)
  const replay = await open(browser, `${url}/replay/${id}`)
  await replay.page.locator('.replay-panes').waitFor()
  const homework = await open(browser, url + (await createClassWithHomework(url, { mission: MISSION_ID })).path)
  await homework.page.getByLabel('Your name').fill('Ana')
  await press(homework.page, 'Start the round')
  await leaveBriefing(homework.page)
  await waitForCanvas(homework.page)
  const bots = await open(browser, `${url}/bots#mission=${MISSION_ID}`)
  await bots.page.locator('.stage-label').first().waitFor()
  const botFiles = await bots.close()
  const others = Object.entries({ projector, replay, homework }).map(async ([name, visit]) => {
    const files = await visit.close()
    const scripts = files.filter(file => file.endsWith('.js') && !read(file).includes(PHASER_MARKER))
    return [weigh(`/${name}, script without Phaser`, scripts, KB_MAX.script), weigh(`/${name}, all assets`, files)]
  })
  // The start page's files count here too, so that it does not matter on which page a late one was requested.
  return [
    weigh('start page', ['index.html', ...joinFiles], KB_MAX.join),
    weigh(
      'start page, coach, round and debrief',
      ['index.html', 'play.html', ...studentFiles],
      KB_MAX.join + KB_MAX.round,
    ),
    ...(await Promise.all(others)).flat(),
    weigh('/bots, all assets', botFiles),
  ]
}

/** Weighs the code and English text of a mission and its challenge, each built once for pages and once for workers. */
function weighMission({ id }: Mission): Metric {
  const pattern = new RegExp(`^(text\\.en\\.)?${id}-[\\w-]{8}\\.js$`)
  const files = readdirSync(join(DIST, 'assets')).filter(file => pattern.test(file))
  return weigh(
    `${id}, for pages and workers`,
    files.map(file => `assets/${file}`),
  )
}

/** Returns the weights of the pages, and of each mission's own files. */
export async function measureWeights(browser: Browser, missions: readonly Mission[]): Promise<Metric[]> {
  const clock = new TestClock()
  const server = await startTestServer({ clock })
  try {
    return [...(await weighPages(browser, server.url, clock)), ...missions.map(weighMission)]
  } finally {
    await server.stop()
  }
}
