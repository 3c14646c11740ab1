import { expect, test } from 'vitest'
import { election } from '#shared/missions/election/index.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { nodeA } from './node.ts'

const mission = missions['election'] as Mission

test('a faultless class that takes 6 s a decision makes no mistake, is safe and serves most requests', () => {
  const results = [1, 2, 3].map(seed => playPacedClass(mission, { seed, paceMs: 6_000 }).watcher.result())
  const sumOf = (field: 'served' | 'ended'): number =>
    results.reduce((sum, { availability }) => sum + availability[field], 0)
  expect(results.map(result => [verdictOf(result), result.moves.wrong])).toEqual(results.map(() => ['safe', 0]))
  expect(sumOf('served') / sumOf('ended')).toBeGreaterThan(0.5)
})

test('a RequestVote restarts the election timer on arrival, but only if the node may grant it', () => {
  const timerAfter = (term: number): number => {
    const self = nodeA(5, { disk: { term: 3, votedFor: 'C' } })
    election.protocol.onDelivery(self, 'B', { kind: 'request-vote', term })
    return self.memory.electionTimerStartedAtMs
  }
  expect([timerAfter(3), timerAfter(4)]).toEqual([10_000, 100_000])
})

test('a candidate resends RequestVote only to the peers that have sent nothing in its term', () => {
  const self = nodeA(5, { disk: { term: 3, votedFor: 'A' }, memory: { role: 'candidate', votes: ['A'] } })
  election.protocol.onDelivery(self, 'B', { kind: 'request-vote', term: 3 })
  election.protocol.onDelivery(self, 'C', { kind: 'vote', term: 3, granted: false })
  election.protocol.onDelivery(self, 'D', { kind: 'vote', term: 2, granted: false })
  const asked: string[] = []
  const out = { send: (to: string) => asked.push(to) } as never
  election.protocol.actions['resend-request-vote'].perform(self, { kind: 'resend-request-vote' }, out)
  expect(asked).toEqual(['D', 'E'])
})

test('a forgotten term is traced to the vote before the power failure, and to that failure', () => {
  const strategyOf = (seat: number): string => (seat === 1 ? 'forgetful-voter' : 'good')
  const incidents = [1, 2, 3].flatMap(
    seed => playPacedClass(mission, { seed, paceMs: 3_000, strategyOf }).watcher.incidents.best() ?? [],
  )
  expect(incidents.length).toBeGreaterThan(0)
  for (const { node, decision, fault } of incidents) {
    expect({ node, fault }).toMatchObject({ node: 'B', fault: { effect: 'power-cut' } })
    expect(decision.atMs).toBeLessThan(fault?.atMs ?? 0)
  }
})
