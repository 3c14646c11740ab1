import { describe, expect, test } from 'vitest'
import { integerField } from '#shared/sim/model/fields.ts'
import { CLOCK_START_MS, INBOX_MAX } from '#shared/sim/model/limits.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import { createHarness } from '../probe.ts'

const nodes = ['A']

/** Creates a cluster with one action, which stores the next number and records when it was decided. */
function createCounter(level: Level) {
  const count = {
    fields: { value: integerField('Value', '', 0, 99, 1) },
    label: () => '',
    isOffered: () => true,
    autofill: ({ disk }: Self) => ({ value: Number(Reflect.get(disk, 'value')) + 1 }),
    extraFactFields: (_self: Self, _action: object, decidedAtMs = 0) => ({ decidedAtMs }),
    perform: ({ disk }: Self, action: object) => void Object.assign(disk, { value: Reflect.get(action, 'value') }),
  }
  const levels = { L0: [], L1: [], L2: [], L3: [] }
  const harness = createHarness({ level, mission: { protocol: { actions: { count }, levels } } })
  return { ...harness, performed: () => harness.factsOfKind('acted').map(({ action }) => action) }
}

describe('a field that is filled in automatically', () => {
  test('is computed when the node processes the action, unless the student gave a value', () => {
    const { sim, act, fault, performed } = createCounter('L1')
    fault(1_000, 'p', 'pause', { nodes }, 1_000)
    for (const fields of [{}, {}, { value: 9 }]) act(1_500, 0, { kind: 'count', ...fields })
    sim.runUntil(2_000)
    expect(performed()).toMatchObject([{ value: 1 }, { value: 2 }, { value: 9 }])
  })

  test('must be entered at L0', () => {
    const { act, factsOfKind } = createCounter('L0')
    act(1_000, 0, { kind: 'count' })
    expect(factsOfKind('refused')).toMatchObject([{ reason: { code: 'must-be', name: 'value' } }])
  })
})

describe('a queued action counts as decided', () => {
  test.each([
    ['when the button was pressed, at a slow node', 'slow-node', { workMs: 1_000 }, 1_500],
    ['when the screen stood still, at a paused node, even if its clock has jumped', 'pause', {}, 1_000],
  ])('%s', (_, type, params, decidedAtMs) => {
    const { sim, act, fault, performed } = createCounter('L1')
    fault(1_000, 'f', type, { nodes, ...params }, 3_000)
    if (type === 'pause') fault(1_200, 'b', 'clock-bump', { nodes, byMs: 7_000 }, null)
    act(1_500, 0, { kind: 'count' })
    sim.runUntil(5_000)
    expect(performed()).toMatchObject([{ decidedAtMs: CLOCK_START_MS + decidedAtMs }])
  })
})

test.each([
  ['crash', {}, { code: 'crashed' }],
  ['pause', {}, null],
  ['slow-node', { workMs: 1_000 }, null],
  ['clock-bump', { byMs: 100 }, { code: 'page-full', value: 99 }],
])('refusalOf an impossible action during a %s %j is %j', (type, params, refusal) => {
  const { sim, act, fault } = createHarness()
  act(500, 0, { kind: 'write', value: 99, to: 'B', durable: false })
  fault(1_000, 'f', type, { nodes, ...params }, 1_000)
  expect(sim.refusalOf(0, { kind: 'mark' })).toEqual(refusal)
})

test('a full inbox evicts its oldest message, and the others can still be answered by id', () => {
  const { sim, act, factsOfKind } = createHarness()
  for (let n = 0; n <= INBOX_MAX; n++) act(1_000 + n, 1, { kind: 'say', to: 'A', text: 'x' })
  for (const attempt of [1, 2]) act(2_000, 0, { kind: 'answer', message: `B>A note x #${attempt}` })
  expect(sim.self(0).inbox).toHaveLength(INBOX_MAX)
  expect(factsOfKind('refused')).toMatchObject([{ action: { message: 'B>A note x #1' } }])
  expect(factsOfKind('acted').at(-1)).toMatchObject({ message: 'B>A note x #2', action: { message: 2 } })
})
