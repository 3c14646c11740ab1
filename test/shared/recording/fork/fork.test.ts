import { describe, expect, test } from 'vitest'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { ForkChange } from '#shared/recording/fork/run.ts'
import { faults } from '#shared/faults/index.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { resumeSimulation } from '#shared/sim/simulation.ts'
import type { World } from '#shared/sim/model/world.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { play } from '../../analysis/scripted-students.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { sampleMissions } from '../../../helpers/missions.ts'
import { parseRecording, replay } from '../../../helpers/recordings.ts'
import { parseReplayable } from '../parse-replayable.ts'
import { forkRound } from './fork-round.ts'

/** Forks a round, then encodes, parses and replays the fork's recording. */
function fork(...args: Parameters<typeof forkRound>): ReplayResult {
  const parsed = parseRecording(encodeRecording(forkRound(...args)))
  assert(parsed.ok, 'the recording of a fork is one')
  expect(parsed.damage).toBeNull()
  return replay(parsed.recording)
}

/** Returns a cached round in which a student at A plays by `rules` under the mission's default faults. */
const replayedRound = memoize((id: string, rules: string, seed: number) =>
  replay(play(missions[id]!, { seed, level: 'L1', strategy: rules }).recording),
)

const withoutFaults = ({ recording }: ReplayResult): ForkChange[] =>
  inputsOf(recording).flatMap(({ kind }, input) => (kind === 'fault' ? { kind: 'drop-fault', input } : []))

const isTakeover = (input: Input): boolean => input.kind === 'seat' && input.leaves !== undefined

const FORKS_PER_ROUND = sampleSize({ test: 2, soak: 4 })
const ROUNDS = sampleSize({ test: 1, soak: 2 })

describe.each(sampleMissions('election'))('a fork of $id', { tags: 'slow' }, mission => {
  const { id } = mission

  test(`without changes reproduces the round, at ${FORKS_PER_ROUND} fork times`, () => {
    for (let seed = 1; seed <= ROUNDS; seed++) {
      const round = replayedRound(id, 'good', seed)
      expect(round.recording.entries.some(entry => entry.t === 'input' && entry.input.kind === 'act')).toBe(true)
      for (let n = 0; n < FORKS_PER_ROUND; n++) {
        const replayed = fork(round, Math.floor((round.endMs * n) / FORKS_PER_ROUND) + n)
        expect(inputsOf(replayed.recording)).toEqual(inputsOf(round.recording))
        expect(replayed.digest).toBe(round.digest)
      }
    }
  })

  test('has a different digest if it loses a decision', () => {
    const round = replayedRound(id, 'good', 1)
    const { header, entries } = forkRound(round, 0)
    const lost = entries.findLastIndex(entry => entry.t === 'input' && entry.input.kind === 'act')
    const replayed = replay({ header, entries: entries.toSpliced(lost, 1) })
    expect(replayed.digest).not.toBe(round.digest)
  })

  test("shares the original's past and is deterministic", () => {
    const round = replayedRound(id, 'good', 4)
    const atMs = 120_000
    const changes = withoutFaults(round)
    const item = fork(round, atMs, changes)
    const other = fork(round, atMs, changes)
    expect(other.digest).toBe(item.digest)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(item.facts.slice(0, past.length)).toEqual(past)
  })

  test('without one fault never starts it, and keeps unrelated random draws', () => {
    const round = replayedRound(id, 'good', 5)
    const inputs = inputsOf(round.recording)
    const inputIndex = inputs.findIndex(input => input.kind === 'fault')
    const fault = inputs[inputIndex]
    assert(fault?.kind === 'fault', 'the mission has a fault in its plan')
    const replayed = fork(round, fault.atMs, [{ kind: 'drop-fault', input: inputIndex }])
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
    const replayed = fork(round, atMs, [{ kind: 'drop-fault', input: inputIndex }])
    expect(
      replayed.facts
        .filter(fact => fact.kind === 'fault-ended' && fact.fault === started.fault)
        .map(({ atMs: endedMs }) => endedMs),
    ).toEqual([atMs])
  })

  test('that version 1.0 saved with a new seed has the same past and a different future', () => {
    const round = replayedRound(id, 'good', 7)
    const atMs = 100_000
    const inputs = inputsOf(round.recording).filter(input => input.atMs < atMs)
    const [one, other] = [11, 12].map(seed => {
      const { header } = round.recording
      const saved = recordInputs(mission, header.seed, header.settings, [
        ...inputs,
        { kind: 'luck', atMs, seed },
        { kind: 'end', atMs: 150_000 },
      ])
      return replay(parseReplayable(encodeRecording(saved))!)
    })
    expect(one!.digest).not.toBe(other!.digest)
    const past = round.facts.filter(fact => fact.atMs < atMs)
    expect(one!.facts.slice(0, past.length)).toEqual(past)
  })

  test('resumes from its checkpoints to the same digest', () => {
    const round = replayedRound(id, 'good', 7)
    const replayed = fork(round, 20_000, withoutFaults(round))
    const inputs = inputsOf(replayed.recording)
    expect(inputs.filter(isTakeover)).toHaveLength(1)
    for (const { world, inputs: appliedInputs } of replayed.checkpoints.filter((_, index) => index % 10 === 0)) {
      const sim = resumeSimulation({ mission, faults }, JSON.parse(world) as World)
      for (const input of inputs.slice(appliedInputs)) sim.submit(input)
      expect(sim.digest()).toBe(replayed.digest)
    }
  })
})

test('a bot leaves reserved messages alone, even with rules that scan the whole inbox', { tags: 'slow' }, () => {
  const mission = missions['logical-clocks']!
  const SEEDS = sampleSize({ test: 3, soak: 6 })
  let checked = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const round = replayedRound('logical-clocks', 'good', seed)
    const replayed = fork(round, 0, withoutFaults(round))
    const takeover = inputsOf(replayed.recording).find(isTakeover)!
    for (const input of inputsOf(round.recording).filter(({ atMs }) => atMs > takeover.atMs)) {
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
