import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeEvent } from '../../sim/model/types.ts'
import { actionsIn, opIn, opNumbered, rightAnswer } from './actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { levels, nextAtMs, rules } from './rules.ts'
import { broughtBy, entryOf, isKnown, isReady, nextStamp, pairOf, state, timings } from './state.ts'
import { ORDERS, VERBS } from './types.ts'
import type { Action, Brought, LogicalClocks, Self } from './types.ts'
import { tellingIn } from './view.ts'
import { english } from './words/en.ts'
import type { ClockWords } from './words/en.ts'
import { isByHand } from '../by-hand.ts'
import { usualPace } from '../usual/pace.ts'
import { betsIn } from './bets.ts'
import { botLogIn } from './diary.ts'
import { debriefIn } from './hindsight.ts'

/**
 * Whose event came first? Lamport clocks (1978), and vector clocks (Fidge, 1988; Mattern, 1989), over an order book
 * that all keep.
 */
const base: Omit<
  Mission<LogicalClocks>,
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
  id: 'logical-clocks',
  version: 7,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  immutableLists: ['log'],
  messages: {
    op: { glyph: 'P', family: 'order', name: 'OPERATION', subject: message => message.entry.name },
    got: { glyph: 'K', family: 'answer', name: 'GOT', subject: message => message.name },
  },
  onDelivery(self, from) {
    self.memory.heardAtMs[from] = self.clockMs
  },
  timers: self => ({
    repeat: self.disk.outbox.length === 0 ? null : self.memory.sentAtMs + self.disk.repeatMs,
    next: nextAtMs(self),
  }),
  rules,
  levels,
  misconceptions,
  workload: {
    clientCount: (nodes, level) => (isByHand(level) ? Math.max(2, nodes >> 1) : nodes),
    thinkTimeMs: level => (isByHand(level) ? [14_000, 20_000] : [9_000, 15_000]),
    deadlineMs: 40_000,
    sessionFrom: reply => (reply.kind === 'placed' ? { name: reply.entry.name, stamp: [...reply.entry.stamp] } : null),
    operation(client, n, rng, carried) {
      if (rng.between('compare', `${client} ${n}`, 0, 3) === 0) return { kind: 'compare' }
      return {
        kind: 'place',
        verb: VERBS[rng.between('verb', `${client} ${n}`, 0, VERBS.length - 1)] ?? 'create',
        order: ORDERS[rng.between('order', `${client} ${n}`, 0, ORDERS.length - 1)] ?? 1,
        after: carried as unknown as Brought | null,
      }
    },
  },
  // Whoever has an order stamped or compared needs nobody else.
  dependencies: () => 'itself',
  pay: { wrongCosts: 10 },
  invariants,
  metrics,
  allowsClockFaults: true,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function logicalClocksIn(words: ClockWords): Mission<LogicalClocks> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: words.refusals,
    timerNames: words.timers,
    replicationProgress: { unit: words.behind, of: disk => disk.log.length },
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
}

export const logicalClocks = logicalClocksIn(english)
export { logicalClocks as mission, logicalClocksIn as createMission }

const isStamp = (self: Self, stamp: readonly number[], told: Parameters<typeof nextStamp>[1]): boolean =>
  nextStamp(self, told).every((value, at) => value === stamp[at])

/** What a node that plays well could have done, with what it knew. */
function allows(self: Self, event: NodeEvent<LogicalClocks>, action: Action | 'nothing'): boolean {
  if (action === 'nothing') {
    switch (event.on) {
      case 'message': {
        const entry = opIn(event.message)
        return entry === null || !isReady(self, entry)
      }
      // A customer may be let wait for what it builds on.
      case 'request':
        return event.request.operation.kind === 'place' && !isKnown(self, broughtBy(event.request.operation))
      case 'timer':
        return event.name === 'repeat' || nextAtMs(self) === null
      case 'start':
        return true
    }
  }
  switch (action.kind) {
    case 'repeat':
    case 'set-repeat':
    case 'ack':
    case 'note':
      return true
    case 'stamp': {
      const waiting = self.requests.find(one => one.n === action.request)
      const brought = waiting === undefined ? null : broughtBy(waiting.operation)
      return waiting !== undefined && isKnown(self, brought) && isStamp(self, action.stamp, brought?.stamp ?? null)
    }
    case 'apply': {
      const entry = opNumbered(self, action.letter)
      return (
        entry !== null &&
        entryOf(self, entry.name) === undefined &&
        isReady(self, entry) &&
        isStamp(self, action.stamp, entry.stamp)
      )
    }
    case 'answer':
      return pairOf(self) !== null && action.relation === rightAnswer(self)
    case 'too-few':
      return pairOf(self) === null
  }
}
