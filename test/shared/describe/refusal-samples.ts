import type { ActionRefusal, ExpectedValue, FaultRefusal } from '#shared/sim/model/refusals.ts'
import { texts as faultTexts } from '#text/faults'

/**
 * One sample for each refusal code, with values that both languages must mention. A missing code is a compile error.
 */
type SamplePerCode<R extends { code: string }> = { readonly [C in R['code']]: Omit<Extract<R, { code: C }>, 'code'> }
const toList = <R extends { code: string }>(samples: SamplePerCode<R>): R[] =>
  Object.entries(samples).map(([code, values]) => ({ code, ...(values as object) }) as R)

const expected = [
  ...toList<ExpectedValue>({
    whole: { min: 5, max: 40, unit: 'ms' },
    'one-of': { options: ['C', 'D'] },
    message: { kinds: ['vote', 'heartbeat'] },
    boolean: {},
    stamp: { numbers: 5, max: 900 },
    nodes: { nodes: ['B', 'C'], proper: false },
  }),
  { code: 'whole', min: 0, max: 100, unit: 'messages' },
  { code: 'whole', min: 0, max: 100, unit: '' },
  { code: 'nodes', nodes: ['B', 'C'], proper: true },
] satisfies ExpectedValue[]
const invalidValues = expected.map(item => ({ code: 'must-be' as const, name: 'x', expected: item }))
const first = { name: 'x', expected: expected[0]! }

export const actionRefusalSamples: readonly ActionRefusal[] = [
  ...toList<ActionRefusal>({
    crashed: {},
    'message-gone': {},
    'request-gone': {},
    'unknown-action': {},
    'unknown-field': { name: 'y' },
    'must-be': first,
  }),
  ...invalidValues,
]

export const faultRefusalSamples: readonly FaultRefusal[] = [
  ...toList<FaultRefusal>({
    'unknown-fault': { type: 'y' },
    'fault-active': { id: 'f7' },
    'too-many-faults': { max: 16 },
    'no-parameters': {},
    'unknown-parameter': { name: 'y' },
    'must-be': first,
    invalid: { why: 'ring-too-small' },
    endless: { maxMs: 9 },
    lasts: { maxMs: 600_000 },
    'bent-clocks': {},
    'lost-writes': {},
  }),
  ...invalidValues,
  ...Object.keys(faultTexts.invalid).map(why => ({ code: 'invalid' as const, why })),
]
