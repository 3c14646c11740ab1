import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import type { RandomFaultLimits, Mission } from '#shared/sim/model/scenario.ts'
import { probe } from '../sim/probe.ts'
import { ensureCalm, halted } from './halt.ts'
import type { Halted, Stage } from './halt.ts'
import { Deviation } from './statistics.ts'
import { draws } from '../../draws.ts'
import { engineMissions } from '../../missions.ts'

/** Halts random plans of each mission. Within a second, no effect may remain except clock offsets. */

const LEFT = draws({ test: 6, soak: 50 })
const everything: RandomFaultLimits = Object.fromEntries(Object.keys(faults).map(id => [id, {}]))
/** Sends a message between two nodes twice a second. The bots reply. */
const chatter: Stage['hands'] = (sim, fromMs, untilMs) => {
  for (let atMs = fromMs + 1; atMs < untilMs; atMs += 500) {
    const seat = atMs % sim.ids.length
    sim.submit({
      kind: 'act',
      atMs,
      seat,
      action: {
        kind: 'say',
        to: sim.ids[(seat + 1 + (atMs % (sim.ids.length - 1))) % sim.ids.length] ?? '',
        text: 'x',
      },
    })
  }
}
/**
 * After a power failure, all clients may wait a minute for a timeout and then pause before any node sends a message.
 */
const MISSION_CALM_MS = 90_000
const stages: [string, Stage][] = [
  [
    'a mission in which everything is allowed',
    { mission: probe as unknown as Mission, limits: everything, hands: chatter, calmMs: 5_000 },
  ],
  ...Object.values(engineMissions).map((mission): [string, Stage] => [
    mission.id,
    { mission, limits: mission.chaosLimits, hands: () => {}, calmMs: MISSION_CALM_MS },
  ]),
]

describe.each(stages)('%s', (_name, stage) => {
  // Enough plans for every fault type to start in at least one.
  const plans = draws({ test: stage.limits === everything ? 60 : 25, soak: 1_000 })
  const seen = { acting: 0, types: new Set<string>() }
  const note = ({ acting, facts }: Halted): void => {
    if (acting > 0) seen.acting++
    for (const fact of facts) if (fact.kind === 'fault-started') seen.types.add(fact.type)
  }

  test(`${plans} plans, halted midway, leave no effect except clock offsets`, () => {
    for (let seed = 1; seed <= plans; seed++) {
      const one = halted(stage, seed)
      note(one)
      try {
        ensureCalm(one, stage)
      } catch (error) {
        throw new Error(`the plan of seed ${seed}, halted at ${one.haltedMs} ms`, { cause: error })
      }
    }
    expect(seen.acting).toBeGreaterThan(plans * 0.7)
    expect([...seen.types].toSorted()).toEqual(Object.keys(stage.limits).toSorted())
  })

  test('the check fails for plans that are not halted', () => {
    let checked = 0
    for (let seed = 1; seed <= LEFT; seed++) {
      const one = halted(stage, seed, true)
      if (one.acting === 0) continue
      checked++
      expect(() => ensureCalm(one, stage), `seed ${seed}`).toThrow(Deviation)
    }
    expect(checked).toBeGreaterThan(LEFT / 2)
  })
})
