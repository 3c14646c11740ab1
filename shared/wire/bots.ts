// The messages between a page and the Web Worker that runs its cluster of bots.

import type { BotSetup } from '../classroom/bot-setup.ts'
import type { OutageVersion } from '../outages/index.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { JoinOptions } from './messages.ts'

/** The class exists only in the page's own worker, so its code and its key protect nothing. */
export const BOTS_CODE = 'BOTS'
export const BOTS_KEY = 'bots'

/** How many seeds are tried for a run in which a misconception violates an invariant. */
export const SEEDS_TRIED = 10

/** Compares the current run with an earlier one that violated an invariant, and whose faults it took over. */
export interface RunComparison {
  invariant: string
  earlierAtMs: SimMs
  /** Whether the bots of the earlier run held a misconception. */
  hadMisconception: boolean
  /** Its parameters that differed from their defaults. */
  earlierChosen: NonNullable<BotSetup['chosen']>
  /** How the faults of the two runs compare so far, and at most up to `earlierAtMs`. `none`: neither run has any. */
  faults: 'same' | 'different' | 'none'
  /** Whether the current run has passed `earlierAtMs`. */
  hasPassed: boolean
  /** When the current run first violated the invariant, if it has. */
  violatedAtMs: SimMs | null
}

/** What an outage's point measured in an earlier run, which was replaced at `untilMs`. */
export interface EarlierFinding {
  version: OutageVersion
  value: number
  untilMs: SimMs
}

/** What an outage's point measures in the current run so far, and measured in its other versions. */
interface OutageFindings {
  value: number
  earlier: readonly EarlierFinding[]
}

/** What the instructor view's own messages do not say about the current run. */
export interface BotRunStatus {
  setup: BotSetup
  /** The node that holds the misconception, if it is the only one. */
  soleBeliever: NodeId | null
  /** The number of faults that this run repeats from the runs before it. */
  repeatedCount: number
  /** Whether the misconception violated none of its invariants with any of the seeds. */
  isViolationMissing: boolean
  /** Null under an outage, which has `findings` instead. */
  comparison: RunComparison | null
  findings: OutageFindings | null
}

export type MessageToBots =
  /** Replaces the run. `clusterName` is what the page's sentences call the cluster. */
  | { kind: 'start'; setup: BotSetup; clusterName: string }
  /** Comes with a port as in `demo.ts`, which stays connected from one run to the next. */
  | { kind: 'join'; options: JoinOptions }
  /** Ends the run. Comes with a port, on which the reply is the text of its recording. */
  | { kind: 'end' }
