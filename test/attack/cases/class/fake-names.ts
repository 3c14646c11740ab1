import { setTimeout as sleep } from 'node:timers/promises'
import { ESTABLISHED_NAMES_MAX, STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { findBulkNames } from '#shared/classroom/bulk-names.ts'
import type { ClassWork, OwnPiece, StudentCredentials } from '#shared/wire/work.ts'
import { inBatches } from '../../../helpers/in-batches.ts'
import { joinAt, until, textOf } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { storeRosterIn } from '../../../server/harness/stored-roster.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket, studentJoinOptions } from '../../raw-socket.ts'
import { firstWrite, SHEET, workApiOf } from '../work/fixtures.ts'
import type { WorkApi } from '../work/fixtures.ts'

const STUDENTS = 40
/** This many names find the class full. */
const EXCESS_NAMES = 16

/** Joins the real students one at a time from one address, and counts those who are refused. */
async function joinAll(url: string, code: string): Promise<{ pages: TestPage[]; refused: number }> {
  const pages: TestPage[] = []
  let refused = 0
  for (let n = 1; n <= STUDENTS; n++)
    await joinAt(url, code, studentJoinOptions(`Student ${n}`, undefined)).then(
      page => {
        pages.push(page)
      },
      () => {
        refused++
      },
    )
  return { pages, refused }
}

/** Removes the names that came in bulk, except those of the real students, as the instructor's dialog can. */
async function removeBulkNames(request: WorkApi, secret: string): Promise<void> {
  const bulk = findBulkNames((await request<ClassWork>(secret, 'GET', '')).body.students, new Set()).flat()
  const students = bulk.filter(({ name }) => name.startsWith('Nobody')).map(({ id }) => id)
  assertBlocked((await request(secret, 'DELETE', '/students', { students })).status === 200, 'the removal failed')
}

export const fakeNames: Attack = {
  description: 'one student fills a class with invented names, with and without a line behind each',
  isHeavy: true,
  async run({ target: { url, folder }, loadSize }) {
    let rejected = 0
    for (const staysConnected of [false, true]) {
      const storedCount = staysConnected ? 0 : loadSize({ test: TYPED_NAMES_MAX - STUDENTS, measured: 0 })
      const { code, secret } = await storeRosterIn(folder, storedCount, storedCount)
      const instructor = await joinAt(url, code, { role: 'instructor', secret })
      const sockets: RawSocket[] = []
      const nameCount = (staysConnected ? STUDENTS_MAX : TYPED_NAMES_MAX) + EXCESS_NAMES - storedCount
      await inBatches(nameCount, async n => {
        const socket = await RawSocket.join(url, code, studentJoinOptions(`Nobody ${n + 1}`, undefined)).catch(
          () => null,
        )
        if (socket === null) {
          rejected++
          return
        }
        socket.answersPings = true
        sockets.push(socket)
        await until('a seat, or none', () => socket.token !== undefined || socket.isClosed)
        if (socket.isClosed) rejected++
        if (!staysConnected) socket.end()
      })
      // Connected fake names look like students. The instructor is notified and removes them in one step.
      if (staysConnected) {
        await instructor.first('notice', notice => textOf(notice) === textOf({ code: 'roster-full' }))
        await removeBulkNames(workApiOf(url, code), secret)
      }
      const { pages, refused } = await joinAll(url, code)
      assertBlocked(
        refused === 0,
        `${refused} of ${STUDENTS} students found the class full of names ${staysConnected ? 'with' : 'without'} a line`,
      )
      await until('the invented names to be gone', () => instructor.lobby.here === STUDENTS)
      assertBlocked(
        pages.every(({ closed }) => closed === null),
        'a student was pushed out',
      )
      for (const socket of sockets) socket.end()
    }
    return `all ${STUDENTS} students found a place twice, once after a step of the instructor; ${rejected} names more found none`
  },
}

export const draftingNames: Attack = {
  description: 'one sender enrols every name that fits, saves a letter or a sentence under each, and leaves',
  isHeavy: true,
  async run({ target: { url, folder }, loadSize }) {
    for (const draft of ['x', makeWorksheet('This looks like real work.')]) {
      const storedCount = loadSize({ test: TYPED_NAMES_MAX - 2 * STUDENTS, measured: 0 })
      const provisionalCount = Math.max(0, storedCount - ESTABLISHED_NAMES_MAX + STUDENTS)
      const { code, secret } = await storeRosterIn(folder, storedCount, provisionalCount)
      const request = workApiOf(url, code)
      const enrol = async (name: string): Promise<string> => {
        const { status, body } = await request<StudentCredentials>('', 'POST', '/students', { name })
        return status === 429 ? sleep(1_000).then(() => enrol(name)) : body.token
      }
      const save = async (token: string, content = draft): Promise<boolean> =>
        (await request(token, 'PUT', `/own/${SHEET}`, firstWrite(content, false))).status === 200
      const work = makeWorksheet('Written before the flood.')
      const early = await enrol('Early')
      await save(early, work)
      await inBatches(TYPED_NAMES_MAX + EXCESS_NAMES - storedCount, async n => save(await enrol(`Nobody ${n}`)))

      const { pages, refused } = await joinAll(url, code)
      assertBlocked(refused === 0, `${refused} of ${STUDENTS} students found the class full`)
      // Names with sentences cannot be told from students, so they hold their places until they are removed.
      if (draft !== 'x') await removeBulkNames(request, secret)
      const { token } = await pages[0]!.first('welcome')
      assertBlocked(await save(token, work), 'a student could not save work')
      const { content } = (await request<OwnPiece>(early, 'GET', `/own/${SHEET}`)).body
      assertBlocked(JSON.stringify(content) === JSON.stringify(work), 'earlier work was lost')
      for (const page of pages) await page.room.leave()
    }
    return `all ${STUDENTS} students joined twice and no work was lost; against sentences, saving needed one removal`
  },
}
