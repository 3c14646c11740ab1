import { NAME_UNITS_MAX } from '../../../classroom/names.ts'
import { nodeIds } from '../../../sim/create.ts'
import { hashOnce } from '../../../sim/engine/hash.ts'
import type { Scenario } from '../../../sim/model/scenario.ts'
import { SIM_VERSION } from '../../../sim/simulation.ts'
import type { Exercise } from '../../../classroom/exercises.ts'
import type { Pass } from '../../../wire/homework.ts'
import type { Move, Outcome } from '../play.ts'
import { BitReader, BitWriter, Unreadable } from './bits.ts'
import { LETTERS_MAX, unwrap, wrap } from './letters.ts'
import type { Damage } from './letters.ts'
import { readMoves, writeMoves } from './moves.ts'

/** A solved exercise as a code, and back. Reading believes nothing and checks nothing: `check.ts` plays it again. */

/** One higher whenever bits get another meaning. */
const FORMAT = 1
const PRINT_BITS = 32
/** Minutes since 1970 fit into so many bits until the year 2097. */
const MINUTE_BITS = 26
const MINUTE_MS = 60_000
const PASS_BITS = 32

/** An exercise with its mission. */
export interface Task {
  exercise: Exercise
  mission: Scenario
}

export interface Solution {
  moves: readonly Move[]
  /** As the student typed it, or as their seat has it. */
  name: string
  /** Null without a seat. */
  pass: Pass | null
  /** When the code was made, to the minute, by a clock that the student can set: in ms since 1970. */
  madeAtMs: number
  /** What the student's page saw come of the moves; of the digest a hash. */
  claimed: { earned: number; print: number }
  /** The answers to each of the exercise's worksheets as text, in its order; '' for none. */
  sheets: readonly string[]
}

export type Unread = Damage | { code: 'other-exercise' } | { code: 'other-version' } | { code: 'unreadable' }
export type ReadSolution = { ok: true; task: Task; solution: Solution } | { ok: false; refusal: Unread }

/** What a code says of an outcome. */
export const claimOf = ({ earned, digest }: Pick<Outcome, 'earned' | 'digest'>): Solution['claimed'] => ({
  earned,
  print: hashOnce(digest),
})

/** All that makes an exercise the one that it is: its last day may be moved. */
const printOf = ({ id, mission, level, nodes, minutes, seed, role, sheets }: Exercise): number =>
  hashOnce(JSON.stringify([id, mission, level, nodes, minutes, seed, role ?? null, sheets]))

/** The code of a solution. Throws `AssertionFailed` for moves that are not of this mission. */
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

/** The code of a try alone, as it is kept: it names nobody and has no worksheets. Equal tries have equal codes. */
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
    sheets: exercise.sheets.map(() => from.text(LETTERS_MAX)),
  }
  if (from.left > 4 || from.fixed(from.left) !== 0) throw new Unreadable('more follows than fills the last letter')
  return { ok: true, task, solution }
}

/** Reads one code, which is for one of `tasks`. Its work grows with its length, which is bounded. Never throws. */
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
