import { CODE_ALPHABET } from '#shared/classroom/limits.ts'
import { joinAt, openAt } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const GUESSES_MAX = 200
const STUDENTS = 40

/** Returns the n-th of a series of codes that no class has. */
const guess = (n: number): string =>
  `ZZZ${[31 * 31, 31, 1].map(part => CODE_ALPHABET[Math.floor(n / part) % 31]).join('')}`

/**
 * Guesses codes until rate-limited, and returns how many guesses were answered. Spoofs the proxy headers on each
 * request.
 */
async function guessAway(url: string): Promise<number> {
  for (let n = 0; n < GUESSES_MAX; n++) {
    const answer = await fetch(`${url}/api/classes/${guess(n)}`, {
      headers: { 'x-forwarded-for': `10.0.${n >> 8}.${n & 255}`, 'x-real-ip': `10.1.0.${n & 255}` },
    })
    if (answer.status === 429) return n
  }
  throw new Error(`${GUESSES_MAX} codes were tried, and one more would be`)
}

export const guessing: Attack = {
  tried: 'class codes are guessed, from the address that a class shares',
  async run({ another }) {
    const first = await another()
    const { code, secret } = await openAt(first.url)
    const instructor = await joinAt(first.url, code, { role: 'host', secret })
    const guesses = await guessAway(first.url)
    const pages = await Promise.allSettled(
      Array.from({ length: STUDENTS }, (_, n) =>
        joinAt(first.url, code, { role: 'student', name: `Student ${n + 1}` }),
      ),
    )
    const joined = pages.filter(({ status }) => status === 'fulfilled').length
    foiled(joined === STUDENTS, `only ${joined} of ${STUDENTS} students could join their class meanwhile`)
    const lines = first.printed.split('\n').filter(line => line.includes('127.0.0.1') && line.includes('wrong'))
    foiled(lines.length === 1, `the log has ${lines.length} lines about it`)
    foiled(!first.printed.includes('ZZZ'), 'the log holds what was guessed')
    await instructor.leave()
    await first.end()

    // On a server that has no class from this address, a valid code must be indistinguishable from an invalid one.
    const second = await another(first.folder)
    await guessAway(second.url)
    const answerTo = async (one: string): Promise<string> => {
      const lookup = await fetch(`${second.url}/api/classes/${one}`)
      const joining = await fetch(`${second.url}/matchmake/joinById/${one}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ role: 'student', name: 'Eve' }),
      })
      return `${lookup.status} ${await lookup.text()} ${joining.status} ${await joining.text()}`
    }
    foiled((await answerTo(code)) === (await answerTo('ZZZZZZ')), 'a right code is told from a wrong one')
    await joinAt(second.url, code, { role: 'host', secret })
    return `told to wait after ${guesses}, and logged; ${STUDENTS} students of the class there still joined at once`
  },
}
