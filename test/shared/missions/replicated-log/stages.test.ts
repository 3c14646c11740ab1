import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import { commitCandidates } from '#shared/missions/replicated-log/play/cards.ts'
import type { Operation, Self } from '#shared/missions/replicated-log/state.ts'
import { workload } from '#shared/missions/replicated-log/workload.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { runDecisionCards } from '../card-students.ts'

const mission = missions['replicated-log']!

const served = (node: string, operation: Operation, index: number | null, value: number | null) =>
  ({
    n: operation.seq,
    node,
    operation,
    reply: { kind: 'result', operation, value, index },
    startedMs: 0,
    endedMs: 0,
  }) as const

describe('a client whose write was confirmed as entry 5', () => {
  const write = { kind: 'write', client: 1, seq: 1, key: 'p', value: 7 } as const
  const read = { kind: 'read', client: 1, seq: 2, key: 'p' } as const

  test.each([
    ['accepts its value in a later entry', served('B', read, 6, 7), undefined],
    ['accepts the same entry for a retry', served('B', write, 5, 7), undefined],
    ['complains if a read misses it', served('B', read, 6, null), 'writeLost'],
    ['complains if a later request gets the same entry', served('B', read, 5, 7), 'outOfOrder'],
    ['complains if a retry finds it in an earlier entry', served('B', write, 4, 7), 'entryMoved'],
  ])('%s', (_title, next, code) => {
    expect(workload.findAnomaly?.([served('A', write, 5, 7), next])?.code).toBe(code)
  })

  test.each([
    [[null, null], undefined],
    [[null, 5, null], undefined],
    [[null, null, null], 'writeMissing'],
  ])('complains only if a whole quorum lacks it: %j', (indexes, code) => {
    const checks = indexes.map((index, n) =>
      served('BCD'.charAt(n), { ...read, kind: 'check', seq: 2 + n, writeSeq: 1, quorum: 3 }, index, null),
    )
    expect(workload.findAnomaly?.([served('A', write, 5, 7), ...checks])?.code).toBe(code)
  })
})

test('a lone leader who commits without counting hears from a client within a minute', tierOf(mission), () => {
  const codes: string[] = []
  runDecisionCards(mission, {
    seed: 2,
    stage: 'guided',
    isSolo: true,
    untilMs: 60_000,
    blindStrategy: () => ['1'],
    onFact: fact => void (fact.kind === 'complained' && codes.push(fact.complaint.code)),
  })
  expect(codes).toContain('writeMissing')
})

test('in a stage, a leader withdraws an acknowledgement that three rejections in a row contradict', () => {
  const matchIndexAfter = (length: number) => {
    const acknowledgement = { kind: 'append-accepted', term: 1, matchIndex: 1 }
    const { self } = runScript(mission, createScriptedNode(mission), [
      { set: node => void (node.timings = { ...node.timings, ...mission.stages.guided.timings }) },
      { act: { kind: 'start-election' } },
      ...['B', 'C'].map(from => ({ from, message: { kind: 'vote', term: 1, granted: true } })),
      { from: 'B', message: acknowledgement },
      ...Array.from({ length }, () => ({
        from: 'B',
        message: { kind: 'append-rejected', term: 1, prevLogIndex: 1, retryAfterIndex: 0 },
      })),
    ])
    return (self as Self).memory.matchIndex['B']
  }
  expect([2, 3].map(matchIndexAfter)).toEqual([1, 0])
})

describe('the cards', () => {
  const election = [
    { act: { kind: 'start-election' } },
    ...['B', 'C'].map(from => ({ from, message: { kind: 'vote', term: 1, granted: true } })),
  ]
  const voteRequest = { from: 'B', message: { kind: 'request-vote', term: 1, lastLog: { index: 0, term: 0 } } }
  const after = (script: Parameters<typeof runScript>[2]) =>
    runScript(mission, createScriptedNode(mission), script).self as Self

  test('ask once about a vote, although its request was retransmitted meanwhile', () => {
    const self = after([voteRequest, voteRequest, { act: { kind: 'grant-vote', message: 2 } }])
    expect(mission.play.situations(self, 'L2')).toEqual([])
  })

  test('offer a leader with a long backlog its newest entry too', () => {
    const self = after(election)
    self.disk.log = Array.from({ length: 6 }, (_, n) => ({ writeNumber: n + 1, term: 1, command: null }))
    self.memory.nextIndex['B'] = 7
    expect(commitCandidates(self)).toEqual([1, 2, 6])
  })

  test.each([
    ['You are waiting for votes in term 1. You have 2.', election.slice(0, 2)],
    ['You are waiting to commit entry 1.', election],
    ['You voted for B, and are waiting to hear who won.', [voteRequest, { act: { kind: 'grant-vote', message: 1 } }]],
  ])('give way to the status "%s"', (facts, script) => {
    expect(mission.play.idleStatus(after(script)).facts).toBe(facts)
  })
})
