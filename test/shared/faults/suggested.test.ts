import { describe, expect, test } from 'vitest'
import { createTargetContext, resolveSelectors, selectorsFor, isNodeSelector } from '#shared/chaos/selectors.ts'
import { suggestedFaultTitle } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { suggestedFaults } from '#shared/faults/suggested.ts'
import { missions } from '#shared/missions/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { computeFaultScope, validateFaultStart } from '#shared/sim/validate-fault.ts'
import { promises } from '../../bench/presses/promises.ts'

describe.each(Object.values(missions))('the suggested faults of $id', mission => {
  const presses = suggestedFaults(mission)
  const { nodes, botOnlyNodes } = mission.setup

  test('each have an effect that the benchmark tests', () => {
    expect(Object.keys(promises[mission.id] ?? {}).toSorted()).toEqual(presses.map(({ id }) => id).toSorted())
  })

  test('have different titles', () => {
    expect(new Set(presses.map(press => suggestedFaultTitle(mission, press))).size).toBe(presses.length)
  })

  test('aim only at roles that the mission has', () => {
    const selectors = presses.flatMap(({ params }) => Object.values(params).flat().filter(isNodeSelector))
    expect(selectorsFor(mission)).toEqual(expect.arrayContaining(selectors))
  })

  test('are valid and hit something in a cluster of each size', () => {
    for (let size = nodes.min; size <= nodes.max; size++) {
      const ids = nodeIds(size)
      const special = { roles: mission.setup.assignRoles?.(ids, 0), botOnlyNodes }
      for (const { id, type, params, durationMs } of presses) {
        const fault = faultRegistry[type]!
        const resolved = resolveSelectors(fault, params, createTargetContext(ids, null, size, special))
        expect(validateFaultStart(fault, resolved, durationMs, ids, mission), `${id} of ${size}`).toBeNull()
        expect(computeFaultScope(fault, resolved, ids), `${id} of ${size}`).not.toEqual({ nodes: [], links: [] })
      }
    }
  })
})
