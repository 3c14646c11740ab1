import { describe, expect, test } from 'vitest'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { ForkChange } from '#shared/recording/fork/change.ts'
import { forkOriginOf, forkToRecording, runFork } from '#shared/recording/fork/run.ts'
import type { ForkResult } from '#shared/recording/fork/run.ts'
import { faults } from '#shared/faults/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { resumeSimulation } from '#shared/sim/simulation.ts'
import type { World } from '#shared/sim/model/world.ts'
import { memoize } from '../../../memoize.ts'
import { play } from '../../analysis/scripted-students.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { sampleMissions } from '../../../missions.ts'
import { parseRecording, replay } from '../../../recordings.ts'

interface Branch {
  result: ForkResult
  facts: Fact[]
  again: ReplayResult
}

/** Forks a round, then encodes, parses and replays the fork's recording. */
function fork(
  mission: Mission,
  round: ReplayResult,
  atMs: number,
  changes: readonly ForkChange[] = [],
  forkSeed: number | null = null,
): Branch {
  const facts: Fact[] = []
  const origin = forkOriginOf(mission, round, atMs)
  const result = runFork(
    origin,
    { atMs, changes },
    { sink: fact => facts.push(fact), ...(forkSeed === null ? {} : { forkSeed }) },
  )
  const parsed = parseRecording(encodeRecording(forkToRecording(origin, result)))
  assert(parsed.ok, 'the recording of a fork is one')
  expect(parsed.damage).toBeNull()
  return { result, facts, again: replay(parsed.recording) }
}

/** Returns a cached round in which a student at A plays by `rules` under the mission's default faults. */
const replayedRound = memoize((id: string, rules: string, seed: number) =>
  replay(play(missions[id]!, { seed, level: 'L1', strategy: rules }).recording),
)

/** The number of forks per round. The next two constants are the numbers of rounds and of futures. */
const FORKS_PER_ROUND = sampleSize({ test: 2, soak: 20 })
const ROUNDS = sampleSize({ test: 1, soak: 3 })
const FUTURES = sampleSize({ test: 1, soak: 20 })

