import type { ChaosPlan } from '../chaos/plan.ts'
import type { Exercise } from './exercises.ts'
import type { EarlierSeatings, Seating } from './seatings.ts'
import { FIRST_MISSION, scenarios } from '../missions/index.ts'
import type { Level, PlayedBy, SimMs, Seed } from '../sim/model/types.ts'
import { CLUSTER_SIZE_MIN } from './limits.ts'
import type { RunningSession } from './session/plan.ts'
import type { Shown } from './session/shown.ts'
import type { Phase } from './phase.ts'
import type { Question } from './asking/question.ts'
import type { Sittings } from './asking/sittings.ts'

/**
 * The record of a class: who is in it, in which phase it is, and which rounds it has played. It holds all that is
 * personal, so that it can be emptied; the rounds' recordings hold none of it. Every change is a pure function from a
 * record to the next one or a sentence that says why not. What happens inside a round is not here: that is the
 * recording's.
 */
export interface ClassRecord {
  version: 1
  title: string
  phase: Phase
  /** Rounds begun so far; 0 before the first. */
  round: number
  students: readonly Student[]
  setUp: SetUp
  /** What the next rounds run instead of the mission's own plan; absent: the mission's own. */
  plan?: ChaosPlan
  /** Formed at `brief`; empty before. */
  clusters: readonly SeatedCluster[]
  /** The round being played, or the last one that was. */
  playing: Playing | null
  /**
   * The instructors' latest commands that changed this record, as `appliedMark` names them: one sent again is not
   * applied again.
   */
  applied: readonly (number | string)[]
  /** Hashes of the keys that the host hands on; absent until the host of an older class comes. */
  keys?: { coHash: string; wallHash: string }
  /** Who sat where in the latest rounds, the oldest first; absent: from before this was noted. */
  seatings?: readonly Seating[]
  /** Who sat where in the rounds before those; absent: there were none. */
  earlierSeatings?: EarlierSeatings
  /** The homework that was set, the oldest first; absent: none. */
  exercises?: readonly Exercise[]
  /** How many votes were called so far; absent: none. */
  questions?: number
  /** What the class is asked; absent: nothing. */
  question?: Question
  /** The questions before and after the course; absent: neither time was begun. */
  survey?: Sittings
  /** Whether students and the wall see scores while they play. */
  scoresLive?: boolean
  /**
   * After so many seconds of letting things wait a student's node plays by its rules; 0: never, absent: the usual time.
   */
  standInAfterS?: number
  /** What the class is shown between rounds; absent: its phase. A briefing and a round take it away. */
  shown?: Shown
  /** The session plan that the class follows; absent: none. */
  session?: RunningSession
  /** Whether one browser may take several seats. */
  sharedLaptops?: boolean
}

/** `id` is public in the class; of the seat's token only a hash is kept. */
export interface Student {
  id: string
  name: string
  tokenHash: string
}

/**
 * `minutes`: the length of a round by the wall's clock, at the speed with which it begins; absent: the usual five.
 * `sameLuck`: all clusters of a round have one seed; absent: each its own. `chosen`: numbers that each whole cluster
 * shares, where they are not as usual. `position`: the start position; absent: the mission's beginning.
 */
export interface SetUp {
  scenario: string
  level: Level
  clusterSize: number
  minutes?: number | undefined
  sameLuck?: boolean | undefined
  chosen?: { readonly [name: string]: number } | undefined
  position?: string | undefined
}

/** `seats`: the student's id, or null for a bot's seat. */
export interface SeatedCluster {
  name: string
  seats: readonly (string | null)[]
}

/**
 * All that the headers of a round's recordings are made from, kept first, so that a kill between the two loses nothing.
 */
export interface Playing {
  round: number
  setUp: SetUp
  durationMs: SimMs
  chaos: boolean
  plan?: ChaosPlan
  clusters: readonly PlayingCluster[]
}

interface PlayingCluster {
  recordingId: string
  seed: Seed
  name: string
  playedBy: readonly PlayedBy[]
  /** The seat that has the rare role; absent where the mission has no roles. */
  turn?: number
}

const APPLIED_KEPT = 64

export type Change = { ok: true; record: ClassRecord } | { ok: false; reason: string }

export const no = (reason: string): Change => ({ ok: false, reason })

export const yes = (record: ClassRecord): Change => ({ ok: true, record })

export function newClass(title: string, keys?: ClassRecord['keys']): ClassRecord {
  const first = scenarios[FIRST_MISSION]
  return {
    version: 1,
    title,
    phase: 'lobby',
    round: 0,
    students: [],
    clusters: [],
    playing: null,
    applied: [],
    ...(keys === undefined ? {} : { keys }),
    setUp: {
      scenario: first?.id ?? '',
      level: first?.usualLevel ?? 'L2',
      clusterSize: first?.nodes.usual ?? CLUSTER_SIZE_MIN,
    },
  }
}

export const hasHomework = (record: ClassRecord | null): boolean => (record?.exercises?.length ?? 0) > 0

/** Who asked for a change, and with which of their numbers. */
export interface Commanded {
  author: string
  seq: number
}

/** The author of commands from a page that has no name of its own. */
export const HOST = 'host'

/** How a command is named among those that are done. */
export const appliedMark = ({ author, seq }: Commanded): number | string => (author === HOST ? seq : `${author} ${seq}`)

/** Notes that an instructor's command is done. */
export function applied(record: ClassRecord, commanded: Commanded): ClassRecord {
  return { ...record, applied: [...record.applied, appliedMark(commanded)].slice(-APPLIED_KEPT) }
}
