import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const STEP_COUNT = 100

/** Steps through a round whose clients keep looking at the cluster, and counts the steps that emit no fact. */
function countEmptySteps(target: 'nextAtMs' | 'nextFactAtMs'): number {
  const mission = missions['election']!
  const settings = createSettings(mission, 1, 5, 300_000, 'L2', Array<'bot'>(5).fill('bot'))
  let factCount = 0
  const sim = startSimulation({ mission, faults, sink: () => void factCount++ }, 1, { ...settings, stage: 'guided' })
  let emptyCount = 0
  for (let step = 0; step < STEP_COUNT; step++) {
    const countBefore = factCount
    sim.runUntil(sim[target]()!)
    if (factCount === countBefore) emptyCount++
  }
  return emptyCount
}

test('every single step emits a fact, even if most events do not', () => {
  expect(countEmptySteps('nextAtMs')).toBeGreaterThan(STEP_COUNT / 2)
  expect(countEmptySteps('nextFactAtMs')).toBe(0)
})
