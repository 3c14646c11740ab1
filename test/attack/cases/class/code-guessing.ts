import { CODE_ALPHABET } from '#shared/classroom/limits.ts'
import { joinAt, openClassAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const GUESSES_MAX = 200
const STUDENTS = 40

/** Returns the n-th of a series of codes that no class has. */
const wrongCode = (n: number): string =>
  `ZZZ${[31 * 31, 31, 1].map(part => CODE_ALPHABET[Math.floor(n / part) % 31]).join('')}`

/**
 * Guesses codes until rate-limited, and returns how many guesses were answered. Spoofs the proxy headers on each
 * request.
 */
async function guessUntilLimited(url: string): Promise<number> {
  for (let n = 0; n < GUESSES_MAX; n++) {
    const response = await fetch(`${url}/api/classes/${wrongCode(n)}`, {
      headers: { 'x-forwarded-for': `10.0.${n >> 8}.${n & 255}`, 'x-real-ip': `10.1.0.${n & 255}` },
    })
    if (response.status === 429) return n
  }
  throw new Error(`${GUESSES_MAX} codes were tried, and one more would be`)
}

export const codeGuessing: Attack = {
  description: 'class codes are guessed, from the address that a class shares',
  async run({ startServer }) {
    const first = await startServer()
    const { code, secret } = await openClassAt(first.url)
    const instructor = await joinAt(first.url, code, { role: 'instructor', secret })
    const guesses = await guessUntilLimited(first.url)
    const pages = await Promise.allSettled(
      Array.from({ length: STUDENTS }, (_, n) =>
        joinAt(first.url, code, { role: 'student', name: `Student ${n + 1}` }),
      ),
    )
    const joined = pages.filter(({ status }) => status === 'fulfilled').length
    assertBlocked(joined === STUDENTS, `only ${joined} of ${STUDENTS} students could join their class meanwhile`)
    const lines = first.output.split('\n').filter(line => line.includes('127.0.0.1') && line.includes('wrong'))
    assertBlocked(lines.length === 1, `the log has ${lines.length} lines about it`)
    assertBlocked(!first.output.includes('ZZZ'), 'the log holds what was guessed')
    await instructor.leave()
    await first.end()

    // On a server that has no class from this address, a valid code must be indistinguishable from an invalid one.
    const second = await startServer({ folder: first.folder })
    await guessUntilLimited(second.url)
    const probe = async (classCode: string): Promise<string> => {
      const lookup = await fetch(`${second.url}/api/classes/${classCode}`)
      const joining = await fetch(`${second.url}/matchmake/joinById/${classCode}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ role: 'student', name: 'Eve' }),
      })
      return `${lookup.status} ${await lookup.text()} ${joining.status} ${await joining.text()}`
    }
    assertBlocked((await probe(code)) === (await probe('ZZZZZZ')), 'a right code is told from a wrong one')
    await joinAt(second.url, code, { role: 'instructor', secret })
    return `told to wait after ${guesses}, and logged; ${STUDENTS} students of the class there still joined at once`
  },
}
