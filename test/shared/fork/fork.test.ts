import { describe, expect, test } from 'vitest'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { validateFork } from '#shared/fork/change.ts'
import type { ForkChange } from '#shared/fork/change.ts'
import { forkOriginOf, forkToRecording, runFork } from '#shared/fork/run.ts'
import type { ForkResult } from '#shared/fork/run.ts'
import { faults } from '#shared/faults/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { resumeSimulation } from '#shared/sim/simulation.ts'
import type { World } from '#shared/sim/model/world.ts'
import { play } from '../analysis/decisions.ts'
import { draws } from '../../draws.ts'
import { engineMissions } from '../../missions.ts'

interface Branch {
  forked: ForkResult
  facts: Fact[]
  again: ReplayResult
}

/** Forks a round, then encodes, parses and replays the fork's recording. */
function fork(
  mission: Mission,
  round: ReplayResult,
  atMs: number,
  changes: readonly ForkChange[] = [],
  luck: number | null = null,
): Branch {
  const facts: Fact[] = []
  const origin = forkOriginOf(mission, round, atMs)
  expect(validateFork(mission, round.recording, round.endMs, { atMs, changes })).toBeNull()
  const forked = runFork(
    origin,
    { atMs, changes },
    { sink: fact => facts.push(fact), ...(luck === null ? {} : { forkSeed: luck }) },
  )
  const read = parseRecording(encodeRecording(forkToRecording(origin, forked)))
  assert(read.ok, 'the recording of a fork is one')
  expect(read.damage).toBeNull()
  return { forked, facts, again: replay(read.recording) }
}

const rounds = new Map<string, ReplayResult>()
/** Returns a cached round in which a student at A plays by `rules` under the mission's default faults. */
function roundOf(id: string, who: string, seed: number): ReplayResult {
  const key = `${id} ${who} ${seed}`
  const known = rounds.get(key) ?? replay(play(scenarios[id]!, { seed, level: 'L1', who }).recording)
  rounds.set(key, known)
  return known
}

const ids = Object.keys(engineMissions)

/** The number of forks per round. The next two constants are the numbers of rounds and of futures. */
const TIMES = draws({ test: 2, soak: 20 })
const ROUNDS = draws({ test: 1, soak: 3 })
const FUTURES = draws({ test: 1, soak: 20 })

