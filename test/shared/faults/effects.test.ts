import { expect, test } from 'vitest'
import { blocksLink, isNodeDownBy } from '#shared/faults/effects.ts'

test('a crash and a power failure keep a node down, but a pause or an unknown fault does not', () => {
  const isDown = (type: string): boolean =>
    isNodeDownBy({ type, params: { nodes: ['A'] } }, 'A', { ids: ['A', 'B'], phase: 0 })
  expect(['crash', 'power-cut', 'pause', 'earthquake'].filter(isDown)).toEqual(['crash', 'power-cut'])
})

test('a partition, a hold and total loss block a link, but partial loss does not', () => {
  const blocking = [{ partitioned: true }, { hold: true }, { lossPpm: 1_000_000 }] as const
  expect([...blocking, { lossPpm: 990_000 }, null].filter(blocksLink)).toEqual(blocking)
})
