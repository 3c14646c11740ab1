import type { Mission } from '../../sim/model/mission.ts'
import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import { usualPace } from '../usual/pace.ts'
import { deskActions } from './actions/desk.ts'
import { givingActions } from './actions/giving.ts'
import { messageActions } from './actions/letters.ts'
import { allows } from './allows.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants, history } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { timers, levels, rules } from './rules.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { drawingIn } from './shown/drawing.ts'
import { debriefIn } from './shown/hindsight.ts'
import { tellingIn } from './shown/view.ts'
import { arrive, state, timings } from './state.ts'
import type { Sharding } from './types.ts'
import { english } from './words/en.ts'
import type { ShardingWords } from './words/en.ts'
import { workload } from './workload.ts'

/**
 * Split it, do not copy it. Partitioning by key range, with rebalancing and a hot spot (Kleppmann, "Designing
 * Data-Intensive Applications", 2017, chapter 6). What happens in it does not depend on its words.
 */
export function shardingIn(words: ShardingWords): Mission<Sharding> {
  const mission: Mission<Sharding> = {
    id: 'sharding',
    version: 2,
    title: words.title,
    lesson: words.lesson,
    nodes: { min: 3, defaultCount: 5, max: 7 },
    // B begins with most ranges, in a cluster of any size.
    practiceSeat: 1,
    timings,
    ...usualPace,
    initialState: state,
    immutableLists: ['taken'],
    messages: {
      move: { glyph: 'S', family: 'order', name: 'MOVE', subject: ({ shard }) => `${shard.range} ${shard.epoch}` },
      have: { glyph: 'K', family: 'answer', name: 'HAVE', subject: ({ range, epoch }) => `${range} ${epoch}` },
      map: { glyph: 'L', family: 'beat', name: 'MAP', subject: () => '' },
      help: { glyph: 'O', family: 'ask', name: 'OFFER', subject: () => '' },
    },
    onDelivery: arrive,
    // Giving comes last: five ranges must not push the map off a screen that is played by hand.
    actions: { ...deskActions(words.keys), ...messageActions(words.keys), ...givingActions(words.keys) },
    refusals: words.refusals,
    timers,
    levels,
    ...wordedIn({ rules, invariants, metrics, misconceptions }, words),
    workload,
    history,
    // No other node can stand in for an owner that is down: that is the price of having no copies, and is not excused.
    dependencies: () => 'itself',
    pay: { wrongCosts: 30 },
    allowsClockFaults: false,
    faultPlan: chaos,
    randomFaultLimits: chaosLimits,
    allows,
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    counterfactual: {
      ...words.copying,
      load: async () => (await import('./copying.ts')).withCopies(mission),
    },
    botLog: botLogIn(words.debrief),
    drawing: drawingIn(words.drawing),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
  return mission
}

export const sharding = shardingIn(english)
export { sharding as mission, shardingIn as createMission }
