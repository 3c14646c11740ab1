import { createHash } from 'node:crypto'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { handOverRecording } from '#client/storage/hand-over.ts'
import { RECORDING_KEY_PREFIX } from '#client/storage/safe-storage.ts'
import {
  findRecording,
  isRecordingStored,
  storeRecording,
  STORED_CHARS_MAX,
  STORED_RECORDINGS_MAX,
} from '#client/storage/stored-recordings.ts'
import { deleteClassWork, deleteStudentWork } from '#client/storage/student-data.ts'
import { recordingChecksum } from '#shared/recording/format.ts'
import { stubPage } from '../fake-browser.ts'

beforeEach(() => {
  stubPage()
  vi.stubGlobal('handedOverRecording', undefined)
  vi.useFakeTimers({ toFake: ['Date'] })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** Returns a text that compression cannot shorten, so that its entry takes about `share` of the limit. */
const noise = (seed: string, share: number): string =>
  createHash('shake256', { outputLength: STORED_CHARS_MAX * share * 0.75 })
    .update(seed)
    .digest('base64')

/** Stores a text one second after the previous one, and returns its checksum. */
async function store(text: string): Promise<string> {
  vi.advanceTimersByTime(1_000)
  await storeRecording(recordingChecksum(text), { text, name: 'my round.jsonl' })
  return recordingChecksum(text)
}

describe('stored recordings', () => {
  test('come back with their text and name', async () =>
    expect(await findRecording(await store('año\n'))).toEqual({ text: 'año\n', name: 'my round.jsonl' }))

  test('lose the least recently opened one beyond the limit on their number', async () => {
    const checksums = []
    for (let n = 0; n < STORED_RECORDINGS_MAX; n++) checksums.push(await store(`round ${n}`))
    await store('round 0')
    await store('one more')
    expect(checksums.filter(checksum => !isRecordingStored(checksum))).toEqual([checksums[1]])
  })

  test('lose the oldest beyond the limit on their size', async () => {
    const checksums = []
    for (const seed of ['a', 'b', 'c']) checksums.push(await store(noise(seed, 0.4)))
    expect(checksums.map(isRecordingStored)).toEqual([false, true, true])
  })

  test('include the latest although the clock was set back', async () => {
    const earlier = await store(noise('d', 0.6))
    vi.setSystemTime(0)
    expect([await store(noise('e', 0.6)), earlier].map(isRecordingStored)).toEqual([true, false])
  })

  test('make no room for one that is too large', async () => {
    const checksums = [await store('small'), await store(noise('f', 1.2))]
    expect(checksums.map(isRecordingStored)).toEqual([true, false])
  })

  test('all stay when the browser refuses a write, and the tab still finds each refused one', async () => {
    const earlier = await store(noise('g', 0.6))
    vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError')
    })
    const checksums = [earlier, await store(noise('h', 0.6)), await store('refused too')]
    expect(checksums.map(isRecordingStored)).toEqual([true, false, false])
    expect(await Promise.all(checksums.map(findRecording))).not.toContain(null)
  })

  test.each(['', '1 ??? name', '1 AAAA name'])('do not include the damaged entry "%s"', async entry => {
    localStorage.setItem(`${RECORDING_KEY_PREFIX}damaged`, entry)
    expect(await findRecording('damaged')).toBeNull()
  })

  test('include what was handed to the tab, under its own checksum only', async () => {
    handOverRecording('handed')
    const found = await Promise.all(['handed', 'another'].map(text => findRecording(recordingChecksum(text))))
    expect(found.map(file => file?.text)).toEqual(['handed', undefined])
  })

  test.each([
    ['a student', () => deleteStudentWork('ABC234', 'ana')],
    ['a class', () => deleteClassWork('ABC234')],
  ])('are deleted with the work of %s', async (_, deleteWork) => {
    const checksum = await store('homework')
    deleteWork()
    expect(isRecordingStored(checksum)).toBe(false)
  })
})

test("a recording's checksum covers its lines, and not the white space that mail may change", () => {
  const [plain, mailed, other] = ['a\nb\n', '\uFEFFa \r\n\r\nb', 'a\nc\n'].map(recordingChecksum)
  expect([mailed === plain, other === plain]).toEqual([true, false])
})
