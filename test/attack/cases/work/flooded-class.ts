import { setTimeout as sleep } from 'node:timers/promises'
import { MB } from '#server/store/limits.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { REMOVAL_TIMEOUT_MS } from '#shared/wire/work.ts'
import type { ClassWork, StudentCredentials } from '#shared/wire/work.ts'
import { inBatches } from '../../../helpers/in-batches.ts'
import { expectOk, joinAt, startRound } from '../../../server/harness/classroom.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { solve } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithListedAna, firstWrite, setHomework, SHEET } from './fixtures.ts'

/** The most that a flood may store, as a share of the server's limit. */
const SERVER_SHARE_MAX = 0.16
/** A name that found room only for a small draft may look like a student. The instructor has to tick such names. */
const UNRECOGNISED_NAMES_MAX = 20
/** Ever smaller drafts, so that the flood leaves no room. */
const DRAFT_BYTES = [47_000, 47_000, 47_000, 47_000, 5_000, 500, 50]

/** Opens a class with homework, a listed student and two typed names. None of them has played or saved anything. */
async function openHonestClass(url: string) {
  const { code, secret, request, ada, eve, ana } = await createClassWithListedAna(url)
  const { task, item } = await setHomework(request, secret)
  const students = [ada, eve, ana]
  const work = {
    [SHEET]: makeWorksheet('Honest work. '.repeat(150)),
    [item]: encodeAttempt(task, solve(task).solution),
  }

  async function handInAndPlay(): Promise<void> {
    for (const { student, token } of students)
      for (const [key, content] of Object.entries(work))
        for (const count of [1, 2]) {
          const { status, text } = await request(token, 'PUT', `/own/${key}`, {
            ...firstWrite(content, count === 2),
            count,
          })
          assertBlocked(status === 200, `${student.name} could not save or hand in: ${text}`)
        }
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const pages = await Promise.all(
      students.map(({ token }) => joinAt(url, code, { role: 'student', name: '', token })),
    )
    await startRound(instructor)
    for (const page of pages) await expectOk(page.act({ kind: 'start-election' }))
    await expectOk(instructor.command({ kind: 'end' }))
  }
  return { secret, request, item, students, handInAndPlay }
}

export const floodedClass: Attack = {
  description: 'invented names fill one class with drafts, while its students and another class hand in and play',
  isHeavy: true,
  async run({ startServer, loadSize, assertFast }) {
    const limitMb = loadSize({ test: 100, measured: 1_500 })
    const { url, folder } = await startServer({ settings: { STORAGE_MAX_MB: String(limitMb) } })
    const [flooded, other] = [await openHonestClass(url), await openHonestClass(url)]
    const { request, secret } = flooded
    async function readStoredMb(): Promise<number> {
      const store = await openSqliteStore({ folder, isShared: true })
      return (await store.readUsage().finally(() => store.close())).bytes / MB
    }
    async function enrol(name: string): Promise<string> {
      const { status, body } = await request<StudentCredentials>('', 'POST', '/students', { name })
      return status === 429 ? sleep(1_000).then(() => enrol(name)) : body.token
    }
    const save = async (token: string, item: string, bytes: number): Promise<number> =>
      (await request(token, 'PUT', `/own/${item}`, firstWrite('x'.repeat(bytes), false))).status
    let nameCount = 0
    async function addName(): Promise<void> {
      const token = await enrol(`Nobody ${++nameCount}`)
      await save(token, flooded.item, 245_000)
      for (const [n, bytes] of DRAFT_BYTES.entries()) await save(token, `sheet.${SHEET_IDS[n]}.r0`, bytes)
    }

    const initialMb = await readStoredMb()
    await inBatches(loadSize({ test: 60, measured: TYPED_NAMES_MAX }), addName)
    const floodMb = (await readStoredMb()) - initialMb
    await Promise.all([
      inBatches(loadSize({ test: 20, measured: 100 }), addName),
      flooded.handInAndPlay(),
      other.handInAndPlay(),
    ])
    assertBlocked(floodMb <= SERVER_SHARE_MAX * limitMb, `the flood stored ${floodMb.toFixed(0)} of ${limitMb} MB`)

    const before = (await request<ClassWork>(secret, 'GET', '')).body
    const startMs = performance.now()
    await request(secret, 'DELETE', '/students', { students: before.floodIds })
    const removalMs = performance.now() - startMs
    assertFast(removalMs <= REMOVAL_TIMEOUT_MS, `the removal took ${removalMs.toFixed(0)} ms`)
    const after = (await request<ClassWork>(secret, 'GET', '')).body
    assertBlocked(JSON.stringify(after.pieces) === JSON.stringify(before.pieces), "the removal changed students' work")
    const leftCount = after.students.length - flooded.students.length
    assertBlocked(leftCount <= UNRECOGNISED_NAMES_MAX, `${leftCount} invented names were left`)
    assertBlocked((await save(await enrol('Late'), flooded.item, 245_000)) === 200, 'the removal made no room')
    return `${nameCount} names stored ${floodMb.toFixed(0)} of ${limitMb} MB; all students handed in and played; one removal took ${removalMs.toFixed(0)} ms, and left ${leftCount} names`
  },
}
