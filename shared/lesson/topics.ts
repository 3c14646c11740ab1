// The course: its topics, their order, and what belongs to each. Any page may import this table, because it loads no
// mission, puzzle or card. `topic-heading.ts` has the topics' names, and `puzzles/registry.ts` their puzzles.

import type { CardIndexText } from '#text/lesson/card-index'
import type { SheetId } from './sheets/ids.ts'

export interface Topic {
  /** Appears in addresses and stored data, so it stays when the topic is renamed. */
  id: string
  /** A stroked and a filled SVG path, on a 40 by 40 grid centred on the origin. */
  icon: { line?: string; solid: string }
  /** Whether students can play a node. The mission has the topic's id. */
  hasMission: boolean
  /** Set if its mission names two `soloRounds`, one for each role. */
  hasTwoRounds?: true
  /** Set if `shared/challenges` has a challenge for its mission. */
  hasChallenge?: true
  /** The start position of one more unguided round, with which a topic without a challenge may end. */
  finalPosition?: string
  /** The length of that position, for the lesson plans, which load no mission. */
  finalMinutes?: number
  /** The ids of its concept cards. */
  cards: readonly (keyof CardIndexText)[]
  hasLab?: true
  sheet?: SheetId
  /** The id of the puzzle with which its ready lesson begins. */
  lessonPuzzle: string
  /** A puzzle that follows it at once, because the rounds score the rule that it shows. */
  secondLessonPuzzle?: string
  /** The later puzzles of that lesson, if the topic has neither a challenge nor a final position. */
  laterLessonPuzzles?: readonly string[]
}

