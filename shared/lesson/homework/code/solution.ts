import { NAME_UNITS_MAX } from '../../../classroom/names.ts'
import { nodeIds } from '../../../sim/create.ts'
import { hashOnce } from '../../../sim/engine/hash.ts'
import type { Mission } from '../../../sim/model/scenario.ts'
import { SIM_VERSION } from '../../../sim/simulation.ts'
import type { Exercise } from '../../../classroom/exercises.ts'
import type { Pass } from '../../../wire/homework.ts'
import type { Move, Outcome } from '../play.ts'
import { BitReader, BitWriter, Unreadable } from './bits.ts'
import { CODE_CHARS_MAX, unwrap, wrap } from './letters.ts'
import type { Damage } from './letters.ts'
import { readMoves, writeMoves } from './moves.ts'

/**
 * Converts between a solved exercise and its homework code. Decoding does not verify the solution; `check.ts` does that
 * by replaying it.
 */

/** Increment whenever the encoding changes. */
const FORMAT = 1
const PRINT_BITS = 32
/** Enough for minutes since 1970 until the year 2097. */
const MINUTE_BITS = 26
const MINUTE_MS = 60_000
const PASS_BITS = 32

/** An exercise with its mission. */
export interface Task {
  exercise: Exercise
  mission: Mission
}

export interface Solution {
  moves: readonly Move[]
  /** The name that the student typed, or their name on the roster. */
  name: string
  /** Null if the student is not on the roster. */
  pass: Pass | null
  /** When the code was created, in Unix ms rounded down to the minute. The student's clock is untrusted. */
  madeAtMs: number
  /** The result according to the student's page. `fingerprint` is a hash of the digest. */
  claimed: { earned: number; print: number }
  /** The answers to each of the exercise's worksheets, in order, or '' for none. */
  sheets: readonly string[]
}

export type Unread = Damage | { code: 'other-exercise' } | { code: 'other-version' } | { code: 'unreadable' }
export type ReadSolution = { ok: true; task: Task; solution: Solution } | { ok: false; refusal: Unread }

/** Returns the part of an outcome that a code states. */
export const reportedResultOf = ({ earned, digest }: Pick<Outcome, 'earned' | 'digest'>): Solution['claimed'] => ({
  earned,
  print: hashOnce(digest),
})

/** Hashes the fields that identify an exercise. The due date is excluded because it may change. */
const printOf = ({ id, mission, level, nodes, minutes, seed, role, sheets }: Exercise): number =>
  hashOnce(JSON.stringify([id, mission, level, nodes, minutes, seed, role ?? null, sheets]))

/** Encodes a solution. Throws `AssertionFailed` if the moves do not fit the mission. */
export function codeOf(task: Task, { name, pass, madeAtMs, claimed, moves, sheets }: Solution): string {
  const { exercise, mission } = task
  const out = new BitWriter()
  out.natural(FORMAT)
  out.fixed(printOf(exercise), PRINT_BITS)
  out.natural(SIM_VERSION)
  out.natural(mission.version)
  out.text(name)
  out.flag(pass !== null)
  if (pass !== null) out.fixed(pass, PASS_BITS)
  out.fixed(Math.min(2 ** MINUTE_BITS - 1, Math.max(0, Math.floor(madeAtMs / MINUTE_MS))), MINUTE_BITS)
  out.signed(claimed.earned, 5)
  out.fixed(claimed.print, PRINT_BITS)
  writeMoves(out, moves, mission, nodeIds(exercise.nodes))
  for (const place of exercise.sheets.keys()) out.text(sheets[place] ?? '')
  return wrap(out.bits)
}

/** Encodes an attempt for storage, without a name or worksheets. Equal attempts have equal codes. */
export const roundCodeOf = (task: Task, tried: Pick<Solution, 'moves' | 'claimed'>, madeAtMs = 0): string =>
  codeOf(task, { ...tried, name: '', pass: null, madeAtMs, sheets: [] })

function solutionIn(from: BitReader, tasks: readonly Task[]): ReadSolution {
  if (from.natural() !== FORMAT) return { ok: false, refusal: { code: 'other-version' } }
  const print = from.fixed(PRINT_BITS)
  const task = tasks.find(({ exercise }) => printOf(exercise) === print)
  if (task === undefined) return { ok: false, refusal: { code: 'other-exercise' } }
  const { exercise, mission } = task
  if (from.natural() !== SIM_VERSION || from.natural() !== mission.version)
    return { ok: false, refusal: { code: 'other-version' } }
  const solution: Solution = {
    name: from.text(NAME_UNITS_MAX),
    pass: from.flag() ? from.fixed(PASS_BITS) : null,
    madeAtMs: from.fixed(MINUTE_BITS) * MINUTE_MS,
    claimed: { earned: from.signed(5), print: from.fixed(PRINT_BITS) },
    moves: readMoves(from, mission, nodeIds(exercise.nodes)),
    sheets: exercise.sheets.map(() => from.text(CODE_CHARS_MAX)),
  }
  if (from.left > 4 || from.fixed(from.left) !== 0) throw new Unreadable('more follows than fills the last letter')
  return { ok: true, task, solution }
}

/** Decodes a code for one of `tasks`, in time linear in its bounded length. Never throws. */
export function readSolution(code: string, tasks: readonly Task[]): ReadSolution {
  const unwrapped = unwrap(code)
  if (!unwrapped.ok) return unwrapped
  try {
    return solutionIn(new BitReader(unwrapped.bits), tasks)
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    return { ok: false, refusal: { code: 'unreadable' } }
  }
}
