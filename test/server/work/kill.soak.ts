import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fetchSubmission, createPieceWriter } from '#client/link/api/work.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { needs } from '../../needs.ts'
import { Programs } from '../harness/program.ts'
import { aSheet } from '../harness/sheet.ts'
import { DatabaseServer } from '../store/database.ts'
import { classAtWork, ITEM, routeFetchTo, sure } from './class-at-work.ts'

const STUDENTS = 40
/** Students submit eight at a time, so that the kill interrupts writes in flight. */
const TOGETHER = 8
const WITHIN_MS = 10_000

let folder: string
let programs: Programs
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-work-'))
  programs = new Programs(folder)
})
afterEach(() => {
  programs.killAll()
  rmSync(folder, { recursive: true, force: true })
})

/**
 * Has forty students submit within ten seconds, and checks that each submission is stored once. `killServer` is called
 * at the 17th acknowledgement, the first of its batch, with the ids acknowledged so far.
 */
async function handInAll(url: () => string, die: (acknowledged: string[]) => Promise<void>, opensAt = url()) {
  routeFetchTo(url)
  const { instructor, students } = await classAtWork(opensAt, STUDENTS)
  const acknowledged: string[] = []
  const beganMs = performance.now()
  let dying = Promise.resolve()
  let longestMs = 0
  await Promise.all(
    students.map(async (student, n) => {
      await rest((Math.floor(n / TOGETHER) * TOGETHER * WITHIN_MS) / STUDENTS)
      const fromMs = performance.now()
      expect((await sure(createPieceWriter(student, ITEM, 0).submit(aSheet(`Sheet ${n}`)))).outcome).toBe('kept')
      longestMs = Math.max(longestMs, performance.now() - fromMs)
      if (acknowledged.push(student.id) === 2 * TOGETHER + 1) dying = die(acknowledged)
    }),
  )
  const allMs = performance.now() - beganMs
  await dying
  for (const [n, { id }] of students.entries())
    expect(await sure(fetchSubmission(instructor, { student: id, item: ITEM }))).toMatchObject({
      content: aSheet(`Sheet ${n}`),
      submission: { n: 1 },
    })
  console.log(`all ${STUDENTS} were in after ${Math.round(allMs)} ms; the longest wait: ${Math.round(longestMs)} ms`)
}

test('a kill during forty submissions loses no acknowledged one, and the rest arrive on retry', async () => {
  let server = await programs.serve()
  await handInAll(
    () => server.url,
    async acknowledged => {
      server.child.kill('SIGKILL')
      await server.exited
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

test.skipIf(needs('postgres'))(
  'submissions forwarded by another server survive a kill of the owner on PostgreSQL',
  async () => {
    const database = new DatabaseServer()
    await database.start()
    try {
      const env = { DATABASE_URL: await database.emptyUrl() }
      const [owner, other] = [await programs.serve(env), await programs.serve(env)]
      const die = async (): Promise<void> => {
        owner.child.kill('SIGKILL')
        await owner.exited
      }
      await handInAll(() => other.url, die, owner.url)
    } finally {
      programs.killAll()
      await database.remove()
    }
  },
)
