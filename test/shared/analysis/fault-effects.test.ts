import { describe, expect, test } from 'vitest'
import { AFTERMATH_MS, FaultEffects } from '#shared/analysis/fault-effects.ts'
import { isHarmful } from '#shared/analysis/incidents/ranking.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import { describeFaultEffect } from '#shared/describe/fault-effects.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import { createSettings } from '#shared/recording/header.ts'
import { OVERDUE_AFTER_MS } from '#shared/sim/model/availability.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FaultCounts } from '#shared/sim/model/results.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { answerCarelessly, scoreDecisionCards } from '../missions/card-students.ts'
import { withPlan } from '../missions/test-rounds.ts'

const IDS = [...'ABCDE']
const ALL_LINKS = { from: IDS, to: IDS }
const DELAY = { ...ALL_LINKS, extraMs: 2_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 }
const SEED = 5
const FROM_MS = 20_000
const TO_MS = 80_000
const mission = missions['quorum-store']!

/** Lets bots play Quorums, with the given faults from `FROM_MS` to `TO_MS`. */
function play(injected: readonly (readonly [string, Json])[]) {
  const bots = IDS.map(() => 'bot' as const)
  const settings = createSettings(mission, SEED, IDS.length, 180_000, 'L2', bots)
  const effects = new FaultEffects(mission, IDS, SEED)
  const results = watchResult(mission, { seed: SEED, settings }, () => sim)
  const sink = (fact: Fact): void => {
    results.onFact(fact)
    effects.onFact(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink }, SEED, settings)
  for (const [index, [type, params]] of injected.entries()) {
    const durationMs = Math.min(TO_MS - FROM_MS, faults[type as keyof typeof faults].durationMsMax)
    sim.submit({ kind: 'fault', atMs: FROM_MS, id: `h${index}`, type, params, durationMs })
  }
  sim.runUntil(150_000)
  const { trace } = results
  return { trace, counts: trace.faults.map(({ start }) => effects.countsOf(start.n)) }
}

describe('the counts of a fault', () => {
  test.each([
    ['partition', { side: ['A', 'B'] }, 'lost'],
    ['loss', { ...ALL_LINKS, share: 30 }, 'lost'],
    ['crash', { nodes: ['A'] }, 'lost'],
    ['latency', { ...DELAY, share: 40 }, 'delayed'],
    ['hold', ALL_LINKS, 'delayed'],
    ['pause', { nodes: ['A'] }, 'delayed'],
    ['slow-node', { nodes: ['A'], workMs: 1_000 }, 'delayed'],
    ['duplicate', { ...ALL_LINKS, share: 30 }, 'duplicated'],
  ] as const)('match the messages that the trace finds disturbed by %s', (type, params, kind) => {
    const { trace, counts } = play([[type, params]])
    const traced = trace.messages.flatMap(({ disturbances }) => disturbances.filter(other => other.kind === kind))
    expect(traced.length).toBeGreaterThan(0)
    expect(counts).toMatchObject([
      { dropped: 0, delayed: 0, duplicated: 0, [kind === 'lost' ? 'dropped' : kind]: traced.length },
    ])
  })

  test('give each lost message to one of two overlapping faults', () => {
    const { trace, counts } = play([
      ['partition', { side: ['A', 'B'] }],
      ['loss', { ...ALL_LINKS, share: 30 }],
    ])
    const lostBy = (reason: string) => trace.facts.filter(fact => fact.kind === 'lost' && fact.reason === reason).length
    expect(counts.map(({ dropped }) => dropped)).toEqual([lostBy('cut'), lostBy('loss')])
  })

  test('give a message to both of two overlapping delays', () => {
    const { trace, counts } = play([
      ['latency', DELAY],
      ['latency', { ...DELAY, extraMs: 500 }],
    ])
    const sent = trace.messages.filter(({ sent: { atMs } }) => atMs >= FROM_MS && atMs < TO_MS)
    expect(counts.map(({ delayed }) => delayed)).toEqual([sent.length, sent.length])
  })

  test('include only the requests that ended meanwhile', () => {
    const { trace, counts } = play([['partition', { side: ['A', 'B'] }]])
    const ends = [...trace.requests.values()].flatMap(({ end }) => end ?? [])
    const ended = ends.filter(({ atMs }) => atMs > FROM_MS && atMs < TO_MS)
    const served = ended.filter(end => end.kind === 'replied' && mission.workload.outcome?.(end.reply) === 'served')
    expect(served.length).toBeLessThan(ended.length)
    expect(ended.length).toBeLessThan(ends.length)
    expect(counts[0]?.requests).toEqual({ served: served.length, ended: ended.length })
  })
})

