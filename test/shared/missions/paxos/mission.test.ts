import { describe, expect, test } from 'vitest'
import { describeIncident } from '#shared/describe/incident.ts'
import { historyOf } from '#shared/export/history.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { paxos } from '#shared/missions/paxos/index.ts'
import { decisionIn } from '#shared/missions/paxos/blame.ts'
import { phaseOf } from '#shared/missions/paxos/protocol.ts'
import type { Message } from '#shared/missions/paxos/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { inLanguage } from '../../../helpers/in-language.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { flight, judge, proposer } from './proposer.ts'
import { randomWorkloadOf } from '../../sim/probe.ts'
import { verdictOf } from '../../consistency/verdict-of.ts'
import { playTestRound } from '../test-rounds.ts'

const mission = missions['paxos']!

test.each([
  [[11, 11, 11], 'west', true],
  [[11, 11, 11], 'north', false],
  [[11, 11, 12], 'west', false],
] as const)(
  'after reports of west with the ballots %j, replying %s at once is allowed: %s',
  (ballots, value, isSafe) => {
    const { self, deliver, perform } = proposer()
    for (const [index, ballot] of ballots.entries())
      deliver(self.peers[index]!, { kind: 'promise', flight, ballot: 13, accepted: { ballot, value: 'west' } })
    perform({ kind: 'propose', request: 1, value })
    expect(judge(self, { kind: 'reply', request: 1 }) === null).toBe(isSafe)
  },
)

test('a proposer that has promised a higher ballot does not accept its own proposal', () => {
  const { self, deliver, perform } = proposer()
  perform({ kind: 'promise', message: deliver('D', { kind: 'prepare', flight, ballot: 14 }), durable: true })
  perform({ kind: 'propose', request: 1, value: 'north' })
  for (const from of 'ABA') deliver(from, { kind: 'accepted', flight, ballot: 13, value: 'north' })
  expect([self.disk.acceptorStates, phaseOf(self, flight)]).toEqual([
    [{ flight, promisedBallot: 14, accepted: null }],
    'proposed',
  ])
})

test('a retry uses a ballot above all those seen, and ignores late promises for the old ballot', () => {
  const { self, sent, deliver, perform } = proposer()
  deliver('D', { kind: 'nack', rejectedKind: 'prepare', flight, ballot: 13, promisedBallot: 44 })
  perform({ kind: 'retry' })
  for (const from of 'AB') deliver(from, { kind: 'promise', flight, ballot: 13, accepted: null })
  expect([sent.at(-1), phaseOf(self, flight)]).toEqual([{ kind: 'prepare', flight, ballot: 53 }, 'preparing'])
})

test('accepting implies a promise, and an acceptor may ignore a lower ballot', () => {
  const { self, deliver, perform } = proposer()
  perform({
    kind: 'accept',
    message: deliver('E', { kind: 'accept', flight, ballot: 25, value: 'west' }),
    durable: true,
  })
  const mayIgnore = (ballot: number): boolean => {
    deliver('A', { kind: 'accept', flight, ballot, value: 'south' })
    return paxos.protocol.judge(self, { on: 'message', message: self.inbox.at(-1)! }, 'nothing') === null
  }
  expect([mayIgnore(21), mayIgnore(31)]).toEqual([true, false])
})

test.each([
  ['promise', { kind: 'prepare', flight, ballot: 25 }],
  ['accept', { kind: 'accept', flight, ballot: 25, value: 'west' }],
] as const)('allows an acceptor to %s only if it persists first', (kind, message) => {
  const { self, deliver } = proposer()
  const ref = deliver('E', message)
  expect([true, false].map(durable => judge(self, { kind, message: ref, durable }) === null)).toEqual([true, false])
})

