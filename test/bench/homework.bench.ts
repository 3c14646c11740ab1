// `npm run bench -- homework` measures the round trip of a playing class, first on an idle server and then while other
// classes hand in the costliest homework rounds as fast as the server accepts them. Exits with status 1 if the p99
// under load exceeds the limit.

import { MOVES_MAX, MOVES_PER_SECOND_MAX } from '#shared/lesson/homework/limits.ts'
import type { HomeworkMove } from '#shared/lesson/homework/play.ts'
import { Bystanders } from '../attack/bystanders.ts'
import { COSTLIEST_EXERCISE, openHomeworkClass } from '../attack/cases/loop/homework-codes.ts'
import { TargetServer } from '../attack/target-server.ts'
import { checkRatio, measureReferenceMs, parseJsonFlag, printReport } from './measure.ts'
import { sleep } from './server-process.ts'

/** The limit, as a multiple of the reference loop. */
const P99_RATIO_MAX = 1.8
const WARM_UP_MS = 2_000
const IDLE_MS = 10_000
const LOADED_MS = 30_000
const CLASSES = 6
/** More than a class may have in the queue, so that the queue is always full. */
const SENDERS_PER_CLASS = 9
/** The pause after each response, which keeps a sender just within a student's rate limit. */
const PAUSE_MS = 200

/** As many elections as a code may have, at the highest rate. */
const elections: HomeworkMove[] = Array.from({ length: MOVES_MAX }, (_, n) => ({
  atMs: Math.floor(n / MOVES_PER_SECOND_MAX) * 1_000,
  action: { kind: 'start-election', durable: true },
}))

/** Opens a class whose students hand in one code over and over. Half of the classes send long rounds, half short. */
async function openSendingClass(url: string, index: number) {
  const isLong = index % 2 === 0
  const { enrol, forge, handIn } = await openHomeworkClass(
    url,
    isLong ? COSTLIEST_EXERCISE : { mission: 'election', level: 'L2', nodes: 7, minutes: 10 },
  )
  const code = forge(isLong ? [] : elections)
  const students = await Promise.all(Array.from({ length: SENDERS_PER_CLASS }, (_, n) => enrol(`Sender ${n}`)))
  return students.map(student => (signal: AbortSignal) => handIn(student, code, signal))
}

const isJson = parseJsonFlag(process.argv.slice(2))
const referenceMs = measureReferenceMs()
const server = await TargetServer.start()
const bystanders = await Bystanders.join(server.url)
try {
  const senders = (await Promise.all(Array.from({ length: CLASSES }, (_, n) => openSendingClass(server.url, n)))).flat()
  await sleep(WARM_UP_MS)
  await bystanders.collectStats()
  await sleep(IDLE_MS)
  const idle = await bystanders.collectStats()
  const signal = AbortSignal.timeout(LOADED_MS)
  const statuses: (number | null)[] = []
  await Promise.all(
    senders.map(async send => {
      while (!signal.aborted) {
        statuses.push(await send(signal))
        await sleep(PAUSE_MS)
      }
    }),
  )
  const loaded = await bystanders.collectStats()
  const replayed = statuses.filter(status => status === 422).length
  const deferred = statuses.filter(status => status === 429).length
  const limit = checkRatio('Round trip at p99', loaded.p99Ms, referenceMs, P99_RATIO_MAX)
  const isMet = limit.ok && loaded.disconnected === 0 && replayed > 0
  printReport(
    isJson,
    { idle, loaded, replayed, deferred, limit, isMet },
    ['round trip of another class', 'pings', 'p99 ms', 'worst ms'],
    Object.entries({ idle, 'with homework': loaded }).map(([name, { pingCount, p99Ms, latencyMsMax }]) => [
      name,
      String(pingCount),
      p99Ms.toFixed(1),
      latencyMsMax.toFixed(1),
    ]),
    [
      `${replayed} codes were replayed to their end, and ${deferred} were told to retry.`,
      limit.text,
      `${loaded.disconnected} connections were lost.`,
    ],
  )
  process.exitCode = isMet ? 0 : 1
} finally {
  bystanders.leave()
  await server.stop()
}
