import { describe, expect, test } from 'vitest'
import type { Action, Message, Operation, Self } from '#shared/missions/replicated-log/state.ts'
import { findEnglishWord } from '../../../helpers/english.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { appendEntries, createNode, mission } from './node.ts'

type Response = 'grant-vote' | 'deny-vote' | 'accept' | 'truncate-and-accept' | 'reject'

const read: Operation = { kind: 'read', client: 1, seq: 1, key: 'x' }
const write: Operation = { ...read, kind: 'write', value: 5 }

const requestVote = (term: number, index: number): Message => ({
  kind: 'request-vote',
  term,
  lastLog: { index, term: 2 },
})

const judge = ({ self }: { self: Self }, action: Action) =>
  mission.protocol.judge(self, { on: 'start', restarted: false }, action)

/** Judges the response to a message from B, by a node with the log 1, 2, 2 that has voted for C in term 2. */
function judgeResponse(kind: Response, body: Message, durable = true) {
  const a = createNode([1, 2, 2])
  a.self.disk.votedFor = 'C'
  const action = { kind, message: a.deliver('B', body), durable }
  return judge(a, action)
}

describe('judge', () => {
  test.each<[Response, Message]>([
    ['grant-vote', requestVote(3, 3)],
    ['accept', appendEntries(2, [1, 1], 1)],
    ['truncate-and-accept', appendEntries(3, [1, 1], 1)],
  ])('finds no mistake in %s of %j', (kind, body) => {
    expect(judgeResponse(kind, body)).toBeNull()
  })

  test.each<[string, Response, Message, object]>([
    ['staleVote', 'grant-vote', requestVote(1, 3), { candidate: 'B', messageTerm: 1, term: 2 }],
    ['secondVote', 'grant-vote', requestVote(2, 3), { candidate: 'B', firstChoice: 'C', term: 2 }],
    ['outdatedCandidate', 'grant-vote', requestVote(3, 2), { candidateLast: { index: 2 }, last: { index: 3 } }],
    ['staleAppend', 'accept', appendEntries(1, [1, 1], 1), { messageTerm: 1, term: 2 }],
    ['noPreviousEntry', 'accept', appendEntries(2, [4, 2], 1), { index: 4, term: 2 }],
    ['keptConflict', 'accept', appendEntries(3, [1, 1], 1), { index: 2, term: 2, entriesTerm: 3 }],
    ['needlessTruncation', 'truncate-and-accept', appendEntries(2, [1, 1], 1), { index: 3, last: 3 }],
  ])('finds the unsafe mistake %s in %s', (code, kind, body, values) => {
    const mistake = judgeResponse(kind, body)
    expect(mistake).toMatchObject({ code, severity: 'unsafe', values })
    expect(findEnglishWord(spanishMissions[mission.id]!.view.describeMistake('A', mistake!).sentence)).toBeNull()
  })

  test('requires a follower to persist the entries that it acknowledges', () => {
    expect(judgeResponse('accept', appendEntries(2, [3, 2], 1), false)).toMatchObject({
      code: 'notPersisted',
      values: { index: 4 },
    })
  })

  test.each<[string, Response, Message]>([
    ['needlessDenial', 'deny-vote', requestVote(3, 3)],
    ['needlessRejection', 'reject', appendEntries(2, [3, 2], 1)],
  ])('finds the wasteful mistake %s in %s', (code, kind, body) => {
    expect(judgeResponse(kind, body)).toMatchObject({ code, severity: 'wasteful' })
  })

  test('distinguishes a commit with too few replicas from one of an earlier term', () => {
    const a = createNode([1, 2], 3)
    a.winElection()
    for (const peer of ['B', 'C']) a.deliver(peer, { kind: 'append-accepted', term: 4, matchIndex: 2 })
    expect([2, 3].map(index => judge(a, { kind: 'commit', index }))).toMatchObject([
      { code: 'oldTermCommit', values: { index: 2, entryTerm: 2, term: 4 } },
      { code: 'tooFewReplicas', values: { index: 3, replicas: 1, majority: 3 } },
    ])
  })

  test.each<[string, string, Operation, Action]>([
    ['unsafe', 'appendedTwice', write, { kind: 'append', request: 1 }],
    ['unsafe', 'earlyAck', write, { kind: 'reply', request: 1 }],
    ['unsafe', 'uncommittedRead', read, { kind: 'reply', request: 1 }],
    ['wasteful', 'wrongRedirect', read, { kind: 'redirect', request: 1, to: 'B' }],
    ['wasteful', 'needless', read, { kind: 'reply', request: 2 }],
  ])('finds the %s mistake %s of a leader that has appended a request', (severity, code, operation, action) => {
    const a = createNode([1])
    a.winElection()
    a.self.requests.push({ n: 1, operation, atMs: 0, deadlineAtMs: 9 })
    a.perform({ kind: 'append', request: 1 })
    expect(judge(a, action)).toMatchObject({ code, severity })
  })

  test('requires a majority of votes to lead', () => {
    const a = createNode([1])
    a.perform({ kind: 'start-election' })
    expect(judge(a, { kind: 'become-leader' })).toMatchObject({ code: 'noMajority', values: { votes: 1, majority: 3 } })
  })

  test('distinguishes an early election from one that disrupts a known leader', () => {
    const a = createNode([1])
    expect(judge(a, { kind: 'start-election' })).toMatchObject({ code: 'earlyElection', severity: 'wasteful' })
    a.deliver('B', appendEntries(1, [1, 1]))
    expect(judge(a, { kind: 'start-election' })).toMatchObject({ code: 'disruptiveElection', values: { leader: 'B' } })
  })

  test.each([11_000, 31_000])('finds a timeout of %i ms poor for heartbeats every 6 s', timeoutMinMs => {
    const mistake = judge(createNode([]), { kind: 'set-timing', timeoutMinMs, heartbeatIntervalMs: 6_000 })
    expect(mistake).toMatchObject({ code: 'poorTimeout', severity: 'wasteful' })
  })
})
