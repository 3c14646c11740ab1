import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RandomFaultLimits } from '#shared/sim/model/mission-model.ts'
import { probe } from '../sim/probe.ts'
import { ensureRecovered, runAndHalt } from './halt.ts'
import type { HaltedRun, HaltSetup } from './halt.ts'
import { Deviation } from './statistics.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { sampleMissions } from '../../helpers/missions.ts'

/** Halts random plans. Within a second, no effect may remain except clock offsets. */

const UNHALTED_RUNS = sampleSize({ test: 6, soak: 10 })
const everything: RandomFaultLimits = Object.fromEntries(Object.keys(faults).map(id => [id, {}]))
/** Sends a message between two nodes twice a second. The bots reply. */
const sendTraffic: HaltSetup['submitActions'] = (sim, fromMs, untilMs) => {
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
const MISSION_OBSERVE_MS = 90_000
const setups: [string, HaltSetup][] = [
  [
    'a mission in which everything is allowed',
    { mission: probe as unknown as Mission, limits: everything, submitActions: sendTraffic, observeMs: 5_000 },
  ],
  ...sampleMissions('election').map((mission): [string, HaltSetup] => [
    mission.id,
    { mission, limits: mission.faults.randomLimits, submitActions: () => {}, observeMs: MISSION_OBSERVE_MS },
  ]),
]

describe.each(setups)('%s', (_name, setup) => {
  // Enough plans for every fault type to start in at least one.
  const plans = sampleSize({ test: setup.limits === everything ? 60 : 25, soak: 100 })
  const coverage = { activeCount: 0, types: new Set<string>() }
  const record = ({ activeCount, facts }: HaltedRun): void => {
    if (activeCount > 0) coverage.activeCount++
    for (const fact of facts) if (fact.kind === 'fault-started') coverage.types.add(fact.type)
  }

  test(`${plans} plans, halted midway, leave no effect except clock offsets`, { tags: 'slow' }, () => {
    for (let seed = 1; seed <= plans; seed++) {
      const run = runAndHalt(setup, seed)
      record(run)
      try {
        ensureRecovered(run, setup)
      } catch (error) {
        throw new Error(`the plan of seed ${seed}, halted at ${run.haltedMs} ms`, { cause: error })
      }
    }
    expect(coverage.activeCount).toBeGreaterThan(plans * 0.7)
    expect([...coverage.types].toSorted()).toEqual(Object.keys(setup.limits).toSorted())
  })

  test('the check fails for plans that are not halted', () => {
    let checked = 0
    for (let seed = 1; seed <= UNHALTED_RUNS; seed++) {
      const run = runAndHalt(setup, seed, true)
      if (run.activeCount === 0) continue
      checked++
      expect(() => ensureRecovered(run, setup), `seed ${seed}`).toThrow(Deviation)
    }
    expect(checked).toBeGreaterThan(UNHALTED_RUNS / 2)
  })
})
