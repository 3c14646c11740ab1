import { setTimeout as sleep } from 'node:timers/promises'
import { beforeEach, expect, test } from 'vitest'
import { fetchSubmission, createPieceWriter } from '#client/api/work.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { isDeploymentMissing, startDeployment } from '../harness/deployment.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { makeWorksheet } from '../harness/sheet.ts'
import { createClassWithStudents, ITEM, routeFetchTo, unwrap } from './work-fixtures.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const STUDENTS = 40
/** Students submit eight at a time, so that the kill interrupts writes in flight. */
const BATCH_SIZE = 8
const WITHIN_MS = 10_000

let folder: string
let programs: ServerProcesses
beforeEach(() => {
  folder = temporaryFolder()
  programs = new ServerProcesses(folder)
})

/**
 * Has forty students submit within ten seconds, and checks that each submission is stored once. `killServer` is called
 * at the 17th acknowledgement, the first of its batch, with the ids acknowledged so far and the class's code.
 */
async function submitAll(url: () => string, killServer: (acknowledged: string[], code: string) => Promise<void>) {
  routeFetchTo(url)
  const { instructor, students } = await createClassWithStudents(url(), STUDENTS)
  const acknowledged: string[] = []
  const beganMs = performance.now()
  let killing = Promise.resolve()
  let longestMs = 0
  await Promise.all(
    students.map(async (student, n) => {
      await sleep((Math.floor(n / BATCH_SIZE) * BATCH_SIZE * WITHIN_MS) / STUDENTS)
      const fromMs = performance.now()
      expect((await unwrap(createPieceWriter(student, ITEM, 0).submit(makeWorksheet(`Sheet ${n}`)))).outcome).toBe(
        'kept',
      )
      longestMs = Math.max(longestMs, performance.now() - fromMs)
      if (acknowledged.push(student.id) === 2 * BATCH_SIZE + 1) killing = killServer(acknowledged, instructor.code)
    }),
  )
  const allMs = performance.now() - beganMs
  await killing
  for (const [n, { id }] of students.entries())
    expect(await unwrap(fetchSubmission(instructor, { student: id, item: ITEM }))).toMatchObject({
      content: makeWorksheet(`Sheet ${n}`),
      submission: { n: 1 },
    })
  console.log(`all ${STUDENTS} were in after ${Math.round(allMs)} ms; the longest wait: ${Math.round(longestMs)} ms`)
}

test('a kill during forty submissions loses no acknowledged one, and the rest arrive on retry', async () => {
  let server = await programs.serve()
  await submitAll(
    () => server.url,
    async acknowledged => {
      await server.kill()
      // Inspect the store before a server runs again, so that a retry cannot hide a loss.
      const store = await openSqliteStore({ folder })
      const [row] = await store.openClasses()
      const stored = (await store.listWork(row?.classId ?? '', null)).map(({ student }) => student)
      await store.close()
      console.log(`killed with ${acknowledged.length} acknowledged and ${stored.length} on disk`)
      const lost = acknowledged.filter(id => !stored.includes(id))
      server = await programs.serve()
      expect([lost, stored.length < STUDENTS]).toEqual([[], true])
    },
  )
})

test.skipIf(isDeploymentMissing())('submissions to a cluster survive a kill of the owner', async () => {
  const deployment = await startDeployment()
  await submitAll(
    () => deployment.url,
    async (_acknowledged, code) => void (await deployment.ownerOf(code)).process.child.kill('SIGKILL'),
  )
})
