// The Colyseus state that is synchronised to everyone in the room. Students receive all of it except other clusters'
// names, so it must never contain anything that a node could not know.

import { schema, t } from '@colyseus/schema'
import type { SchemaType } from '@colyseus/schema'

export const LobbySeat = schema(
  {
    node: t.string(),
    /** The student's public id. Empty for a bot's seat. */
    student: t.string(),
    /** Sent only to the pages that may know it. See `server/class/visible-names.ts`. */
    name: t.string().optional().view(),
    /** Whether the student's page is connected. */
    here: t.boolean(),
    /** The current player: `student` or `bot`. */
    playedBy: t.string(),
    /** The seat's role in the next round. Empty outside a briefing, and in missions without roles. */
    role: t.string(),
    /** The student's table number, and how many seated students have entered it. Both are 0 without a number. */
    table: t.uint16(),
    tableSize: t.uint16(),
  },
  'LobbySeat',
)
export type LobbySeat = SchemaType<typeof LobbySeat>

export const LobbyCluster = schema({ name: t.string(), seats: t.array(LobbySeat) }, 'LobbyCluster')
export type LobbyCluster = SchemaType<typeof LobbyCluster>

/** A connected student who has no seat. */
export const LobbyStudent = schema({ student: t.string(), name: t.string().optional().view() }, 'LobbyStudent')
export type LobbyStudent = SchemaType<typeof LobbyStudent>

/** A cluster-wide parameter of a mission. */
export const LobbyParameter = schema({ name: t.string(), value: t.number() }, 'LobbyParameter')

export const LobbyTrendRound = schema(
  {
    round: t.number(),
    stage: t.string().optional(),
    met: t.number(),
    made: t.number(),
    isPerDecision: t.boolean().optional(),
  },
  'LobbyTrendRound',
)

/** A `MistakeTrend`. */
export const LobbyTrend = schema(
  { code: t.string(), missionId: t.string(), rounds: t.array(LobbyTrendRound) },
  'LobbyTrend',
)

/** An `ActiveSlide`. Of the fields after `kind`, only those that a `Slide` of that kind has are set. */
export const LobbySlide = schema(
  {
    sinceMs: t.float64(),
    kind: t.string(),
    card: t.string().optional(),
    sheet: t.string().optional(),
    minutes: t.number().optional(),
    question: t.number().optional(),
    count: t.number().optional(),
    trends: t.array(LobbyTrend),
    missionId: t.string().optional(),
    puzzle: t.string().optional(),
    attack: t.array('string'),
    part: t.string().optional(),
    story: t.number().optional(),
    frame: t.number().optional(),
    title: t.string().optional(),
    markdown: t.string().optional(),
  },
  'LobbySlide',
)
export type LobbySlide = SchemaType<typeof LobbySlide>

/** A `PauseReason`. */
export const LobbyPauseReason = schema({ code: t.string(), cluster: t.string().optional() }, 'LobbyPauseReason')

export const Lobby = schema(
  {
    title: t.string(),
    code: t.string(),
    /** A `Phase`. */
    phase: t.string(),
    /** The number of rounds started so far, which identifies the latest one. */
    round: t.number(),
    /** The same without practice rounds. This is the number to display. */
    roundNumber: t.number(),
    /** Whether the running round is practice, or between rounds, whether the next one is. */
    isPractice: t.boolean(),
    /** Whether an instructor has left the latest round out of the results. */
    isUncounted: t.boolean(),
    /** Whether the one student who is connected is the trial student. */
    isInTrial: t.boolean(),
    /** Whether only the trial student plays, or has played, in the round `roundNumber`. */
    isTrialRound: t.boolean(),
    isBetweenLessons: t.boolean(),
    isProjectorBlank: t.boolean(),
    missionId: t.string(),
    /** The topic of the running lesson if it has no mission, or else ''. `missionId` is then left from earlier. */
    shortLessonTopic: t.string(),
    /** The mission of the running lesson's next round, or else ''. Only a lesson settles that before the briefing. */
    nextMissionId: t.string(),
    /** Empty if the round has no stage. */
    stage: t.string(),
    level: t.string(),
    clusterSize: t.number(),
    /** Length of the next round, in wall-clock minutes. */
    minutes: t.number(),
    /** Cluster-wide parameters for the next round. */
    chosen: t.array(LobbyParameter),
    /** The start position of the next round, or '' for the mission's initial state. */
    position: t.string(),
    /** Whether the round has other faults than the mission's plan, or none. */
    lacksMissionFaults: t.boolean(),
    paused: t.boolean(),
    /** Why the server paused the round by itself, if it did. */
    pauseReason: t.ref(LobbyPauseReason).optional(),
    /** A `RoundLoadState`. */
    loadState: t.string(),
    /** The `SimVersions` of a round that another simulation version recorded. Both are 0 for any other round. */
    recordedSimVersion: t.uint16(),
    currentSimVersion: t.uint16(),
    speed: t.number(),
    /**
     * The round timer in simulated ms, rounded down to whole seconds. It is updated only occasionally, so pages advance
     * it locally at `speed` unless paused.
     */
    elapsedMs: t.number(),
    durationMs: t.number(),
    /** Whether scores are shown during a round. */
    scoresLive: t.boolean(),
    /** False while an instructor view projects a cluster of the round. */
    projectorHidesFaults: t.boolean(),
    /** Seconds of inactivity after which a bot stands in for a student. 0 means never. */
    standInAfterS: t.number(),
    /** Whether one browser may take several seats. */
    sharedLaptops: t.boolean(),
    /** Whether the join page asks for real names. */
    realNames: t.boolean(),
    /** An `AdmissionPolicy`. */
    admission: t.string(),
    /** The slide shown between rounds, if any. */
    shown: t.ref(LobbySlide).optional(),
    /** Number of connected students. */
    here: t.number(),
    waiting: t.array(LobbyStudent),
    clusters: t.array(LobbyCluster),
  },
  'Lobby',
)
export type Lobby = SchemaType<typeof Lobby>

/** A copy of the state as plain data. It leaves out the optional fields that are not set. */
export type PlainLobby = ReturnType<Lobby['toJSON']>
