import { moveStudent, seatOf } from '#shared/classroom/seats.ts'
import type { Place } from '#shared/classroom/seats.ts'
import { removeStudent } from '#shared/classroom/students.ts'
import type { Change, ClassRecord, Commanded } from '#shared/classroom/class-record.ts'
import { StoreError } from '../../store/types.ts'
import { change } from './apply-change.ts'
import type { ClassContext } from '../context.ts'
import type { Newcomers } from '../attendance/newcomers.ts'
import type { Seats } from '../attendance/seats.ts'

/**
 * What the instructor does with students: each resolves to null when it is done, else to a sentence that says why
 * nothing was changed.
 */

export interface Listed extends ClassContext {
  readonly seats: Seats
  readonly newcomers: Newcomers
  /** Ends the line of a student who is off the list. */
  dismiss(student: string): void
}

/** A student who is taken off the list, and the seat that they had. */
export interface Gone {
  id: string
  at: Place | null
}

export const seatsOf = (record: ClassRecord, ids: readonly string[]): Gone[] =>
  ids.map(id => ({ id, at: seatOf(record, id) }))

/**
 * Takes a student off the list, with their work; in a round a bot plays on. `alike`: with all who look as if the same
 * hand had typed them in.
 */
export async function remove(context: Listed, by: Commanded, student: string, alike = false): Promise<string | null> {
  let gone: readonly Gone[] = []
  const refusal = await change(context, by, record => {
    gone = seatsOf(record, alike ? context.newcomers.alike(record, student) : [student])
    return gone.reduce<Change>(
      (now, { id }) => (now.ok ? removeStudent(now.record, id) : now),
      gone.length === 0 ? removeStudent(record, student) : { ok: true, record },
    )
  })
  if (refusal === null) await seeOff(context, gone)
  return refusal
}

/** What follows once students are off the list: their lines end, bots take their nodes, and their work is deleted. */
export async function seeOff(context: Listed, gone: readonly Gone[]): Promise<void> {
  // All lines end before the first wait: a disk that fails must leave nobody in.
  for (const { id } of gone) {
    context.dismiss(id)
    context.seats.standIns.delete(id)
  }
  for (const { at } of gone) {
    const { round } = context
    if (at === null || round === null || context.record.phase !== 'round') continue
    // A latecomer may have the seat by now.
    if (context.record.clusters[at.cluster]?.seats[at.seat] === null) round.seatPages.leave(at.cluster, at.seat)
    await context.seats.handOver(at)
  }
  try {
    await context.recordStore.dropStrayWork()
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    context.connections.tellHost({
      text: 'The name is gone, but the disk did not delete its work. That goes with the next name, or with the class.',
      kind: 'warning',
    })
  }
}

/**
 * Seats a student elsewhere; whoever sits there takes their seat. In a round each page is told its new node at once,
 * and nothing of the old one any more.
 */
export async function move(context: Listed, by: Commanded, student: string, to: Place): Promise<string | null> {
  const from = seatOf(context.record, student)
  const refusal = await change(
    context,
    by,
    record => moveStudent(record, student, to),
    () => {
      // In the very turn in which the record changes: a step of the new node must not come before its snapshot.
      for (const at of from === null ? [to] : [from, to]) {
        context.round?.seatPages.leave(at.cluster, at.seat)
        const who = context.record.clusters[at.cluster]?.seats[at.seat] ?? null
        if (who !== null) context.seats.show(who)
      }
    },
  )
  if (refusal !== null || context.record.phase !== 'round') return refusal
  for (const at of from === null ? [to] : [from, to]) await context.seats.handOver(at)
  return null
}

/** Lets a student's node play by its rules until they touch a key, or gives it back at once. */
export async function letBot(context: Listed, by: Commanded, student: string, on: boolean): Promise<string | null> {
  const at = seatOf(context.record, student)
  if (at === null || context.round === null || context.record.phase !== 'round')
    return 'No round is being played in which that student has a seat.'
  // Nothing of the record changes, but the command counts as done.
  const refusal = await change(context, by, record => ({ ok: true, record }))
  if (refusal !== null) return refusal
  if (on) context.seats.standIns.set(student, 'wished')
  else context.seats.standIns.delete(student)
  await context.seats.handOver(at)
  return null
}

/** The instructor's words on a student's screen, or on all. */
export function message(
  context: Pick<ClassContext, 'here' | 'connections'>,
  student: string | null,
  text: string,
): string | null {
  const notice = { text, kind: 'info', from: 'instructor' } as const
  if (student === null) {
    if (context.here.size === 0) return 'No student is here who could read it.'
    context.connections.tellStudents(notice)
    return null
  }
  const page = context.connections.students.get(student)
  if (page === undefined) return 'That student is not here now.'
  page.send('notice', notice)
  return null
}
