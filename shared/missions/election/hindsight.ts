import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Election, Self } from './types.ts'
import type { DebriefSpec, DecisionReview, GlobalState } from '../../sim/model/view/screen.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { majority, otherVote } from '../voting/ballots.ts'
import { holdsLease, leaseEndsAtMs, mustWait, timeoutOf } from './state.ts'
import { inReach, nodesWhere } from '../from-above.ts'
import { knowsLeader } from './rules.ts'
import { messageOf } from '../usual/in-hand.ts'
import { formatSecondsWithUnit } from '../../i18n/format.ts'

/** Of the nodes that believe that they lead, the one of the highest term. `but`: a node that is left out. */
export const leaderOf = ({ nodes }: GlobalState<Election>, but?: NodeId): Self | undefined =>
  nodes
    .filter(({ self, state }) => state !== 'crashed' && self.id !== but && self.memory.role === 'leader')
    .map(({ self }) => self)
    .toSorted((a, b) => b.disk.term - a.disk.term)[0]

/** Whether a leader runs, and reaches a majority. */
export const governs = (truth: GlobalState<Election>, leader: Self | undefined): boolean =>
  truth.nodes.some(
    ({ self, state }) => self === leader && state === 'ok' && inReach(truth, self.id).length >= majority(self),
  )

/** `leaderOf` in a sentence. */
export function whoLed(was: DebriefWords['was'], truth: GlobalState<Election>, but?: NodeId): string {
  const leader = leaderOf(truth, but)
  if (leader === undefined) return but === undefined ? was.nobody : was.nobodyElse
  return governs(truth, leader) ? was.led(leader.id, leader.disk.term) : was.ledInVain(leader.id)
}

function reviewVote(
  { did, was }: Pick<DebriefWords, 'did' | 'was'>,
  self: Self,
  { kind, letter: n }: Extract<Action, { kind: 'grant' | 'deny' }>,
  truth: GlobalState<Election>,
): DecisionReview {
  const message = messageOf(self, n)
  const { term } = message.body
  const before = otherVote(self, message)
  const { leader } = self.memory
  const ruling = leaderOf(truth)
  const bar = before !== null ? was.voted(before) : term < self.disk.term ? was.over(self.disk.term) : null
  const isDeserved = bar === null && (ruling?.id === message.from || !governs(truth, ruling))
  if (kind === 'deny' && bar === null && mustWait(self))
    return { knowledge: did.deny(message.from, term), actual: was.lease, suitedActual: true, weight: 5 }
  return {
    knowledge:
      kind === 'grant' && bar === null && leader !== null && mustWait(self)
        ? did.grantEarly(message.from, formatSecondsWithUnit(self.clockMs - leader.atMs, 'whole'))
        : did[kind](message.from, term),
    actual: bar ?? whoLed(was, truth),
    suitedActual: kind === 'grant' ? isDeserved : bar !== null || governs(truth, ruling),
    weight: before === null ? 3 : 6,
  }
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = ({ did, was, believed }: DebriefWords): DebriefSpec<Election> => ({
  review(self, action, truth) {
    const { id, disk, memory, clockMs } = self
    const rival = leaderOf(truth, id)
    const rivalWas = whoLed(was, truth, id)
    const isUnrivalled = rival === undefined || rival.disk.term < disk.term
    switch (action.kind) {
      case 'serve': {
        const how = holdsLease(self)
          ? did.stampLeased(formatSecondsWithUnit((leaseEndsAtMs(self) ?? 0) - clockMs, 'left'))
          : memory.role === 'leader'
            ? did.stampUnleased
            : did.stampFollower
        return {
          knowledge: how,
          actual: rivalWas,
          suitedActual: isUnrivalled && (holdsLease(self) || !governs(truth, rival)),
          weight: 4,
        }
      }
      case 'redirect': {
        const leader = leaderOf(truth)
        return {
          knowledge: did[memory.role === 'leader' || memory.leader === null ? 'redirectBlind' : 'redirect'](action.to),
          actual: rivalWas,
          suitedActual: leader?.id === action.to && governs(truth, leader),
          weight: 1,
        }
      }
      case 'stand':
        return {
          knowledge:
            memory.leader !== null && mustWait(self)
              ? did.standEarly(formatSecondsWithUnit(clockMs - memory.leader.atMs, 'whole'))
              : did.stand(disk.term + 1, formatSecondsWithUnit(clockMs - memory.waitsSinceMs, 'whole')),
          actual: rivalWas,
          suitedActual: !governs(truth, rival),
          weight: 7,
        }
      case 'lead':
        return {
          knowledge: did.lead(disk.term, memory.votes.length, truth.nodes.length),
          actual: rivalWas,
          suitedActual: isUnrivalled,
          weight: 9,
        }
      case 'set-timeout': {
        const sooner = nodesWhere(
          truth,
          peer => peer.state === 'ok' && peer.self.id !== id && timeoutOf(peer.self) < action.timeoutMs,
        )
        return {
          knowledge: did.timeout(formatSecondsWithUnit(action.timeoutMs, 'whole')),
          actual: was.sooner(sooner.length),
          suitedActual: true,
          weight: 9,
        }
      }
      case 'grant':
      case 'deny':
        return reviewVote({ did, was }, self, action, truth)
      default:
        return null
    }
  },
  surprise(self, truth) {
    const rival = leaderOf(truth, self.id)
    const { role, leader } = self.memory
    if (rival === undefined) return null
    if (role === 'leader')
      return rival.disk.term >= self.disk.term
        ? { headline: [believed.led, was.soDid(rival.id)], weight: 100 }
        : { headline: [believed.elected, was.stale(rival.id)], weight: 70 }
    if (leader === null || !knowsLeader(self) || rival.id === leader.id || rival.disk.term <= leader.term) return null
    return { headline: [believed.followed(leader.id), was.replaced(rival.id)], weight: 75 }
  },
  peer: (self, { id, disk, memory }) => ({
    actual: was[memory.role](disk.term),
    differs:
      disk.term > self.disk.term || (memory.role === 'leader') !== (knowsLeader(self) && self.memory.leader?.id === id),
  }),
})
