import { describe, expect, test } from 'vitest'
import { election } from '#shared/missions/election/index.ts'
import type { Action, Message, Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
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

describe('a wrong move', () => {
  test.each<[string, Message, Parameters<typeof nodeA>[1], Action]>([
    ['A voted in term 3 without writing that to disk.', requestVote, {}, { ...grant, durable: false }],
    ['A voted in term 1 without writing that to disk.', ack, {}, { kind: 'start-election', durable: false }],
    ['A adopted term 3 without writing that to disk.', ack, {}, { kind: 'adopt-term', message: 1, durable: false }],
    [
      "A voted for B only 5 s after a heartbeat, but had to wait 18 s for the leader's lease to expire.",
      requestVote,
      afterHeartbeat,
      grant,
    ],
    [
      "A started an election only 2 s after its restart, but had to wait 18 s for the leader's lease to expire.",
      ack,
      { memory: { restartedAtMs: 98_000 } },
      { kind: 'start-election', durable: true },
    ],
    [
      'A voted for B in term 3, although it had already voted for C.',
      requestVote,
      { disk: { term: 3, votedFor: 'C' } },
      grant,
    ],
    ['A voted for B in term 3, although it was already in term 4.', requestVote, { disk: { term: 4 } }, grant],
    [
      'A counted a reply from B that did not grant it a vote in term 3.',
      { kind: 'vote', term: 2, granted: true },
      inTerm3({ role: 'candidate' }),
      { kind: 'count-vote', message: 1 },
    ],
    [
      'A became leader of term 3 with 2 of the 3 votes that it needed.',
      ack,
      inTerm3({ role: 'candidate', votes: ['A', 'B'] }),
      { kind: 'become-leader' },
    ],
    ['A sent a heartbeat in term 3, although it was not the leader.', ack, inTerm3({}), { kind: 'heartbeat' }],
    [
      'A served a request in term 3, 6 s after its lease had expired.',
      ack,
      inTerm3({ role: 'leader', acks: { B: 80_000, C: 80_000 } }),
      { kind: 'serve', request: 1 },
    ],
    [
      'A served a request in term 3, before a majority had acknowledged a heartbeat.',
      ack,
      inTerm3({ role: 'leader' }),
      { kind: 'serve', request: 1 },
    ],
  ])('is rejected by `allows` and explained: %s', (sentence, body, overrides, action) => {
    const self = nodeWith(body, overrides)
    expect(election.protocol.judge(self, messageEvent('B', body), action) === null).toBe(false)
    const fields = mission.protocol.actions[action.kind]?.extraFactFields?.(self, action)
    const move = { kind: 'acted', node: 'A', action: { ...action, ...fields } } as never
    expect(mission.view.describeWrongMove?.(move)).toBe(sentence)
    expect(spanishMissions['election']?.view.describeWrongMove?.(move)?.match(/\d+/g)).toEqual(sentence.match(/\d+/g))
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
    expect(mission.protocol.actions['grant-vote']?.warning?.(self, grant)).toMatch(/lease may still be valid/)
  })
})
