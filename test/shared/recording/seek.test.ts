import { describe, expect, test } from 'vitest'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { replay } from '#shared/recording/replay.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createHarness, probe } from '../sim/probe.ts'

const mission = probe as unknown as Mission
const say = (atMs: number): Input => ({ kind: 'act', atMs, seat: 0, action: { kind: 'say', to: 'C', text: 'x' } })
/** Three inputs in every second second, which is enough for several checkpoints. */
const inputs = Array.from({ length: 1_200 }, (_, index) => say(2_000 * Math.floor(index / 3)))

function openRound() {
  const { settings } = createHarness().sim.world
  const recording = recordInputs(mission, 1, settings, [...inputs, { kind: 'end', atMs: 900_000 }])
  const replayed = replay(mission, recording)
  const presses = replayed.facts.filter(fact => fact.kind === 'acted' && fact.rule === null)
  expect([presses.length, replayed.checkpoints.length > 2]).toEqual([inputs.length, true])
  /** Forward and backward within one millisecond, and on both sides of each checkpoint. */
  const indexes = [
    ...[4, 5, 3, 3, 0, 1_199],
    ...replayed.checkpoints.slice(1).flatMap(({ inputs: count }) => [count, count - 1, count - 3, count + 1]),
  ].filter(index => index < inputs.length)
  return { seeker: new ReplaySeeker(replayed), presses, indexes }
}

describe('ReplaySeeker', () => {
  test('reads the simulation at the instant of a fact, in any order', () => {
    const { seeker, presses, indexes } = openRound()
    for (const fact of indexes.map(index => presses[index]!))
      expect(seeker.readAt(fact, ({ world }) => [world.nowMs, world.factCount])).toEqual([fact.atMs, fact.n + 1])
  })

  test('stops just before an input, in any order', () => {
    const { seeker, presses, indexes } = openRound()
    for (const index of indexes) {
      const { nowMs, factCount } = seeker.seekBeforeInput(index).world
      expect([nowMs, factCount]).toEqual([presses[index]!.atMs, presses[index]!.n])
    }
  })

  test('finishes a millisecond that it has stopped in', () => {
    const { seeker, presses } = openRound()
    seeker.readAt(presses[3]!, () => null)
    expect(seeker.seek(2_000).world.factCount).toBeGreaterThan(presses[5]!.n)
  })

  test('throws for a fact that the round does not have at that time', () => {
    const { seeker, presses } = openRound()
    expect(() => seeker.readAt({ n: presses[9]!.n, atMs: 0 }, () => null)).toThrow('the round has no fact')
  })
})
