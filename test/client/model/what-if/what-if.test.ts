import { expect, test } from 'vitest'
import { alternativesAt, forkPlanAt } from '#client/model/what-if/alternatives.ts'
import { WorkerPool } from '#client/model/what-if/worker-pool.ts'
import type { WorkerHandle } from '#client/model/what-if/worker-pool.ts'
import { buildForkComparison, firstDifference } from '#client/model/what-if/fork-view.ts'
import { invariantDifferences, findDivergenceMs } from '#client/model/what-if/what-differs.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import {
  CURVE_POINT_COUNT,
  FIRST_FUTURES,
  FUTURE_COUNT,
  WhatIfRunner,
  violatedInvariants,
  coarseToFine,
  violationPercent,
} from '#client/model/what-if/what-if.ts'
import type { FuturesRequest } from '#client/workers/futures-worker.ts'
import { NO_FUTURES, countFuture, createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { createCursor } from '#shared/recording/cursor.ts'
import { replay } from '#shared/recording/replay.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { runToCompletion } from '#shared/recording/run-steps.ts'
import { play } from '../../../shared/analysis/decisions.ts'

const election = scenarios['election']!
/** The student at A votes twice, which violates `one-vote`. */
const replayed = replay(play(election, { seed: 1, level: 'L1', who: 'double-voter' }).recording)

const round: ReplayRound = runToCompletion(buildReplayRound(replayed))
/** Returns a round in which the student at A only grants one vote request, half a second after it arrives. */
function grantingOne(): { round: ReplayRound; no: number; atMs: number } {
  const idle = { seed: 5, level: 'L1', who: 'idle' } as const
  const voteRequest = replay(play(election, idle).recording).facts.find(
    fact => fact.kind === 'delivered' && fact.node === 'A' && fact.body.kind === 'ask-vote',
  )!
  const atMs = voteRequest.atMs + 500
  const played = replay(
    play(election, {
      ...idle,
      more: [
        {
          kind: 'act',
          atMs,
          seat: 0,
          action: { kind: 'grant', letter: voteRequest.kind === 'delivered' ? voteRequest.message : '', durable: true },
        },
      ],
    }).recording,
  )
  return {
    round: runToCompletion(buildReplayRound(played)),
    no: inputsOf(played.recording).findIndex(input => input.kind === 'act'),
    atMs,
  }
}
const cursor = createCursor(replayed)
const at = (ms: number, picked: string | null = null) =>
  alternativesAt(round, ms, picked, (atMs, seat) => cursor.at(atMs).selves[seat] ?? null)

/** A worker that records its requests and responds on demand. */
class FakeHand implements WorkerHandle {
  readonly requests: Extract<FuturesRequest, { kind: 'run' }>[] = []
  /** The futures that it has simulated. */
  readonly played: number[] = []
  rounds = 0
  ended = false
  onResponse: WorkerHandle['onResponse'] = () => undefined
  readonly #broken: (n: number) => string[]
  constructor(broken: (n: number) => string[] = () => []) {
    this.#broken = broken
  }
  post(message: FuturesRequest): void {
    if (message.kind === 'round') this.rounds++
    else this.requests.push(message)
  }
  answer(error: string | null = null): boolean {
    const one = this.requests.shift()
    if (one === undefined) return false
    this.played.push(...one.futures)
    this.onResponse(
      error === null
        ? { id: one.id, violated: one.futures.map(this.#broken), error }
        : { id: one.id, violated: null, error },
    )
    return true
  }
  terminate(): void {
    this.ended = true
  }
}
const settle = (): Promise<void> =>
  new Promise(done => {
    setTimeout(done, 0)
  })

test('the results at a fork time equal those of running the futures directly', async () => {
  const atMs = 200_000
  const futures = createFutureRunner(forkOriginOf(election, replayed, atMs), { atMs, changes: [] })
  const hands = [new FakeHand(futures), new FakeHand(futures)]
  const whatIf = new WhatIfRunner(round, new WorkerPool(replayed, hands))
  const [asPlayed] = at(atMs)
  expect(hands.map(({ rounds }) => rounds)).toEqual([1, 1])
  whatIf.evaluateAt(atMs, [asPlayed!], asPlayed!.key)
  while (hands.some(hand => hand.answer())) await settle()
  const numbers = Array.from({ length: FUTURE_COUNT }, (_, n) => n + 1)
  const expected = numbers.map(futures).reduce(countFuture, NO_FUTURES)
  expect(hands.flatMap(({ played }) => played).toSorted((a, b) => a - b)).toEqual(numbers)
  expect(whatIf.shares.value.get(asPlayed!.key)).toEqual(expected)
  expect(expected.violating).toBeGreaterThan(0)
  expect(violationPercent(expected, 'one-vote')).toBe(expected.byInvariant['one-vote'])
})

test('runs the chosen estimate, then the curve, then the rest, and drops outdated cursor times', async () => {
  const hand = new FakeHand()
  const whatIf = new WhatIfRunner(round, new WorkerPool(replayed, [hand]))
  const alternatives = at(200_000)
  const [asPlayed, other] = alternatives
  whatIf.computeCurve(asPlayed!)
  whatIf.evaluateAt(200_000, [other!, asPlayed!], asPlayed!.key)
  const seen: string[] = []
  const atOnce = hand.requests[0]?.futures.length ?? 0
  const own = FUTURE_COUNT / atOnce
  const first = FIRST_FUTURES / atOnce
  for (let n = 0; n < 2 * own + CURVE_POINT_COUNT; n++) {
    seen.push(`${hand.requests[0]!.plan.atMs} ${hand.requests[0]!.plan.changes.length}`)
    hand.answer()
    await settle()
  }
  // One batch of the curve was already running before the evaluation.
  expect(seen.slice(1, 1 + first)).toEqual(Array.from({ length: first }, () => '200000 0'))
  expect(seen.slice(1 + first, 5 + first)).toEqual(
    [32, 16, 48, 8].map(k => `${Math.round((round.endMs * k) / CURVE_POINT_COUNT)} 0`),
  )
  expect(seen.slice(first + CURVE_POINT_COUNT, own + CURVE_POINT_COUNT)).toEqual(
    Array.from({ length: own - first }, () => '200000 0'),
  )
  expect(seen.slice(own + CURVE_POINT_COUNT)).toEqual(
    Array.from({ length: own }, () => `200000 ${other!.changes.length}`),
  )
  whatIf.evaluateAt(100_000, [asPlayed!], asPlayed!.key)
  whatIf.evaluateAt(110_000, [asPlayed!], asPlayed!.key)
  hand.answer()
  await settle()
  expect(hand.requests[0]!.plan.atMs).toBe(110_000)
  expect(whatIf.shares.value.size).toBe(0)
})

test('reports progress, can be stopped, reports worker errors and terminates its workers', async () => {
  const hand = new FakeHand(() => ['one-vote'])
  const whatIf = new WhatIfRunner(round, new WorkerPool(replayed, [hand]))
  const [asPlayed] = at(0)
  whatIf.computeCurve(asPlayed!)
  expect(whatIf.progress.value).toBe(0)
  for (let n = 0; n < CURVE_POINT_COUNT; n++) {
    hand.answer()
    await settle()
  }
  expect(whatIf.progress.value).toBeCloseTo(0.05)
  expect(whatIf.curve.value).toHaveLength(CURVE_POINT_COUNT)
  expect(whatIf.curve.value.every(({ atMs }, n, list) => n === 0 || atMs > list[n - 1]!.atMs)).toBe(true)
  expect(whatIf.noReturnMs('one-vote')).toBe(0)
  whatIf.stop()
  hand.answer()
  await settle()
  expect([whatIf.stopped.value, hand.requests.length, whatIf.curve.value.length]).toEqual([true, 0, CURVE_POINT_COUNT])
  expect(whatIf.progress.value).toBeCloseTo(0.05)
  whatIf.evaluateAt(0, [asPlayed!], asPlayed!.key)
  hand.answer('it stumbled')
  await settle()
  expect(whatIf.error.value).toBe('it stumbled')
  whatIf.dispose()
  expect(hand.ended).toBe(true)
})

test('coarseToFine lists each index once, halving the gaps', () => {
  expect(coarseToFine(8)).toEqual([0, 4, 2, 6, 1, 5, 3, 7])
  expect(coarseToFine(CURVE_POINT_COUNT).toSorted((a, b) => a - b)).toEqual(
    Array.from({ length: CURVE_POINT_COUNT }, (_, n) => n),
  )
})

test('suggests valid alternatives for faults, the next decision and correct play', () => {
  const fault = inputsOf(replayed.recording).find(input => input.kind === 'fault')!
  const one = grantingOne()
  const its = createCursor(one.round.replayed)
  const inFault = at(fault.atMs + 5_000)
  const before = at(fault.atMs - 5_000)
  const deciding = alternativesAt(one.round, one.atMs - 200, 'A', (ms, seat) => its.at(ms).selves[seat] ?? null)
  expect(inFault[0]).toEqual({ key: 'as played', label: 'As played', changes: [] })
  expect(inFault.map(({ label }) => label).find(label => label.startsWith('No more: cut'))).toBeDefined()
  expect(before.map(({ label }) => label).find(label => label.startsWith('Never: cut'))).toBeDefined()
  expect(deciding.map(({ label }) => label)).toEqual(
    expect.arrayContaining(['A does not: Grant', 'A: Deny, not Grant', 'A plays by the rules']),
  )
  expect(deciding.find(({ label }) => label === 'A: Deny, not Grant')!.changes).toEqual([
    { kind: 'decide', input: one.no, action: { kind: 'deny', letter: expect.any(String) } },
  ])
  for (const [of, ms, list] of [
    [round, fault.atMs + 5_000, inFault],
    [round, fault.atMs - 5_000, before],
    [one.round, one.atMs - 200, deciding],
  ] as const) {
    expect(list.length).toBeLessThanOrEqual(6)
    expect(new Set(list.map(({ key }) => key)).size).toBe(list.length)
    for (const each of list) expect(forkPlanAt(of, each, ms)).toEqual({ atMs: ms, changes: each.changes })
  }
  expect(
    forkPlanAt(
      one.round,
      deciding.find(({ key }) => key.startsWith('withdraw'))!,
      one.atMs + 1,
    ),
  ).toBeNull()
})

test('a fork without the second vote has no violation and reports the dropped decision', () => {
  const violation = round.violations.find(({ invariant }) => invariant === 'one-vote')!
  const second = violation.steps.at(-1)!.fact
  const no = inputsOf(replayed.recording).findLastIndex(
    input => input.kind === 'act' && input.action.kind === 'grant' && input.atMs <= second.atMs,
  )
  const atMs = inputsOf(replayed.recording)[no]!.atMs
  const branch = runToCompletion(
    buildForkComparison(round, { key: 'x', label: 'x', changes: [{ kind: 'withdraw', input: no }] }, atMs),
  )!
  expect(branch.round.violations.some(({ n }) => n === violation.n)).toBe(false)
  expect(branch.fork?.dropped[0]).toMatchObject({ node: 'A', atMs, actionLabel: 'Grant', cause: 'withdrawn' })
  expect(branch.fork?.takenOverNodes).toEqual(['A'])
  // The first difference is the missing vote, not the change of player.
  expect(replayed.facts[branch.firstDifference!.own!]).toMatchObject({
    kind: 'acted',
    node: 'A',
    atMs,
    action: { kind: 'grant' },
  })
  expect(branch.firstDifference!.atMs).toBe(atMs)
  const same = runToCompletion(buildForkComparison(round, at(0)[0]!, 0))!
  expect([same.firstDifference, same.fork?.dropped, same.round.replayed.digest]).toEqual([null, [], replayed.digest])
  const last = replayed.facts.at(-1)!
  expect(firstDifference(replayed.facts, replayed.facts.slice(0, -1), 0)).toEqual({
    own: last.n,
    other: null,
    atMs: last.atMs,
  })
  expect(firstDifference(replayed.facts.slice(0, -1), replayed.facts, 0)).toEqual({
    own: null,
    other: last.n,
    atMs: last.atMs,
  })
})

test('the first difference is the first differing effect, never the change itself', () => {
  const changes = new Set([
    'seat-changed',
    'level-changed',
    'fault-started',
    'fault-turned',
    'fault-ended',
    'fault-refused',
  ])
  const fault = inputsOf(replayed.recording).find(input => input.kind === 'fault')!
  /** Normalises facts by removing their numbers, planned arrivals and rules. */
  const happened = (facts: readonly Fact[]) =>
    facts
      .filter(({ kind }) => !changes.has(kind))
      .map(fact => ({
        n: fact.n,
        atMs: fact.atMs,
        as: JSON.stringify({ ...fact, n: 0, before: [], because: [], arrivals: [], rule: null }),
      }))
  const ours = happened(replayed.facts)
  let changesFirst = 0
  for (const ms of [fault.atMs - 5_000, fault.atMs + 5_000])
    for (const each of at(ms).slice(1)) {
      const branch = runToCompletion(buildForkComparison(round, each, ms))!
      const its = happened(branch.round.replayed.facts)
      const first = branch.firstDifference
      const same = ours.findIndex((one, place) => one.as !== its[place]?.as)
      const place = same < 0 && its.length > ours.length ? ours.length : same
      expect([each.label, first?.own, first?.other]).toEqual([
        each.label,
        ...(place < 0 ? [undefined, undefined] : [ours[place]?.n ?? null, its[place]?.n ?? null]),
      ])
      expect(first?.atMs).toBe(
        place < 0 ? undefined : Math.min(ours[place]?.atMs ?? Infinity, its[place]?.atMs ?? Infinity),
      )
      const raw = replayed.facts.findIndex(
        (one, n) => JSON.stringify(one) !== JSON.stringify(branch.round.replayed.facts[n]),
      )
      if (changes.has(branch.round.replayed.facts[raw]?.kind ?? '') || changes.has(replayed.facts[raw]?.kind ?? ''))
        changesFirst++
    }
  // In most alternatives, the first raw difference is the change itself.
  expect(changesFirst).toBeGreaterThan(2)
})

test('resumes a stopped curve without repeating or skipping futures, in any worker order', async () => {
  const broken = (n: number): string[] => [...(n % 3 === 0 ? ['one-vote'] : []), ...(n % 7 === 0 ? ['one-leader'] : [])]
  const hands = [new FakeHand(broken), new FakeHand(broken), new FakeHand(broken)]
  const whatIf = new WhatIfRunner(round, new WorkerPool(replayed, hands))
  const [asPlayed] = at(0)
  whatIf.computeCurve(asPlayed!)
  const some = async (turns: number): Promise<void> => {
    for (let n = 0; n < turns; n++) {
      hands[(n * n) % 3]!.answer()
      await settle()
    }
  }
  for (const turns of [50, 200, 170]) {
    await some(turns)
    whatIf.stop()
    const shares = JSON.stringify(whatIf.curve.value)
    const done = whatIf.progress.value
    await some(6)
    // Running batches are discarded, and requesting the same curve leaves it stopped.
    whatIf.computeCurve(asPlayed!)
    expect([JSON.stringify(whatIf.curve.value), whatIf.progress.value, whatIf.stopped.value]).toEqual([
      shares,
      done,
      true,
    ])
    whatIf.resume()
    expect([whatIf.progress.value, whatIf.stopped.value]).toEqual([done, false])
  }
  while (hands.map(hand => hand.answer()).includes(true)) await settle()
  const all = Array.from({ length: FUTURE_COUNT }, (_, n) => broken(n + 1)).reduce(countFuture, NO_FUTURES)
  expect(whatIf.progress.value).toBeNull()
  expect(whatIf.curve.value).toHaveLength(CURVE_POINT_COUNT)
  for (const { shares } of whatIf.curve.value) expect(shares).toEqual(all)
  // Another alternative starts even if the previous curve was stopped.
  whatIf.stop()
  whatIf.computeCurve({ ...asPlayed!, key: 'another' })
  expect([whatIf.progress.value, whatIf.stopped.value]).toEqual([0, false])
}, 20_000)

test('computes a violation percentage for each violated invariant', () => {
  const shares = [['one-vote'], ['one-vote', 'one-leader'], []].reduce(countFuture, NO_FUTURES)
  const others = [['parcels-once']].reduce(countFuture, NO_FUTURES)
  expect([...violatedInvariants([shares, others, NO_FUTURES])]).toEqual(['one-vote', 'one-leader', 'parcels-once'])
  expect(
    [null, 'one-vote', 'one-leader', 'parcels-once'].map(invariant => Math.round(violationPercent(shares, invariant)!)),
  ).toEqual([67, 67, 33, 0])
})

test('finds the invariants whose rates differ, and when two alternatives diverge under one seed', () => {
  const asPlayed = { total: 100, violating: 53, byInvariant: { 'one-vote': 50, 'steps-down': 8 } }
  const other = { total: 100, violating: 96, byInvariant: { 'one-vote': 55, 'steps-down': 90 } }
  expect(invariantDifferences(asPlayed, other)).toEqual([{ invariant: 'steps-down', asPlayed: 8, other: 90 }])
  const atMs = 10_000
  const all = at(atMs)
  const [first] = all
  const good = all.find(({ key }) => key === 'good')
  if (first === undefined || good === undefined) throw new Error('no alternatives')
  expect(findDivergenceMs(round, first, first, atMs)).toBeNull()
  expect(findDivergenceMs(round, first, good, atMs)).toBeGreaterThanOrEqual(atMs)
})
