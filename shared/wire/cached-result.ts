import { z } from 'zod'
import type { RoundMetrics } from '../analysis/stored-metrics.ts'
import { SHORTFALLS } from '../sim/model/results.ts'
import { LEVELS, NODE_IDS } from '../sim/model/types.ts'

/** More moves, requests or violations than a round can have. */
const COUNT_MAX = 1_000_000

const count = z.int().min(0).max(COUNT_MAX)
const percent = z.int().min(0).max(100)
const moves = z.object({ right: count, wrong: count, late: count })
const result = z.object({
  scoredBy: z.enum(['answers', 'outcome']).exactOptional(),
  stars: z.literal([0, 1, 2, 3]),
  shortfall: z.enum(SHORTFALLS).nullable(),
  availability: z.object({ served: count, ended: count }),
  safety: z.object({
    causes: count,
    violations: count,
    isExercised: z.boolean(),
    brokenAssumption: z
      .string()
      .regex(/^[\w-]{1,64}$/)
      .exactOptional(),
    isLucky: z.literal(true).exactOptional(),
  }),
  moves,
})
const seat = z.object({
  node: z.enum(NODE_IDS),
  played: percent,
  moves: moves.extend({ missed: count.exactOptional() }).nullable(),
  percent: percent.nullable().exactOptional(),
})
const metrics = z.object({ level: z.enum(LEVELS), result, seats: z.array(seat).max(NODE_IDS.length) })

/**
 * Parses the results of one recording as versions 1.0 and 1.1.0 cached them in the instructor's browser, which is also
 * the body of `PUT /api/classes/CODE/results/RECORDING`. Drops unknown fields. Returns null if the value is malformed
 * or unscored.
 */
export const parseCachedResult = (value: unknown): RoundMetrics | null => metrics.safeParse(value).data ?? null
