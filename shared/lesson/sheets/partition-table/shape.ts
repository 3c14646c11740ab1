import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'

export const ROWS_GIVEN = 4
/** Maximum number of rows that a student can add. */
export const ROWS_ADDED_MAX = 3
export const STATE_CHARS_MAX = 120
export const HOW_CHARS_MAX = 160

/**
 * The kinds of state, most instructive first. `behind`: a write was acknowledged and is on enough disks, but other
 * replicas are stale. `too-few`: it was acknowledged, but is on fewer than W disks or so few that a read can miss them
 * all. `old-read`: a read returned a value older than a write acknowledged before it began. `half-done`: a write failed
 * or timed out, and is on fewer than W disks. `rivals`: two concurrent writes. `done-untold`: a write failed or timed
 * out, but is on W disks. `under-way`: a write has reached its first disk and its client is waiting. `nowhere`: a write
 * failed or timed out, and reached no disk. `healed`: the partition has just ended, and some replicas are stale.
 */
export const KINDS = [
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
export type Kind = (typeof KINDS)[number]

/** Null if the key was never written. */
const value = typed(12).nullable()
const side = z.array(z.strictObject({ node: nodeId, value })).max(NODE_IDS.length)
const operation = z.strictObject({ by: nodeId, value })

const stateShape = z.strictObject({
  kind: z.enum(KINDS),
  atMs: timeMs,
  key: typed(12),
  /** R and W at that time. */
  read: whole(NODE_IDS.length),
  write: whole(NODE_IDS.length),
  /** The value on each disk, on the far side of the partition and on the student's side. */
  far: side,
  near: side,
  /** The value with the highest version among these replicas. */
  newest: value,
  /** The write that the row is about, and the node that coordinated it. */
  about: operation,
  /** The concurrent write or the stale read. */
  other: operation.nullable(),
  /** For an unacknowledged write, whether the client received a failure instead of timing out. */
  isRefused: z.boolean(),
  /** True for an invented state that pads a round with too few. */
  isExample: z.boolean(),
})
/** The replicas of one key at one moment during a partition. */
export type State = z.infer<typeof stateShape>

export const givenShape = z.strictObject({ states: z.array(stateShape).length(ROWS_GIVEN) })
export type Given = z.infer<typeof givenShape>

export const MARKS = ['safe', 'repair'] as const
const rowShape = z.strictObject({
  /** Empty in prefilled rows. */
  state: typed(STATE_CHARS_MAX),
  mark: z.enum(MARKS).nullable(),
  how: typed(HOW_CHARS_MAX),
})
export type Row = z.infer<typeof rowShape>
export const EMPTY_ROW: Row = { state: '', mark: null, how: '' }

/** One row for each prefilled state, followed by those that the student added. */
export const answersShape = z.strictObject({
  rows: z
    .array(rowShape)
    .min(ROWS_GIVEN)
    .max(ROWS_GIVEN + ROWS_ADDED_MAX),
})
export type Answers = z.infer<typeof answersShape>

export type Code = 'marked' | 'explained'

/** Splits the nodes by whether their disks hold the row's write. Both lists are sorted. */
export function holdersOf({ far, near, about }: State): { have: string[]; lack: string[] } {
  const nodes = (has: boolean): string[] =>
    [...far, ...near].flatMap(copy => ((copy.value === about.value) === has ? [copy.node] : [])).toSorted()
  return { have: nodes(true), lack: nodes(false) }
}