/** All topics, in teaching order. */
export const topics: readonly Topic[] = [
  {
    id: 'quorum-store',
    icon: { line: 'M8 -10h7v7h-7zM8 4h7v7h-7z', solid: 'M-16 -4h9v9h-9zM-5 -13h9v9h-9zM-5 5h9v9h-9z' },
    hasMission: true,
    hasChallenge: true,
    cards: ['definition', 'illusions', 'silence', 'quorum'],
    sheet: 'partition-table',
    lessonPuzzle: 'stale-read',
    secondLessonPuzzle: 'no-write-back',
  },
  {
    id: 'heartbeat',
    icon: { line: 'M0 -14A14 14 0 1 1 -13.2 4.8', solid: 'M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0' },
    hasMission: true,
    hasChallenge: true,
    cards: ['slow-or-dead', 'failures'],
    hasLab: true,
    sheet: 'detector',
    lessonPuzzle: 'false-suspicion',
  },
  {
    id: 'logical-clocks',
    icon: {
      line: 'M-15 -8H15M-15 8H15M-7 -8L6 7',
      solid: 'M-11 -8a4 4 0 1 0 8 0a4 4 0 1 0 -8 0M3 8a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
    },
    hasMission: true,
    cards: ['clocks', 'lamport', 'vectors'],
    sheet: 'stamps',
    lessonPuzzle: 'causal-order',
    laterLessonPuzzles: ['one-counter'],
  },
  {
    id: 'cap',
    icon: { line: 'M2 -15l-4 10l4 10l-4 10M7 -6h10v12h-10z', solid: 'M-17 -6h10v12h-10z' },
    hasMission: true,
    hasChallenge: true,
    cards: ['cap', 'degrade', 'dynamo'],
    sheet: 'reflection',
    lessonPuzzle: 'overdraft',
  },
  {
    id: 'election',
    icon: { line: 'M0 6V-15', solid: 'M-9 6a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M0 -16l13 4.5l-13 4.5z' },
    hasMission: true,
    hasChallenge: true,
    cards: ['loop'],
    sheet: 'leader-map',
    lessonPuzzle: 'old-leader',
  },
  {
    id: 'lease',
    icon: {
      line: 'M-12 -15h24M-12 15h24M-9 -15v5L0 0l-9 10v5M9 -15v5L0 0l9 10v5',
      solid: 'M-6 -7h12L0 0zM-9 15L0 7l9 8z',
    },
    hasMission: true,
    hasChallenge: true,
    cards: ['lease', 'fencing'],
    lessonPuzzle: 'gc-pause',
  },
  {
    id: 'exactly-once',
    icon: { line: 'M-16 -9H-6L2 -2M-16 9H-6L2 2', solid: 'M3 -7h13v14h-13z' },
    hasMission: true,
    hasTwoRounds: true,
    hasChallenge: true,
    cards: ['idempotency', 'backpressure', 'kafka'],
    lessonPuzzle: 'double-charge',
  },
  {
    id: 'sharding',
    icon: { line: 'M-16 -6h7v12h-7zM9 -6h7v12h-7z', solid: 'M-5 -13h10v15h-10z' },
    hasMission: true,
    cards: ['replication-sharding', 'copy-or-split'],
    sheet: 'explain',
    lessonPuzzle: 'moving-shard',
    laterLessonPuzzles: ['every-copy'],
  },
  {
    id: 'latency-budget',
    icon: { solid: 'M-17 12h6v-10h-6zM-9 12h6v-24h-6zM-1 12h6v-13h-6zM7 12h4v-5h-4zM14 12h3v-3h-3z' },
    hasMission: true,
    hasChallenge: true,
    cards: ['tail', 'measure-first', 'circuit-breaker'],
    sheet: 'time-budget',
    lessonPuzzle: 'fan-out',
  },
  {
    id: 'replicated-log',
    icon: {
      line: 'M5 -3h6v6h-6z',
      solid: 'M-16 -14h8v8h-8zm10 0h8v8h-8zm10 0h8v8h-8zM-16 -4h8v8h-8zm10 0h8v8h-8zM-16 6h8v8h-8zm10 0h8v8h-8z',
    },
    hasMission: true,
    hasTwoRounds: true,
    finalPosition: 'figure-8',
    finalMinutes: 3,
    cards: ['raft', 'ladder'],
    lessonPuzzle: 'early-ack',
  },
  {
    id: 'paxos',
    icon: { line: 'M-16 -14H6V6H-16zM-6 -6H16V14H-6z', solid: 'M-6 -6H6V6H-6z' },
    hasMission: true,
    cards: ['paxos', 'compared'],
    lessonPuzzle: 'broken-promise',
    laterLessonPuzzles: ['same-ballot'],
  },
  {
    id: 'two-phase-commit',
    icon: { line: 'M-11 10L0 -10L11 10', solid: 'M-5 -15h10v10h-10zM-16 6h10v10h-10zM6 6h10v10h-10z' },
    hasMission: false,
    cards: ['two-phase-commit'],
    lessonPuzzle: 'half-transfer',
    laterLessonPuzzles: ['lost-decision', 'in-doubt'],
  },
  {
    id: 'crdt',
    icon: { line: 'M-16 -12h6l9 12l-9 12h-6M-1 0h5', solid: 'M4 10v-14l4 -6h6l4 6v14z' },
    hasMission: true,
    finalPosition: 'five-lists',
    finalMinutes: 3,
    cards: ['crdt', 'or-set'],
    lessonPuzzle: 'lost-add',
  },
  {
    id: 'truetime',
    icon: { line: 'M-8 -11H-14V11H-8M8 -11H14V11H8M-14 0H14', solid: 'M-2 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0' },
    hasMission: true,
    cards: ['truetime', 'snapshots'],
    lessonPuzzle: 'past-read',
    laterLessonPuzzles: ['future-write'],
  },
  {
    id: 'byzantine',
    icon: { line: 'M0 -13A13 13 0 1 1 0 13A13 13 0 1 1 0 -13', solid: 'M0 -13A13 13 0 0 0 0 13z' },
    hasMission: true,
    finalPosition: 'signed',
    finalMinutes: 4,
    cards: ['byzantine'],
    lessonPuzzle: 'two-orders',
  },
]

/** The topics that have a mission, in teaching order. */
export const missionTopics: readonly Topic[] = topics.filter(topic => topic.hasMission)

/** Looks up a topic by its id, which is also its mission's. */
export const findTopic = (id: string): Topic | undefined => topics.find(topic => topic.id === id)

/** Returns whether an id names a topic that has no rounds to play. */
export const lacksMission = (id: string): boolean => findTopic(id)?.hasMission === false
