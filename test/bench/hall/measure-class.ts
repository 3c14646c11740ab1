// One class on a new server process, from the first join to the debrief.

import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { Agent, get } from 'node:http'
import { join } from 'node:path'
import { inspect } from 'node:util'
import type { Browser, Page } from 'playwright-core'
import { setupOfStage } from '#shared/classroom/stage-setup.ts'
import { missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { openClassAt, until } from '../../server/harness/classroom.ts'
import { answerCarelessly } from '../../shared/missions/card-students.ts'
import { FrameLog } from '../delay/frame-log.ts'
import { joinAsInstructor } from '../delay/load-instructor.ts'
import { matchDeliveries } from '../delay/match.ts'
import { heapMb, launchBrowser, measureFrameRate, openPage } from '../page/browser.ts'
import { percentile, requestUsage, sleep } from '../server-process.ts'
import { nextMessage } from '../../tools/next-message.ts'
import { joinLoadStudent } from './load-student.ts'
import type { LoadStudent } from './load-student.ts'

export const SHOTS_FOLDER = join('.cache', 'shots')
/** The students arrive evenly over this time. */
export const ARRIVALS_MS = 20_000
/** Every fourth student mistypes the code first. In a full class, that exceeds the limit on wrong codes. */
const TYPO_EVERY = 4
const CLUSTER_SIZE = 5
/** Browsers open this many connections to a server. */
const SOCKETS_PER_BROWSER = 6
/** How often the student in Chromium presses the card's first option. */
const PRESS_EVERY_MS = 4_000
const TIMEOUT_MS = 120_000

interface PlayOptions {
  seconds: number
  /** The percentage of careless answers. */
  mistakes: number
}

export type ClassReport = Awaited<ReturnType<typeof playClass>>

/** Measures a class of `size` students, and then stops its `server`. */
export async function measureClass(server: ChildProcess, size: number, play: PlayOptions): Promise<ClassReport> {
  let browser: Browser | undefined
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(server)}`
    browser = await launchBrowser()
    return await playClass({ server, url, browser }, size, play)
  } finally {
    await browser?.close()
    if (server.connected) {
      server.send('stop')
      await once(server, 'exit')
    }
  }
}

/** Downloads and discards files as one browser would. Resolves to whether all of them arrived. */
async function download(urls: readonly string[], token?: string): Promise<boolean> {
  const agent = new Agent({ keepAlive: true, maxSockets: SOCKETS_PER_BROWSER })
  const headers = { 'accept-encoding': 'gzip', ...(token && { [KEYS_HEADER]: `Bearer ${token}` }) }
  const results = await Promise.all(
    urls.map(
      url =>
        new Promise<boolean>(resolve => {
          get(url, { agent, headers }, response => {
            response.resume().on('close', () => resolve(response.complete && response.statusCode === 200))
          }).on('error', () => resolve(false))
        }),
    ),
  )
  agent.destroy()
  return results.every(Boolean)
}

/** Joins in a browser, and returns the public URLs that the page downloads until it is idle in the lobby. */
async function joinInBrowser(page: Page, url: string, code: string): Promise<string[]> {
  const urls = new Set<string>()
  page.on('response', response => {
    const request = response.request()
    const hasKey = KEYS_HEADER.toLowerCase() in request.headers()
    if (request.method() === 'GET' && !hasKey && response.status() === 200) urls.add(response.url())
  })
  await page.goto(`${url}/${code}`)
  await page.getByRole('button', { name: 'Join the class' }).click()
  await page.locator('.meet-node').waitFor()
  await page.waitForLoadState('networkidle')
  return [...urls].filter(item => item.startsWith(url))
}

/** Resolves in the first frame that has the element. A locator would check only twice a second. */
const appears = (page: Page, selector: string): Promise<unknown> =>
  page.waitForFunction(text => document.querySelector(text) !== null, selector)

async function playClass(
  { server, url, browser }: { server: ChildProcess; url: string; browser: Browser },
  size: number,
  { seconds, mistakes }: PlayOptions,
) {
  const opened = await openClassAt(url)
  const { code, secret } = opened
  const frameLog = new FrameLog()
  const control = await joinAsInstructor(url, opened, frameLog)
  // The first round of the first lesson.
  const mission = missions['quorum-store'] ?? fail('the first lesson has a mission')
  const { position: _position, ...setup } = setupOfStage(mission, 'guided', CLUSTER_SIZE)
  await control.command({ kind: 'set-up', ...setup })

  const { page: instructor, cdp } = await openPage(browser)
  const { page: projector } = await openPage(browser)
  const { page: student } = await openPage(browser)
  const pages = Object.entries({ instructor, projector, student })
  const pageErrors: string[] = []
  for (const [name, page] of pages)
    page.on('pageerror', ({ message }) => pageErrors.push(`${name}: ${message}`)).setDefaultTimeout(TIMEOUT_MS)
  const takeShots = async (moment: string): Promise<void> => {
    for (const [name, page] of pages)
      await page.screenshot({ path: join(SHOTS_FOLDER, `hall-${size}-${moment}-${name}.png`) })
  }
  await instructor.goto(`${url}/instructor#${code}.${secret}`)
  await projector.goto(`${url}/projector#${code}.${secret}`)
  const pageFiles = await joinInBrowser(student, url, code)

  const classUrl = `${url}/api/classes/${code}`
  const debriefDownloads = new Map<number, Promise<boolean[]>>()
  let pressCount = 0
  const arrive = async (number: number): Promise<LoadStudent> => {
    await sleep((number / size) * ARRIVALS_MS)
    if (number % TYPO_EVERY === 0) await download([classUrl.replace(/.$/, last => (last === 'A' ? 'B' : 'A'))])
    if (!(await download(pageFiles))) throw new Error('a file of the page did not arrive')
    const joined: LoadStudent = await joinLoadStudent(url, code, `Student ${number}`, {
      strategy: answerCarelessly(mistakes),
      onMessage({ type, body }, frame) {
        frameLog.add(number, frame)
        if (type === 'ack') pressCount++
        if (type !== 'recordings') return
        const recording = download([`${url}/api/recordings/${body.recordings[0]?.id}`])
        const own = download([`${classUrl}/work/own`, `${classUrl}/recordings`], joined.token)
        debriefDownloads.set(number, Promise.all([recording, own]))
      },
    })
    return (await download([`${classUrl}/work/own`], joined.token)) ? joined : fail('the list of work did not arrive')
  }
  const refusals: string[] = []
  const noteRefusal = (error: unknown): null => {
    refusals.push(inspect(error))
    return null
  }
  const joinStartMs = performance.now()
  const arrived = await Promise.all(Array.from({ length: size - 1 }, (_, n) => arrive(n + 1).catch(noteRefusal)))
  const joinMs = performance.now() - joinStartMs
  const students = arrived.filter(joined => joined !== null)
  await takeShots('lobby')

  await control.command({ kind: 'brief' })
  await control.command({ kind: 'start', chaos: true })
  for (const [name, page] of pages) page.on('websocket', () => pageErrors.push(`${name}: reconnected`))
  const before = await requestUsage(server)
  const startMs = performance.now()
  const pressing = setInterval(() => void student.keyboard.press('1').catch(() => {}), PRESS_EVERY_MS).unref()
  const frameRate = await measureFrameRate(instructor, seconds * 1_000)
  clearInterval(pressing)
  const playedUntilMs = performance.now()
  const after = await requestUsage(server)
  // Screenshots take the processor, so the deliveries during them do not count.
  await takeShots('round')
  const instructorHeapMb = await heapMb(cdp)

  const endMs = performance.now()
  const timeOf = (done: Promise<unknown>): Promise<number> => done.then(() => performance.now() - endMs)
  const show = (part: 'chart' | 'cause') => control.command({ kind: 'show', slide: { kind: 'result', part } })
  const chart = control.command({ kind: 'end' }).then(() => appears(projector, '.projector-chart'))
  const downloads = until('the recordings', () => debriefDownloads.size >= students.length).then(() =>
    Promise.all(debriefDownloads.values()),
  )
  const [chartMs, causeMs, studentMs, downloadsMs] = await Promise.all([
    timeOf(chart),
    timeOf(chart.then(() => show('cause')).then(() => appears(projector, '.projector-vote'))),
    timeOf(appears(student, '.debrief-screen[data-step]')),
    timeOf(downloads),
  ])
  await takeShots('cause')
  await show('chart')
  await appears(projector, '.projector-chart')
  await takeShots('chart')

  const deliveries = frameLog
    .observe(number => arrived[number - 1]?.recording?.cluster)
    .flatMap(cluster => matchDeliveries(cluster, mission.setup.speed(setup.level)).deliveries)
    .filter(({ sentAtMs, measuredMs }) => sentAtMs + measuredMs <= playedUntilMs)
  const addedMs = deliveries.map(({ measuredMs, requestedMs }) => measuredMs - requestedMs)
  const disconnectedCount = students.filter(({ isConnected }) => !isConnected).length
  for (const connection of [...students, control.page]) connection.leave()
  return {
    joinMs,
    refusedCount: refusals.length,
    failureCount: disconnectedCount + pageErrors.length + (await downloads).flat().filter(isOk => !isOk).length,
    errors: [...new Set([...refusals, ...pageErrors])],
    pressCount,
    deliveryCount: addedMs.length,
    addedP50Ms: percentile(addedMs, 50),
    addedP95Ms: percentile(addedMs, 95),
    uncertaintyP99Ms: percentile(
      deliveries.map(({ uncertaintyMs }) => uncertaintyMs),
      99,
    ),
    addedP99Ms: percentile(addedMs, 99),
    chartMs,
    causeMs,
    studentMs,
    downloadsMs,
    serverCpuPercent: (100 * (after.cpuMs - before.cpuMs)) / (playedUntilMs - startMs),
    serverRssMb: after.rssMb,
    instructorFps: frameRate.perSecond,
    instructorHeapMb,
  }
}
