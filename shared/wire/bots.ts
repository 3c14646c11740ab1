// The messages between a page and the Web Worker that runs its cluster of bots.

import type { BotSetup } from '../classroom/bot-setup.ts'
import type { NodeId } from '../sim/model/types.ts'
import type { JoinOptions } from './messages.ts'

/** The class exists only in the page's own worker, so its code and its key protect nothing. */
export const BOTS_CODE = 'BOTS'
export const BOTS_KEY = 'bots'

/** How many seeds are tried for a run in which a misconception violates an invariant. */
export const SEEDS_TRIED = 10

/** What the instructor view's own messages do not say about the current run. */
export interface BotRunStatus {
  setup: BotSetup
  /** The node that holds the misconception, if it is the only one. */
  soleBeliever: NodeId | null
  /** The number of faults that this run repeats from the runs before it. */
  repeatedCount: number
  /** Whether the misconception violated none of its invariants with any of the seeds. */
  isViolationMissing: boolean
}

export type MessageToBots =
  /** Replaces the run. `clusterName` is what the page's sentences call the cluster. */
  | { kind: 'start'; setup: BotSetup; clusterName: string }
  /** Comes with a port as in `demo.ts`, which stays connected from one run to the next. */
  | { kind: 'join'; options: JoinOptions }
  /** Ends the run. Comes with a port, on which the reply is the text of its recording. */
  | { kind: 'end' }
