import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { askPiece, pieceWriter } from '#client/link/api/work.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { needs } from '../../needs.ts'
import { Programs } from '../harness/program.ts'
import { aSheet } from '../harness/sheet.ts'
import { DatabaseServer } from '../store/database.ts'
import { classAtWork, ITEM, pagesAsk, sure } from './class-at-work.ts'

const STUDENTS = 40
/** They hand in eight at a time, so that the kill meets writes that are under way. */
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
 * Forty hand in within ten seconds. `die` is called with the answer to the 17th, the first of its eight, and told who
 * has had an answer. Afterwards each piece is there, once.
 */
async function handInAll(url: () => string, die: (acknowledged: string[]) => Promise<void>, opensAt = url()) {
  pagesAsk(url)
  const { host, students } = await classAtWork(opensAt, STUDENTS)
  const acknowledged: string[] = []
  const beganMs = performance.now()
  let dying = Promise.resolve()
  let longestMs = 0
  await Promise.all(
    students.map(async (student, n) => {
      await rest((Math.floor(n / TOGETHER) * TOGETHER * WITHIN_MS) / STUDENTS)
      const fromMs = performance.now()
      expect((await sure(pieceWriter(student, ITEM, 0).handIn(aSheet(`Sheet ${n}`)))).outcome).toBe('kept')
      longestMs = Math.max(longestMs, performance.now() - fromMs)
      if (acknowledged.push(student.id) === 2 * TOGETHER + 1) dying = die(acknowledged)
    }),
  )
  const allMs = performance.now() - beganMs
  await dying
  for (const [n, { id }] of students.entries())
    expect(await sure(askPiece(host, { student: id, item: ITEM }))).toMatchObject({
      content: aSheet(`Sheet ${n}`),
      handed: { n: 1 },
    })
  console.log(`all ${STUDENTS} were in after ${Math.round(allMs)} ms; the longest wait: ${Math.round(longestMs)} ms`)
}

test('forty hand in and the server is killed: the disk has all that was acknowledged, and the rest arrives', async () => {
  let server = await programs.serve()
  await handInAll(
    () => server.url,
    async acknowledged => {
      server.child.kill('SIGKILL')
      await server.exited
      // Looked at before any server runs again: what is sent once more cannot hide a loss.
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
  'the same on PostgreSQL, asked of a server that passes all on to the owner, until that one is killed',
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
