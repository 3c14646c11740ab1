// Which missions a test covers in each tier, and the exceptions that single missions need.
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

type Missions = { readonly [id: string]: Mission }

const only = (ids: readonly string[]): Missions =>
  Object.fromEntries(Object.entries(missions).filter(([id]) => ids.includes(id)))

/** Between them, these have leaders, roles and start positions. */
const FAST_TIER_IDS = ['election', 'lease', 'replicated-log']

/** Reads `MISSIONS`, or returns the missions of the tier if it is not set. */
function sampledIds(): string[] {
  if (!process.env['MISSIONS']) return import.meta.env.MODE === 'test' ? FAST_TIER_IDS : Object.keys(missions)
  const ids = process.env['MISSIONS'].split(',')
  const unknown = ids.find(id => !Object.hasOwn(missions, id))
  if (unknown === undefined) return ids
  throw new Error(`MISSIONS must list some of ${Object.keys(missions).join()}, not "${unknown}".`)
}

/**
 * The missions for tests that play rounds of each: a sample in the fast tier. vitest.config.ts finds the files that use
 * this name, and runs them again in the integration tier with every mission.
 */
export const sampledMissions: Missions = only(sampledIds())

export const searchedMissions: Missions = sampledMissions

/** The missions that the fast tier plays: those in `MISSIONS`, or else one. */
const fastIds = process.env['MISSIONS'] ? sampledIds() : ['election']

/** Returns the options that put a test or a `describe` into the tier that plays `mission`. */
export const tierOf = ({ id }: Pick<Mission, 'id'>): { tags: string[] } => ({
  tags: fastIds.includes(id) ? [] : ['slow'],
})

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
      'latency-budget': { value: 0.25, reason: 'All requests share queues, so one more message delays many others.' },
      'replicated-log': { value: 0.2, reason: 'One more entry changes the index in every later message.' },
    },
  }),
  /** Percentage of decisions that a simulated student gets wrong, so that the debrief has a mistake to show. */
  mistakePercent: threshold({
    default: 10,
    exceptions: {
      lease: { value: 40, reason: 'A worker can make a wrong move for only a few seconds of each minute.' },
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
  /** Clues that a hidden misconception leaves while a student plays at a human pace. */
  cluesMin: threshold({
    default: 2,
    exceptions: {
      sharding: { value: 1, reason: 'A bot moves only two or three shards in a round, and the student affects which.' },
    },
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
