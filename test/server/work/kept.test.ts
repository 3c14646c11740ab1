import { expect, test } from 'vitest'
import { fetchClassWork, createPieceWriter } from '#client/link/api/work.ts'
import { hashSecret, newSeatToken } from '#server/infra/secrets.ts'
import { newClass } from '#shared/classroom/class-record.ts'
import { serve } from '../harness/classroom.ts'
import { aSheet } from '../harness/sheet.ts'
import { memoryStore } from '../store/memory.ts'
import { aPiece } from '../store/work-contract.ts'
import { ITEM, routeFetchTo, sure } from './class-at-work.ts'

const DAY_MS = 86_400_000
const { id, token } = newSeatToken()
const body = { ...newClass('Term'), students: [{ id, name: 'Ada', tokenHash: hashSecret(token) }] }
const aClass = (classId: string, createdAtMs: number) => ({
  classId,
  createdAtMs,
  instructorSecretHash: hashSecret('key'),
  body,
})

test('a class with submitted work stays open over the holidays, and expires after half a year', async () => {
  const store = memoryStore()
  const classes = [
    ['PLAYED', 7, 0],
    ['WEEKS2', 40, 1],
    ['YEARS2', 190, 1],
  ] as const
  for (const [code, days, handedIn] of classes) {
    await store.createClass(aClass(code, Date.now() - days * DAY_MS))
    await store.putWork(code, 1, aPiece(id, { handedIn }), Date.now() - days * DAY_MS)
  }
  const served = await serve({ store })
  await expect
    .poll(() => Promise.all(classes.map(async ([code]) => (await store.readClass(code))?.open)))
    .toEqual([false, true, undefined])
  await served.stop()
})

test('a submission wakes a dormant class', async () => {
  const store = memoryStore()
  const nowMs = Date.now()
  for (let n = 0; n < 200; n++) await store.createClass(aClass(`FULL${n}`, nowMs - 1_000))
  await store.createClass(aClass('ASK222', nowMs))
  const served = await serve({ store })
  routeFetchTo(() => served.url)
  // The 200 older classes fill the memory, so the newest is dormant.
  expect(served.running.restored).toBe(200)
  await sure(createPieceWriter({ code: 'ASK222', key: token }, ITEM, 0).submit(aSheet('done')))
  expect((await sure(fetchClassWork({ code: 'ASK222', key: 'key' }))).pieces).toHaveLength(1)
  await served.stop()
})
