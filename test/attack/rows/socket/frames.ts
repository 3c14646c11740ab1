import { Protocol } from '@colyseus/core'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { done, joinAt, openAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { frameOf, OPCODE, RawLine, studentAs } from '../../raw-line.ts'
import { madeUpMessage, madeUpNoise } from '../../made-up.ts'
import type { Victim } from '../../victim.ts'

const PER_LINE = 60
/** One is an instructor's, and the others have a seat each. */
const LINES = 8
const CLASSES = 6
const GROWTH_MB_MAX = 12
const FAREWELL_MS_MAX = 300
const ENDINGS_MAX = 100
/** Fuzzing stops after this long, however many frames were requested. */
const TIME_MS_MAX = 900_000

export const frames: Attack = {
  tried: 'made-up frames, by students and instructors who keep coming back',
  async run({ another, frames: wanted }) {
    const victim = await another()
    const endMs = performance.now() + TIME_MS_MAX
    const each = Math.ceil(wanted / CLASSES)
    // Rate-limited frames are never parsed, so they would test nothing.
    await victim.liftRateLimits()
    const heaps: number[] = []
    let lines = 0
    let answered = 0
    for (let one = 0; one < CLASSES && performance.now() < endMs; one++) {
      const opened = await openAt(victim.url)
      const instructor = await joinAt(victim.url, opened.code, { role: 'host', secret: opened.secret })
      await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: LINES - 1 }))
      await done(instructor.command({ kind: 'brief' }))
      await done(instructor.command({ kind: 'start', chaos: true }))
      for (let n = 0; n < each && performance.now() < endMs; n += PER_LINE * LINES) {
        const responseCounts = await Promise.all(
          Array.from({ length: LINES }, (_, at) => flood(victim, opened, at, lines + at)),
        )
        lines += LINES
        answered += responseCounts.reduce((sum, now) => sum + now, 0)
      }
      await instructor.leave()
      // An open class may retain memory. A closed one must retain none.
      await endClass(await joinAt(victim.url, opened.code, { role: 'host', secret: opened.secret }))
      heaps.push((await victim.health()).heapMb)
    }
    // Skip the first class, which also fills one-time caches.
    const grownMb = (heaps.at(-1) ?? NaN) - (heaps[1] ?? NaN)
    foiled(
      grownMb < GROWTH_MB_MAX,
      `memory in use grew by ${grownMb.toFixed(1)} MB: ${heaps.map(mb => mb.toFixed(0)).join(', ')}`,
    )
    foiled(
      !/mistake|TypeError|RangeError: (?!Offset|Maximum)|ReferenceError|Unhandled/.test(victim.printed),
      `the server failed: ${/.*(mistake|Error|Unhandled).*/.exec(victim.printed)?.[0]}`,
    )
    return `${(lines * PER_LINE).toLocaleString('en')} on ${lines.toLocaleString('en')} lines, ${answered.toLocaleString('en')} answered; ${heaps.map(mb => mb.toFixed(0)).join(', ')} MB in use after each of ${heaps.length} classes`
  },
}

/** Closes a class. Pending fuzzed commands may start another round meanwhile, so this ends rounds and retries. */
async function endClass(instructor: TestPage): Promise<void> {
  const reasons: string[] = []
  while (reasons.length < ENDINGS_MAX) {
    const closed = await instructor.command({ kind: 'close' })
    if (closed.ok) return void (await until('the end of the class', () => instructor.closed))
    const ended = await instructor.command({ kind: 'end' })
    reasons.push(
      `round ${instructor.lobby.round}, ${instructor.lobby.phase}: ${closed.reason} ${ended.ok ? 'Ended.' : ended.reason}`,
    )
    await new Promise(wake => {
      setTimeout(wake, 100)
    })
  }
  throw new Error(`a class cannot be ended: ${reasons.at(-1)}`)
}

const tokens = new Map<string, string>()

/** Sends fuzzed frames on one connection and returns the number of responses. */
async function flood(victim: Victim, { code, secret }: CreatedClass, at: number, seed: number): Promise<number> {
  const key = `${code} ${at}`
  const token = tokens.get(key)
  const options = at === 0 ? ({ role: 'host', secret, device: 'fuzz' } as const) : studentAs(`Fuzz ${at}`, token)
  const line = await RawLine.join(victim.url, code, options)
  // Send the frame that may close the connection last.
  line.write(
    Buffer.concat(
      Array.from({ length: PER_LINE }, (_, n) =>
        n === PER_LINE - 1 ? madeUpNoise(seed) : madeUpMessage(seed * PER_LINE + n, at === 0 ? 'host' : 'student'),
      ),
    ),
  )
  line.write(frameOf(OPCODE.bytes, Buffer.from([Protocol.LEAVE_ROOM])))
  // A truncated frame in the noise can swallow the leave message.
  await until('the room to let it go', () => line.isOver, FAREWELL_MS_MAX).catch(() => {})
  line.end()
  if (token === undefined && at !== 0 && line.token !== undefined) tokens.set(key, line.token)
  return line.count('ack') + line.count('nack') + line.count('pong') + line.count('looked')
}