describe.each(ids)('a fork of %s', id => {
  const mission = scenarios[id]!

  test(`without changes reproduces the round, at ${TIMES} fork times`, () => {
    for (let seed = 1; seed <= ROUNDS; seed++) {
      const round = roundOf(id, 'good', seed)
      expect(round.recording.entries.some(entry => entry.t === 'input' && entry.input.kind === 'act')).toBe(true)
      for (let n = 0; n < TIMES; n++) {
        const { forked, again } = fork(mission, round, Math.floor((round.endMs * n) / TIMES) + n)
        expect(forked.dropped).toEqual([])
        expect(forked.takenOver).toEqual([])
        expect(forked.inputs).toEqual(inputsOf(round.recording))
        expect(again.digest).toBe(round.digest)
      }
    }
  })

  test('has a different digest if it loses a decision', () => {
    const round = roundOf(id, 'good', 1)
    const origin = forkOriginOf(mission, round, 0)
    const forked = runFork(origin, { atMs: 0, changes: [] })
    const lost = forked.inputs.findLastIndex(input => input.kind === 'act')
    const again = replay(forkToRecording(origin, { ...forked, inputs: forked.inputs.toSpliced(lost, 1) }))
    expect(again.digest).not.toBe(round.digest)
  })

  test("shares the original's past, is deterministic and replays to the same facts", () => {
    const round = roundOf(id, 'good', 4)
    const atMs = 120_000
    const changes: ForkChange[] = [
      { kind: 'play', seat: 1, misconception: Object.keys(mission.misconceptions)[0] ?? null },
    ]
    const one = fork(mission, round, atMs, changes)
    const other = fork(mission, round, atMs, changes)
    expect(other.again.digest).toBe(one.again.digest)
    expect(other.forked).toEqual(one.forked)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(one.again.facts.slice(0, past.length)).toEqual(past)
    expect(one.again.facts.slice(-one.facts.length)).toEqual(one.facts)
  })

  test('without one fault never starts it, and keeps unrelated random draws', () => {
    const round = roundOf(id, 'good', 5)
    const inputs = inputsOf(round.recording)
    const no = inputs.findIndex(input => input.kind === 'fault')
    const fault = inputs[no]
    assert(fault?.kind === 'fault', 'the mission has a fault in its plan')
    const { again } = fork(mission, round, fault.atMs, [{ kind: 'drop-fault', input: no }])
    expect(again.facts.some(fact => fact.kind === 'fault-started' && fact.fault === fault.id)).toBe(false)
    // Messages sent in both histories mostly have identical latencies.
    const travel = (facts: readonly Fact[]): Map<string, string> =>
      new Map(
        facts.flatMap(fact =>
          fact.kind === 'sent' && fact.arrivals.length === 1 ? [[fact.message, String(fact.arrivals[0])]] : [],
        ),
      )
    const before = travel(round.facts)
    const shared = [...travel(again.facts)].filter(([message]) => before.has(message))
    expect(shared.length).toBeGreaterThan(50)
    const same = shared.filter(([message, ms]) => before.get(message) === ms)
    expect(same.length / shared.length).toBeGreaterThan(0.8)
  })

  test('ends a dropped fault at the fork time if it is already active', () => {
    const round = roundOf(id, 'good', 5)
    const inputs = inputsOf(round.recording)
    const started = round.facts.find(fact => fact.kind === 'fault-started')
    const ended = round.facts.find(
      fact => fact.kind === 'fault-ended' && started?.kind === 'fault-started' && fact.fault === started.fault,
    )
    assert(started?.kind === 'fault-started' && ended !== undefined, 'a fault began and ended')
    const no = inputs.findIndex(input => input.kind === 'fault' && input.id === started.fault)
    const atMs = Math.floor((started.atMs + ended.atMs) / 2)
    const { again } = fork(mission, round, atMs, [{ kind: 'drop-fault', input: no }])
    expect(
      again.facts.filter(fact => fact.kind === 'fault-ended' && fact.fault === started.fault).map(({ atMs: at }) => at),
    ).toEqual([atMs])
  })

  test('does not repeat a withdrawn decision, and applies or reports every later one', () => {
    const round = roundOf(id, 'good', 6)
    const inputs = inputsOf(round.recording)
    const acts = inputs.flatMap((input, no) => (input.kind === 'act' ? [{ input, no }] : []))
    const answers = acts.filter(({ input }) => input.action.letter !== undefined || input.action.request !== undefined)
    const chosen = answers.length > 0 ? answers[Math.floor(answers.length / 3)] : acts[Math.floor(acts.length / 3)]
    assert(chosen !== undefined, 'the student did something')
    const { input, no } = chosen
    const { forked, again } = fork(mission, round, input.atMs, [{ kind: 'withdraw', input: no }])
    expect(forked.dropped[0]).toEqual({ input: no, cause: 'withdrawn', why: null })
    expect(forked.takenOver.map(({ seat }) => seat)).toEqual([0])
    const about = ({ message, request }: { message: string | null; request: string | null }): boolean =>
      message === (input.action.letter ?? '') || request === (input.action.request ?? '')
    const touched = again.facts.filter(
      fact => fact.kind === 'acted' && fact.node === 'A' && about(fact) && fact.atMs >= input.atMs,
    )
    const others = acts.filter(
      one =>
        one.no > no && about({ message: one.input.action.letter ?? null, request: one.input.action.request ?? null }),
    )
    expect(touched.length).toBeLessThanOrEqual(others.length)
    const later = acts.filter(one => one.input.atMs >= input.atMs)
    expect(forked.appliedCount + forked.dropped.length).toBe(later.length)
    for (const one of forked.dropped.slice(1))
      expect(one).toMatchObject({ cause: 'refused', why: { code: expect.any(String) as string } })
    // Only the retained decisions count as the student's. A rule made all others.
    const byHand = again.facts.filter(
      fact => fact.kind === 'acted' && fact.node === 'A' && fact.rule === null && fact.atMs >= input.atMs,
    )
    expect(byHand.length).toBeLessThanOrEqual(forked.appliedCount)
    const refused = (facts: readonly Fact[]): number =>
      facts.filter(({ kind, node }) => kind === 'refused' && node === 'A').length
    expect(refused(again.facts)).toBeLessThanOrEqual(refused(round.facts))
  })

  test('with a new seed has the same past and a different, reproducible future', () => {
    const round = roundOf(id, 'good', 7)
    const atMs = 100_000
    const [one, again, other] = [11, 11, 12].map(luck => fork(mission, round, atMs, [], luck))
    expect(one!.again.digest).toBe(again!.again.digest)
    expect(one!.again.digest).not.toBe(other!.again.digest)
    expect(one!.again.digest).not.toBe(round.digest)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(one!.again.facts.slice(0, past.length)).toEqual(past)
  })

  test('resumes from each of its checkpoints to the same digest', () => {
    const round = roundOf(id, 'good', 7)
    const { again } = fork(
      mission,
      round,
      100_000,
      [
        {
          kind: 'withdraw',
          input: inputsOf(round.recording).findIndex(input => input.kind === 'act' && input.atMs >= 100_000),
        },
      ],
      11,
    )
    const inputs = inputsOf(again.recording)
    expect(
      inputs.filter(input => input.kind === 'luck' || (input.kind === 'seat' && input.leaves !== undefined)),
    ).toHaveLength(2)
    for (const { world, inputs: done } of again.checkpoints) {
      const sim = resumeSimulation({ mission, faults }, JSON.parse(world) as World)
      for (const input of inputs.slice(done)) sim.submit(input)
      expect(sim.digest()).toBe(again.digest)
    }
  })

  test('has no safety violation with correct rules in every seat, for other seeds', () => {
    const round = roundOf(id, 'good', 8)
    const atMs = 60_000
    const changes: ForkChange[] = round.recording.header.nodes.map((_, seat) => ({
      kind: 'play',
      seat,
      misconception: null,
    }))
    for (let luck = 1; luck <= FUTURES; luck++) {
      const { facts } = fork(mission, round, atMs, changes, luck)
      expect(
        facts.flatMap(fact =>
          fact.kind === 'breached' && fact.severity === 'severe' ? [`${luck}: ${fact.claim} ${fact.key}`] : [],
        ),
      ).toEqual([])
    }
  })
})

