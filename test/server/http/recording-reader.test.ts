import { expect, test } from 'vitest'
import { RecordingReader } from '#server/http/recording-reader.ts'
import { memoryStore } from '../store/memory.ts'

test('reads one recording at a time, merges concurrent lookups and isolates failures', async () => {
  const requestedIds: string[] = []
  let activeReads = 0
  let maxActiveReads = 0
  const reader = new RecordingReader({
    ...memoryStore(),
    readRecording: async id => {
      requestedIds.push(id)
      maxActiveReads = Math.max(maxActiveReads, ++activeReads)
      await Promise.resolve()
      activeReads--
      if (id === 'bad') throw new Error('unreadable')
      return null
    },
  })
  const all = await Promise.allSettled(['a', 'b', 'a', 'bad', 'c', 'bad', 'a'].map(id => reader.read(id)))
  expect([requestedIds, maxActiveReads]).toEqual([['a', 'b', 'bad', 'c'], 1])
  expect(all.map(({ status }) => status === 'fulfilled')).toEqual([true, true, true, false, true, false, true])
  await reader.read('a')
  expect(requestedIds).toHaveLength(5)
})

test("rejects with 'overloaded' when the queue is full", async () => {
  const reader = new RecordingReader(memoryStore())
  const first = Array.from({ length: 1_000 }, (_, n) => reader.read(`made up ${n}`))
  await expect(reader.read('one more')).rejects.toMatchObject({ code: 'overloaded' })
  await Promise.all(first)
  expect(await reader.read('one more')).toBeNull()
})
