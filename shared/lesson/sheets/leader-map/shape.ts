import { z } from 'zod'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'

export const ROWS = 5
export const OTHER_CHARS_MAX = 40
export const SIGN_CHARS_MAX = 120
export const WAYS = ['two-leaders', 'slow-leader', 'lost-write', 'old-copies', 'wrong-clock', 'other'] as const
export const WATCHERS = ['peer', 'leader', 'customer', 'operator'] as const
const COUNT_MAX = 1_000_000

/** A node and the term that it leads. */
const reignShape = z.strictObject({ node: nodeId, term: whole(COUNT_MAX) })
export type Reign = z.infer<typeof reignShape>

const momentShape = z.discriminatedUnion('kind', [
  /**
   * Two running nodes both considered themselves leader. `isPartitioned` means that the new one's messages could not
   * reach the old one.
   */
  z.strictObject({
    kind: z.literal('two-leaders'),
    atMs: timeMs,
    old: reignShape,
    next: reignShape,
    isCut: z.boolean(),
  }),
  z.strictObject({ kind: z.enum(['paused', 'crashed']), atMs: timeMs, leader: reignShape }),
  /** The first client timeout after a leader was elected. `times` counts all timeouts from then on. */
  z.strictObject({ kind: z.literal('expired'), atMs: timeMs, times: whole(COUNT_MAX) }),
  z.strictObject({ kind: z.literal('breached'), atMs: timeMs, invariant: typed(64) }),
])
/** A moment at which leadership failed in some way. */
export type Moment = z.infer<typeof momentShape>

/** One moment for each of the first rows. */
export const givenShape = z.strictObject({ moments: z.array(momentShape).max(ROWS) })
export type Given = z.infer<typeof givenShape>

const rowShape = z.strictObject({
  what: z.enum(WAYS).nullable(),
  /** The student's own failure mode. Used only if `failureMode` is `other`. */
  other: typed(OTHER_CHARS_MAX),
  sign: typed(SIGN_CHARS_MAX),
  seenBy: z.enum(WATCHERS).nullable(),
})
export type Row = z.infer<typeof rowShape>

export const answersShape = z.strictObject({ rows: z.array(rowShape).length(ROWS) })
export type Answers = z.infer<typeof answersShape>

export type Code = 'ways' | 'signs' | 'watchers'
