import { expect, test } from 'vitest'
import { FairLookups } from '#server/http/fair-lookups.ts'

test("runs one of a network's lookups at a time, merges equal ones and isolates failures", async () => {
  const requestedIds: string[] = []
  let activeReads = 0
  let maxActiveReads = 0
  const lookups = new FairLookups(async id => {
    requestedIds.push(id)
    maxActiveReads = Math.max(maxActiveReads, ++activeReads)
    await Promise.resolve()
    activeReads--
    if (id === 'bad') throw new Error('unreadable')
    return null
  })
  const all = await Promise.allSettled(['a', 'b', 'a', 'bad', 'c', 'bad', 'a'].map(id => lookups.read('school', id)))
  expect([requestedIds, maxActiveReads]).toEqual([['a', 'b', 'bad', 'c'], 1])
  expect(all.map(({ status }) => status === 'fulfilled')).toEqual([true, true, true, false, true, false, true])
  await lookups.read('school', 'a')
  expect(requestedIds).toHaveLength(5)
})

test('a flood neither blocks nor delays other networks, or ids that are known', async () => {
  const requestedIds: string[] = []
  const lookups = new FairLookups(async id => requestedIds.push(id))
  const flood = Array.from({ length: 1_000 }, (_, n) => lookups.read('attacker', `made up ${n}`))
  await expect(lookups.read('attacker', 'one more')).rejects.toMatchObject({ code: 'overloaded' })
  const positions = await Promise.all([lookups.read('school', 'other'), lookups.read('attacker', 'known', true)])
  expect(Math.max(...positions)).toBeLessThan(5)
  await Promise.all(flood)
  expect(await lookups.read('attacker', 'one more')).toBe(1_003)
})
