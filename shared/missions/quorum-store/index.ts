import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { actionsIn } from './actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants, history } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { levels, rules } from './rules.ts'
import {
  firstReady,
  majorityOf,
  next,
  quorumOf,
  state,
  timingOf,
  timings,
  under,
  underOf,
  versionsOf,
} from './state.ts'
import type { Next } from './state.ts'
import { keysOf } from './types.ts'
import type { Action, QuorumStore, Self } from './types.ts'
import { tellingIn } from './view.ts'
import { english } from './words/en.ts'
import type { QuorumWords } from './words/en.ts'
import { isByHand } from '../by-hand.ts'
import { usualPace } from '../usual/pace.ts'
import { betsIn } from './bets.ts'
import { botLogIn } from './diary.ts'
import { debriefIn } from './hindsight.ts'

/**
 * How many copies are enough? Registers on replicas with read and write quorums (Gifford, 1979; Attiya, Bar-Noy and
 * Dolev, 1995).
 */
const base: Omit<
  Mission<QuorumStore>,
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
  id: 'quorum-store',
  version: 7,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  messages: {
    query: { glyph: 'Q', family: 'ask', name: 'QUERY', subject: message => message.op },
    value: {
      glyph: 'V',
      family: 'answer',
      name: 'VALUE',
      subject: message => message.op,
      isHollow: message => message.copy.value === null,
    },
    store: { glyph: 'S', family: 'order', name: 'STORE', subject: message => message.op },
    stored: { glyph: 'K', family: 'answer', name: 'STORED', subject: message => message.op },
  },
  onDelivery(self, from) {
    self.memory.heardAtMs[from] = self.clockMs
  },
  timers(self) {
    const due = under(self).map(({ one }) => one.sentAtMs + timingOf(self))
    return { repeat: due.length === 0 ? null : Math.min(...due) }
  },
  rules,
  levels,
  misconceptions,
  workload: {
    clientCount: (nodes, level) => Math.max(2, nodes - (isByHand(level) ? 2 : 1)),
    thinkTimeMs: level => (isByHand(level) ? [10_000, 18_000] : [8_000, 14_000]),
    deadlineMs: 40_000,
    operation(client, n, rng, _carried, round) {
      // One key is asked for three times as often: operations must meet to go wrong.
      const key = keysOf({ timings: round })[rng.between('key', `${client} ${n}`, 0, 3) === 0 ? 1 : 0]
      const quorum = quorumOf({ timings: round })
      // No two writes of a round write the same value.
      return rng.between('write', `${client} ${n}`, 0, 1) === 0
        ? { kind: 'read', key, ...quorum }
        : { kind: 'write', key, value: `${client + 1}${String(n).padStart(2, '0')}`, ...quorum }
    },
  },
  history,
  outcome: reply => (reply.kind !== 'failed' ? 'served' : reply.sure ? 'refused' : 'unknown'),
  isSafeWith: cluster => quorumOf(cluster).read + quorumOf(cluster).write > cluster.nodes.length,
  pay: { wrongCosts: 100 },
  invariants,
  metrics,
  allowsClockFaults: true,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function quorumStoreIn(words: QuorumWords): Mission<QuorumStore> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: words.refusals,
    parameters: {
      read: { label: words.keys.read, min: 1, max: nodes => nodes, defaultValue: majorityOf },
      write: { label: words.keys.write, min: 1, max: nodes => nodes, defaultValue: majorityOf },
    },
    timerNames: words.timers,
    replicationProgress: { unit: words.behind, of: versionsOf },
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
}

export const quorumStore = quorumStoreIn(english)
export { quorumStore as mission, quorumStoreIn as createMission }

/** What a node that plays well could have done, with what it knew. */
function allows(self: Self, event: NodeEvent<QuorumStore>, action: Action | 'nothing'): boolean {
  const kind = action === 'nothing' ? 'nothing' : action.kind
  if (kind === 'repeat' || kind === 'count') return true
  // Who gives a customer up has waited for the others, and has nothing to tell.
  if (action !== 'nothing' && action.kind === 'reply-fail') {
    const request = self.requests.find(({ n }) => n === action.request)
    const one = under(self).find(each => each.request.n === action.request)
    return (
      request !== undefined &&
      self.clockMs - request.atMs >= (request.deadlineAtMs - request.atMs) / 2 &&
      (one === undefined || !Object.values(next).some(is => is(one)))
    )
  }
  if (action !== 'nothing' && action.kind === 'set-quorum') return action.read + action.write > self.peers.length + 1
  if (action !== 'nothing' && action.kind === 'store-by-clock') return false
  if (action !== 'nothing' && 'request' in action && action.kind in next) {
    const waiting = under(self).find(({ request }) => request.n === action.request)
    return waiting !== undefined && next[action.kind as Next](waiting)
  }
  if (action !== 'nothing' && action.kind === 'query') return underOf(self, action.request) === undefined
  const ready = firstReady(self, event, each => Object.values(next).some(is => is(each))) !== undefined
  switch (event.on) {
    case 'request':
      return kind === 'nothing' ? false : kind === 'query'
    case 'message': {
      const { body } = event.message
      if (body.kind === 'query') return kind === 'answer'
      // To store what is older changes nothing, but its sender waits to hear of it.
      if (body.kind === 'store') return kind === 'ack'
      return kind === 'nothing' && !ready
    }
    case 'timer':
      return kind === 'nothing' && !ready
    case 'start':
      return kind === 'nothing'
  }
}