describe.each([
  ['promise', { kind: 'prepare', flight, ballot: 14 }],
  ['accept', { kind: 'accept', flight, ballot: 14, value: 'west' }],
] as const)('a press of %s for a ballot below the promise', (kind, request) => {
  function acceptor() {
    const { self, deliver, perform } = proposer()
    return {
      deliver,
      promiseAt(clockMs: number, ballot: number, promisedFlight = flight): void {
        self.clockMs = clockMs
        const message = deliver('E', { kind: 'prepare', flight: promisedFlight, ballot })
        perform({ kind: 'promise', message, durable: true })
      },
      refusalAt: (clockMs: number, message: number) =>
        mission.protocol.actions[kind]!.refusal?.({ ...self, clockMs }, { kind, message, durable: true }),
    }
  }

  test('is held back for 2 s after the promise rose above it, and performed later', () => {
    const { deliver, promiseAt, refusalAt } = acceptor()
    const message = deliver('D', request)
    promiseAt(5_000, 25)
    promiseAt(6_000, 35)
    expect(refusalAt(7_000, message)).toEqual({ code: 'promise-just-raised', ballot: 14, promisedBallot: 35 })
    expect(refusalAt(7_001, message)).toBeNull()
    // The clock was set back.
    expect(refusalAt(1_000, message)).toBeNull()
  })

  test('is performed if the ballot was too low on arrival, or if the new promise is for another flight', () => {
    const { deliver, promiseAt, refusalAt } = acceptor()
    const early = deliver('D', request)
    promiseAt(0, 25, flight + 1)
    expect(refusalAt(0, early)).toBeNull()
    promiseAt(0, 25)
    expect(refusalAt(0, deliver('D', request))).toBeNull()
  })
})

test(
  'faultless students who press a second after choosing violate nothing and make no wrong move',
  tierOf(mission),
  () => {
    // Few rounds hold back a press. This one does.
    const heldBackSeed = 166
    let heldBackCount = 0
    for (const seed of [heldBackSeed, ...seedsUpTo(sampleSize({ test: 3, soak: 20 }))]) {
      const { watcher, facts } = playPacedClass(mission, { seed, paceMs: 3_000, lagMs: 1_000 })
      expect(watcher.result(), `seed ${seed}`).toMatchObject({ safety: { violations: 0 }, moves: { wrong: 0 } })
      heldBackCount += facts.filter(
        fact => fact.kind === 'refused' && fact.reason.code === 'promise-just-raised',
      ).length
    }
    expect(heldBackCount).toBeGreaterThan(0)
  },
)

test('agreement is violated for every flight whose clients are told two gates, and the history shows it too', () => {
  const facts: Fact[] = []
  const plan = { seed: 7, nodes: 5, durationMs: 300_000, rules: 'one-is-enough', chaos: 'default' } as const
  playTestRound(mission, plan, fact => facts.push(fact))
  expect(facts.filter(fact => fact.kind === 'violated' && fact.invariant === 'agreement')).toMatchObject([
    { values: { flight: 5 } },
  ])
  expect(verdictOf(historyOf(facts, mission.workload.history!))).toBe('violated')
})

test.each([
  ['my-value', 'ignoredReport'],
  ['last-letter-wins', 'brokenPromise'],
])('the incident of a student who believes %s says what was wrong', tierOf(mission), (misconception, code) => {
  const strategyOf = (seat: number): string => (seat === 1 ? misconception : 'good')
  const incident = playPacedClass(mission, { seed: 1, paceMs: 3_000, strategyOf }).watcher.incidents.best()!
  expect(incident).toMatchObject({ node: 'B', mistake: { code } })
  expect(describeIncident(incident, mission).decision?.sentence).toMatch(/^Node B .*, although /)
  expect(inLanguage('es', () => describeIncident(incident, spanishMissions['paxos']!)).decision?.sentence).toMatch(
    /^El nodo B .*, aunque /,
  )
})

test(
  'a promise that a power failure erased is traced to the promise, not to the later acceptance',
  tierOf(mission),
  () => {
    const strategyOf = (): string => 'ack-before-disk'
    const powerCut = { do: 'fault', type: 'power-cut', params: { nodes: ['half'] }, durationMs: 1_000 } as const
    const faultSteps = Array.from({ length: 7 }, (_, n) => ({ ...powerCut, atMs: 12_000 + n * 30_000 }))
    const { incidents } = playPacedClass(mission, { seed: 1, paceMs: 3_000, strategyOf, faultSteps }).watcher
    expect(incidents.best(({ violation }) => violation?.invariant === 'promise-kept')).toMatchObject({
      decision: { action: { kind: 'promise', durable: false } },
      fault: { effect: 'power-cut' },
    })
  },
)

