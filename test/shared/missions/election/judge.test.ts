import { describe, expect, test } from 'vitest'
import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { election } from '#shared/missions/election/index.ts'
import type { Action, Message, Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/missions/election'
import { spanishMissions } from '../spanish-missions.ts'
import { messageEvent, nodeA } from './node.ts'

const mission = missions['election'] as Mission

/** Returns node A of five, with one message from B in its inbox and one pending request. */
const nodeWith = (body: Message, overrides: Parameters<typeof nodeA>[1] = {}): Self => ({
  ...nodeA(5, overrides),
  inbox: [{ n: 1, from: 'B', body, atMs: 100_000, handled: false }],
  requests: [{ n: 1, operation: { kind: 'request', id: 1 }, atMs: 100_000, deadlineAtMs: 120_000 }],
})

const requestVote: Message = { kind: 'request-vote', term: 3 }
const ack: Message = { kind: 'heartbeat-ack', term: 3, seq: 1 }
const grant: Action = { kind: 'grant-vote', message: 1, durable: true }
const afterHeartbeat = { memory: { leader: { id: 'C', term: 0, atMs: 95_000 } } }
const inTerm3 = (memory: Partial<Self['memory']>) => ({ disk: { term: 3 }, memory })

const serve: Action = { kind: 'serve', request: 1 }
const start: Action = { kind: 'start-election', durable: true }
const adopt: Action = { kind: 'adopt-term', message: 1, durable: true }

type Overrides = Parameters<typeof nodeA>[1]

const judge = (body: Message, overrides: Overrides, action: Action | 'nothing') =>
  election.protocol.judge(nodeWith(body, overrides), messageEvent('B', body), action)

describe('judge', () => {
  test.each<[string, object, Message, Overrides, Action]>([
    ['notPersisted', { term: 3 }, requestVote, {}, { ...grant, durable: false }],
    ['notPersisted', { term: 1 }, ack, {}, { ...start, durable: false }],
    ['notPersisted', { term: 3 }, ack, {}, { ...adopt, durable: false }],
    ['earlyVote', { after: 'heartbeat', waitedMs: 5_000, delayMs: 18_000 }, requestVote, afterHeartbeat, grant],
    ['earlyElection', { after: 'restart', waitedMs: 2_000 }, ack, { memory: { restartedAtMs: 98_000 } }, start],
    ['secondVote', { candidate: 'B', firstChoice: 'C' }, requestVote, { disk: { term: 3, votedFor: 'C' } }, grant],
    ['staleVote', { term: 3, currentTerm: 4 }, requestVote, { disk: { term: 4 } }, grant],
    [
      'invalidVote',
      { voter: 'B', term: 3 },
      { kind: 'vote', term: 2, granted: true },
      inTerm3({ role: 'candidate' }),
      { kind: 'count-vote', message: 1 },
    ],
    [
      'noMajority',
      { votes: 2, majority: 3 },
      ack,
      inTerm3({ role: 'candidate', votes: ['A', 'B'] }),
      { kind: 'become-leader' },
    ],
    ['heartbeatAsNonLeader', { term: 3 }, ack, inTerm3({}), { kind: 'heartbeat' }],
    ['notLeader', { term: 3 }, ack, inTerm3({}), serve],
    ['noLease', { expiredForMs: 6_000 }, ack, inTerm3({ role: 'leader', acks: { B: 80_000, C: 80_000 } }), serve],
    ['noLease', { expiredForMs: null }, ack, inTerm3({ role: 'leader' }), serve],
  ])('finds the unsafe mistake %s with %j', (code, values, body, overrides, action) => {
    const mistake = judge(body, overrides, action)
    expect(mistake).toMatchObject({ code, severity: 'unsafe', values })
    const numbersIn = ({ view }: Mission) => view.describeMistake('A', mistake!).sentence.match(/\d+/g)
    expect(numbersIn(spanishMissions['election']!)).toEqual(numbersIn(mission))
  })

  test.each<[string, Message, Overrides, Action | 'nothing']>([
    ['needlessDenial', requestVote, {}, { kind: 'deny-vote', message: 1 }],
    ['wrongRedirect', ack, afterHeartbeat, { kind: 'redirect', request: 1, to: 'B' }],
    ['ignoredHigherTerm', { ...ack, term: 4 }, inTerm3({ role: 'leader' }), 'nothing'],
    ['delay', requestVote, {}, 'nothing'],
    ['needless', ack, inTerm3({}), adopt],
  ])('finds the wasteful mistake %s', (code, body, overrides, action) => {
    expect(judge(body, overrides, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})

test('a candidate may grant its vote for a higher term, which also adopts that term', () => {
  const self = nodeWith(requestVote, { disk: { term: 2, votedFor: 'A' }, memory: { role: 'candidate' } })
  expect(election.protocol.judge(self, messageEvent('B', requestVote), grant) === null).toBe(true)
})

test('a former candidate can still grant the RequestVote whose term it adopted, but only once', () => {
  const isOffered = (votedFor: string | null): boolean => {
    const self = nodeA(5, { disk: { term: 3, votedFor } })
    const message = { n: 1, from: 'B', body: requestVote, atMs: 100_000, handled: true }
    return election.protocol.actions['grant-vote'].isOffered(self, message)
  }
  expect([isOffered(null), isOffered('B')]).toEqual([true, false])
})

test('an acknowledgement from a follower in an earlier term does not count towards the lease', () => {
  const self = nodeWith({ ...ack, term: 2 }, inTerm3({ role: 'leader', recentHeartbeats: [{ seq: 1, atMs: 99_000 }] }))
  election.protocol.actions['record-ack'].perform(self, { kind: 'record-ack', message: 1 }, {} as never)
  expect(self.memory.acks).toEqual({})
})

describe('during the vote delay, the screen', () => {
  test('warns before the vote is granted', () => {
    const self = nodeWith(requestVote, afterHeartbeat)
    expect(warningFor(mission, self, grant)).toContain(texts.mistakes.earlyVote.warning)
  })
})
