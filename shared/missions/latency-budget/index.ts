import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import { isByHand } from '../by-hand.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { usualPace } from '../usual/pace.ts'
import { actionsIn } from './actions.ts'
import { betsIn } from './bets.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { botLogIn } from './diary.ts'
import { metrics } from './figures/index.ts'
import { debriefIn } from './hindsight.ts'
import { misconceptions } from './misconceptions.ts'
import { arrive, state } from './pages.ts'
import { timers, allows, levels, rules } from './rules.ts'
import { chartIn } from './shown/histogram.ts'
import { drawingIn } from './shown/page.ts'
import { tellingIn } from './shown/view.ts'
import { DEADLINE_MS, timingOf, timings, wellSet } from './timings.ts'
import type { LatencyBudget, Wanted } from './types.ts'
import { english } from './words/en.ts'
import type { LatencyWords } from './words/en.ts'

const about = ({ request, part }: Wanted): string => `${request} ${part}`

/**
 * Where did the 99th go? A page is as slow as the slowest of its parts; hedged requests, short lines and pages in part
 * shorten the tail, each at a price (Dean and Barroso, "The tail at scale", 2013).
 */
const base: Omit<
  Mission<LatencyBudget>,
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
  id: 'latency-budget',
  version: 1,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  defaultLevel: 'L3',
  timings,
  parTimings: wellSet,
  ...usualPace,
  initialState: state,
  messages: {
    get: { glyph: 'Q', family: 'ask', name: 'GET', subject: about },
    part: { glyph: 'V', family: 'answer', name: 'PART', subject: about },
    busy: { glyph: 'N', family: 'answer', name: 'BUSY', subject: about, isHollow: () => true },
  },
  onDelivery: arrive,
  timers,
  rules,
  levels,
  misconceptions,
  workload: {
    clientCount: (nodes, level) => (level === 'L3' ? 2 * nodes : nodes),
    thinkTimeMs: level => (level === 'L3' ? [6_000, 12_000] : isByHand(level) ? [12_000, 18_000] : [8_000, 14_000]),
    deadlineMs: DEADLINE_MS,
    operation: (client, n, rng, _carried, round) => ({
      kind: 'page',
      page: rng.between('page', `${client} ${n}`, 10, 99),
      hedgeMs: timingOf(round, 'hedgeMs'),
      giveUpMs: timingOf(round, 'giveUpMs'),
    }),
  },
  outcome: ({ kind }) => (kind === 'whole' ? 'served' : 'refused'),
  pay: { wrongCosts: 3, payer: ({ values }) => String(values['node']) },
  invariants,
  metrics,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function latencyBudgetIn(words: LatencyWords): Mission<LatencyBudget> {
  const tellFact = factsIn(words.facts)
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
    describeFact: fact => (fact.kind === 'chosen' ? words.facts.follows(fact.node, fact.by) : tellFact(fact)),
    drawing: drawingIn(words.page),
    chart: chartIn(words.histogram),
    ...tellingIn(words.screen),
  }
}

export const latencyBudget = latencyBudgetIn(english)
export { latencyBudget as mission, latencyBudgetIn as createMission }
