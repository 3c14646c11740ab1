import { WRONG_COSTS, WRONG_COSTS_MAX } from '../../sim/model/limits.ts'
import type { ClusterParameter, Mission } from '../../sim/model/mission.ts'
import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import { usualPace } from '../usual/pace.ts'
import { countsOf } from './account.ts'
import { actionsIn } from './actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { PRICE_MAX, USUAL_PRICES, priceOf } from './prices.ts'
import type { Prices } from './prices.ts'
import { levels, rules } from './rules.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { drawingIn } from './shown/drawing.ts'
import { debriefIn } from './shown/hindsight.ts'
import { tellingIn } from './shown/view.ts'
import { arrive, state, timeOf, timings } from './state.ts'
import { allows, waitsUntilMs } from './steps.ts'
import type { Cap } from './types.ts'
import { english } from './words/en.ts'
import type { CapWords } from './words/en.ts'
import { workload } from './workload.ts'

const aboutRequest = ({ request }: { request: number }): string => String(request)

/**
 * The bank or the chat? In a partition a node can answer now or be sure (Gilbert and Lynch, 2002). It chooses for each
 * sort of request, marks what may be old, and reconciles afterwards (Brewer, 2012).
 */
const base: Omit<
  Mission<Cap>,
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
  id: 'cap',
  version: 1,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  immutableLists: ['posts'],
  messages: {
    news: { glyph: 'L', family: 'beat', name: 'NEWS', subject: () => '' },
    'ask-lists': { glyph: 'Q', family: 'ask', name: 'ASK_LISTS', subject: aboutRequest },
    lists: { glyph: 'V', family: 'answer', name: 'LISTS', subject: aboutRequest },
    'ask-loan': { glyph: 'R', family: 'ask', name: 'ASK_LOAN', subject: aboutRequest },
    loan: { glyph: 'Y', family: 'answer', name: 'LOAN', subject: aboutRequest },
  },
  onDelivery: arrive,
  timers(self) {
    const waits = self.requests.flatMap(request => waitsUntilMs(self, request) ?? [])
    return { news: self.memory.toldAtMs + timeOf(self, 'newsMs'), wait: waits.length === 0 ? null : Math.min(...waits) }
  },
  rules,
  levels,
  misconceptions,
  workload,
  dependencies: () => 'itself',
  outcome: ({ kind }) => (kind === 'refused' ? 'refused' : 'served'),
  pay: {
    wrongCosts: USUAL_PRICES.wrongCosts,
    priceOf,
    payer: ({ values }) => String(values['debtor'] ?? values['node']),
  },
  invariants,
  metrics,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function capIn(words: CapWords): Mission<Cap> {
  const price = (name: keyof Prices, max: number): ClusterParameter => ({
    label: words.prices[name],
    min: 0,
    max: () => max,
    defaultValue: () => USUAL_PRICES[name],
  })
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: words.refusals,
    parameters: {
      refusedCosts: price('refusedCosts', PRICE_MAX),
      markedCosts: price('markedCosts', PRICE_MAX),
      [WRONG_COSTS]: price(WRONG_COSTS, WRONG_COSTS_MAX),
    },
    replicationProgress: {
      unit: words.behind,
      of: ({ lists }) => Object.values(countsOf(lists)).reduce((a, b) => a + b, 0),
    },
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    drawing: drawingIn(words.screen.drawing),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
}

export const cap = capIn(english)
export { cap as mission, capIn as createMission }
