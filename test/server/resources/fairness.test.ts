import { PassThrough } from 'node:stream'
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { RecordingDownloads } from '#server/http/downloads/downloads.ts'
import { chooseClassToEvict } from '#server/ownership/class-registry.ts'
import { memoryStore } from '../store/memory.ts'

test('evicts an idle class first, then from the largest network, and never an active class for a peer', () => {
  const lesson = { network: 'school', isIdle: false, isRecentlyRequested: false, hasPlayed: true, students: 40 }
  const finished = { ...lesson, isIdle: true, students: 0 }
  const unplayed = { ...finished, hasPlayed: false }
  const heldOpen = { ...unplayed, isIdle: false }
  const greedy = { ...lesson, network: 'greedy' }
  expect(chooseClassToEvict([lesson, heldOpen, finished, unplayed], 'school')).toBe(unplayed)
  expect(chooseClassToEvict([lesson, heldOpen, finished], 'school')).toBe(finished)
  expect(chooseClassToEvict([lesson, heldOpen], 'school')).toBe(heldOpen)
  expect(chooseClassToEvict([heldOpen, greedy, greedy, greedy], 'school')).toBe(greedy)
  expect(chooseClassToEvict([heldOpen, greedy, greedy, greedy], 'greedy')).toBeNull()
  expect(chooseClassToEvict([lesson, lesson], 'school')).toBeNull()
})

test('evicts a recently requested class only within the largest network, and after unrequested ones', () => {
  const requested = { network: 'school', isIdle: true, isRecentlyRequested: true, hasPlayed: false, students: 0 }
  const unrequested = { ...requested, isRecentlyRequested: false, hasPlayed: true }
  const polled = { ...requested, network: 'greedy', hasPlayed: true }
  const heldOpen = { ...polled, isIdle: false }
  expect(chooseClassToEvict([requested, polled, polled, unrequested], 'greedy')).toBe(unrequested)
  expect(chooseClassToEvict([requested, heldOpen, polled], 'greedy')).toBe(polled)
  expect(chooseClassToEvict([requested, heldOpen, heldOpen], 'greedy')).toBeNull()
})

test('reads a download once for all requesters, skips closed ones, and isolates classes', async () => {
  const read: string[] = []
  const slow = new PassThrough()
  const gone = new PassThrough()
  const readFacts = async (id: string): Promise<Uint8Array> => {
    read.push(id)
    return new Uint8Array(10)
  }
  const downloads = new RecordingDownloads({ ...memoryStore(), readFacts }, 20)
  const download = (classId: string, round: number, response = slow) =>
    downloads.facts({ classId, recordingId: `${classId}${round}`, round, cluster: 0, header: {} }, response)
  const pending = [download('A', 1), download('A', 1), download('A', 9, gone), download('A', 2)]
  gone.emit('close')
  await Promise.all(pending)
  await expect(download('A', 3)).rejects.toMatchObject({ code: 'overloaded' })
  await download('B', 1)
  await once(slow.destroy(), 'close')
  await download('A', 3, new PassThrough())
  expect(read).toEqual(['A1', 'A2', 'B1', 'A3'])
})
