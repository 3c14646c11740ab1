import * as fc from 'fast-check'
import { Packr, unpack } from 'msgpackr'
import { describe, expect, test } from 'vitest'
import { classifyMsgpack } from '#server/socket/checked-socket.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'

/** Encodes messages as the Colyseus SDK does. */
const sdk = new Packr()
const bytes = (...all: number[]): Uint8Array => Uint8Array.from(all)

/** Counts the values nested in `value`, including each occurrence of a shared one. Stops just above `max`. */
function countValues(value: unknown, max: number): number {
  let count = 0
  for (const open = [value]; open.length > 0 && count <= max; count++) {
    const item = open.pop()
    if (typeof item === 'object' && item !== null) open.push(...(Object.values(item) as unknown[]))
  }
  return count
}

describe('classifyMsgpack', () => {
  test('accepts every JSON value', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 5 }), value => {
        expect(classifyMsgpack(sdk.pack(value))).not.toBeNull()
      }),
      propertyRuns({ test: 2_000, soak: 40_000 }),
    )
    // Many objects of one shape, a record with more than 15 fields, and an undefined field.
    const wide = Object.fromEntries(Array.from({ length: 40 }, (_, n) => [`field ${n}`, n * 1e6]))
    expect(
      classifyMsgpack(
        sdk.pack({
          seq: 70_000,
          command: {
            plan: { steps: Array.from({ length: 40 }, (_, n) => ({ do: 'fault', atMs: n, when: undefined })) },
            wide,
          },
        }),
      ),
    ).toBe('complex')
  })

  test.each([
    ['a value that is named, to stand elsewhere too', bytes(0xd6, 0x69, 0, 0, 0, 1, 0x91, 0xd6, 0x70, 0, 0, 0, 1)],
    ['a pattern', bytes(0xd4, 0x78, 0, 0x92, 0xa1, 46, 0xa1, 103)],
    ['an error', bytes(0xd4, 0x65, 0, 0x92, 0xa1, 65, 0xa1, 66)],
    ['a set', bytes(0xd4, 0x73, 0, 0x91, 1)],
    ['a date', bytes(0xd6, 0xff, 0, 0, 0, 1)],
    ['a number of 64 bits', bytes(0xcf, 1, 2, 3, 4, 5, 6, 7, 8)],
    ['bytes', bytes(0xc4, 1, 7)],
    ['nothing', bytes()],
    ['half a text', bytes(0xa5, 65)],
    ['more values than any plan has', sdk.pack(Array.from({ length: 3_000 }, () => ''))],
    ['two values', bytes(1, 2)],
    ['a list of more than there is', bytes(0xdc, 255, 255, 1)],
    ['a record whose fields are no texts', bytes(0xd4, 0x72, 0x40, 0x91, 0x91, 0x40, 1)],
  ])('rejects %s', (_, all) => expect(classifyMsgpack(all)).toBeNull())

  test.each([
    ['an action', sdk.pack({ seq: 300, action: { kind: 'grant-vote', message: 65, durable: true } }), 'simple'],
    ['a record definition that is used again', sdk.pack([{ n: 1 }, { n: 2 }]), 'complex'],
    ['a map', bytes(0x81, 0x80, 1), 'complex'],
    ['a long map', bytes(0xde, 0, 1, 0x80, 1), 'complex'],
    ['deeply nested lists', bytes(...Array.from({ length: 200 }, () => 0x91), 1), 'complex'],
  ])('classifies %s', (_, all, kind) => expect(classifyMsgpack(all)).toBe(kind))

  test('accepts only inputs that decode to no more values than they have bytes', async () => {
    const first = fc.constantFrom(
      0x40,
      0x41,
      0x81,
      0x91,
      0x92,
      0xa1,
      0xc0,
      0xcc,
      0xd4,
      0x72,
      0xd6,
      0x69,
      0x70,
      0xdc,
      0xde,
      0xd9,
      0,
      1,
      2,
      65,
    )
    let plain = 0
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.uint8Array({ maxLength: 40 }),
          fc.array(first, { maxLength: 40 }).map(all => Uint8Array.from(all)),
        ),
        all => {
          const kind = classifyMsgpack(all)
          if (kind === null) return
          plain++
          let value: unknown
          try {
            value = unpack(all)
          } catch (error) {
            // Colyseus decodes a simple value, and must not fail.
            if (kind === 'simple') throw error
            return
          }
          expect(countValues(value, all.length)).toBeLessThanOrEqual(all.length)
        },
      ),
      propertyRuns({ test: 30_000, soak: 100_000 }),
    )
    expect(plain).toBeGreaterThan(500)
    const named = unpack(bytes(0x92, 0xd6, 0x69, 0, 0, 0, 1, 0x94, 1, 1, 1, 1, 0xd6, 0x70, 0, 0, 0, 1)) as unknown
    expect(countValues(named, 100)).toBe(11)
  })
})
