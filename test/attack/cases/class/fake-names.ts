import { STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { inBatches } from '../../../in-batches.ts'
import { expectOk, joinAt, until, textOf } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { storeRosterIn } from '../../../server/harness/stored-roster.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { SECOND_LOCAL_ADDRESS, RawSocket, studentJoinOptions } from '../../raw-socket.ts'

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

export const fakeNames: Attack = {
  description: 'one student fills a class with invented names, with and without a line behind each',
  isHeavy: true,
  async run({ target: { url, folder }, loadSize }) {
    let rejected = 0
    for (const staysConnected of [false, true]) {
      // Stored names cannot be evicted, so they leave room for the real students.
      const storedCount = staysConnected ? 0 : loadSize({ test: TYPED_NAMES_MAX - STUDENTS, measured: 0 })
      const { code, secret } = await storeRosterIn(folder, storedCount)
      const instructor = await joinAt(url, code, { role: 'instructor', secret })
      const sockets: RawSocket[] = []
      const nameCount = (staysConnected ? STUDENTS_MAX : TYPED_NAMES_MAX) + EXCESS_NAMES - storedCount
      await inBatches(nameCount, async n => {
        const socket = await RawSocket.join(
          url,
          code,
          studentJoinOptions(`Nobody ${n + 1}`, undefined),
          staysConnected ? SECOND_LOCAL_ADDRESS : undefined,
        ).catch(() => null)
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
      // Connected fake names look like students. The instructor is notified and removes them with one command.
      if (staysConnected) {
        await instructor.first('notice', notice => textOf(notice) === textOf({ code: 'roster-full' }))
        const first = [...instructor.lobby.clusters]
          .flatMap(({ seats }) => [...seats])
          .find(({ name }) => name === 'Nobody 1')
        assertBlocked(first !== undefined, 'the instructor does not see the invented names')
        await expectOk(instructor.command({ kind: 'remove', student: first.student, alike: true }))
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
