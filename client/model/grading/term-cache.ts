// Versions 1.0 and 1.1.0 scored a class's rounds in the instructor's browser, and cached the results there. Once a
// mission has changed, that cache is the only copy, so pages upload it. It stays in the browser afterwards, in case the
// server is restored from an older backup. It contains no names.

import { z } from 'zod'
import { isUnscored } from '#shared/analysis/stored-metrics.ts'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import { POINTS_MAX, DEFAULT_POINTS } from '#shared/lesson/term/points.ts'
import { parseCachedResult } from '#shared/wire/cached-result.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../api/http.ts'
import { fetchSeatings, uploadResult } from '../../api/rounds.ts'
import { retryWithBackoff } from '../../api/work.ts'
import { tryOr, storeItem } from '../../storage/safe-storage.ts'
import { termStorageKey } from '../../storage/saved-classes.ts'

/** The `COUNTING_VERSION` of version 1.0. Results that were counted by earlier rules are ignored. */
const RETAINED_COUNTING_MIN = 4

/** Each field falls back independently, so that one damaged field does not cost the others. */
const cacheSchema = z.object({
  metrics: z.record(z.string(), z.unknown()).catch({}),
  counting: z.int().catch(1),
  points: z.record(z.enum(GRADE_LEVELS), z.number().min(0).max(POINTS_MAX)).catch(DEFAULT_POINTS),
  thresholds: z
    .object({ minimum: z.number(), target: z.number(), excellent: z.number() })
    .nullable()
    .catch(DEFAULT_THRESHOLDS),
})

/** Returns null if this browser has no readable cache for the class. */
const loadCache = (code: string) =>
  tryOr(() => cacheSchema.parse(JSON.parse(localStorage.getItem(termStorageKey(code)) ?? 'null')), null)

/** Returns the grading scale that an earlier version stored in this browser, or else the default. */
export function loadCachedScale(code: string): GradingScale {
  const { points, thresholds } = loadCache(code) ?? cacheSchema.parse({})
  return { points, thresholds }
}

/**
 * Uploads the cached results of the rounds that the server could not score, and returns how many it stored. Once the
 * server has a result for every cached round, marks the cache with `isUploaded`, so that signing out needs no warning.
 */
export async function uploadCachedResults(access: ClassAccess): Promise<number> {
  const cache = loadCache(access.code)
  if (cache === null) return 0
  const seatings = await retryWithBackoff(() => fetchSeatings(access))
  if (!seatings.ok) return 0
  const clusters = seatings.value.rounds.flatMap(round => round.clusters)
  const stored = new Map(clusters.map(({ id, metrics }) => [id, metrics]))
  let storedCount = 0
  let isUploaded = true
  for (const [id, value] of cache.counting < RETAINED_COUNTING_MIN ? [] : Object.entries(cache.metrics)) {
    const cached = parseCachedResult(value)
    if (cached === null || stored.get(id)?.result) continue
    const upload = isUnscored(stored.get(id)) ? await retryWithBackoff(() => uploadResult(access, id, cached)) : null
    if (upload?.ok === true && upload.value.isStored) storedCount++
    else isUploaded = false
  }
  // The instructor may have removed the class from this browser meanwhile.
  if (loadCache(access.code) !== null) storeItem(termStorageKey(access.code), JSON.stringify({ ...cache, isUploaded }))
  return storedCount
}
