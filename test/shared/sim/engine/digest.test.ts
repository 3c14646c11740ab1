import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { faults } from '#shared/faults/index.ts'
import { digestHex, mixValue } from '#shared/sim/engine/digest.ts'
import { createSettings } from '#shared/recording/header.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const election = missions['election']
if (election === undefined) throw new Error('the mission election is gone')

describe('the digest', () => {
  test('ignores key order but depends on every key and value', () => {
    const digest = mixValue(1, { side: ['A'], ms: 3, deep: { a: 1, b: 2 } })
    expect(mixValue(1, { deep: { b: 2, a: 1 }, ms: 3, side: ['A'] })).toBe(digest)
    for (const other of [
      { side: ['A'], ms: 4, deep: { a: 1, b: 2 } },
      { side: ['A'], ms: 3, deep: { a: 2, b: 1 } },
      { side: ['A'], ms: 3, deep: { a: 1 } },
      { side: 'A', ms: 3, deep: { a: 1, b: 2 } },
    ]) {
      expect(mixValue(1, other)).not.toBe(digest)
    }
    expect(mixValue(1, { a: undefined })).toBe(mixValue(1, {}))
  })

  test('is formatted as sixteen digits with leading zeros', () => expect(digestHex([0, 255])).toBe('00000000000000ff'))
})

test("reading a node's `self` does not change the world", () => {
  const make = () =>
    startSimulation(
      { mission: election, faults },
      3,
      createSettings(election, 3, 3, 60_000, 'L2', ['bot', 'bot', 'bot']),
    )
  const observed = make()
  const unobserved = make()
  for (let atMs = 0; atMs <= 30_000; atMs += 137) {
    observed.runUntil(atMs)
    for (const seat of [0, 1, 2])
      expect(observed.self(seat).clockMs - observed.self(0).clockMs).toBe(
        (observed.world.nodes[seat]?.clock.offsetMs ?? 0) - (observed.world.nodes[0]?.clock.offsetMs ?? 0),
      )
  }
  unobserved.runUntil(observed.world.nowMs)
  expect(observed.world).toEqual(unobserved.world)
})
