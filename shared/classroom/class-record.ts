import type { FaultPlan } from '../chaos/plan.ts'
import type { Exercise, HeadingLanguage, HomeworkSuggestion, TakeHomeSheet } from './exercises.ts'
import type { GradingScale } from './grading-scale.ts'
import type { LessonSummary, RoundSummary } from './history.ts'
import type { ListId } from './list-ids.ts'
import type { PackedSeatings, Seating } from './seatings.ts'
import type { ChallengeAttempt } from '../sim/model/challenge.ts'
import type { Level, PlayedBy, SimMs, Seed, Stage } from '../sim/model/types.ts'
import type { RunningLesson } from './lesson/plan.ts'
import type { ActiveSlide } from './lesson/slides.ts'
import type { StoredResults } from './stored-results.ts'
import type { Phase } from './phase.ts'
import type { PastVote, Question } from './questions/question.ts'
import type { ServerError } from './errors.ts'

/**
 * The persistent state of a class: its roster, phase, settings and past rounds. All personal data is here and none is
 * in the recordings, so that it can be erased separately. Each update is a pure function that returns a `ClassChange`:
 * the next record, or the reason for rejecting it. Events within a round belong to its recordings.
 */
export interface ClassRecord {
  version: 1
  title: string
  phase: Phase
  /** Number of rounds started so far. */
  round: number
  /** The rounds that were practice: see `practice.ts`. */
  practiceRounds?: readonly number[]
  /** The rounds that are left out of the results: see `counted-rounds.ts`. */
  uncountedRounds?: readonly number[]
  /** The uncounted rounds in which only the trial student played. They can never count. */
  trialRounds?: readonly number[]
  students: readonly Student[]
  setup: RoundSetup
  /** The fault plan for the next rounds. Defaults to the mission's own. */
  plan?: FaultPlan
  /** The id of the outage whose plan that is. Set both with `chooseFaults`. */
  outage?: string
  /** Empty until the first briefing forms the clusters. */
  clusters: readonly SeatedCluster[]
  /** The current or most recent round. */
  playing: RoundRecord | null
  /** The results of the latest finished rounds, oldest first. */
  results?: readonly StoredResults[]
  /** Oldest first. Read them with `summariesOf`, because older records have only `results`. */
  summaries?: readonly RoundSummary[]
  /** The longest streak of each round since the last lesson ended. Read them with `streakRecordOf`. */
  streaks?: readonly { round: number; missionId: string; length: number }[]
  /** The lessons that have ended, oldest first. */
  lessons?: readonly LessonSummary[]
  /** Ids (from `commandId`) of the latest instructor commands that changed this record, used to discard duplicates. */
  applied: readonly (number | string)[]
  /** When the latest of those commands was applied, in Unix ms. */
  commandedAtMs?: number
  /** Hashes of the co-instructor and projector keys. Absent in an older class until its instructor next joins. */
  keys?: { coInstructorHash: string; projectorHash: string }
  /** How often all personal links were renewed. Homework passes depend on it. Absent means 0. */
  renewals?: number
  /** Seatings of the latest rounds, oldest first. Absent in records that predate this field. */
  seatings?: readonly Seating[]
  /** Seatings of the rounds before those, in compact form. */
  earlierSeatings?: PackedSeatings
  /** The assigned homework, oldest first. */
  exercises?: readonly Exercise[]
  /** How much homework was ever set, so that no number is given twice. Absent means the length of `exercises`. */
  homeworkCount?: number
  /** The language of the class's columns in a gradebook. Its first homework or export sets it, for good. */
  headingLanguage?: HeadingLanguage
  /** The `itemKey` of each worksheet that was put on all screens. Absent in a class from before version 3.0. */
  assignedSheets?: readonly string[]
  /** That of the latest lesson that has ended. Read it with `suggestedHomeworkOf`. */
  suggestedHomework?: HomeworkSuggestion
  /** The homework that lessons of version 1.1 assigned, oldest first. Absent if there are none. */
  takeHome?: readonly TakeHomeSheet[]
  /** Absent until an instructor changes the default. */
  scale?: GradingScale
  /** Number of votes opened so far. Absent means 0. */
  questions?: number
  /** The current question to the class. */
  question?: Question
  /** The results of the class's votes, oldest first. */
  pastVotes?: readonly PastVote[]
  /** Who has broken the latest puzzle of the running lesson. It is no part of any grade. */
  puzzleWins?: PuzzleWins
  /** The latest challenge, until the lesson ends. It names no student, and is no part of any grade. */
  challenge?: ChallengeRecord
  /** The anonymous survey totals of versions up to 1.1. Nothing reads them, but every write must preserve them. */
  survey?: unknown
  /** Whether students and the projector view see scores during a round. They reveal what no node could know. */
  scoresLive?: boolean
  /** False while an instructor view projects a cluster of the round. Each round starts with the default, true. */
  projectorHidesFaults?: boolean
  /**
   * Seconds of inactivity after which a bot stands in for a student. 0 means never. Defaults to `STAND_IN_S_DEFAULT`.
   */
  standInAfterS?: number
  /**
   * The slide shown between rounds. If absent, pages show the usual screen for the class's phase. Starting a briefing
   * or a round clears it.
   */
  shown?: ActiveSlide
  /** Set while the projector view is blank. The students' pages and all timers go on. */
  isProjectorBlank?: true
  /** The lesson plan that the class follows. */
  session?: RunningLesson
  /** Present from when the class is given the public link with this origin until its lesson ends. Time in Unix ms. */
  publicLink?: { url: string; closesAtMs: number }
  /** Present if the class's latest public link had a hostname that was not permanent. It outlasts the lesson. */
  hadTemporaryHostname?: true
  /** Whether one browser may take several seats. Seats that are already taken are unaffected. */
  sharedLaptops?: boolean
  /** Whether the join page asks for a real name instead of proposing a nickname. */
  realNames?: boolean
  /** Who may enter the class. Read it with `admissionOf`. */
  admission?: AdmissionPolicy
  /** What version 1.1 stored instead of `admission`: whether work under new typed names was refused. */
  isListClosed?: boolean
}

