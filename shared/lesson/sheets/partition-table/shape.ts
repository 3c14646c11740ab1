import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'

export const ROWS_GIVEN = 4
/** Rows that a student adds, with states of their own. */
export const ROWS_ADDED_MAX = 3
export const STATE_CHARS_MAX = 120
export const HOW_CHARS_MAX = 160

/**
 * The kinds of state, those that teach most first.
 *
 * - `behind`: enough disks have a write, and the customer heard "stored"; other copies are older.
 * - `too-few`: the customer heard "stored", and fewer than W disks have it, or so few that a read can miss them all.
 * - `old-read`: a read was answered with less than a customer had been promised before it began.
 * - `half-done`: a write failed or was never answered, and is on fewer than W disks.
 * - `rivals`: two writes that did not know of each other.
 * - `done-untold`: a write failed or was never answered, and W disks have it all the same.
 * - `under-way`: a write is on its first disk, and its customer waits.
 * - `nowhere`: a write failed or was never answered, and no disk took it.
 * - `healed`: the cut has just ended, and some copies are older.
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

/** Null: the key was never written. */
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
  /** What each disk held: beyond the cut, and on the student's side. */
  far: side,
  near: side,
  /** The value of the highest version among these copies. */
  newest: value,
  /** The write that the row is about, and the node that coordinated it. */
  about: operation,
  /** The rival write, or the old read. */
  other: operation.nullable(),
  /** Whether the customer heard "failed", where they did not hear "stored". */
  isRefused: z.boolean(),
  /** It fills up a round that had too few states. */
  isExample: z.boolean(),
})
/** The copies of one key at one moment of a cut. */
export type State = z.infer<typeof stateShape>

export const givenShape = z.strictObject({ states: z.array(stateShape).length(ROWS_GIVEN) })
export type Given = z.infer<typeof givenShape>

export const MARKS = ['safe', 'repair'] as const
const rowShape = z.strictObject({
  /** Empty in the rows whose state is given. */
  state: typed(STATE_CHARS_MAX),
  mark: z.enum(MARKS).nullable(),
  how: typed(HOW_CHARS_MAX),
})
export type Row = z.infer<typeof rowShape>
export const EMPTY_ROW: Row = { state: '', mark: null, how: '' }

/** First a row for each given state, then those that were added. */
export const answersShape = z.strictObject({
  rows: z
    .array(rowShape)
    .min(ROWS_GIVEN)
    .max(ROWS_GIVEN + ROWS_ADDED_MAX),
})
export type Answers = z.infer<typeof answersShape>

export type Code = 'marked' | 'explained'

/** The nodes whose disks hold the write that a row is about, and the others; each in the order of their names. */
export function holdersOf({ far, near, about }: State): { have: string[]; lack: string[] } {
  const nodes = (has: boolean): string[] =>
    [...far, ...near].flatMap(copy => ((copy.value === about.value) === has ? [copy.node] : [])).toSorted()
  return { have: nodes(true), lack: nodes(false) }
}
