import type { Mission } from '../../sim/model/mission.ts'
import { factsIn } from '../tell-facts.ts'
import { wordedIn } from '../worded.ts'
import { usualPace } from '../usual/pace.ts'
import { actionsIn } from './actions.ts'
import { chaos, chaosLimits } from './chaos.ts'
import { invariants } from './claims/index.ts'
import { metrics, leading } from './figures.ts'
import { misconceptions } from './misconceptions.ts'
import { knowsLeader, levels, mayGrant, rules } from './rules.ts'
import { ballotMessages, majority } from '../voting/ballots.ts'
import { arrive, holdsLease, mustWait, standAtMs, state, timings } from './state.ts'
import { tellingIn } from './view.ts'
import type { Action, Election, Self } from './types.ts'
import { english } from './words/en.ts'
import type { ElectionWords } from './words/en.ts'
import { betsIn } from './bets.ts'
import { botLogIn } from './diary.ts'
import { debriefIn } from './hindsight.ts'

/**
 * Who leads? Leader election with terms, votes on disk and leases (after Raft, Ongaro and Ousterhout, 2014).
 */
const base: Omit<
  Mission<Election>,
  | 'title'
  | 'lesson'
  | 'actions'
  | 'refusals'
  | 'view'
  | 'describeMessage'
  | 'describeRequest'
  | 'describeReply'
  | 'describeOperation'
  | 'badge'
> = {
  id: 'election',
  version: 5,
  nodes: { min: 3, defaultCount: 5, max: 7 },
  timings,
  ...usualPace,
  initialState: state,
  messages: {
    ...ballotMessages,
    beat: { glyph: 'H', family: 'beat', name: 'HEARTBEAT', subject: message => `${message.term}.${message.beat}` },
    'beat-ack': { glyph: 'K', family: 'answer', name: 'ACK', subject: message => `${message.term}.${message.beat}` },
  },
  onDelivery: arrive,
  timers(self) {
    const { memory } = self
    return {
      beat:
        memory.role !== 'leader'
          ? null
          : memory.beatAtMs === null
            ? memory.ledAtMs
            : memory.beatAtMs + (self.timings['beatIntervalMs'] as number),
      ask:
        memory.role === 'candidate' && memory.askedAtMs !== null
          ? memory.askedAtMs + (self.timings['askIntervalMs'] as number)
          : null,
      stand: memory.role === 'leader' ? null : standAtMs(self),
    }
  },
  rules,
  levels,
  misconceptions,
  workload: {
    clientCount: nodes => Math.max(1, nodes - 2),
    thinkTimeMs: () => [8_000, 16_000],
    deadlineMs: 20_000,
    operation: (client, n) => ({ kind: 'stamp', parcel: (client + 1) * 1_000 + n }),
  },
  pay: { wrongCosts: 30 },
  invariants,
  metrics,
  leaderTracker: leading,
  allowsClockFaults: false,
  faultPlan: chaos,
  randomFaultLimits: chaosLimits,
  allows,
}

/** The mission in the words of a language. What happens in it, its claims and its recordings do not depend on them. */
export function electionIn(words: ElectionWords): Mission<Election> {
  return {
    ...base,
    title: words.title,
    lesson: words.lesson,
    actions: actionsIn(words.keys),
    refusals: words.refusals,
    timerNames: words.timers,
    replicationProgress: { unit: words.behind, of: disk => disk.term },
    ...wordedIn(base, words),
    bets: betsIn(words.debrief),
    debrief: debriefIn(words.debrief),
    botLog: botLogIn(words.debrief),
    describeFact: factsIn(words.facts),
    ...tellingIn(words.screen),
  }
}

export const election = electionIn(english)
export { election as register, electionIn as missionIn }

/** What a node that plays well could have done, with what it knew. */
function allows(self: Self, event: Parameters<Mission<Election>['allows']>[1], action: Action | 'nothing'): boolean {
  const kind = action === 'nothing' ? 'nothing' : action.kind
  // Whatever it was about: nobody leads without a majority, or stands while a leader may be there.
  if (kind === 'lead') return self.memory.role === 'candidate' && self.memory.votes.length >= majority(self)
  if (kind === 'stand') return !mustWait(self)
  if (kind === 'draw-timeout') return true
  if (kind === 'adopt-term') return event.on === 'message' && event.message.body.term > self.disk.term
  switch (event.on) {
    case 'message':
      if (event.message.body.kind === 'ask-vote')
        return kind === 'grant'
          ? mayGrant(self, event)
          : (kind === 'deny' || kind === 'nothing') && !mayGrant(self, event)
      return kind !== 'grant'
    case 'request':
      return kind === 'serve'
        ? holdsLease(self)
        : kind === 'redirect'
          ? self.memory.leader !== null && self.memory.role !== 'leader'
          : // Nobody lets a customer wait who can serve them or send them on.
            !holdsLease(self) && !knowsLeader(self)
    case 'timer':
      return event.name !== 'stand' ? true : kind === 'set-timeout'
    case 'start':
      return true
  }
}