/**
 * `open`: anybody with the class code can add a name. `locked`: no name is added, and those on the roster can return.
 * `links`: only a personal link signs in. An instructor can add to the class list under each policy.
 */
export const ADMISSION_POLICIES = ['open', 'locked', 'links'] as const
export type AdmissionPolicy = (typeof ADMISSION_POLICIES)[number]

/** `students` holds ids. `attack` is the first that won, as the codes of its moves. */
export interface PuzzleWins {
  puzzle: string
  students: readonly string[]
  attack: readonly string[]
}

/** The runs that the clusters have made in a challenge. See `challenge-step.ts`. */
export interface ChallengeRecord {
  missionId: string
  /** Unix ms. It tells this challenge from an earlier one of the same mission. */
  openedAtMs: number
  isClosed: boolean
  /** `version` is the challenge's when they were computed. Each cluster's attempts are under its name, in order. */
  runs?: { version: string; attempts: { readonly [cluster: string]: readonly ChallengeAttempt[] } }
}

/** How a student came onto the roster: from the class list, by joining a game, by enrolling for work, or by import. */
export type JoinedBy = 'list' | 'game' | 'work' | 'import'

/** A student as instructors see them. `id` is public within the class. Older records have only `id` and `name`. */
export interface RosterEntry {
  id: string
  name: string
  /**
   * The key of the student's row in the class list: their id, user name or e-mail address, or else their name. A
   * student with a key is verified, and any other name is unverified. Only instructors may see it.
   */
  listKey?: string
  /** The ids that lists have given for the student. Read them with `listIdsOf`. Only instructors may see them. */
  listIds?: readonly ListId[]
  /** The id of the student on the class list for whom this typed name counts. See `confirmed-names.ts`. */
  confirmedAs?: string
  joinedBy?: JoinedBy
  /** Unix ms. */
  joinedAtMs?: number
  /** The id of the student who this one says they are. It grants nothing until an instructor merges the two. */
  claims?: string
  /**
   * Whether a browser has signed in with the student's personal link. Absent if they have no link, and in records that
   * predate this field.
   */
  isLinkUsed?: boolean
  /** Present until a typed name has played or saved work. See `typed-names.ts`. */
  isProvisional?: true
  /** How many browsers merges have signed in as this typed name, its own included. Absent if there is only that one. */
  browserCount?: number
  /** The `excuseKey` of all work and rounds from which the student is excused. Absent if there is none. */
  excused?: readonly string[]
}

