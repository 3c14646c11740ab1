// Which missions a test covers in each tier, and the exceptions that single missions need.
import { describe } from 'vitest'
import { findTopic, topics } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { NAMED_MISSIONS } from './named-missions.ts'

/** The mission that the fast tier plays. It has leaders, timers and state on disk, and its rounds cost the least. */
const FAST_TIER_ID = 'election'

for (const id of NAMED_MISSIONS ?? [])
  if (findTopic(id) === undefined)
    throw new Error(`MISSIONS must list some of ${topics.map(topic => topic.id).join()}, not "${id}".`)

/**
 * Returns the options that put a test or a `describe` into the tier that plays a mission. If `MISSIONS` is set, the
 * current run plays those missions and no others, whatever its tier.
 */
export function tierOf(mission: string | Pick<Mission, 'id'>): { tags: string[] } {
  const id = typeof mission === 'string' ? mission : mission.id
  if (NAMED_MISSIONS === null) return { tags: id === FAST_TIER_ID ? [] : ['slow'] }
  if (!NAMED_MISSIONS.includes(id)) return { tags: ['other-mission'] }
  return { tags: import.meta.env.MODE === 'integration' ? ['slow'] : [] }
}

/** Returns the missions for a test of code that ignores missions: the given ones in the gate, and all in the soak. */
export const sampleMissions = (...ids: string[]): Mission[] =>
  Object.values(missions).filter(({ id }) =>
    import.meta.env.MODE === 'soak' ? (NAMED_MISSIONS?.includes(id) ?? true) : ids.includes(id),
  )

/**
 * Returns whether the students of a mission also play at the help levels L0 and L1, which no stage uses. The gate
 * checks those levels in one mission, and the soak in all.
 */
export const playsManualLevels = ({ id }: Mission): boolean => id === FAST_TIER_ID || import.meta.env.MODE === 'soak'

/** Returns the help levels at which the students of a mission play. */
export const levelsOf = (mission: Mission): Level[] => (playsManualLevels(mission) ? ['L2', 'L1', 'L0'] : ['L2'])

/** Declares tests for every mission, each in the tier that plays it. */
export function describeEachMission(declare: (mission: Mission) => void): void {
  for (const mission of Object.values(missions))
    describe(mission.id, tierOf(mission), () => {
      declare(mission)
    })
}

/** A value that a check uses for every mission, and the missions that need another one. */
interface Threshold<T> {
  default: T
  exceptions: { readonly [mission: string]: { value: T; reason: string } }
}

const threshold = <T>(table: Threshold<T>) => {
  return (mission: string): T => (table.exceptions[mission] ?? { value: table.default }).value
}

/** Every threshold that is loosened for a single mission. Tests must not make such exceptions anywhere else. */
export const thresholds = {
  /** Share of messages that keep their identity when one fault is removed from a round. */
  unchangedMessageShareMin: threshold({
    default: 0.4,
    exceptions: {
      lease: { value: 0.35, reason: 'One more grant changes the fencing token in every later message.' },
      'latency-budget': { value: 0.15, reason: 'All requests share queues, so one more message delays many others.' },
      'replicated-log': { value: 0.2, reason: 'One more entry changes the index in every later message.' },
    },
  }),
  /** Percentage of decisions that a simulated student gets wrong, so that the debrief has a mistake to show. */
  mistakePercent: threshold({
    default: 10,
    exceptions: {
      lease: { value: 40, reason: 'A worker can make a wrong move for only a few seconds of each minute.' },
      crdt: { value: 40, reason: 'A replica has only about ten decisions in a round.' },
    },
  }),
  /** Kinds of facts that the rounds of a mission's misconceptions must contain, to check their translation. */
  factKindsMin: threshold({
    default: 21,
    exceptions: {
      byzantine: { value: 13, reason: 'OM(1) assumes timely messages, so its only random fault is duplication.' },
    },
  }),
  /** Kinds of facts that rounds with random faults need not contain. */
  factKindsAbsent: threshold<readonly string[]>({
    default: [],
    exceptions: {
      byzantine: {
        value: ['lost', 'crashed', 'restarted', 'paused', 'resumed'],
        reason: 'OM(1) assumes timely messages, so its only random fault is duplication.',
      },
    },
  }),
  /** Whether rounds with random crashes must contain a request to a node that is down. */
  contactsCrashedNodes: threshold({
    default: true,
    exceptions: { truetime: { value: false, reason: 'Its clients choose among the running nodes.' } },
  }),
  /** Invariants that may be exercised and hold at level L2 although no student acts. */
  invariantsHeldWithoutStudents: threshold<readonly string[]>({
    default: [],
    exceptions: {
      lease: { value: ['one-holder'], reason: 'At L2 a free lock is granted automatically if nobody is queued.' },
      cap: { value: ['chat-open', 'same-lists'], reason: 'At L2 the chat and the merge after a heal are automatic.' },
      'logical-clocks': {
        value: ['clock-condition', 'vector-exactness', 'causal-delivery', 'same-outcome', 'applied-everywhere'],
        reason: 'At L2 timestamps are automatic, and so is the delivery of an operation that is not held back.',
      },
    },
  }),
}
