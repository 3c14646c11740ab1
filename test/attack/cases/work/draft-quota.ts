import { statSync } from 'node:fs'
import { join } from 'node:path'
import { EXERCISES_MAX } from '#shared/classroom/exercises.ts'
import { CONTENT_BYTES_MAX, STUDENT_BYTES_MAX } from '#shared/wire/work.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, SHEET, firstWrite, setHomework } from './fixtures.ts'

const TRIES = EXERCISES_MAX
/** Upper bound on the size of an empty SQLite database. */
const EMPTY_BYTES = 300_000

export const draftQuota: Attack = {
  description: 'a student fills the disk with drafts: long ones, deep ones, and for ever new items',
  isSlow: true,
  async run({ startServer }) {
    const server = await startServer()
    const { request, secret, ada, eve } = await createClassWithAdaAndEve(server.url)
    const saveDraft = async (token: string, item: string, content: string): Promise<number> =>
      (await request(token, 'PUT', `/own/${item}`, JSON.stringify(firstWrite('?', false)).replace('"?"', content)))
        .status
    const text = (length: number): string => JSON.stringify('x'.repeat(length - 2))
    const invalidStatuses = [
      await saveDraft(eve.token, SHEET, text(CONTENT_BYTES_MAX.sheet + 1)),
      await saveDraft(eve.token, 'round.a.b', text(2 * CONTENT_BYTES_MAX.round)),
      await saveDraft(eve.token, SHEET, '['.repeat(20_000) + ']'.repeat(20_000)),
      await saveDraft(eve.token, 'round.a.b', text(100)),
    ]
    assertBlocked(
      invalidStatuses.join() === '413,413,400,422',
      `too long, too deep and invented drafts were answered ${invalidStatuses.join()}`,
    )
    const statuses = new Set<number>()
    for (let n = 0; n < TRIES; n++)
      statuses.add(await saveDraft(eve.token, (await setHomework(request, secret)).item, text(CONTENT_BYTES_MAX.round)))
    assertBlocked(statuses.has(409), `no quota was met: ${[...statuses].join()}`)
    assertBlocked((await saveDraft(ada.token, SHEET, text(100))) === 200, 'her neighbour could not save any more')
    await server.end()
    const storedBytes = statSync(join(server.folder, 'netsplit.sqlite')).size
    assertBlocked(storedBytes < STUDENT_BYTES_MAX + EMPTY_BYTES, `${storedBytes} bytes were stored`)
    return `of ${Math.round((TRIES * CONTENT_BYTES_MAX.round) / 1e6)} MB, ${(storedBytes / 1e6).toFixed(1)} were stored`
  },
}
