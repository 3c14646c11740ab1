/** Who sat where in the rounds of a class: a part of its record, since a recording holds nothing that is personal. */

/**
 * One round's seats by cluster and seat: the id of the last student who had it while the round was played, or null when
 * none had.
 */
export interface Seating {
  round: number
  clusters: readonly (readonly (string | null)[])[]
  /** Of a mission with roles: which it was, and the seat of each cluster that had the rare role. */
  turns?: { scenario: string; seats: readonly number[] }
}

/** The seats of rounds long past, in a fifth of the room: a seat is a place in `students`, or -1 for nobody's. */
export interface EarlierSeatings {
  students: readonly string[]
  rounds: readonly { round: number; clusters: readonly (readonly number[])[] }[]
}

/** What of a class's record seats are noted from, and where. */
interface Seated {
  phase: string
  round: number
  clusters: readonly { readonly seats: readonly (string | null)[] }[]
  students: readonly { readonly id: string }[]
  seatings?: readonly Seating[]
  earlierSeatings?: EarlierSeatings
}

/**
 * Rounds whose seats are remembered in full; beyond this the oldest is packed. The record is written anew at every
 * change, so it must stay small.
 */
export const SEATINGS_KEPT_MAX = 40
/** Packed rounds; beyond this the oldest is forgotten. Ten rounds a day for twenty weeks, in 160 KB for 40 students. */
export const EARLIER_SEATINGS_MAX = 1_000

/**
 * The record with the seats of now noted for the round that is played. A seat that is empty now keeps the student who
 * had it before, and one of another student's is theirs from now on. Nothing changes while no round is played.
 * `dealt`: the turns of a round that begins.
 */
export function noteSeats<R extends Seated>(record: R, dealt?: Seating['turns']): R {
  if (record.phase !== 'round') return record
  const { round, clusters, seatings = [] } = record
  const before = seatingOf(record, round)
  const turns = dealt ?? before?.turns
  const noted: Seating = {
    round,
    clusters: clusters.map(({ seats }, cluster) =>
      seats.map((who, seat) => who ?? before?.clusters[cluster]?.[seat] ?? null),
    ),
    ...(turns === undefined ? {} : { turns }),
  }
  const all = [...seatings.filter(one => one.round !== round), noted]
  const leaving = all.slice(0, -SEATINGS_KEPT_MAX)
  return {
    ...record,
    seatings: all.slice(-SEATINGS_KEPT_MAX),
    ...(leaving.length === 0 ? {} : { earlierSeatings: packed(record, leaving) }),
  }
}

/** The earlier seatings with some more. Whoever was taken off the list is forgotten, which bounds `students`. */
function packed({ students: listed, earlierSeatings: earlier }: Seated, more: readonly Seating[]): EarlierSeatings {
  const students = listed.map(({ id }) => id)
  const before = earlier?.rounds.map(one => unpacked(one, earlier)) ?? []
  return {
    students,
    rounds: [...before, ...more].slice(-EARLIER_SEATINGS_MAX).map(({ round, clusters }) => ({
      round,
      clusters: clusters.map(seats => seats.map(who => students.indexOf(who ?? ''))),
    })),
  }
}

const unpacked = ({ round, clusters }: EarlierSeatings['rounds'][number], { students }: EarlierSeatings): Seating => ({
  round,
  clusters: clusters.map(seats => seats.map(place => students[place] ?? null)),
})

/** Who sat where in a round; null for a round that is not remembered, as in a record from before seats were noted. */
export function seatingOf({ seatings, earlierSeatings: earlier }: Seated, round: number): Seating | null {
  const old = earlier?.rounds.find(one => one.round === round)
  if (earlier !== undefined && old !== undefined) return unpacked(old, earlier)
  return seatings?.find(one => one.round === round) ?? null
}

/**
 * The seat of a cluster that gets the rare role in the next round of a mission: that of the student who has not had it
 * for longest. So all have it before anybody has it again, wherever they sat. A student who is alone with bots has it
 * every other round.
 */
export function nextTurn(
  { seatings = [] }: Pick<Seated, 'seatings'>,
  scenario: string,
  seats: readonly (string | null)[],
): number {
  const holders = seatings.flatMap(({ clusters, turns }) =>
    turns?.scenario === scenario ? [turns.seats.map((seat, cluster) => clusters[cluster]?.[seat])] : [],
  )
  const students = seats.filter(who => who !== null)
  const lastHad = (student: string): number => holders.findLastIndex(round => round.includes(student))
  const [next] = students.toSorted((a, b) => lastHad(a) - lastHad(b))
  if (next === undefined) return 0
  return seats.indexOf(students.length === 1 && holders.at(-1)?.includes(next) === true ? null : next)
}
