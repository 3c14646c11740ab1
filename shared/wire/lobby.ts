import { schema, t } from '@colyseus/schema'
import type { SchemaType } from '@colyseus/schema'

/** What everyone in the room may know. Nothing that a node could not know may ever be put here. */
export const LobbySeat = schema(
  {
    node: t.string(),
    /** Public id of the student, empty for a bot's seat. */
    student: t.string(),
    name: t.string(),
    /** The student's page is connected. */
    here: t.boolean(),
    /** Who plays it now: `student` or `bot`. */
    playedBy: t.string(),
    /** In a briefing: its role in the round to come. Empty at other times, and where all nodes are alike. */
    role: t.string(),
  },
  'LobbySeat',
)
export type LobbySeat = SchemaType<typeof LobbySeat>

export const LobbyCluster = schema({ name: t.string(), seats: t.array(LobbySeat) }, 'LobbyCluster')
export type LobbyCluster = SchemaType<typeof LobbyCluster>

export const Lobby = schema(
  {
    title: t.string(),
    code: t.string(),
    /** A `Phase`. */
    phase: t.string(),
    /** 0 before the first. */
    round: t.number(),
    scenario: t.string(),
    level: t.string(),
    clusterSize: t.number(),
    /** Length of the next round in minutes by the wall's clock. */
    minutes: t.number(),
    /** What is chosen for each whole cluster of the next round, as JSON. */
    chosen: t.string(),
    /** The start position of the next round; '' for the mission's beginning. */
    position: t.string(),
    /** Whether all clusters of the next round draw the same. */
    sameLuck: t.boolean(),
    paused: t.boolean(),
    /** Why, in words for people, when nobody paused it; otherwise ''. */
    whyPaused: t.string(),
    /** A `Readback`. */
    readback: t.string(),
    speed: t.number(),
    /**
     * Round timer in simulated ms: at `elapsedAtMs` of the server's clock it showed `elapsedMs`, and runs at `speed`
     * unless paused.
     */
    elapsedMs: t.number(),
    durationMs: t.number(),
    /** Whether scores are shown while a round is played. */
    scoresLive: t.boolean(),
    /** After so many seconds of letting things wait a student's node plays by its rules; 0: never. */
    standInAfterS: t.number(),
    /** Whether one browser may take several seats. */
    sharedLaptops: t.boolean(),
    /** What the class is shown between rounds: a `Shown` as JSON, or '' for nothing. */
    shown: t.string(),
    /** Students with a page here now. */
    here: t.number(),
    clusters: t.array(LobbyCluster),
  },
  'Lobby',
)
export type Lobby = SchemaType<typeof Lobby>
