import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { faultRegistry } from '#shared/faults/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FaultField } from '#shared/sim/model/fault.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { simplerVariants, faultComplexity } from '#server/cli/shrink/shrink.ts'
import { propertyRuns } from '../../../helpers/sample-sizes.ts'

type FaultInput = Extract<Input, { kind: 'fault' }>
const ids = nodeIds(5)

function arbitraryValue(field: FaultField): fc.Arbitrary<Json> {
  switch (field.type) {
    case 'nodes':
      return fc.subarray(ids, { minLength: 1 })
    case 'node':
      return fc.constantFrom(...ids)
    case 'integer':
      return fc.integer({ min: field.min, max: field.max })
    case 'choice':
      return fc.constantFrom(...field.options)
  }
}

const inputs: fc.Arbitrary<FaultInput> = fc.constantFrom(...Object.keys(faultRegistry)).chain(type =>
  fc
    .record(
      Object.fromEntries(
        Object.entries(faultRegistry[type]?.fields ?? {}).map(([name, field]) => [name, arbitraryValue(field)]),
      ),
    )
    .filter(params => {
      const fault = faultRegistry[type]
      return fault !== undefined && validateFaultParams(fault, params, ids) === null
    })
    .map(params => ({ kind: 'fault', atMs: 0, id: 'x', type, params, durationMs: 1_000 })),
)

/** Returns the fault after all possible simplifications. */
function simplest(input: FaultInput): FaultInput {
  const [next] = simplerVariants(input, ids)
  return next === undefined ? input : simplest(next)
}

test('every variant is valid and simpler in exactly one respect', async () => {
  await fc.assert(
    fc.property(inputs, input => {
      const before = faultComplexity(input)
      for (const variant of simplerVariants(input, ids)) {
        expect(validateFaultParams(faultRegistry[input.type]!, variant.params, ids)).toBeNull()
        const after = faultComplexity(variant)
        expect(
          [before.nodeCount - after.nodeCount, before.randomParamCount - after.randomParamCount].toSorted(
            (a, b) => a - b,
          ),
        ).toEqual([0, 1])
      }
    }),
    propertyRuns({ test: 500, soak: 5_000 }),
  )
})

test.each<[string, { [name: string]: Json }, { [name: string]: Json }]>([
  [
    'latency',
    { from: ['A', 'B'], to: ['C', 'D', 'E'], extraMs: 900, spreadMs: 300, share: 40, shape: 'pareto', correlation: 90 },
    { from: ['B'], to: ['E'], extraMs: 900, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 },
  ],
  [
    'burst-loss',
    { from: ['A'], to: ['B', 'C'], p: 5, r: 20, lossBad: 70, lossGood: 2 },
    { from: ['A'], to: ['C'], p: 5, r: 20, lossBad: 100, lossGood: 0 },
  ],
  ['loss', { from: ['A'], to: ['B'], share: 1 }, { from: ['A'], to: ['B'], share: 100 }],
  ['clock-drift', { nodes: ['A', 'B', 'C'], msPerSecond: -50 }, { nodes: ['C'], msPerSecond: -50 }],
])('%s simplifies to its minimal parameters', (type, params, expected) => {
  expect(simplest({ kind: 'fault', atMs: 0, id: 'x', type, params, durationMs: 1_000 }).params).toEqual(expected)
})
