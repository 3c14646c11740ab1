import { z } from 'zod'
import { nodeIdSchema, timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'

export const ROW_COUNT = 5
export const OTHER_CHARS_MAX = 40
export const SYMPTOM_CHARS_MAX = 120
export const FAILURE_MODES = ['two-leaders', 'slow-leader', 'lost-write', 'old-copies', 'wrong-clock', 'other'] as const
export const OBSERVERS = ['peer', 'leader', 'client', 'operator'] as const
const COUNT_MAX = 1_000_000

/** A node and the term that it leads. */
const leadershipSchema = z.strictObject({ node: nodeIdSchema, term: boundedInt(COUNT_MAX) })
export type Leadership = z.infer<typeof leadershipSchema>

const momentSchema = z.discriminatedUnion('kind', [
  /**
   * Two running nodes both considered themselves leader. `isPartitioned` means that the new one's messages could not
   * reach the old one.
   */
  z.strictObject({
    kind: z.literal('two-leaders'),
    atMs: timeMsSchema,
    old: leadershipSchema,
    next: leadershipSchema,
    isPartitioned: z.boolean(),
  }),
  z.strictObject({ kind: z.enum(['paused', 'crashed']), atMs: timeMsSchema, leader: leadershipSchema }),
  /** The first client timeout after a leader was elected. `times` counts all timeouts from then on. */
  z.strictObject({ kind: z.literal('expired'), atMs: timeMsSchema, times: boundedInt(COUNT_MAX) }),
  z.strictObject({ kind: z.literal('violated'), atMs: timeMsSchema, invariant: boundedText(64) }),
])
/** A moment at which leadership failed in some way. */
export type LeaderMoment = z.infer<typeof momentSchema>

/** The moments fill the worksheet's rows from the top. There may be fewer moments than rows. */
export const prefillSchema = z.strictObject({ moments: z.array(momentSchema).max(ROW_COUNT) })
export type Prefill = z.infer<typeof prefillSchema>

const rowSchema = z.strictObject({
  failureMode: z.enum(FAILURE_MODES).nullable(),
  /** The student's own failure mode. Used only if `failureMode` is `other`. */
  other: boundedText(OTHER_CHARS_MAX),
  symptom: boundedText(SYMPTOM_CHARS_MAX),
  observer: z.enum(OBSERVERS).nullable(),
})
export type Row = z.infer<typeof rowSchema>

export const answersSchema = z.strictObject({ rows: z.array(rowSchema).length(ROW_COUNT) })
export type Answers = z.infer<typeof answersSchema>