/** The hash of a token, and the student id with which the token begins. Tokens themselves are never stored. */
export interface StoredToken {
  id: string
  tokenHash: string
}

export interface Student extends Omit<RosterEntry, 'browserCount'>, StoredToken {
  /** Present if the student joined a game while version 1.1 had closed the list, until the class is opened. */
  isGuest?: true
  /** Present if an instructor plays this student. See `trial-student.ts`. */
  isTrial?: true
  /** Derived from `name` by `nameFields`, so that a join need not normalise the roster. Absent in older records. */
  skeletonHashes?: readonly number[]
  /** Earlier tokens, oldest first, and those of merged records. `validTokensOf` says which of them are valid. */
  otherTokens?: readonly StoredToken[]
  /** How often the student's personal link was renewed. Absent means 0. */
  renewals?: number
  /** The table number that the student entered, and when, in Unix ms. See `tables.ts`. */
  table?: { number: number; enteredAtMs: number }
}

/**
 * The settings for the next round. `minutes` is its wall-clock length at the initial speed: read it with
 * `roundMinutesOf`. `chosen` holds the cluster-wide parameters that differ from their defaults. `position` is the start
 * position and defaults to the mission's initial state.
 */
export interface RoundSetup {
  missionId: string
  /** Without a stage, as in a class of version 1.0, a round has the screens and fault plans of a guided one. */
  stage?: Stage | undefined
  level: Level
  /** The number of seats for students. The mission's bot-only nodes are not counted. */
  clusterSize: number
  minutes?: number | undefined
  chosen?: { readonly [name: string]: number } | undefined
  position?: string | undefined
  /** The misconception that the bots hold. Only a cluster of bots has one: no command to a server can set it. */
  rules?: string | undefined
  /** Who holds `rules`, as in `BotSetup`. No command can set it either. */
  believer?: string | undefined
}

/** `seats` has a student id for each seat, or null for a bot. */
export interface SeatedCluster {
  name: string
  seats: readonly (string | null)[]
  /** The students whom an instructor has moved here. They cannot leave by entering a table number. */
  placedIds?: readonly string[]
}

/**
 * Everything needed to build the headers of a round's recordings. It is persisted before the recordings are created, so
 * that a crash between the two writes loses nothing.
 */
export interface RoundRecord {
  round: number
  /** The number without earlier practice rounds, if there were any. */
  roundNumber?: number
  setup: RoundSetup
  durationMs: SimMs
  /** The index of the story that the instructor has chosen to project, if any. */
  chosenStory?: number
  chaos: boolean
  plan?: FaultPlan
  outage?: string
  clusters: readonly RoundCluster[]
}

interface RoundCluster {
  recordingId: string
  seed: Seed
  name: string
  playedBy: readonly PlayedBy[]
  /** The seat with the role that only one node has, or with the head start. Absent in missions with neither. */
  turn?: number
}

const APPLIED_COMMANDS_MAX = 64

export type ClassChange = { ok: true; record: ClassRecord } | { ok: false; reason: ServerError }

export type RecordUpdate = (record: ClassRecord) => ClassChange

export const rejectChange = (reason: ServerError): ClassChange => ({ ok: false, reason })

export const acceptChange = (record: ClassRecord): ClassChange => ({ ok: true, record })

export const hasHomework = (record: ClassRecord | null): boolean => (record?.exercises?.length ?? 0) > 0

/** The author and sequence number of a command. */
export interface CommandOrigin {
  author: string
  seq: number
}

/** The author of commands from an instructor page that has no device id. */
export const DEFAULT_AUTHOR = 'host'

/** Returns the id under which a command is listed in `ClassRecord.applied`. */
export const commandId = ({ author, seq }: CommandOrigin): number | string =>
  author === DEFAULT_AUTHOR ? seq : `${author} ${seq}`

/** Records that an instructor's command has been applied. */
export function recordAppliedCommand(record: ClassRecord, origin: CommandOrigin): ClassRecord {
  return { ...record, applied: [...record.applied, commandId(origin)].slice(-APPLIED_COMMANDS_MAX) }
}
