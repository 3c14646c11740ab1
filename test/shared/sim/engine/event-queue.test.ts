import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { cloneJson } from '#shared/util/json.ts'
import { heapPop, heapPush } from '#shared/sim/engine/event-queue.ts'
import type { HeapEntry } from '#shared/sim/engine/event-queue.ts'

test('pops by time and then by sequence number, like a sorted list, also across clones', async () => {
  const step = fc.oneof(fc.record({ push: fc.nat(20) }), fc.constant('pop' as const), fc.constant('clone' as const))
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), steps => {
      let heap: HeapEntry[] = []
      let list: HeapEntry[] = []
      let order = 0
      const popped: [HeapEntry | undefined, HeapEntry | undefined][] = []
      for (const operation of steps) {
        if (operation === 'clone') heap = cloneJson(heap)
        else if (operation === 'pop') popped.push([heapPop(heap), list.shift()])
        else {
          const item = { atMs: operation.push, sequence: order++ }
          heapPush(heap, item)
          list = [...list, item].toSorted((a, b) => a.atMs - b.atMs || a.sequence - b.sequence)
        }
        expect(heap[0]).toEqual(list[0])
        expect(heap).toHaveLength(list.length)
      }
      for (const [fromHeap, fromList] of popped) expect(fromHeap).toEqual(fromList)
    }),
    { seed: 1, numRuns: 300 },
  )
})

test('popping an empty queue returns undefined', () => expect(heapPop([])).toBeUndefined())
