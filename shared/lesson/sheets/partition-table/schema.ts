import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeIdSchema, timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'

export const PREFILLED_ROWS = 4
/** Maximum number of rows that a student can add. */
export const ROWS_ADDED_MAX = 3
export const STATE_CHARS_MAX = 120
export const EXPLANATION_CHARS_MAX = 160

/**
 * The kinds of state, most instructive first. `behind`: a write was acknowledged and is on enough disks, but other
 * replicas are stale. `too-few`: it was acknowledged, but is on fewer than W disks or so few that a read can miss them
 * all. `old-read`: a read returned a value older than a write acknowledged before it began. `half-done`: a write failed
 * or timed out, and is on fewer than W disks. `rivals`: two concurrent writes. `done-untold`: a write failed or timed
 * out, but is on W disks. `under-way`: a write has reached its first disk and its client is waiting. `nowhere`: a write
 * failed or timed out, and reached no disk. `healed`: the partition has just ended, and some replicas are stale.
 */
export const STATE_KINDS = [
  'behind',
  'too-few',
  'old-read',
  'half-done',
  'rivals',
  'done-untold',
  'under-way',
  'nowhere',
  'healed',
] as const
export type StateKind = (typeof STATE_KINDS)[number]

/** Null if the key was never written. */
const value = boundedText(12).nullable()
/** A counter, with a letter if it is tied, such as `9b`. Absent in examples and in worksheets of version 1.0. */
const version = boundedText(20).exactOptional()
const side = z.array(z.strictObject({ node: nodeIdSchema, value, version })).max(NODE_IDS.length)
const operation = z.strictObject({ coordinator: nodeIdSchema, value })

const stateSchema = z.strictObject({
  kind: z.enum(STATE_KINDS),
  atMs: timeMsSchema,
  key: boundedText(12),
  /** R and W at that time. */
  readQuorum: boundedInt(NODE_IDS.length),
  writeQuorum: boundedInt(NODE_IDS.length),
  /** The value on each disk, on the far side of the partition and on the student's side. */
  far: side,
  near: side,
  /** The value with the highest version among these replicas. */
  newest: value,
  /** The write that the row is about, and the node that coordinated it. */
  subject: operation,
  /** The concurrent write or the stale read. */
  other: operation.nullable(),
  /** For an unacknowledged write, whether the client received a failure instead of timing out. */
  isRefused: z.boolean(),
  /** True for an invented state that pads a round with too few. */
  isExample: z.boolean(),
})
/** The replicas of one key at one moment during a partition. */
export type ReplicaState = z.infer<typeof stateSchema>

export const prefillSchema = z.strictObject({ states: z.array(stateSchema).length(PREFILLED_ROWS) })
export type Prefill = z.infer<typeof prefillSchema>

export const VERDICTS = ['safe', 'repair'] as const
const rowSchema = z.strictObject({
  /** Empty in prefilled rows. */
  state: boundedText(STATE_CHARS_MAX),
  verdict: z.enum(VERDICTS).nullable(),
  explanation: boundedText(EXPLANATION_CHARS_MAX),
})
export type Row = z.infer<typeof rowSchema>
export const EMPTY_ROW: Row = { state: '', verdict: null, explanation: '' }

/** One row for each prefilled state, followed by those that the student added. */
export const answersSchema = z.strictObject({
  rows: z
    .array(rowSchema)
    .min(PREFILLED_ROWS)
    .max(PREFILLED_ROWS + ROWS_ADDED_MAX),
})
export type Answers = z.infer<typeof answersSchema>

/** Splits the nodes by whether their disks hold the row's write. Both lists are sorted. */
export function holdersOf({ far, near, subject }: ReplicaState): { have: string[]; lack: string[] } {
  const nodes = (has: boolean): string[] =>
    [...far, ...near].flatMap(replica => ((replica.value === subject.value) === has ? [replica.node] : [])).toSorted()
  return { have: nodes(true), lack: nodes(false) }
}
