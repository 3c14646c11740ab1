import { factsIn } from '../tell-facts.ts'
import { usualLimits } from '../usual/limits.ts'
import { usualPace } from '../usual/pace.ts'
import { wordedIn } from '../worded.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { allows } from './allows.ts'
import { chaos } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { locking } from './locking.ts'
import { misconceptions } from './misconceptions.ts'
import { actionsIn, levels, rules } from './rules.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { fileDrawing } from './shown/file-drawing.ts'
import { debriefIn } from './shown/hindsight.ts'
import { lockDrawing } from './shown/lock-drawing.ts'
import { tellingIn } from './shown/view.ts'
import { workerDrawing } from './shown/worker-drawing.ts'
import { aboutOf as subject, timers, arrive, cast, roleOf, state, timings } from './state.ts'
import type { Lease } from './types.ts'
import { english } from './words/en.ts'
import type { LeaseWords } from './words/en.ts'
import { workload } from './workload.ts'

/**
 * Is the lock still mine? A lease frees a lock whose holder has gone (Gray and Cheriton, “Leases”, 1989). A holder that
 * was only asleep writes all the same, so each grant has a number that the file checks (the sequencers of Burrows, “The
 * Chubby lock service”, 2006; Kleppmann, “How to do distributed locking”, 2016).
 */
const base: Omit<
  Mission<Lease>,
  | 'title'
  | 'lesson'
  | 'actions'
  | 'refusals'
  | 'view'
  | 'describeMessage'
  | 'describeRequest'
  | 'describeReply'
  | 'badge'
> = {
  id: 'lease',
  version: 1,
  nodes: { min: 4, defaultCount: 5, max: 7 },
  timings,
  assignRoles: cast,
  lockTracker: locking,
  speed: usualPace.speed,
  // One turn with the lock is six ways through the network, and all others wait for it.
  latency: { shape: 'log-normal', medianMs: 1_000, leastMs: 700, mostMs: 2_000 },
  initialState: state,
  messages: {
    ask: { glyph: 'R', family: 'ask', name: 'ACQUIRE', subject },
    wait: { glyph: 'W', family: 'answer', name: 'WAIT', subject, isHollow: () => true },
    granted: { glyph: 'Y', family: 'answer', name: 'GRANTED', subject },
    free: { glyph: 'U', family: 'beat', name: 'RELEASE', subject },
    read: { glyph: 'Q', family: 'ask', name: 'READ', subject },
    copy: { glyph: 'V', family: 'answer', name: 'COPY', subject },
    write: { glyph: 'S', family: 'order', name: 'WRITE', subject },
    stored: { glyph: 'K', family: 'answer', name: 'STORED', subject },
    'too-old': { glyph: 'N', family: 'answer', name: 'TOO_OLD', subject, isHollow: () => true },
  },
  onDelivery: arrive,
  timers,
  rules,
  levels,
  misconceptions,
  workload,
  dependencies: ({ needs }) => ({ nodes: needs }),
  // To grant early or to write late serves a few more customers, and must not pay.
  pay: {
    wrongCosts: 6,
    payer: ({ values }) => String(values['store'] ?? values['lock'] ?? values['node']),
    partners: ['lock', 'file'],
  },
  invariants,
  metrics,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: usualLimits,
  allows,
}

const DRAWINGS = { worker: workerDrawing, lock: lockDrawing, file: fileDrawing }

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function leaseIn(words: LeaseWords): Mission<Lease> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: words.refusals,
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    drawing: (self, canvas) => DRAWINGS[roleOf(self)](self, canvas, words.drawn),
    ...tellingIn(words.screen),
  }
}

export const lease = leaseIn(english)
export { lease as mission, leaseIn as createMission }
