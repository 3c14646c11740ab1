import { beforeEach, describe, expect, test } from 'vitest'
import { deleteTermData, hasTermData, termStorageKey } from '#client/storage/saved-classes.ts'
import { loadCachedScale, uploadCachedResults } from '#client/model/grading/term-cache.ts'
import { DEFAULT_POINTS } from '#shared/lesson/term/points.ts'
import { INITIAL_RESULT } from '../../../shared/analysis/results.ts'
import { errorResponse, stubApi, stubStorage } from '../../fake-browser.ts'

const access = { code: 'ABC234', key: 'key' }
const cached = { level: 'L2', result: { ...INITIAL_RESULT, stars: 3, shortfall: null }, seats: [] }
const storeCache = (fields: object = {}): void =>
  localStorage.setItem(termStorageKey(access.code), JSON.stringify({ counting: 4, metrics: { r1: cached }, ...fields }))

/** Stubs a server that has `metrics` for the cached round. Returns a function that counts the uploads. */
function stubServer(metrics: unknown, onUpload: () => object = () => ({ isStored: true })): () => number {
  const seatings = { rounds: [{ clusters: [{ id: 'r1', metrics }] }] }
  const requests = stubApi(({ path }) => (path.endsWith('/seatings') ? seatings : onUpload()))
  return () => requests.length - 1
}

beforeEach(stubStorage)

describe('results that an earlier version cached', () => {
  test.each([
    ['cannot score', null, undefined, 1, 1, true],
    ['has scored', cached, undefined, 0, 0, true],
    ['has yet to score', undefined, undefined, 0, 0, false],
    ['does not store', null, () => ({ isStored: false }), 1, 0, false],
    ['refuses', null, () => errorResponse(403), 1, 0, false],
  ])(
    'stay, and are marked only if nothing is missing, for a round that the server %s',
    async (_what, metrics, onUpload, sentCount, storedCount, isUploaded) => {
      storeCache()
      const countUploads = stubServer(metrics, onUpload)
      expect([await uploadCachedResults(access), countUploads()]).toEqual([storedCount, sentCount])
      expect(JSON.parse(localStorage.getItem(termStorageKey(access.code))!)).toMatchObject({
        metrics: { r1: cached },
        isUploaded,
      })
    },
  )

  test('are not uploaded if they were counted by earlier rules', async () => {
    storeCache({ counting: 3 })
    stubServer(null)
    expect(await uploadCachedResults(access)).toBe(0)
  })

  test('do not come back if the class is removed from the browser during the upload', async () => {
    storeCache()
    stubServer(null, () => {
      deleteTermData(access.code)
      return { isStored: true }
    })
    await uploadCachedResults(access)
    expect(hasTermData(access.code)).toBe(false)
  })

  test('lose only the damaged part of their grading scale', () => {
    storeCache({ points: 'damaged', thresholds: null })
    expect(loadCachedScale(access.code)).toEqual({ points: DEFAULT_POINTS, thresholds: null })
  })
})
