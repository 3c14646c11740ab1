// The students of a replayed round, as far as its reader may know them. A node has several if its seat changed hands.

import type { Stint } from '#shared/analysis/decisions/decision-quality.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { showsAllScores } from '#shared/wire/recording-info.ts'
import type { RecordingInfo, SeatInfo } from '#shared/wire/recording-info.ts'
import type { ReplayRound } from './replay.ts'

/** One student at one node. */
export interface Player extends Omit<SeatInfo, 'handovers'> {
  /** Counts the students of a node from 1. Null if it had only this one. */
  number: number | null
  /** Whether the reader may see their score and their answers. */
  isDisclosed: boolean
  /** Empty in an earlier round, which has only what was stored. */
  stints: readonly Stint[]
}

export function hadStudent({ replayed: { recording, facts } }: ReplayRound, node: NodeId): boolean {
  const { nodes, settings } = recording.header
  return (
    settings.playedBy[nodes.indexOf(node)] === 'student' ||
    facts.some(fact => fact.kind === 'seat-changed' && fact.node === node && fact.playedBy === 'student')
  )
}

/** Returns a node's students, in order. `info` is null for a file. */
export function playersOf(round: ReplayRound, info: RecordingInfo | null, node: NodeId): Player[] {
  const seats = info?.seats.filter(seat => seat.node === node) ?? []
  function toPlayer(seat: SeatInfo | undefined, stints: readonly Stint[], number: number | null): Player {
    const { handovers: _handovers, ...known } = seat ?? { node, name: null, isOwn: false }
    return { ...known, number, stints, isDisclosed: showsAllScores(info) || known.isOwn }
  }
  if (round.evaluation === null)
    return seats[0]?.score !== undefined || hadStudent(round, node) ? [toPlayer(seats[0], [], null)] : []
  const seatOf = ({ handover }: Stint): SeatInfo | undefined =>
    seats.find(({ name, isOwn, handovers = [null] }) => (name !== null || isOwn) && handovers.includes(handover))
  const { quality } = round.evaluation
  // A move that is undone during a pause leaves a stint without any time.
  const wasPlayed = (stint: Stint): boolean =>
    stint.hadStudent && (stint.presence.seatedMs > 0 || stint.decisions.length > 0 || !quality.hasChangedHands(node))
  const stints = quality.stints().filter(stint => stint.node === node && wasPlayed(stint))
  // Without a name, nothing tells that two stints were one student's.
  const students = [...groupBy(stints, stint => seatOf(stint) ?? stint).values()]
  return students.map((own, index) => toPlayer(own[0] && seatOf(own[0]), own, students.length > 1 ? index + 1 : null))
}
