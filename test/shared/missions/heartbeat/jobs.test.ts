import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import type { HeartbeatTypes } from '#shared/missions/heartbeat/state.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { runDecisionCards } from '../card-students.ts'

/** Starts a round of three nodes without faults, in which a student plays A. */
function startRound() {
  const mission = missions['heartbeat']!
  const facts: Fact<HeartbeatTypes>[] = []
  const sim = startSimulation(
    { mission, faults, sink: fact => facts.push(fact as Fact<HeartbeatTypes>) },
    3,
    createSettings(mission, 3, 3, 300_000, 'L2', ['student', 'bot', 'bot']),
  )
  const act = (atMs: number, action: { kind: string; peer?: string; message?: string }): void => {
    sim.submit({ kind: 'act', atMs, seat: 0, action })
    sim.runUntil(atMs + 1)
  }
  const jobsSent = () =>
    facts.flatMap(fact =>
      fact.kind === 'sent' && fact.node === 'A' && fact.body.kind === 'job'
        ? [{ ...fact.body, to: fact.to, atMs: fact.atMs }]
        : [],
    )
  const replies = () => facts.filter(fact => fact.kind === 'replied').filter(({ node }) => node === 'A')
  return { sim, facts, act, jobsSent, replies }
}

describe('jobs', () => {
  test('go to the trusted peers in turn, and take 20 s there', () => {
    const { sim, jobsSent, replies } = startRound()
    sim.runUntil(90_000)
    expect(
      jobsSent()
        .map(({ to }) => to)
        .join(''),
    ).toMatch(/^(BC){4,}B?$/)
    expect(replies().length).toBeGreaterThan(5)
    for (const { tookMs } of replies()) expect(tookMs).toBeGreaterThan(20_000)
  })

  test('restart on another peer after a suspicion, and the result of the cancelled attempt is ignored', () => {
    const { sim, facts, act, jobsSent, replies } = startRound()
    act(40_000, { kind: 'suspect', peer: 'B' })
    sim.runUntil(120_000)
    const restarted = jobsSent().filter(({ attempt }) => attempt === 2)
    const wasRestarted = (job: number): boolean => restarted.some(other => other.job === job)
    expect(new Set(restarted.map(({ to, atMs }) => `${to} ${atMs}`))).toEqual(new Set(['C 40000']))
    expect(jobsSent().filter(({ to, atMs }) => to === 'B' && atMs > 40_000)).toEqual([])
    const resultsFromB = facts
      .filter(fact => fact.kind === 'delivered')
      .filter(
        ({ node, from, body }) => node === 'A' && from === 'B' && body.kind === 'result' && wasRestarted(body.job),
      )
    expect(resultsFromB).toHaveLength(restarted.length)
    const lateReplies = replies().filter(({ reply }) => wasRestarted(reply.job))
    expect(lateReplies.length).toBeGreaterThan(0)
    for (const { atMs } of lateReplies) expect(atMs).toBeGreaterThan(60_000)
  })

  test('bring a complaint only if a cancelled attempt finished too', () => {
    const { sim, facts, act, jobsSent } = startRound()
    act(40_000, { kind: 'suspect', peer: 'B' })
    sim.runUntil(120_000)
    const complaints = facts.filter(fact => fact.kind === 'complained').map(({ complaint }) => complaint)
    const restarted = jobsSent().filter(({ attempt }) => attempt === 2)
    expect(complaints).toMatchObject(restarted.map(() => ({ code: 'ranTwice', values: { worker: 'B' } })))
  })

  test(
    'bring a correct student few complaints of running twice, and those blame the timeout',
    tierOf('heartbeat'),
    () => {
      const codes: string[] = []
      for (const seed of [1, 2, 3])
        runDecisionCards(missions['heartbeat']!, {
          seed,
          stage: 'unguided',
          isSolo: true,
          paceMs: 3_000,
          onFact: fact =>
            void (fact.kind === 'complained' && fact.nodes.includes('C') && codes.push(fact.complaint.code)),
        })
      // The client of a job that meets an outage and then the partition can give up, whatever the student does.
      const others = codes.filter(code => code !== 'gaveUp')
      expect(new Set(others)).toEqual(new Set(['timeoutErred']))
      expect(others.length).toBeLessThanOrEqual(3)
    },
  )

  test.each([
    [52_000, []],
    [68_000, ['stuck']],
  ])('at a peer that is partitioned at 30 s and suspected at %i ms bring the complaints %j', (atMs, expected) => {
    const { sim, facts, act } = startRound()
    sim.submit({ kind: 'fault', atMs: 30_000, id: 'p', type: 'partition', params: { side: ['B'] }, durationMs: 60_000 })
    act(atMs, { kind: 'suspect', peer: 'B' })
    sim.runUntil(100_000)
    const codes = facts.flatMap(fact =>
      fact.kind === 'complained' && fact.wasServed && fact.nodes.includes('A') ? fact.complaint.code : [],
    )
    expect([...new Set(codes)]).toEqual(expected)
  })

  test('wait while no peer is trusted, and are sent as soon as one is', () => {
    const { sim, facts, act, jobsSent } = startRound()
    act(1, { kind: 'suspect', peer: 'B' })
    act(3, { kind: 'suspect', peer: 'C' })
    sim.runUntil(30_000)
    expect(jobsSent()).toEqual([])
    const latest = facts
      .filter(fact => fact.kind === 'delivered')
      .findLast(({ node, from, body }) => node === 'A' && from === 'B' && body.kind === 'heartbeat')
    act(30_001, { kind: 'trust', message: latest!.message })
    expect(new Set(jobsSent().map(({ to }) => to))).toEqual(new Set(['B']))
  })
})

describe('a silent peer', () => {
  /** Holds B's messages from 30 s to 47 s. */
  function holdB() {
    const round = startRound()
    const params = { from: ['B'], to: ['A'] }
    round.sim.submit({ kind: 'fault', atMs: 30_000, id: 'hold', type: 'hold', params, durationMs: 17_000 })
    return round
  }

  test.each([
    [48_000, 'refused'],
    [49_500, 'violated'],
  ])('whose heartbeat arrives at 47 s: a suspicion at %i ms is %s', (atMs, outcome) => {
    const { facts, act } = holdB()
    act(atMs, { kind: 'suspect', peer: 'B' })
    expect(facts.map(({ kind }) => kind).filter(kind => kind === 'refused' || kind === 'violated')).toEqual([outcome])
  })
})