test('an incident counts for the fault that exposed it, and not for one that only ran meanwhile', () => {
  const plan = [
    partitionBetween(30_000, 150_000, 'A', 'B'),
    faultBetween(0, null, 'duplicate', { ...ALL_LINKS, share: 1 }),
  ]
  const options = { seed: 2, stage: 'guided', strategy: answerCarelessly(25), untilMs: 180_000 } as const
  const { trace, incidents } = scoreDecisionCards(withPlan(mission, plan), options)
  const harmful = [...incidents.ranked(outline => isHarmful(mission, outline))]
  const exposed = harmful.filter(({ fault }) => fault?.start?.type === 'partition')
  expect([exposed.length > 0, exposed.length < harmful.length]).toEqual([true, true])
  expect(runToCompletion(incidents.countExposedInSteps(outline => isHarmful(mission, outline)))).toEqual({
    [trace.faults[1]!.start.n]: exposed.length,
  })
})

describe('a fault among hand-written facts', () => {
  const started = { kind: 'fault-started', atMs: 1_000, fault: 'h1', type: 'partition', params: { side: ['A'] } }
  const ended = { kind: 'fault-ended', atMs: 100_000, fault: 'h1' }
  function countsAfter(...drafts: object[]): FaultCounts {
    const effects = new FaultEffects({ workload: { ...mission.workload, outcome: () => 'served' } }, IDS, SEED)
    const start = drafts.indexOf(started)
    for (const [n, draft] of drafts.entries())
      effects.onFact({ n, because: draft === ended ? [start] : [], ...draft } as unknown as Fact)
    return effects.countsOf(start)
  }

  test('counts a client that is still waiting after a minute as unserved, and a later one as waiting', () => {
    expect(ended.atMs).toBeGreaterThan(OVERDUE_AFTER_MS)
    const requested = (atMs: number) => ({ kind: 'requested', atMs, request: String(atMs) })
    const counts = countsAfter(requested(0), started, requested(90_000), ended)
    expect(counts).toMatchObject({ requests: { served: 0, ended: 0, overdue: 1 }, waiting: 1 })
  })

  test('does not count the time that a client had waited before it began', () => {
    const { requests } = countsAfter({ kind: 'requested', atMs: -90_000, request: 'r' }, started)
    expect(requests).toEqual({ served: 0, ended: 0 })
  })

  test('ignores a complaint about a request that was served before it began', () => {
    const replied = (atMs: number, request: string) => ({ kind: 'replied', atMs, request })
    const complained = { kind: 'complained', atMs: 3_000, request: 'old', wasServed: true }
    const { requests } = countsAfter(replied(0, 'old'), started, replied(2_000, 'new'), complained)
    expect(requests).toEqual({ served: 1, ended: 1 })
  })

  test.each([
    [AFTERMATH_MS, 1],
    [AFTERMATH_MS + 1, 0],
  ])('notes a violation %i ms after its end %i times', (afterMs, violations) => {
    const counts = countsAfter(started, ended, { kind: 'violated', atMs: ended.atMs + afterMs })
    expect(counts).toMatchObject({ violations: 0, later: { violations } })
  })
})

describe('describeFaultEffect', () => {
  const requests = { served: 3, ended: 4 }
  const counts = {
    dropped: 7,
    delayed: 0,
    duplicated: 0,
    requests,
    waiting: 2,
    violations: 0,
    complaints: 0,
    later: { violations: 0, complaints: 0 },
  }
  const describeWith = (changes: Partial<FaultCounts>, exposed = 0, phase: 'aftermath' | 'over' = 'over') =>
    describeFaultEffect({ ...counts, ...changes }, { exposed, phase, actsOnNodes: false })

  test('gives the counts, and says that the protocol withstood a fault that no harm followed', () => {
    expect(describeWith({})).toEqual({
      counts: '7 messages dropped. 3 of 4 requests served during the fault. 2 clients left waiting.',
      outcome: { kind: 'withstood', text: 'The protocol withstood this fault.' },
    })
  })

  test('draws no final conclusion while a harm can still come', () => {
    expect(describeWith({}, 0, 'aftermath').outcome?.text).toMatch(/^So far/)
  })

  test('does not blame a fault for violations that merely happened meanwhile', () => {
    expect(describeWith({ violations: 2 }).outcome?.kind).toBe('meanwhile')
    expect(describeWith({ violations: 2 }, 1).outcome?.text).toBe('It led to harm.')
  })

  test('does not clear a fault that a violation soon followed', () => {
    const { outcome } = describeWith({ later: { violations: 1, complaints: 0 } })
    expect(outcome?.text).toBe('1 violation soon after it ended.')
  })

  test('draws no conclusion from a fault that hit nothing', () => {
    expect(describeWith({ dropped: 0 }).outcome).toBeNull()
  })

  test('does not say that the protocol withstood a fault if clients complained', () => {
    const { outcome } = describeWith({ complaints: 2 })
    expect(outcome?.text).toBe('No violation during the fault, but 2 complaints.')
  })

  test('does not say that a protocol withstood a fault if it served no more than half', () => {
    expect(describeWith({ requests: { served: 2, ended: 4 } }).outcome?.text).toBe('No violation during the fault.')
  })
})
