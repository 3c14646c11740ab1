import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { actionsIn } from './actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { levels, rules, senderOf } from './rules.ts'
import { arrive, doubtAtMs, doubtName, knownOf, silentMs, state, timing, timings, usualGapMs, waitMs } from './state.ts'
import { tellingIn } from './view.ts'
import type { Action, Heartbeat, Self } from './types.ts'
import { english } from './words/en.ts'
import type { HeartbeatWords } from './words/en.ts'
import type { ClockMs } from '../../sim/model/types.ts'
import { usualPace } from '../usual/pace.ts'
import { betsIn } from './bets.ts'
import { botLogIn } from './diary.ts'
import { debriefIn } from './hindsight.ts'

/**
 * Dead, slow or cut off? A failure detector of heartbeats and timeouts (after Chandra and Toueg, 1996).
 */
const base: Omit<
  Mission<Heartbeat>,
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
  id: 'heartbeat',
  version: 7,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  messages: { beat: { glyph: 'H', family: 'beat', name: 'HEARTBEAT', subject: message => `${message.beat}` } },
  onDelivery: arrive,
  timers(self) {
    const { memory } = self
    const timers: { [name: string]: ClockMs | null } = {
      beat: memory.beatAtMs === null ? memory.wokeAtMs : memory.beatAtMs + self.disk.intervalMs,
    }
    for (const peer of self.peers) timers[doubtName(peer)] = doubtAtMs(self, peer)
    return timers
  },
  rules,
  levels,
  misconceptions,
  // Nobody asks this cluster for anything: what it does is to watch itself.
  workload: {
    clientCount: () => 0,
    thinkTimeMs: () => [8_000, 16_000],
    deadlineMs: 20_000,
    operation: () => ({ kind: 'none' }),
  },
  pay: { wrongCosts: 10, metric: 'accuracy', payer: ({ values }) => String(values['node']) },
  invariants,
  metrics,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function heartbeatIn(words: HeartbeatWords): Mission<Heartbeat> {
  return {
    ...base,
    ...wordedIn(base, words),
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: {},
    timerNames: words.timers,
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
}

export const heartbeat = heartbeatIn(english)
export { heartbeat as mission, heartbeatIn as createMission }

/** What a node that plays well could have done, with what it knew. */
function allows(self: Self, event: Parameters<Mission<Heartbeat>['allows']>[1], action: Action | 'nothing'): boolean {
  const kind = action === 'nothing' ? 'nothing' : action.kind
  // Numbers may be set to whatever one likes; what comes of them is judged by the figures.
  if (kind === 'set-timeout' || kind === 'set-all' || kind === 'set-interval' || kind === 'tune' || kind === 'beat')
    return true
  // Who is believed alive, and was not heard for longer than usual gaps, may be suspected: the timeout could have been
  // as short. To go by the timeout that the mission itself has set is never held against anybody.
  if (action !== 'nothing' && action.kind === 'suspect')
    return (
      knownOf(self, action.peer)?.belief === 'alive' &&
      silentMs(self, action.peer) >=
        Math.min(usualGapMs(self, action.peer), Math.max(timing(self, 'timeoutUsualMs'), waitMs(self, action.peer)))
    )
  switch (event.on) {
    case 'message': {
      const peer = senderOf(event) ?? ''
      const suspected = knownOf(self, peer)?.belief === 'suspected'
      return kind === 'trust' ? suspected : kind === 'nothing' ? !suspected : false
    }
    case 'timer': {
      return (
        kind === 'nothing' &&
        self.peers.every(peer => doubtAtMs(self, peer) === null || silentMs(self, peer) < timing(self, 'tuneMostMs'))
      )
    }
    case 'request':
    case 'start':
      return kind === 'nothing'
  }
}
