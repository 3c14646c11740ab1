import { z } from 'zod'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import type { RoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { DEFAULT_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import { POINTS_MAX, DEFAULT_POINTS } from '#shared/lesson/term/points.ts'
import { SHORTFALLS } from '#shared/sim/model/results.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import { tryOr, storeItem } from '../../../link/storage/safe-storage.ts'
import { termStorageKey } from '../../../link/storage/saved-classes.ts'
import { COUNTING_VERSION } from '#shared/lesson/homework/result.ts'

/**
 * What this browser stores about a class's results for the school term. It contains no names or addresses. A finished
 * round never changes, so its metrics are computed once and remain valid when a new version of the game changes the
 * mission. The grading scale is only read: earlier versions stored it here, and `useGradingScale` uploads it.
 */
export interface StoredTerm extends GradingScale {
  metrics: { readonly [recording: string]: RoundMetrics }
}

/** Metrics of version 1.0 or later are never dropped: once their mission has changed, they cannot be computed again. */
const RETAINED_COUNTING_MIN = 4

const movesSchema = z.object({ right: z.int(), wrong: z.int(), late: z.int() })
const resultSchema = z.object({
  scoredBy: z.enum(['answers', 'outcome']).exactOptional(),
  stars: z.literal([0, 1, 2, 3]),
  shortfall: z.enum(SHORTFALLS).nullable(),
  availability: z.object({ served: z.int(), ended: z.int() }),
  safety: z.object({
    causes: z.int(),
    violations: z.int(),
    isExercised: z.boolean(),
    brokenAssumption: z.string().exactOptional(),
    isLucky: z.literal(true).exactOptional(),
  }),
  moves: movesSchema,
})
const seatSchema = z.object({
  node: z.string(),
  played: z.int(),
  moves: movesSchema.extend({ missed: z.int().exactOptional() }).nullable(),
  percent: z.int().nullable().exactOptional(),
})
/**
 * Each field falls back independently, so that outdated metrics are recomputed while the instructor's scale survives.
 */
const storedTermSchema = z.object({
  metrics: z
    .record(
      z.string(),
      z.object({ level: z.enum(LEVELS), result: resultSchema.nullable(), seats: z.array(seatSchema) }),
    )
    .catch({}),
  counting: z.int().catch(1),
  points: z.record(z.enum(GRADE_LEVELS), z.number().min(0).max(POINTS_MAX)).catch(DEFAULT_POINTS),
  thresholds: z
    .object({ minimum: z.number(), target: z.number(), excellent: z.number() })
    .nullable()
    .catch(DEFAULT_THRESHOLDS),
})

export const loadStoredTerm = (code: string): StoredTerm =>
  tryOr(() => {
    const { counting, ...stored } = storedTermSchema.parse(
      JSON.parse(localStorage.getItem(termStorageKey(code)) ?? '{}'),
    )
    return counting >= RETAINED_COUNTING_MIN ? stored : { ...stored, metrics: {} }
  }, storedTermSchema.parse({}))

/** Merges a change into storage. If storage is unavailable, everything is recomputed on the next visit. */
export function storeTerm(code: string, change: Partial<StoredTerm>): void {
  storeItem(termStorageKey(code), JSON.stringify({ ...loadStoredTerm(code), ...change, counting: COUNTING_VERSION }))
}
