import { statSync } from 'node:fs'
import { join } from 'node:path'
import { CONTENT_BYTES_MAX, STUDENT_BYTES_MAX } from '#shared/wire/work.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { adaAndEve, SHEET, writeOf } from './hand-in.ts'

const TRIES = 80
/** Upper bound on the size of an empty SQLite database. */
const EMPTY_BYTES = 300_000

export const muchWork: Attack = {
  tried: 'a student fills the disk with drafts: long ones, deep ones, and for ever new items',
  long: true,
  async run({ another }) {
    const server = await another()
    const { at, ada, eve } = await adaAndEve(server.url)
    const draft = async (token: string, item: string, content: string): Promise<number> =>
      (await at(token, 'PUT', `/own/${item}`, JSON.stringify(writeOf('?', false)).replace('"?"', content))).status
    const text = (length: number): string => JSON.stringify('x'.repeat(length - 2))
    const odd = [
      await draft(eve.token, SHEET, text(CONTENT_BYTES_MAX.sheet + 1)),
      await draft(eve.token, 'round.a.b', text(2 * CONTENT_BYTES_MAX.round)),
      await draft(eve.token, SHEET, '['.repeat(20_000) + ']'.repeat(20_000)),
    ]
    foiled(odd.join() === '413,413,400', `too long and too deep were answered ${odd.join()}`)
    const answers = new Set<number>()
    for (let n = 0; n < TRIES; n++) answers.add(await draft(eve.token, `round.a.h${n}`, text(CONTENT_BYTES_MAX.round)))
    foiled(answers.has(409), `no quota was met: ${[...answers].join()}`)
    foiled((await draft(ada.token, SHEET, text(100))) === 200, 'her neighbour could not save any more')
    await server.end()
    const storedBytes = statSync(join(server.folder, 'netsplit.sqlite')).size
    foiled(storedBytes < STUDENT_BYTES_MAX + EMPTY_BYTES, `${storedBytes} bytes were stored`)
    return `of ${Math.round((TRIES * CONTENT_BYTES_MAX.round) / 1e6)} MB, ${(storedBytes / 1e6).toFixed(1)} were stored`
  },
}
