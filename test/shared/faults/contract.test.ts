import { describe, expect, test } from 'vitest'
import { describeFault, labelledFaults } from '#shared/describe/faults.ts'
import { faults, faultRegistry } from '#shared/faults/index.ts'
import type { Fault } from '#shared/sim/model/fault.ts'
import { checkFaultAllowed } from '#shared/sim/validate-fault.ts'
import * as contract from './contract.ts'
import { withMutant } from './definitions/definition.ts'
import { definitions } from './definitions/index.ts'
import { Deviation } from './statistics.ts'

/** Returns whether the check throws `Deviation`. */

function deviates(check: () => void): boolean {
  try {
    check()
  } catch (error) {
    if (error instanceof Deviation) return true
    throw error
  }
  return false
}

test('every fault has a reference definition, and vice versa', () =>
  expect(Object.keys(definitions)).toEqual(Object.keys(faults)))

describe.each(Object.entries(faultRegistry))('%s', (id, fault: Fault) => {
  const definition = definitions[id as keyof typeof definitions]
  const mutants = Object.entries(contract.scopeMutants(definition))

  test('declares the nodes and links that it affects', () => contract.ensureScope(faultRegistry, id, definition))
  test.each(mutants)('the scope check detects a mutant with %s', (_name, mutate) => {
    expect(() => contract.ensureScope(withMutant(faultRegistry, id, mutate), id, definition)).toThrow(Deviation)
  })
  test('affects exactly those nodes and links, leaving all other outcomes identical', () =>
    contract.ensureEffects(faultRegistry, id, definition))
  test.each(mutants)('the effect check detects a mutant with %s', (_name, mutate) => {
    expect(() => contract.ensureEffects(withMutant(faultRegistry, id, mutate), id, definition)).toThrow(Deviation)
  })
  test('leaves no effect after it expires, is healed or is halted', { tags: 'slow' }, () =>
    contract.ensureRecovery(faultRegistry, id, definition),
  )
  test('fails the recovery checks while it is still active', () => {
    const { nothingLeft, base } = contract.recoveryChecksMidFault(faultRegistry, id, definition)
    expect(nothingLeft).toThrow(Deviation)
    // A clock fault delays no message.
    expect(deviates(base)).toBe(fault.clock === undefined)
  })
  test('does not change earlier facts when it ends early', { tags: 'slow' }, () =>
    contract.ensurePastUnchanged(faultRegistry, id, definition),
  )
  test('refuses invalid parameters with an error message', () => contract.ensureRefuses(faultRegistry, id, definition))
  test('has complete sentences and a valid default duration', () => {
    for (const text of [describeFault(id, definition.sample), labelledFaults[id]?.compositionHelp ?? []].flat())
      expect(text).toMatch(/^[A-Z0-9].*\.$/)
    expect(describeFault(id, definition.sample)).not.toMatch(/undefined|NaN|null/)
    expect(fault.defaultDurationMs).toBeLessThanOrEqual(fault.durationMsMax)
  })
})

test('a mission without clock faults or power failures refuses exactly those faults', () => {
  const mission = { faults: { allowsClockFaults: false, randomLimits: {} } }
  const refused = Object.entries(faultRegistry)
    .filter(
      ([id, fault]) => checkFaultAllowed(fault, definitions[id as keyof typeof definitions].sample, mission) !== null,
    )
    .map(([id]) => id)
  expect(refused).toEqual(['power-cut', 'clock-bump', 'clock-strobe', 'clock-drift'])
})
