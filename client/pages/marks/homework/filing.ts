import { cleanName } from '#shared/classroom/names.ts'
import { checkSteps } from '#shared/lesson/homework/check.ts'
import type { CodeRefusal } from '#shared/lesson/homework/check.ts'
import { readSolution, roundCodeOf } from '#shared/lesson/homework/code/solution.ts'
import type { Task } from '#shared/lesson/homework/code/solution.ts'
import { ownerOf } from '#shared/lesson/homework/owner.ts'
import type { Listed, Owner } from '#shared/lesson/homework/owner.ts'
import { blankSheetSteps, withAnswers } from '#shared/lesson/homework/sheets.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork, Item, PutIn } from '#shared/wire/work.ts'
import { askPasses } from '../../../link/api/homework.ts'
import { askClassWork, askPiece, insist, putIn } from '../../../link/api/work.ts'
import type { Access } from '../../../link/api/access.ts'

/** The way of one code into the class's work. Nothing that is there is replaced unless the lecturer says so. */

interface Piece {
  item: Item
  content: Json
}

/** A code that was played again, as pieces of work: its round first. */
export interface Parcel {
  task: Task
  name: string
  pass: number | null
  earned: number
  pieces: readonly Piece[]
}

/**
 * `known`: all of it was there. `asks`: it waits for the lecturer; `pieces` are those that the owner does not have as
 * they are, and `replaces` says whether the owner has others in their place. `failed`: the server did not take it.
 */
export type Filed =
  | { is: 'refused'; refusal: CodeRefusal; name: string | null }
  | { is: 'filed'; parcel: Parcel; name: string; isNew: boolean }
  | { is: 'known'; parcel: Parcel; name: string }
  | { is: 'asks'; parcel: Parcel; owner: Exclude<Owner, { is: 'new' }>; pieces: readonly Piece[]; replaces: boolean }
  | { is: 'failed'; parcel: Parcel; reason: string }

/** Plays a code again, and writes its answers on worksheets that are filled from that round. */
export function* parcelSteps(code: string, tasks: readonly Task[]): Generator<unknown, Parcel | Filed, void> {
  const checked = yield* checkSteps(code, tasks)
  if (!checked.ok) {
    const said = cleanName(checked.name ?? '')
    return { is: 'refused', refusal: checked.refusal, name: said.ok ? said.name : null }
  }
  const { task, solution, outcome } = checked
  const named = cleanName(solution.name)
  const pieces: Piece[] = [
    { item: roundItemOf(task.exercise), content: roundCodeOf(task, solution, solution.madeAtMs) },
  ]
  if (!named.ok) return { is: 'refused', refusal: { code: 'unreadable' }, name: null }
  for (const [place, blank] of (yield* blankSheetSteps(task, outcome)).entries()) {
    const work = withAnswers(blank, solution.sheets[place] ?? '')
    if (work === null) return { is: 'refused', refusal: { code: 'unreadable' }, name: named.name }
    // A sheet is plain JSON, by its shapes.
    if (work !== blank) pieces.push({ item: sheetItemOf(task.exercise, work.sheet), content: { ...work } as Json })
  }
  return { task, name: named.name, pass: solution.pass, earned: outcome.earned, pieces }
}

/** A content as a text that is equal for the same work: when a code was made is no part of its round. */
function essenceOf(task: Task, content: Json): string {
  const read = typeof content === 'string' ? readSolution(content, [task]) : null
  return read?.ok === true ? roundCodeOf(task, read.solution) : JSON.stringify(content)
}

/** The pieces that a student does not have as they are. One that cannot be fetched counts as another. */
async function newFor(
  access: Access,
  { task, pieces }: Parcel,
  student: Listed,
  held: ReadonlySet<string>,
): Promise<Piece[]> {
  const differing: Piece[] = []
  for (const piece of pieces) {
    const told = held.has(itemKey(piece.item))
      ? await insist(() => askPiece(access, { student: student.id, item: piece.item }))
      : null
    if (told?.ok !== true || essenceOf(task, told.value.content) !== essenceOf(task, piece.content))
      differing.push(piece)
  }
  return differing
}

const heldBy = ({ pieces }: ClassWork, { id }: Listed): Set<string> =>
  new Set(pieces.filter(({ student }) => student === id).map(({ item }) => itemKey(item)))

/** Puts pieces in for a student of the list, or for a name that is not on it. */
export async function put(access: Access, parcel: Parcel, to: Listed | string, pieces = parcel.pieces): Promise<Filed> {
  const isNew = typeof to === 'string'
  let who: PutIn['who'] = isNew ? { name: to } : { student: to.id }
  for (const { item, content } of pieces) {
    const told = await putIn(access, item, { who, content })
    if (!told.ok) return { is: 'failed', parcel, reason: told.reason }
    who = { student: told.value.student }
  }
  return { is: 'filed', parcel, name: isNew ? to : to.name, isNew }
}

/** Files a parcel where it is certain whose it is and nothing is lost by it. */
export async function file(access: Access, parcel: Parcel): Promise<Filed> {
  // Asked anew for each: the code before may have put a name on the list. A whole class at once is
  // told to wait now and then.
  const [work, passes] = await Promise.all([
    insist(() => askClassWork(access)),
    insist(() => askPasses(access, parcel.task.exercise.id)),
  ])
  if (!work.ok) return { is: 'failed', parcel, reason: work.reason }
  if (!passes.ok) return { is: 'failed', parcel, reason: passes.reason }
  const owner = ownerOf(parcel, work.value.students, passes.value)
  if (owner.is === 'new') return put(access, parcel, owner.free)
  const held = heldBy(work.value, owner.student)
  const pieces = await newFor(access, parcel, owner.student, held)
  const replaces = pieces.some(({ item }) => held.has(itemKey(item)))
  if (pieces.length === 0) return { is: 'known', parcel, name: owner.student.name }
  return owner.is === 'seat' && !replaces
    ? put(access, parcel, owner.student, pieces)
    : { is: 'asks', parcel, owner, pieces, replaces }
}
