import { expect, test } from 'vitest'
import { alternativesAt, forkPlanAt } from '#client/model/what-if/alternatives.ts'
import { WorkerPool } from '#client/model/what-if/worker-pool.ts'
import type { WorkerHandle } from '#client/model/what-if/worker-pool.ts'
import { buildForkComparison, firstDifference } from '#client/model/what-if/round-comparison.ts'
import { invariantDifferences, findDivergenceMs } from '#client/model/what-if/differences.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import {
  CURVE_POINT_COUNT,
  QUICK_ESTIMATE_FUTURE_COUNT,
  FUTURE_COUNT,
  WhatIfRunner,
  violatedInvariants,
  coarseToFineIndices,
  violationPercent,
} from '#client/model/what-if/what-if.ts'
import type { FuturesRequest } from '#client/workers/futures-worker.ts'
import { NO_FUTURES, countFuture, createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { replay } from '../../../recordings.ts'

const election = missions['election']!
/** The student at A votes twice, which violates `one-vote`. */
const replayed = replay(play(election, { seed: 2, level: 'L1', strategy: 'double-voter' }).recording)

const round: ReplayRound = runToCompletion(buildReplayRound(replayed))
/** Returns a round in which the student at A only grants one vote request, half a second after it arrives. */
function roundWithOneGrant(): { round: ReplayRound; inputNo: number; atMs: number } {
  const idle = { seed: 5, level: 'L1', strategy: 'idle' } as const
  const voteRequest = replay(play(election, idle).recording).facts.find(
    fact => fact.kind === 'delivered' && fact.node === 'A' && fact.body.kind === 'request-vote',
  )!
  const atMs = voteRequest.atMs + 500
  const played = replay(
    play(election, {
      ...idle,
      extraInputs: [
        {
          kind: 'act',
          atMs,
          seat: 0,
          action: {
            kind: 'grant-vote',
            message: voteRequest.kind === 'delivered' ? voteRequest.message : '',
            durable: true,
          },
        },
      ],
    }).recording,
  )
  return {
    round: runToCompletion(buildReplayRound(played)),
    inputNo: inputsOf(played.recording).findIndex(input => input.kind === 'act'),
    atMs,
  }
}
const cursor = createReplayCursor(replayed)
const alternativesFor = (ms: number, selectedNode: string | null = null) =>
  alternativesAt(round, ms, selectedNode, (atMs, seat) => cursor.at(atMs).selves[seat] ?? null)

/** A worker that records its requests and responds on demand. */
class FakeWorker implements WorkerHandle {
  readonly requests: Extract<FuturesRequest, { kind: 'run' }>[] = []
  /** The futures that it has simulated. */
  readonly played: number[] = []
  rounds = 0
  ended = false
  onResponse: WorkerHandle['onResponse'] = () => undefined
  readonly #violationsOf: (n: number) => string[]
  constructor(violationsOf: (n: number) => string[] = () => []) {
    this.#violationsOf = violationsOf
  }
  post(message: FuturesRequest): void {
    if (message.kind === 'round') this.rounds++
    else this.requests.push(message)
  }
  respond(error: string | null = null): boolean {
    const item = this.requests.shift()
    if (item === undefined) return false
    this.played.push(...item.futures)
    this.onResponse(
      error === null
        ? { id: item.id, violated: item.futures.map(this.#violationsOf), error }
        : { id: item.id, violated: null, error },
    )
    return true
  }
  terminate(): void {
    this.ended = true
  }
}
const settle = (): Promise<void> =>
  new Promise(resolve => {
    setTimeout(resolve, 0)
  })

test('the results at a fork time equal those of running the futures directly', { tags: 'slow' }, async () => {
  const atMs = 200_000
  const futures = createFutureRunner(forkOriginOf(election, replayed, atMs), { atMs, changes: [] })
  const workers = [new FakeWorker(futures), new FakeWorker(futures)]
  const runner = new WhatIfRunner(round, new WorkerPool(replayed, workers))
  const [asPlayed] = alternativesFor(atMs)
  expect(workers.map(({ rounds }) => rounds)).toEqual([1, 1])
  runner.evaluateAt(atMs, [asPlayed!], asPlayed!.key)
  while (workers.some(worker => worker.respond())) await settle()
  const numbers = Array.from({ length: FUTURE_COUNT }, (_, n) => n + 1)
  const expected = numbers.map(futures).reduce(countFuture, NO_FUTURES)
  expect(workers.flatMap(({ played }) => played).toSorted((a, b) => a - b)).toEqual(numbers)
  expect(runner.shares.value.get(asPlayed!.key)).toEqual(expected)
  expect(expected.violating).toBeGreaterThan(0)
  expect(violationPercent(expected, 'one-vote')).toBe(expected.byInvariant['one-vote'])
})

test('runs the chosen estimate, then the curve, then the rest, and drops outdated cursor times', async () => {
  const worker = new FakeWorker()
  const runner = new WhatIfRunner(round, new WorkerPool(replayed, [worker]))
  const alternatives = alternativesFor(200_000)
  const [asPlayed, other] = alternatives
  runner.computeCurve(asPlayed!)
  runner.evaluateAt(200_000, [other!, asPlayed!], asPlayed!.key)
  const runOrder: string[] = []
  const batchSize = worker.requests[0]?.futures.length ?? 0
  const batchCount = FUTURE_COUNT / batchSize
  const first = QUICK_ESTIMATE_FUTURE_COUNT / batchSize
  for (let n = 0; n < 2 * batchCount + CURVE_POINT_COUNT; n++) {
    runOrder.push(`${worker.requests[0]!.plan.atMs} ${worker.requests[0]!.plan.changes.length}`)
    worker.respond()
    await settle()
  }
  // One batch of the curve was already running before the evaluation.
  expect(runOrder.slice(1, 1 + first)).toEqual(Array.from({ length: first }, () => '200000 0'))
  expect(runOrder.slice(1 + first, 5 + first)).toEqual(
    [32, 16, 48, 8].map(k => `${Math.round((round.endMs * k) / CURVE_POINT_COUNT)} 0`),
  )
  expect(runOrder.slice(first + CURVE_POINT_COUNT, batchCount + CURVE_POINT_COUNT)).toEqual(
    Array.from({ length: batchCount - first }, () => '200000 0'),
  )
  expect(runOrder.slice(batchCount + CURVE_POINT_COUNT)).toEqual(
    Array.from({ length: batchCount }, () => `200000 ${other!.changes.length}`),
  )
  runner.evaluateAt(100_000, [asPlayed!], asPlayed!.key)
  runner.evaluateAt(110_000, [asPlayed!], asPlayed!.key)
  worker.respond()
  await settle()
  expect(worker.requests[0]!.plan.atMs).toBe(110_000)
  expect(runner.shares.value.size).toBe(0)
})

test('reports progress, can be stopped, reports worker errors and terminates its workers', async () => {
  const worker = new FakeWorker(() => ['one-vote'])
  const runner = new WhatIfRunner(round, new WorkerPool(replayed, [worker]))
  const [asPlayed] = alternativesFor(0)
  runner.computeCurve(asPlayed!)
  expect(runner.progress.value).toBe(0)
  for (let n = 0; n < CURVE_POINT_COUNT; n++) {
    worker.respond()
    await settle()
  }
  expect(runner.progress.value).toBeCloseTo(0.05)
  expect(runner.curve.value).toHaveLength(CURVE_POINT_COUNT)
  expect(runner.curve.value.every(({ atMs }, n, list) => n === 0 || atMs > list[n - 1]!.atMs)).toBe(true)
  expect(runner.noReturnMs('one-vote')).toBe(0)
  runner.stop()
  worker.respond()
  await settle()
  expect([runner.stopped.value, worker.requests.length, runner.curve.value.length]).toEqual([
    true,
    0,
    CURVE_POINT_COUNT,
  ])
  expect(runner.progress.value).toBeCloseTo(0.05)
  runner.evaluateAt(0, [asPlayed!], asPlayed!.key)
  worker.respond('it stumbled')
  await settle()
  expect(runner.error.value).toBe('it stumbled')
  runner.dispose()
  expect(worker.ended).toBe(true)
})

test('coarseToFine lists each index once, halving the gaps', () => {
  expect(coarseToFineIndices(8)).toEqual([0, 4, 2, 6, 1, 5, 3, 7])
  expect(coarseToFineIndices(CURVE_POINT_COUNT).toSorted((a, b) => a - b)).toEqual(
    Array.from({ length: CURVE_POINT_COUNT }, (_, n) => n),
  )
})

test('suggests valid alternatives for faults, the next decision and correct play', () => {
  const fault = inputsOf(replayed.recording).find(input => input.kind === 'fault')!
  const item = roundWithOneGrant()
  const otherHistory = createReplayCursor(item.round.replayed)
  const inFault = alternativesFor(fault.atMs + 5_000)
  const before = alternativesFor(fault.atMs - 5_000)
  const deciding = alternativesAt(
    item.round,
    item.atMs - 200,
    'A',
    (ms, seat) => otherHistory.at(ms).selves[seat] ?? null,
  )
  expect(inFault[0]).toEqual({ key: 'as played', label: 'As played', changes: [] })
  expect(inFault.map(({ label }) => label).find(label => label.startsWith('No more: partition'))).toBeDefined()
  expect(before.map(({ label }) => label).find(label => label.startsWith('Never: partition'))).toBeDefined()
  expect(deciding.map(({ label }) => label)).toEqual(
    expect.arrayContaining(['A does not: Grant', 'A: Deny, not Grant', 'A plays by the rules']),
  )
  expect(deciding.find(({ label }) => label === 'A: Deny, not Grant')!.changes).toEqual([
    { kind: 'decide', input: item.inputNo, action: { kind: 'deny-vote', message: expect.any(String) } },
  ])
  for (const [sourceRound, ms, list] of [
    [round, fault.atMs + 5_000, inFault],
    [round, fault.atMs - 5_000, before],
    [item.round, item.atMs - 200, deciding],
  ] as const) {
    expect(list.length).toBeLessThanOrEqual(6)
    expect(new Set(list.map(({ key }) => key)).size).toBe(list.length)
    for (const alternative of list)
      expect(forkPlanAt(sourceRound, alternative, ms)).toEqual({ atMs: ms, changes: alternative.changes })
  }
  expect(
    forkPlanAt(
      item.round,
      deciding.find(({ key }) => key.startsWith('withdraw'))!,
      item.atMs + 1,
    ),
  ).toBeNull()
})

test('a fork without the second vote has no violation and reports the dropped decision', () => {
  const violation = round.violations.find(({ invariant }) => invariant === 'one-vote')!
  const second = violation.steps.at(-1)!.fact
  const inputNo = inputsOf(replayed.recording).findLastIndex(
    input => input.kind === 'act' && input.action.kind === 'grant-vote' && input.atMs <= second.atMs,
  )
  const atMs = inputsOf(replayed.recording)[inputNo]!.atMs
  const branch = runToCompletion(
    buildForkComparison(round, { key: 'x', label: 'x', changes: [{ kind: 'withdraw', input: inputNo }] }, atMs),
  )!
  expect(branch.round.violations.some(({ n }) => n === violation.n)).toBe(false)
  expect(branch.fork?.dropped[0]).toMatchObject({ node: 'A', atMs, actionLabel: 'Grant', cause: 'withdrawn' })
  expect(branch.fork?.takenOverNodes).toEqual(['A'])
  // The first difference is the missing vote, not the change of player.
  expect(replayed.facts[branch.firstDifference!.own!]).toMatchObject({
    kind: 'acted',
    node: 'A',
    atMs,
    action: { kind: 'grant-vote' },
  })
  expect(branch.firstDifference!.atMs).toBe(atMs)
  const same = runToCompletion(buildForkComparison(round, alternativesFor(0)[0]!, 0))!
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

test('a bot that makes the same moves as the student does not diverge', () => {
  const correct = replay(play(missions['election']!, { seed: 68, minutes: 1, level: 'L1', strategy: 'good' }).recording)
  const redirect = inputsOf(correct.recording).find(input => input.kind === 'act' && input.action.kind === 'redirect')!
  const branch = runToCompletion(
    buildForkComparison(
      runToCompletion(buildReplayRound(correct)),
      { key: 'x', label: 'x', changes: [{ kind: 'play', seat: 0, misconception: null }] },
      redirect.atMs - 1,
    ),
  )!
  expect(branch.fork?.dropped[0]).toMatchObject({ atMs: redirect.atMs, cause: 'replaced' })
  expect(branch.firstDifference).toBeNull()
})

test('the first difference is the first differing effect, never the change itself', { tags: 'slow' }, () => {
  const changes = new Set([
    'seat-changed',
    'level-changed',
    'fault-started',
    'fault-toggled',
    'fault-ended',
    'fault-refused',
  ])
  const fault = inputsOf(replayed.recording).find(input => input.kind === 'fault')!
  /** Normalises facts by removing their numbers, planned arrivals and rules, and by sorting their fields. */
  const happened = (facts: readonly Fact[]) =>
    facts
      .filter(({ kind }) => !changes.has(kind))
      .map(fact => ({
        n: fact.n,
        atMs: fact.atMs,
        as: JSON.stringify(
          { ...fact, n: 0, before: [], because: [], arrivals: [], rule: null },
          (_key, value: unknown) =>
            value?.constructor === Object ? Object.entries(value).toSorted(([a], [b]) => a.localeCompare(b)) : value,
        ),
      }))
  const ours = happened(replayed.facts)
  let changesFirst = 0
  for (const ms of [fault.atMs - 5_000, fault.atMs + 5_000])
    for (const alternative of alternativesFor(ms).slice(1)) {
      const branch = runToCompletion(buildForkComparison(round, alternative, ms))!
      const otherHistory = happened(branch.round.replayed.facts)
      const first = branch.firstDifference
      const same = ours.findIndex((item, index) => item.as !== otherHistory[index]?.as)
      const index = same < 0 && otherHistory.length > ours.length ? ours.length : same
      expect([alternative.label, first?.own, first?.other]).toEqual([
        alternative.label,
        ...(index < 0 ? [undefined, undefined] : [ours[index]?.n ?? null, otherHistory[index]?.n ?? null]),
      ])
      expect(first?.atMs).toBe(
        index < 0 ? undefined : Math.min(ours[index]?.atMs ?? Infinity, otherHistory[index]?.atMs ?? Infinity),
      )
      const raw = replayed.facts.findIndex(
        (item, n) => JSON.stringify(item) !== JSON.stringify(branch.round.replayed.facts[n]),
      )
      if (changes.has(branch.round.replayed.facts[raw]?.kind ?? '') || changes.has(replayed.facts[raw]?.kind ?? ''))
        changesFirst++
    }
  // In most alternatives, the first raw difference is the change itself.
  expect(changesFirst).toBeGreaterThan(2)
})

test('resumes a stopped curve without repeating or skipping futures, in any worker order', async () => {
  const violationsOf = (n: number): string[] => [
    ...(n % 3 === 0 ? ['one-vote'] : []),
    ...(n % 7 === 0 ? ['one-leader'] : []),
  ]
  const workers = [new FakeWorker(violationsOf), new FakeWorker(violationsOf), new FakeWorker(violationsOf)]
  const runner = new WhatIfRunner(round, new WorkerPool(replayed, workers))
  const [asPlayed] = alternativesFor(0)
  runner.computeCurve(asPlayed!)
  const respondTimes = async (turns: number): Promise<void> => {
    for (let n = 0; n < turns; n++) {
      workers[(n * n) % 3]!.respond()
      await settle()
    }
  }
  for (const turns of [50, 200, 170]) {
    await respondTimes(turns)
    runner.stop()
    const shares = JSON.stringify(runner.curve.value)
    const done = runner.progress.value
    await respondTimes(6)
    // Running batches are discarded, and requesting the same curve leaves it stopped.
    runner.computeCurve(asPlayed!)
    expect([JSON.stringify(runner.curve.value), runner.progress.value, runner.stopped.value]).toEqual([
      shares,
      done,
      true,
    ])
    runner.resume()
    expect([runner.progress.value, runner.stopped.value]).toEqual([done, false])
  }
  while (workers.map(worker => worker.respond()).includes(true)) await settle()
  const all = Array.from({ length: FUTURE_COUNT }, (_, n) => violationsOf(n + 1)).reduce(countFuture, NO_FUTURES)
  expect(runner.progress.value).toBeNull()
  expect(runner.curve.value).toHaveLength(CURVE_POINT_COUNT)
  for (const { shares } of runner.curve.value) expect(shares).toEqual(all)
  // Another alternative starts even if the previous curve was stopped.
  runner.stop()
  runner.computeCurve({ ...asPlayed!, key: 'another' })
  expect([runner.progress.value, runner.stopped.value]).toEqual([0, false])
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
  const all = alternativesFor(atMs)
  const [first] = all
  const good = all.find(({ key }) => key === 'good')
  if (first === undefined || good === undefined) throw new Error('no alternatives')
  expect(findDivergenceMs(round, first, first, atMs)).toBeNull()
  expect(findDivergenceMs(round, first, good, atMs)).toBeGreaterThanOrEqual(atMs)
})
