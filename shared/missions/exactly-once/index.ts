import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { usualPace } from '../usual/pace.ts'
import { allows } from './allows.ts'
import { bankActionsIn } from './bank-actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { levels, rules } from './rules.ts'
import { bankDrawing } from './shown/bank-drawing.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { debriefIn } from './shown/hindsight.ts'
import { tillDrawing } from './shown/till-drawing.ts'
import { tellingIn } from './shown/view.ts'
import { dueMs, hear, isBank, state, timings, unanswered } from './state.ts'
import { tillActionsIn } from './till-actions.ts'
import type { ExactlyOnce } from './types.ts'
import { english } from './words/en.ts'
import type { OnceWords } from './words/en.ts'
import { workload } from './workload.ts'

/**
 * Did my payment go through? Tills deliver at least once, the bank books each key at most once, and together that is
 * exactly once (Helland, “Idempotence is not a medical condition”, 2012).
 */
const base: Omit<
  Mission<ExactlyOnce>,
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
  id: 'exactly-once',
  version: 1,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  assignRoles: (nodes, turn) => Object.fromEntries(nodes.map((id, seat) => [id, seat === turn ? 'bank' : 'till'])),
  ...usualPace,
  initialState: state,
  immutableLists: ['book'],
  messages: {
    charge: { glyph: 'S', family: 'order', name: 'CHARGE', subject: ({ key }) => key },
    booked: { glyph: 'K', family: 'answer', name: 'BOOKED', subject: ({ key }) => key },
    busy: { glyph: 'N', family: 'answer', name: 'BUSY', subject: ({ key }) => key, isHollow: () => true },
  },
  onDelivery(self, from, message) {
    self.memory.heardAtMs[from] = self.clockMs
    hear(self, message)
  },
  timers(self) {
    const due = unanswered(self).map(({ tries }) => dueMs(self, tries))
    return {
      again: due.length === 0 ? null : Math.min(...due),
      desk: self.memory.line.length === 0 ? null : self.memory.readAtMs,
    }
  },
  rules,
  levels,
  misconceptions,
  workload,
  dependencies: ({ bank }) => ({ nodes: [bank] }),
  outcome: ({ kind }) => (kind === 'paid' ? 'served' : 'refused'),
  // No wrong idea serves more customers than good play, so any price will do. At 3 a guess must be right 3 times in 4.
  pay: { wrongCosts: 3, payer: ({ values }) => String(values['payer']), partners: ['bank'] },
  invariants,
  metrics,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function exactlyOnceIn(words: OnceWords): Mission<ExactlyOnce> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: { ...tillActionsIn(words.keys), ...bankActionsIn(words.keys) },
    refusals: words.refusals,
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    drawing: (self, canvas, request) =>
      isBank(self) ? bankDrawing(self, canvas, words.bank) : tillDrawing(self, canvas, request, words.till),
    ...tellingIn(words.screen),
  }
}

export const exactlyOnce = exactlyOnceIn(english)
export { exactlyOnce as mission, exactlyOnceIn as createMission }