test('the glossary defines Paxos, the ballot and the three roles in both languages', () => {
  for (const { lesson } of [mission, spanishMissions['paxos']!])
    for (const term of ['Paxos', 'ballot', 'proposer', 'acceptor', 'learner'])
      expect(lesson.glossary).toHaveProperty(term)
})

test('never reuses a ballot, despite repeated power failures at all nodes', () => {
  const oneFlight: Mission = {
    ...mission,
    workload: {
      ...randomWorkloadOf(mission),
      operation: () => ({ kind: 'assign-gate', flight, requestedValue: 'north' }),
      deadlineMs: 5_000,
    },
  }
  const ballots: number[] = []
  const sink = (fact: Fact): void => {
    if (fact.kind === 'sent' && fact.body.kind === 'prepare') ballots.push((fact.body as Message).ballot)
  }
  const sim = startSimulation({ mission: oneFlight, faults, sink }, 1, {
    ...createSettings(oneFlight, 1, 3, 200_000, 'L2', ['bot', 'bot', 'bot']),
    // No Prepare arrives in time, so a node can learn of its earlier ballots only from its disk.
    latency: { shape: 'constant', ms: 60_000 },
  })
  for (let atMs = 10_000; atMs < 60_000; atMs += 10_000)
    sim.submit({
      kind: 'fault',
      atMs,
      id: `${atMs}`,
      type: 'power-cut',
      params: { nodes: ['A', 'B', 'C'] },
      durationMs: 500,
    })
  sim.runUntil(60_000)
  // Each Prepare is sent to two peers.
  expect(ballots).toHaveLength(2 * new Set(ballots).size)
  expect(Math.max(...ballots)).toBeGreaterThan(20)
})

test('duelling proposers with a short backoff serve fewer clients, but violate no invariant', () => {
  // All clients ask in the same order, so that their proposers compete for every flight.
  const sameFlights: Mission = {
    ...mission,
    workload: {
      ...randomWorkloadOf(mission),
      operation: (_client, ...rest) => randomWorkloadOf(mission).operation(0, ...rest),
    },
  }
  const [good, hasty] = ['good', 'no-rest'].map(rules => {
    const kinds: string[] = []
    playTestRound(sameFlights, { seed: 1, nodes: 5, durationMs: 200_000, rules, chaos: 'none' }, fact =>
      kinds.push(fact.kind),
    )
    expect(kinds).not.toContain('violated')
    return kinds.filter(kind => kind === 'replied').length
  })
  expect(hasty).toBeLessThan(good! * 0.7)
})

test('a student has to adopt a reported value, and to reject a ballot, several times a round', tierOf(mission), () => {
  const rounds = sampleSize({ test: 3, soak: 20 })
  const seats = [0, 1, 2, 3, 4]
  const counts = { adoptions: 0, rejections: 0 }
  for (const seed of seedsUpTo(rounds))
    playWithStudents(mission, {
      seed,
      seats,
      onFact(fact) {
        if (fact.kind !== 'acted' || fact.rule !== null) return
        const decision = decisionIn(fact as Parameters<typeof decisionIn>[0])
        if (decision?.kind === 'reject') counts.rejections++
        if (decision?.kind === 'propose' && decision.value !== decision.requestedValue) counts.adoptions++
      },
    })
  expect(counts.adoptions / rounds / seats.length).toBeGreaterThan(2)
  expect(counts.rejections / rounds / seats.length).toBeGreaterThan(4)
})

test('recovery does not count time in which no client waits', () => {
  const { init, fold, value } = mission.scoring.metrics['recovery']!
  const state = init({ nodes: [], timings: {}, majority: 3 })
  for (const fact of [
    { kind: 'fault-started', atMs: 0, fault: 'cut' },
    { kind: 'requested', atMs: 1_000, client: 0 },
    { kind: 'fault-ended', atMs: 10_000, fault: 'cut' },
    { kind: 'expired', atMs: 14_000, client: 0 },
    { kind: 'requested', atMs: 90_000, client: 1 },
    { kind: 'replied', atMs: 101_000, client: 1 },
  ])
    fold(state, fact as Fact)
  expect(value(state, 200_000)).toBe(15_000)
})
