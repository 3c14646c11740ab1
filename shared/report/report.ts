import type { Earned } from '../analysis/earned.ts'
import type { ErrorCause, PERCENTILES } from '../analysis/load.ts'
import type { Versions } from '../recording/replay.ts'
import type { Score } from '../analysis/score.ts'
import type { Standing } from '../analysis/trials.ts'
import type { Severity } from '../sim/model/facts.ts'
import type { Figure } from '../sim/model/figure.ts'
import type { FactNo, Level, NodeId, PlayedBy, SimMs } from '../sim/model/types.ts'
import type { QualityTold } from '../analysis/public-figures.ts'

/**
 * The report of a round: plain JSON, exact over the whole of it. Durations are in simulated ms, shares go from 0 to 1,
 * and null means that there is nothing to say. It holds no student's name.
 */
export const REPORT_FORMAT = 'netsplit-report/1'

export interface Report {
  format: typeof REPORT_FORMAT
  /** The mission, by id. */
  scenario: string
  cluster: string
  round: number
  seed: number
  nodes: readonly NodeId[]
  level: Level
  endMs: SimMs
  /** The round was brought to its end. */
  closed: boolean
  /** The facts are those that the recording vouches for. */
  trusted: boolean
  /** By which versions of the simulation and of the mission it was recorded, and which reckoned this. */
  versions: Versions
  /** Only the facts of the round were kept: decisions cannot be judged. */
  factsOnly: boolean
  /** What is wrong with the recording, in words. */
  damage: string | null
  figures: ClusterFigures
  /** The mission's own figures. */
  mission: readonly MissionFigure[]
  /** What became of each claim of the mission. */
  promises: readonly ({ claim: string } & Standing)[]
  /** The worst first. */
  breaches: readonly BreachTold[]
  seats: readonly SeatReport[]
}

/** A percentile by its name, e.g. `99.9`. */
export type Latencies = { readonly [P in `${(typeof PERCENTILES)[number]}`]: number | null }

/** The most that was, and the mean over time. */
export interface Spread {
  most: number
  mean: number
}

export interface ClusterFigures {
  customers: RequestFigures | null
  /** What playing well was paid with, and how much of it. */
  earned: Earned
  errors: { readonly [C in ErrorCause]: number }
  score: Score
  /**
   * Share of the time of all nodes in which they were not crashed, and in which they ran: neither crashed nor paused.
   */
  upShare: number
  runningShare: number
  /** Time without a leader, by the mission's own figure where it has one; null where the mission has no leaders. */
  leaderless: { ms: number; share: number } | null
  /** How far replicas were behind the one that was furthest, over all nodes; null where nothing is replicated. */
  behind: (Spread & { unit: string }) | null
  /** Letters and requests that waited at a node, over all nodes. */
  queue: Spread
  /** The longest run of heartbeats to a node that were lost, none between them arrived; null where nobody beats. */
  missedBeats: number | null
  /** The largest difference between two clocks at any time. */
  skewMs: number
}

/** What customers asked for; null where the mission has none. */
export interface RequestFigures {
  asked: number
  /** Served, which is in time: who answers after the deadline reaches nobody. */
  answered: number
  /** Told that it failed. */
  refused: number
  /** Not served, though the node asked could reach a majority for long enough. */
  missed: number
  /** Not served, and nobody could have: the node asked was cut off, crashed or paused. */
  excused: number
  /** Neither answered nor given up when the round ended. */
  open: number
  /** As the score has it: of those answered or missed, the share that was answered; null before the first. */
  inTimeShare: number | null
  /** By nearest rank, exact. */
  latencyMs: Latencies
  /** How long each answer took, ascending. */
  tookMs: readonly number[]
}

export interface MissionFigure {
  id: string
  title: string
  unit: Figure['unit']
  value: number | null
  objective: Figure['objective']
  /** Null where nothing is asked of it, or there is nothing to say. */
  met: boolean | null
}

export interface BreachTold {
  fact: FactNo
  atMs: SimMs
  claim: string
  severity: Severity
  sentence: string
  prevention: string
  witness: readonly FactNo[]
}

export interface SeatReport {
  node: NodeId
  seat: number
  /** Who played it, one after the other; times without a gap. */
  spans: readonly { playedBy: PlayedBy; fromMs: SimMs; toMs: SimMs }[]
  /** `both`: a bot stood in for the student for a while. */
  playedBy: PlayedBy | 'both'
  /** The help level at the end. */
  level: Level
  /** The misconception that its rules hold at the end; null for none. */
  belief: string | null
  /** Actions that nobody's rule took: a student's own. */
  decided: number
  /** Actions that rules took: all of a bot's, and what a level does by itself. */
  byRule: number
  /** Actions that physics refused. */
  refused: number
  /** Null where no student sat, and where only facts were kept. */
  quality: QualityTold | null
  letters: { received: number; handled: number }
  /**
   * Requests that came to this node, and what became of them there. `unreachable`: customers who found it crashed or
   * full.
   */
  requests: {
    received: number
    answered: number
    refused: number
    sentOn: number
    expired: number
    unreachable: number
  }
  /**
   * How long the customers waited whom this node answered, from when they first asked anywhere; null for each when it
   * answered nobody.
   */
  latencyMs: Latencies
  upShare: number
  runningShare: number
  queue: Spread
  behind: Spread | null
  missedBeats: number | null
  /** The largest offset of its clock from true time, with its sign. */
  offsetMs: number
  /** Breaches in whose witness something stands that this node did, and the facts of it. */
  breaches: readonly { fact: FactNo; did: readonly FactNo[] }[]
}