test('a bot leaves reserved messages alone, even with rules that scan the whole inbox', () => {
  const mission = scenarios['logical-clocks']!
  const SEEDS = draws({ test: 3, soak: 12 })
  let left = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const round = roundOf('logical-clocks', 'good', seed)
    const inputs = inputsOf(round.recording)
    const no = inputs.findIndex(input => input.kind === 'act' && input.atMs >= 60_000)
    const first = inputs[no]!
    const { again } = fork(mission, round, first.atMs, [{ kind: 'withdraw', input: no }])
    for (const input of inputs.slice(no + 1)) {
      if (input.kind !== 'act' || input.action.letter === undefined) continue
      const early = again.facts.filter(
        fact =>
          fact.kind === 'acted' &&
          fact.node === 'A' &&
          fact.rule !== null &&
          fact.message === input.action.letter &&
          !mission.levels.L1.includes(fact.rule),
      )
      expect(early.map(fact => `${seed}: ${fact.n} ${input.action.letter}`)).toEqual([])
      left++
    }
  }
  expect(left).toBeGreaterThan(8 * SEEDS)
})

test('a misconception introduced at the fork violates the invariant that it names', () => {
  const mission = scenarios['election']!
  const broken = new Set<string>()
  for (let seed = 1; seed <= 20 && !broken.has('one-vote'); seed++) {
    const round = roundOf('election', 'good', seed)
    for (const fact of fork(mission, round, 20_000, [
      { kind: 'play', seat: 1, misconception: 'double-voter' },
      { kind: 'play', seat: 2, misconception: 'double-voter' },
    ]).facts)
      if (fact.kind === 'breached') broken.add(fact.claim)
  }
  expect(broken).toContain('one-vote')
})

