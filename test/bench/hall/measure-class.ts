// One class on a new server process, from the first join to the vote on its story.

import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { Agent, get } from 'node:http'
import { inspect } from 'node:util'
import type { Browser } from 'playwright-core'
import { setupOfStage } from '#shared/classroom/stage-setup.ts'
import { missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { openClassAt, until } from '../../server/harness/classroom.ts'
import { fetchStoryVote } from '../../server/harness/story-vote.ts'
import { answerCarelessly } from '../../shared/missions/card-students.ts'
import { percentOf } from '../command.ts'
import { FrameLog } from '../delay/frame-log.ts'
import { joinAsInstructor } from '../delay/load-instructor.ts'
import type { LoadInstructor } from '../delay/load-instructor.ts'
import { matchDeliveries } from '../delay/match.ts'
import { launchBrowser } from '../page/browser.ts'
import { percentile } from '../measure.ts'
import { requestLiveHeapMb, requestUsage, sleep } from '../server-process.ts'
import type { Usage } from '../server-process.ts'
import { nextMessage } from '../../helpers/next-message.ts'
import { openClassPages } from './class-pages.ts'
import type { Browsers } from './class-pages.ts'
import { joinLoadStudent } from './load-student.ts'
import type { LoadStudent } from './load-student.ts'

/** The students arrive evenly over this time. */
export const ARRIVALS_MS = 20_000
/** Every fourth student mistypes the code first. In a full class, that exceeds the limit on wrong codes. */
const TYPO_EVERY = 4
const CLUSTER_SIZE = 5
/** Longer than the lesson's round, so that it is still running when the longest measurement ends. */
const ROUND_MINUTES = 5
const BRIEFING_MS = 2_000
/** Browsers open this many connections to a server. */
const SOCKETS_PER_BROWSER = 6
const PROBE_MS = { interval: 5, afterwards: 1_000 }
/** A server that uses less CPU time than this in an interval only answers pings. */
const IDLE = { intervalMs: 2_000, cpuMsMax: 150 }
/** A message whose added delay is further from zero counts as late or early. */
export const NOTICEABLE_MS = 100

interface PlayOptions {
  seconds: number
  /** The percentage of careless answers. */
  mistakes: number
  /** Whether real pages take part. */
  browsers: boolean
  /** Runs while the class plays. */
  disturb?: () => Promise<void>
}

export type ClassReport = Awaited<ReturnType<typeof playClass>>

/** Measures a class of `size` students, and then stops its `server`. */
export async function measureClass(server: ChildProcess, size: number, play: PlayOptions): Promise<ClassReport> {
  const launched: Browser[] = []
  const launch = async (): Promise<Browser> => {
    const browser = await launchBrowser()
    launched.push(browser)
    return browser
  }
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(server)}`
    const browsers = play.browsers ? { instructor: await launch(), student: await launch() } : undefined
    return await playClass({ server, url, browsers }, size, play)
  } finally {
    for (const browser of launched) await browser.close()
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

/** Returns the longest time for which the server leaves a request unanswered until shortly after `work`. */
async function measureLongestWaitMs(url: string, work: () => Promise<void>): Promise<number> {
  const probe = async (): Promise<unknown> => (await fetch(`${url}/healthz`)).text()
  await probe()
  const state = { isDone: false, longestMs: 0 }
  const probeUntilDone = async (): Promise<void> => {
    while (!state.isDone) {
      const startMs = performance.now()
      await probe()
      state.longestMs = Math.max(state.longestMs, performance.now() - startMs)
      await sleep(PROBE_MS.interval)
    }
  }
  const working = work().then(() => sleep(PROBE_MS.afterwards))
  await Promise.all([probeUntilDone(), working.finally(() => (state.isDone = true))])
  return state.longestMs
}

/** The `question` messages that the scripted students have received. */
interface VoteLog {
  askedCount: number
  answeredCount: number
  bytes: number
  /** When the latest student was asked, on `performance.now()`. */
  lastAskedAtMs: number
}

/** Opens the vote, and lets all scripted students answer at once. `onPage` resolves when the real page has the vote. */
async function measureVote(
  { server, control, students }: { server: ChildProcess; control: LoadInstructor; students: readonly LoadStudent[] },
  ask: InstructorCommand,
  log: VoteLog,
  onPage: Promise<unknown> | undefined,
) {
  await control.command({ kind: 'show', slide: { kind: 'result', part: 'cause' } })
  const before = await requestUsage(server)
  const startMs = performance.now()
  const [votePageMs] = await Promise.all([onPage?.then(() => performance.now() - startMs), control.command(ask)])
  await until('the question', () => log.askedCount >= students.length)
  for (const student of students) student.vote(1)
  await until('the answers', () => log.answeredCount >= students.length)
  return {
    voteMs: log.lastAskedAtMs - startMs,
    ...(votePageMs !== undefined && { votePageMs }),
    voteCpuMs: (await requestUsage(server)).cpuMs - before.cpuMs,
    voteKb: log.bytes / students.length / 1_024,
  }
}

/** Resolves to the server's usage once it has done what follows a round, such as storing the facts. */
async function waitUntilIdle(server: ChildProcess): Promise<Usage> {
  for (let before = await requestUsage(server); ;) {
    await sleep(IDLE.intervalMs)
    const after = await requestUsage(server)
    if (after.cpuMs - before.cpuMs < IDLE.cpuMsMax) return after
    before = after
  }
}

async function playClass(
  { server, url, browsers }: { server: ChildProcess; url: string; browsers: Browsers | undefined },
  size: number,
  { seconds, mistakes, disturb }: PlayOptions,
) {
  const opened = await openClassAt(url)
  const { code } = opened
  const frameLog = new FrameLog()
  const control = await joinAsInstructor(url, opened, frameLog)
  // The first round of the first lesson.
  const mission = missions['quorum-store'] ?? fail('the first lesson has a mission')
  const { position: _position, ...setup } = setupOfStage(mission, 'guided', CLUSTER_SIZE)
  await control.command({ kind: 'set-up', ...setup, minutes: ROUND_MINUTES })

  const pages = browsers && (await openClassPages(browsers, url, opened, size))

  const classUrl = `${url}/api/classes/${code}`
  const debriefDownloads = new Map<number, Promise<boolean>>()
  const voteLog: VoteLog = { askedCount: 0, answeredCount: 0, bytes: 0, lastAskedAtMs: 0 }
  let pressCount = 0
  const arrive = async (number: number): Promise<LoadStudent> => {
    await sleep((number / size) * ARRIVALS_MS)
    if (number % TYPO_EVERY === 0) await download([classUrl.replace(/.$/, last => (last === 'A' ? 'B' : 'A'))])
    if (!(await download(pages?.files ?? []))) throw new Error('a file of the page did not arrive')
    const joined: LoadStudent = await joinLoadStudent(url, code, `Student ${number}`, {
      strategy: answerCarelessly(mistakes),
      onMessage({ type, body }, frame) {
        frameLog.add(number, frame)
        if (type === 'ack' && voteLog.askedCount === 0) pressCount++
        if (type === 'question' && body.question !== null) {
          voteLog.bytes += frame.bytes.length
          if (body.question.ownAnswer !== null) voteLog.answeredCount++
          else Object.assign(voteLog, { askedCount: voteLog.askedCount + 1, lastAskedAtMs: frame.atMs })
        }
        if (type !== 'recordings') return
        debriefDownloads.set(number, download([`${url}/api/recordings/${body.recordings[0]?.id}`]))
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
  const arrived = await Promise.all(
    Array.from({ length: pages ? size - 1 : size }, (_, n) => arrive(n + 1).catch(noteRefusal)),
  )
  const joinMs = performance.now() - joinStartMs
  const students = arrived.filter(joined => joined !== null)
  await pages?.takeShots('lobby')

  await control.command({ kind: 'brief' })
  await sleep(BRIEFING_MS)
  const startWaitMs = await measureLongestWaitMs(url, () => control.command({ kind: 'start', chaos: true }))
  await pages?.projectCluster()
  const before = await requestUsage(server)
  const startMs = performance.now()
  const [play] = await Promise.all([pages?.measurePlay(seconds * 1_000), sleep(seconds * 1_000), disturb?.()])
  // Screenshots and the forced collection take the processor, so later deliveries do not count.
  const playedUntilMs = performance.now()
  const after = await requestUsage(server)
  const pause = await pages?.measurePause(control)
  const serverHeapMb = await requestLiveHeapMb(server)

  const atEnd = await requestUsage(server)
  const endMs = performance.now()
  const timeOf = (done: Promise<unknown>): Promise<number> => done.then(() => performance.now() - endMs)
  await control.command({ kind: 'end' })
  const downloads = until('the recordings', () => debriefDownloads.size >= students.length).then(() =>
    Promise.all(debriefDownloads.values()),
  )
  const [debrief, downloadsMs] = await Promise.all([pages?.measureDebrief(control, timeOf), timeOf(downloads)])
  const { command: ask } = await fetchStoryVote(url, opened, students[0]?.recording?.id ?? '')
  const debriefCpuMs = (await waitUntilIdle(server)).cpuMs - atEnd.cpuMs
  const vote = await measureVote({ server, control, students }, ask, voteLog, pages?.waitForVote())
  await pages?.takeShots('vote')

  const deliveries = frameLog
    .observe(number => arrived[number - 1]?.recording?.cluster)
    .flatMap(cluster => matchDeliveries(cluster, mission.setup.speed(setup.level)).deliveries)
    .filter(({ sentAtMs, measuredMs }) => sentAtMs + measuredMs <= playedUntilMs)
  const addedMs = deliveries.map(({ measuredMs, requestedMs }) => measuredMs - requestedMs)
  const pageErrors = pages?.errors ?? []
  const disconnectedCount = students.filter(({ isConnected }) => !isConnected).length
  for (const connection of [...students, control.page]) connection.leave()
  return {
    joinMs,
    refusedCount: refusals.length,
    failureCount: disconnectedCount + pageErrors.length + (await downloads).filter(isOk => !isOk).length,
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
    latePercent: percentOf(addedMs, ms => ms > NOTICEABLE_MS),
    earlyPercent: percentOf(addedMs, ms => ms < -NOTICEABLE_MS),
    startWaitMs,
    downloadsMs,
    serverCpuPercent: (100 * (after.cpuMs - before.cpuMs)) / (playedUntilMs - startMs),
    serverRssMb: after.rssMb,
    serverHeapMb,
    ...play,
    ...pause,
    ...debrief,
    debriefCpuMs,
    ...vote,
  }
}
