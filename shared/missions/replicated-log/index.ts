import type { Mission } from '../../sim/model/mission.ts'
import { factsIn } from '../tell-facts.ts'
import { usualLimits } from '../usual/limits.ts'
import { usualPace } from '../usual/pace.ts'
import { ballotMessages } from '../voting/ballots.ts'
import { wordedIn } from '../worded.ts'
import { followerActionsIn } from './actions/follower.ts'
import { leaderActionsIn } from './actions/leader.ts'
import { serviceActionsIn } from './actions/service.ts'
import { voterActionsIn } from './actions/voter.ts'
import { allows } from './allows.ts'
import { chaos } from './chaos.ts'
import { invariants, history } from './claims.ts'
import { metrics, leading } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { figure7In } from './positions/figure-7.ts'
import { figure8eIn, figure8In } from './positions/figure-8.ts'
import { levels, rules } from './rules.ts'
import { betsIn } from './shown/bets.ts'
import { botLogIn } from './shown/diary.ts'
import { drawing } from './shown/drawing.ts'
import { debriefIn } from './shown/hindsight.ts'
import { tellingIn } from './shown/view.ts'
import { timers, arrive, state, timings } from './state.ts'
import type { ReplicatedLog } from './types.ts'
import { english } from './words/en.ts'
import type { LogWords } from './words/en.ts'
import { workload } from './workload.ts'

/**
 * What is committed? Raft's replicated log (Ongaro and Ousterhout, “In search of an understandable consensus
 * algorithm”, 2014), without snapshots and changes of membership. Reads are entries too, so nothing rests on clocks.
 */
const base: Omit<
  Mission<ReplicatedLog>,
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
  id: 'replicated-log',
  version: 1,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  immutableLists: ['log'],
  messages: {
    ...ballotMessages,
    append: {
      glyph: 'L',
      family: 'order',
      name: 'APPEND',
      subject: ({ term, prev, commands }) => `${term}.${prev.index}+${commands.length}`,
      isHollow: ({ commands }) => commands.length === 0,
    },
    ok: { glyph: 'K', family: 'answer', name: 'OK', subject: ({ term, match }) => `${term}.${match}` },
    no: {
      glyph: 'N',
      family: 'answer',
      name: 'NO',
      subject: ({ term, prev }) => `${term}.${prev}`,
      isHollow: () => true,
    },
  },
  onDelivery: arrive,
  timers,
  rules,
  levels,
  misconceptions,
  workload,
  // To answer reads without the log serves five more customers a night, and is wrong in about one night of two.
  // One entry that was committed wrongly breaks claims for as long as the nodes take to meet again.
  pay: { wrongCosts: 20, cascadeMs: 90_000 },
  history,
  invariants,
  metrics,
  leaderTracker: leading,
  allowsClockFaults: true,
  faultPlan: chaos,
  randomFaultLimits: usualLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function replicatedLogIn(words: LogWords): Mission<ReplicatedLog> {
  const { keys } = words
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: {
      ...followerActionsIn(keys),
      ...leaderActionsIn(keys),
      ...voterActionsIn(keys),
      ...serviceActionsIn(keys),
    },
    positions: {
      'figure-7': figure7In(words.positions),
      'figure-8': figure8In(words.positions),
      'figure-8e': figure8eIn(words.positions),
    },
    refusals: words.refusals,
    timerNames: words.timers,
    replicationProgress: { unit: words.behind, of: disk => disk.log.length },
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    drawing: (self, canvas, _request, message) => drawing(self, canvas, message, words.picture),
    ...tellingIn(words.screen),
  }
}

export const replicatedLog = replicatedLogIn(english)
export { replicatedLog as mission, replicatedLogIn as createMission }
