import * as fc from 'fast-check'
import { applyPatch } from 'fast-json-patch'
import { expect, test } from 'vitest'
import { diffJson } from '#shared/seat/json-patch.ts'
import { snapshotDisk } from '#shared/sim/engine/disk.ts'
import type { Disk } from '#shared/sim/engine/disk.ts'
import { cloneJson } from '#shared/util/json.ts'

test('an independent JSON Patch library turns `before` into `after` with the patch', { tags: 'slow' }, async () => {
  const keys = fc.constantFrom('a', 'b', 'a/b', 'm~n', '', '0', 'constructor')
  const { value } = fc.letrec<{ value: unknown }>(tie => ({
    value: fc.oneof(
      { depthSize: 'small' },
      fc.integer({ min: 0, max: 3 }),
      fc.constantFrom(null, 'x', true),
      fc.array(tie('value'), { maxLength: 4 }),
      fc.dictionary(keys, tie('value'), { maxKeys: 4 }),
    ),
  }))
  const object = fc.dictionary(keys, value, { maxKeys: 5 })
  await fc.assert(
    fc.property(object, object, (before, after) => {
      const original = cloneJson(before)
      const expected = JSON.parse(JSON.stringify(after)) as object
      for (const target of [after, snapshotDisk(after as Disk, before as Disk)])
        expect(applyPatch(cloneJson(before), cloneJson(diffJson<object>(before, target)), true).newDocument).toEqual(
          expected,
        )
      expect(before).toEqual(original)
    }),
    { seed: 1, numRuns: 5_000 },
  )
})

test('omits unchanged values, and treats undefined as absent', () => {
  const before = { list: [{ n: 1 }, { n: 2 }], gone: 1, same: { deep: [1] } }
  expect(diffJson(before, { ...before, list: [{ n: 1 }, { n: 3 }] })).toEqual([
    { op: 'replace', path: '/list/1/n', value: 3 },
  ])
  expect(diffJson<object>(before, { ...before, gone: undefined, more: undefined })).toEqual([
    { op: 'remove', path: '/gone' },
  ])
})

test.each<[string, object, object]>([
  ['keys with a slash or a tilde', { 'a/b': 1, '~1': 1 }, { 'a/b': 2, '~1': 2 }],
  ['a list that loses several entries', { list: [1, 2, 3, 4] }, { list: [9] }],
  ['a list that gains several entries', { list: [1] }, { list: [1, 2, 3] }],
  ['a list that becomes an object', { value: [1] }, { value: { 0: 1 } }],
])('patches %s', (_, before, after) => {
  expect(applyPatch(cloneJson(before), diffJson(before, after), true).newDocument).toEqual(after)
})
