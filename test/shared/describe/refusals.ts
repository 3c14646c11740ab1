import { faultRegistry } from '#shared/faults/index.ts'
import type { ActionRefusal, ExpectedValue, FaultRefusal } from '#shared/sim/model/refusals.ts'

/**
 * One sample for each refusal code, with values that both languages must mention. A missing code is a compile error.
 */
type EachOf<R extends { code: string }> = { readonly [C in R['code']]: Omit<Extract<R, { code: C }>, 'code'> }
const listed = <R extends { code: string }>(samples: EachOf<R>): R[] =>
  Object.entries(samples).map(([code, values]) => ({ code, ...(values as object) }) as R)

const expected = [
  ...listed<ExpectedValue>({
    whole: { least: 5, most: 40, unit: 'ms' },
    'one-of': { options: ['C', 'D'] },
    letter: { kinds: ['vote', 'beat'] },
    boolean: {},
    stamp: { numbers: 5, most: 900 },
    nodes: { nodes: ['B', 'C'], proper: false },
  }),
  { code: 'whole', least: 0, most: 100, unit: 'messages' },
  { code: 'whole', least: 0, most: 100, unit: '' },
  { code: 'nodes', nodes: ['B', 'C'], proper: true },
] satisfies ExpectedValue[]
const wrongValues = expected.map(one => ({ code: 'must-be' as const, name: 'x', expected: one }))
const first = { name: 'x', expected: expected[0]! }

export const samplesOfActions: readonly ActionRefusal[] = [
  ...listed<ActionRefusal>({
    crashed: {},
    'letter-gone': {},
    'request-gone': {},
    'unknown-action': {},
    'unknown-field': { name: 'y' },
    'must-be': first,
  }),
  ...wrongValues,
]

export const samplesOfFaults: readonly FaultRefusal[] = [
  ...listed<FaultRefusal>({
    'unknown-fault': { type: 'y' },
    'fault-active': { id: 'f7' },
    'too-many-faults': { most: 16 },
    'no-parameters': {},
    'unknown-parameter': { name: 'y' },
    'must-be': first,
    invalid: { why: 'ring-too-small' },
    endless: { mostMs: 9 },
    lasts: { mostMs: 600_000 },
    lies: {},
    'bent-clocks': {},
    'lost-writes': {},
  }),
  ...wrongValues,
  ...Object.values(faultRegistry).flatMap(({ validator: invalid }) =>
    Object.keys(invalid?.sentences ?? {}).map(why => ({ code: 'invalid' as const, why })),
  ),
]
