import { describe, expect, test } from 'vitest'
import { createFaultTracker } from '#client/model/cluster/observed-faults.ts'
import type { Json } from '#shared/sim/model/types.ts'

const IDS = [...'ABCDE']

function labelsOf(...faults: [type: string, params: Json][]): string[] {
  const tracker = createFaultTracker(IDS)
  const common = { kind: 'fault-started', node: null, atMs: 0, endsAtMs: 60_000, nodes: [], links: [] } as const
  for (const [n, [type, params]] of faults.entries())
    tracker.add({ ...common, n, before: [], because: [], fault: `f${n}`, type, params })
  return tracker.stageFaultsAt(1_000).map(({ label }) => label)
}

describe('the labels of faults on the stage', () => {
  test('count identical faults together', () => {
    const duplicate = { from: IDS, to: ['D'], share: 100 }
    expect(labelsOf(['duplicate', duplicate], ['crash', { nodes: ['A'] }], ['duplicate', duplicate])).toEqual([
      'Duplicate 100% A B C E → D ×2',
      'Crash: A',
    ])
  })

  test('name the two ends of a failed link', () => {
    expect(labelsOf(['link', { from: ['B'], to: ['D'] }])).toEqual(['Link failure B | D'])
  })
})
