// Measures what pages download, in English, with an empty cache.

import { gzipSync } from 'node:zlib'
import type { Browser, Page } from 'playwright-core'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { createClassWithHomework, press } from '../../e2e/homework/steps.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { openPage } from './browser.ts'
import { leaveBriefing, openCoach } from '../../e2e/student/steps.ts'

const BYTES_PER_KB = 1_024
/** A page that requests no script for this long has finished loading. */
const QUIET_MS = 1_000

/** Keeps the start page from loading its picture, which waits for the browser to be idle. Runs in the page. */
function holdBackPicture(): void {
  if (location.pathname === '/') window.requestIdleCallback = () => 0
}

/**
 * Joins a class and stays until the debrief. Returns the KB of the join page before its picture loads, and of
 * everything after it, including headers.
 */
export async function measureWeight(browser: Browser, url: string, missionId: string) {
  const { code, secret } = await openClassAt(url, 'Bench')
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  // Set the mission first, or the page would also load the class's default mission.
  await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 5 }))
  const { context, page, bytes } = await openPage(browser, null, holdBackPicture)
  await page.goto(`${url}/?code=${code}`, { waitUntil: 'networkidle' })
  await page.getByRole('button', { name: 'Join the class' }).waitFor()
  await page.evaluate(() => document.fonts.ready)
  const joinBytes = bytes()
  await page.getByRole('button', { name: 'Join the class' }).click()
  await page.getByText(', meet your node').waitFor()
  await expectOk(instructor.command({ kind: 'brief' }))
  await openCoach(page)
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await page.locator('.round-timer').waitFor()
  await page.locator('.live-board-canvas canvas').waitFor()
  await expectOk(instructor.command({ kind: 'end' }))
  // Without a skip, so that the recap's code counts. So short a round has few moments, or none.
  await page.locator('.recap canvas, .debrief-headline').waitFor()
  await page.evaluate(() => document.fonts.ready)
  await context.close()
  return { mission: missionId, joinKb: joinBytes / BYTES_PER_KB, roundKb: (bytes() - joinBytes) / BYTES_PER_KB }
}

/** Occurs only in the chunk that holds Phaser, which a page loads once it shows a board or the stage. */
const PHASER_MARKER = 'phaser.io'

/** KB of gzipped script, without Phaser and of Phaser. */
interface ScriptWeight {
  ownKb: number
  phaserKb: number
}

/** Measures the script that a page and its workers load until `show` is done and no more is requested. */
async function measureScripts(
  browser: Browser,
  url: string,
  show: (page: Page) => Promise<void>,
): Promise<ScriptWeight> {
  const { context, page } = await openPage(browser, null)
  const scripts = new Set<string>()
  context.on('request', request => {
    if (request.url().endsWith('.js')) scripts.add(request.url())
  })
  await page.goto(url)
  await show(page)
  // The projector polls, so its network is never idle.
  for (let count = 0; count < scripts.size;) {
    count = scripts.size
    await page.waitForTimeout(QUIET_MS)
  }
  await context.close()
  const weight = { ownKb: 0, phaserKb: 0 }
  for (const script of scripts) {
    const source = await (await fetch(script)).text()
    const { length } = gzipSync(source, { level: 9 })
    weight[source.includes(PHASER_MARKER) ? 'phaserKb' : 'ownKb'] += length / BYTES_PER_KB
  }
  return weight
}

async function measureHomework(browser: Browser, url: string, mission: Mission): Promise<ScriptWeight> {
  const [role] = Object.keys(mission.lesson.roles ?? {})
  const { path } = await createClassWithHomework(url, {
    mission: mission.id,
    nodes: mission.setup.nodes.defaultCount,
    role,
  })
  return measureScripts(browser, url + path, async page => {
    await page.getByLabel('Your name').fill('Ana')
    await press(page, 'Start the round')
    await leaveBriefing(page)
    await page.locator('.live-board-canvas canvas').waitFor()
  })
}

/** Returns the KB of gzipped script that each of the other pages loads to show a round of a mission. */
export async function measureScriptWeights(browser: Browser, url: string, mission: Mission) {
  const { code, secret } = await openClassAt(url, 'Bench')
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  await joinAt(url, code, { role: 'student', name: 'Ana' })
  await expectOk(instructor.command({ kind: 'set-up', missionId: mission.id, level: 'L2', clusterSize: 5 }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  const projector = await measureScripts(browser, `${url}/projector#${code}.${secret}`, async page => {
    await page.locator('.projector-play').waitFor()
    await expectOk(instructor.command({ kind: 'end' }))
    await page.locator('.projector-chart').waitFor()
    await page.keyboard.press('ArrowRight')
    await page.locator('.projector-cause, .projector-no-cause').waitFor()
  })
  const response = await fetch(`${url}/api/projector/${code}`, { headers: { [KEYS_HEADER]: `Bearer ${secret}` } })
  const { clusters } = (await response.json()) as ProjectorView
  const measureRecording = (name: string, selector: string): Promise<ScriptWeight> =>
    measureScripts(browser, `${url}/${name}/${clusters[0]?.recording}`, page =>
      page.locator(selector).first().waitFor(),
    )
  return {
    homework: await measureHomework(browser, url, mission),
    replay: await measureRecording('replay', '.replay-story[aria-busy="false"]'),
    report: await measureRecording('report', '.report-head'),
    projector,
  }
}
