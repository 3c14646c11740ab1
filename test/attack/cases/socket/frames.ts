import { Protocol } from '@colyseus/core'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { expectOk, joinAt, openClassAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeFrame, OPCODE, RawSocket, studentJoinOptions } from '../../raw-socket.ts'
import { fuzzMessage, fuzzBytes } from '../../fuzz.ts'
import type { TargetServer } from '../../target-server.ts'

const FRAMES_PER_CONNECTION = 60
/** One is an instructor's, and the others have a seat each. */
const CONCURRENT_CONNECTIONS = 8
const CLASSES = 6
const GROWTH_MB_MAX = 12
const LEAVE_TIMEOUT_MS = 300
const CLOSE_ATTEMPTS_MAX = 100
/** Fuzzing stops after this long, however many frames were requested. */
const TIME_MS_MAX = 900_000

export const frames: Attack = {
  description: 'made-up frames, by students and instructors who keep coming back',
  isHeavy: true,
  async run({ startServer, frames: frameCount }) {
    // Rate-limited frames are never parsed, so they would test nothing.
    // With its compile cache, Node loads its type stripper (10 MB) at the first miss, which would look like a leak.
    const victim = await startServer({ hasRateLimits: false, settings: { NODE_DISABLE_COMPILE_CACHE: '1' } })
    const endMs = performance.now() + TIME_MS_MAX
    const framesPerClass = Math.ceil(frameCount / CLASSES)
    const heaps: number[] = []
    let connections = 0
    let answered = 0
    for (let classIndex = 0; classIndex < CLASSES && performance.now() < endMs; classIndex++) {
      const opened = await openClassAt(victim.url)
      const instructor = await joinAt(victim.url, opened.code, { role: 'instructor', secret: opened.secret })
      await expectOk(
        instructor.command({
          kind: 'set-up',
          missionId: 'election',
          level: 'L2',
          clusterSize: CONCURRENT_CONNECTIONS - 1,
        }),
      )
      await expectOk(instructor.command({ kind: 'brief' }))
      await expectOk(instructor.command({ kind: 'start', chaos: true }))
      for (
        let n = 0;
        n < framesPerClass && performance.now() < endMs;
        n += FRAMES_PER_CONNECTION * CONCURRENT_CONNECTIONS
      ) {
        const responseCounts = await Promise.all(
          Array.from({ length: CONCURRENT_CONNECTIONS }, (_, index) =>
            flood(victim, opened, index, connections + index),
          ),
        )
        connections += CONCURRENT_CONNECTIONS
        answered += responseCounts.reduce((sum, count) => sum + count, 0)
      }
      await instructor.leave()
      // An open class may retain memory. A closed one must retain none.
      await endClass(await joinAt(victim.url, opened.code, { role: 'instructor', secret: opened.secret }))
      heaps.push((await victim.health()).heapMb)
    }
    // Skip the first class, which also fills one-time caches.
    const growthMb = (heaps.at(-1) ?? NaN) - (heaps[1] ?? NaN)
    assertBlocked(
      growthMb < GROWTH_MB_MAX,
      `memory in use grew by ${growthMb.toFixed(1)} MB: ${heaps.map(mb => mb.toFixed(0)).join(', ')}`,
    )
    assertBlocked(
      !/mistake|TypeError|RangeError: (?!Offset|Maximum)|ReferenceError|Unhandled/.test(victim.output),
      `the server failed: ${/.*(mistake|Error|Unhandled).*/.exec(victim.output)?.[0]}`,
    )
    return `${(connections * FRAMES_PER_CONNECTION).toLocaleString('en')} on ${connections.toLocaleString('en')} lines, ${answered.toLocaleString('en')} answered; ${heaps.map(mb => mb.toFixed(0)).join(', ')} MB in use after each of ${heaps.length} classes`
  },
}

/** Closes a class. Pending fuzzed commands may start another round meanwhile, so this ends rounds and retries. */
async function endClass(instructor: TestPage): Promise<void> {
  const reasons: string[] = []
  while (reasons.length < CLOSE_ATTEMPTS_MAX) {
    const closed = await instructor.command({ kind: 'close' })
    if (closed.ok) return void (await until('the end of the class', () => instructor.closed))
    const ended = await instructor.command({ kind: 'end' })
    reasons.push(
      `round ${instructor.lobby.round}, ${instructor.lobby.phase}: ${closed.reason} ${ended.ok ? 'Ended.' : ended.reason}`,
    )
    await new Promise(resolve => {
      setTimeout(resolve, 100)
    })
  }
  throw new Error(`a class cannot be ended: ${reasons.at(-1)}`)
}

const tokens = new Map<string, string>()

/** Sends fuzzed frames on one connection and returns the number of responses. */
async function flood(
  victim: TargetServer,
  { code, secret }: CreatedClass,
  index: number,
  seed: number,
): Promise<number> {
  const key = `${code} ${index}`
  const token = tokens.get(key)
  const options =
    index === 0 ? ({ role: 'instructor', secret, device: 'fuzz' } as const) : studentJoinOptions(`Fuzz ${index}`, token)
  const socket = await RawSocket.join(victim.url, code, options)
  // Send the frame that may close the connection last.
  socket.write(
    Buffer.concat(
      Array.from({ length: FRAMES_PER_CONNECTION }, (_, n) =>
        n === FRAMES_PER_CONNECTION - 1
          ? fuzzBytes(seed)
          : fuzzMessage(seed * FRAMES_PER_CONNECTION + n, index === 0 ? 'instructor' : 'student'),
      ),
    ),
  )
  socket.write(encodeFrame(OPCODE.bytes, Buffer.from([Protocol.LEAVE_ROOM])))
  // A truncated frame in the noise can swallow the leave message.
  await until('the room to let it go', () => socket.isClosed, LEAVE_TIMEOUT_MS).catch(() => {})
  socket.end()
  if (token === undefined && index !== 0 && socket.token !== undefined) tokens.set(key, socket.token)
  return socket.count('ack') + socket.count('nack') + socket.count('pong') + socket.count('looked')
}