test('a replaced decision is performed by the student at the original time', () => {
  const mission = scenarios['election']!
  const round = roundOf('election', 'good', 3)
  const inputs = inputsOf(round.recording)
  const no = inputs.findIndex(input => input.kind === 'act' && input.action.kind === 'grant')
  const grant = inputs[no]
  assert(grant?.kind === 'act', 'the student granted a vote')
  const { again, forked } = fork(mission, round, grant.atMs, [
    { kind: 'decide', input: no, action: { kind: 'deny', letter: grant.action.letter! } },
  ])
  const did = again.facts.find(
    fact => fact.kind === 'acted' && fact.node === 'A' && fact.message === grant.action.letter && fact.rule === null,
  )
  expect(did).toMatchObject({ atMs: grant.atMs, action: { kind: 'deny' } })
  expect(forked.takenOver).toMatchObject([{ seat: 0, atMs: expect.any(Number) }])
  expect(forked.takenOver[0]!.atMs).toBeGreaterThanOrEqual(grant.atMs)
  const cannot = fork(mission, round, grant.atMs, [
    { kind: 'decide', input: no, action: { ...grant.action, kind: 'deny' } },
  ])
  expect(cannot.forked.dropped[0]).toEqual({
    input: no,
    cause: 'refused',
    why: { code: 'unknown-field', name: 'durable' },
  })
})

test('validateFork explains why a fork is invalid', () => {
  const mission = scenarios['election']!
  const round = roundOf('election', 'good', 3)
  const inputs = inputsOf(round.recording)
  const act = inputs.findIndex(input => input.kind === 'act')
  const fault = inputs.find(input => input.kind === 'fault')
  assert(fault !== undefined, 'the mission has a fault in its plan')
  const wrong = (atMs: number, ...changes: ForkChange[]): string | null =>
    validateFork(mission, round.recording, round.endMs, { atMs, changes })
  expect(wrong(-1)).toBe(`A fork is at a whole number of ms from 0 to ${round.endMs}, not at -1.`)
  expect(wrong(round.endMs + 1)).toContain('A fork is at a whole number')
  expect(wrong(1.5)).toContain('not at 1.5')
  expect(wrong(0, { kind: 'drop-fault', input: act })).toBe(`Input ${act} began no fault.`)
  expect(wrong(0, { kind: 'withdraw', input: 9_999 })).toBe('Input 9999 is no decision.')
  expect(wrong(round.endMs, { kind: 'withdraw', input: act })).toMatch(/^That was decided at \d+ ms, before the fork/)
  expect(wrong(0, { kind: 'play', seat: 5, misconception: null })).toBe('There is no seat 5 in a cluster of 5.')
  expect(wrong(0, { kind: 'play', seat: 0, misconception: 'toString' })).toMatch(
    /^The misconceptions of election are eager, .*; not toString\.$/,
  )
  expect(wrong(0, { kind: 'add-fault', fault })).toBe(`There is a fault ${fault.id} already.`)
  expect(wrong(0, { kind: 'add-fault', fault: { ...fault, id: 'new', type: 'meteor' } })).toBe(
    'There is no fault meteor.',
  )
  expect(wrong(0, { kind: 'add-fault', fault: { ...fault, id: 'new', params: { nodes: ['Z'] } } })).toMatch(
    /A, B, C, D, E|no parameter/,
  )
  expect(wrong(round.endMs, { kind: 'add-fault', fault: { ...fault, id: 'new' } })).toContain('before the fork')
})