describe.each(sampleMissions('election'))('a fork of $id', { tags: 'slow' }, mission => {
  const { id } = mission

  test(`without changes reproduces the round, at ${FORKS_PER_ROUND} fork times`, () => {
    for (let seed = 1; seed <= ROUNDS; seed++) {
      const round = replayedRound(id, 'good', seed)
      expect(round.recording.entries.some(entry => entry.t === 'input' && entry.input.kind === 'act')).toBe(true)
      for (let n = 0; n < FORKS_PER_ROUND; n++) {
        const { result, again: replayed } = fork(mission, round, Math.floor((round.endMs * n) / FORKS_PER_ROUND) + n)
        expect(result.inputs).toEqual(inputsOf(round.recording))
        expect(replayed.digest).toBe(round.digest)
      }
    }
  })

  test('has a different digest if it loses a decision', () => {
    const round = replayedRound(id, 'good', 1)
    const origin = forkOriginOf(mission, round, 0)
    const result = runFork(origin, { atMs: 0, changes: [] })
    const lost = result.inputs.findLastIndex(input => input.kind === 'act')
    const replayed = replay(forkToRecording(origin, { ...result, inputs: result.inputs.toSpliced(lost, 1) }))
    expect(replayed.digest).not.toBe(round.digest)
  })

  test("shares the original's past, is deterministic and replays to the same facts", () => {
    const round = replayedRound(id, 'good', 4)
    const atMs = 120_000
    const changes: ForkChange[] = [
      { kind: 'play', seat: 1, misconception: Object.keys(mission.protocol.misconceptions)[0] ?? null },
    ]
    const item = fork(mission, round, atMs, changes)
    const other = fork(mission, round, atMs, changes)
    expect(other.again.digest).toBe(item.again.digest)
    expect(other.result).toEqual(item.result)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(item.again.facts.slice(0, past.length)).toEqual(past)
    expect(item.again.facts.slice(-item.facts.length)).toEqual(item.facts)
  })

  test('without one fault never starts it, and keeps unrelated random draws', () => {
    const round = replayedRound(id, 'good', 5)
    const inputs = inputsOf(round.recording)
    const inputIndex = inputs.findIndex(input => input.kind === 'fault')
    const fault = inputs[inputIndex]
    assert(fault?.kind === 'fault', 'the mission has a fault in its plan')
    const { again: replayed } = fork(mission, round, fault.atMs, [{ kind: 'drop-fault', input: inputIndex }])
    expect(replayed.facts.some(fact => fact.kind === 'fault-started' && fact.fault === fault.id)).toBe(false)
    // Messages sent in both histories mostly have identical latencies.
    const latenciesOf = (facts: readonly Fact[]): Map<string, string> =>
      new Map(
        facts.flatMap(fact =>
          fact.kind === 'sent' && fact.arrivals.length === 1 ? [[fact.message, String(fact.arrivals[0])]] : [],
        ),
      )
    const before = latenciesOf(round.facts)
    const shared = [...latenciesOf(replayed.facts)].filter(([message]) => before.has(message))
    expect(shared.length).toBeGreaterThan(50)
    const same = shared.filter(([message, ms]) => before.get(message) === ms)
    expect(same.length / shared.length).toBeGreaterThan(0.8)
  })

  test('ends a dropped fault at the fork time if it is already active', () => {
    const round = replayedRound(id, 'good', 5)
    const inputs = inputsOf(round.recording)
    const started = round.facts.find(fact => fact.kind === 'fault-started')
    const ended = round.facts.find(
      fact => fact.kind === 'fault-ended' && started?.kind === 'fault-started' && fact.fault === started.fault,
    )
    assert(started?.kind === 'fault-started' && ended !== undefined, 'a fault began and ended')
    const inputIndex = inputs.findIndex(input => input.kind === 'fault' && input.id === started.fault)
    const atMs = Math.floor((started.atMs + ended.atMs) / 2)
    const { again: replayed } = fork(mission, round, atMs, [{ kind: 'drop-fault', input: inputIndex }])
    expect(
      replayed.facts
        .filter(fact => fact.kind === 'fault-ended' && fact.fault === started.fault)
        .map(({ atMs: endedMs }) => endedMs),
    ).toEqual([atMs])
  })

  test('with a new seed has the same past and a different, reproducible future', () => {
    const round = replayedRound(id, 'good', 7)
    const atMs = 100_000
    const [item, replayed, other] = [11, 11, 12].map(forkSeed => fork(mission, round, atMs, [], forkSeed))
    expect(item!.again.digest).toBe(replayed!.again.digest)
    expect(item!.again.digest).not.toBe(other!.again.digest)
    expect(item!.again.digest).not.toBe(round.digest)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(item!.again.facts.slice(0, past.length)).toEqual(past)
  })

  test('resumes from each of its checkpoints to the same digest', () => {
    const round = replayedRound(id, 'good', 7)
    const { again: replayed } = fork(
      mission,
      round,
      100_000,
      [
        {
          kind: 'delegate',
          input: inputsOf(round.recording).findIndex(input => input.kind === 'act' && input.atMs >= 100_000),
        },
      ],
      11,
    )
    const inputs = inputsOf(replayed.recording)
    expect(
      inputs.filter(input => input.kind === 'luck' || (input.kind === 'seat' && input.leaves !== undefined)),
    ).toHaveLength(2)
    for (const { world, inputs: appliedInputs } of replayed.checkpoints) {
      const sim = resumeSimulation({ mission, faults }, JSON.parse(world) as World)
      for (const input of inputs.slice(appliedInputs)) sim.submit(input)
      expect(sim.digest()).toBe(replayed.digest)
    }
  })

  test('has no safety violation with correct rules in every seat, for other seeds', () => {
    const round = replayedRound(id, 'good', 8)
    const atMs = 60_000
    const changes: ForkChange[] = round.recording.header.nodes.map((_, seat) => ({
      kind: 'play',
      seat,
      misconception: null,
    }))
    for (let forkSeed = 1; forkSeed <= FUTURES; forkSeed++) {
      const { facts } = fork(mission, round, atMs, changes, forkSeed)
      expect(
        facts.flatMap(fact =>
          fact.kind === 'violated' && fact.severity === 'severe' ? [`${forkSeed}: ${fact.invariant} ${fact.key}`] : [],
        ),
      ).toEqual([])
    }
  })
})

test('a bot leaves reserved messages alone, even with rules that scan the whole inbox', { tags: 'slow' }, () => {
  const mission = missions['logical-clocks']!
  const SEEDS = sampleSize({ test: 3, soak: 12 })
  let checked = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const round = replayedRound('logical-clocks', 'good', seed)
    const inputs = inputsOf(round.recording)
    const inputIndex = inputs.findIndex(input => input.kind === 'act' && input.atMs >= 60_000)
    const first = inputs[inputIndex]!
    const { again: replayed } = fork(mission, round, first.atMs, [{ kind: 'delegate', input: inputIndex }])
    for (const input of inputs.slice(inputIndex + 1)) {
      if (input.kind !== 'act' || input.action.message === undefined) continue
      const early = replayed.facts.filter(
        fact =>
          fact.kind === 'acted' &&
          fact.node === 'A' &&
          fact.rule !== null &&
          fact.message === input.action.message &&
          !mission.protocol.levels.L1.includes(fact.rule),
      )
      expect(early.map(fact => `${seed}: ${fact.n} ${input.action.message}`)).toEqual([])
      checked++
    }
  }
  expect(checked).toBeGreaterThan(8 * SEEDS)
})

test('a misconception introduced at the fork violates the invariant that it names', () => {
  const mission = missions['election']!
  const violated = new Set<string>()
  for (let seed = 1; seed <= 20 && !violated.has('one-vote'); seed++) {
    const round = replayedRound('election', 'good', seed)
    for (const fact of fork(mission, round, 20_000, [
      { kind: 'play', seat: 1, misconception: 'double-voter' },
      { kind: 'play', seat: 2, misconception: 'double-voter' },
    ]).facts)
      if (fact.kind === 'violated') violated.add(fact.invariant)
  }
  expect(violated).toContain('one-vote')
})
