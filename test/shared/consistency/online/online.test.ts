import { describe, expect, test } from 'vitest'
import { models } from '#shared/consistency/models/index.ts'
import * as online from '#shared/consistency/online/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import { compareOnline } from './compare.ts'
import { withMutations } from '../linearizable/mutation.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'

const COUNT = sampleSize({ test: 2_500, soak: 300_000 })
/** The extra seeds exposed rare bugs. */
const SEEDS = seedsUpTo(COUNT, [4106, 4800, 2488, 20019])

describe('the online checker agrees with brute force', () => {
  test.each(Object.keys(models))(`on ${COUNT} histories, and on every prefix of some: %s`, type => {
    const compared = compareOnline(type, online, SEEDS, sampleSize({ test: 20, soak: 1 }))
    expect(compared.seed).toBeNull()
    expect(Math.min(compared.fine, compared.violated)).toBeGreaterThan(COUNT / 20)
  })
})

describe('the comparison detects mutations of the online checker', () => {
  test.each([
    ['domination reversed', 'frontier.ts', 'count <= (b.spent[no] ?? 0)', 'count >= (b.spent[no] ?? 0)', 'register'],
    [
      'a refused operation left in',
      'index.ts',
      'if (!isPlaced(object, operation.id)) return FINE',
      'return FINE',
      'register',
    ],
    [
      'an operation never answered has to happen',
      'explain.ts',
      'entries.push({ operation, must: false, still, overwrites, over: Infinity, like: -1 })',
      'entries.push({ operation, must: !open, still, overwrites, over: ret ?? 1e9, like: -1 })',
      'mutex',
    ],
    [
      'an answer is not compared with what was guessed',
      'order.ts',
      'if (after === undefined || !model.equal(after, placed.state)) return false',
      '',
      'cas-register',
    ],
    [
      'a read goes before one that was over',
      'order.ts',
      'if (next.ret !== null && next.ret < call) return false',
      '',
      'register',
    ],
    [
      'an answer is worked off while an earlier operation is open',
      'frontier.ts',
      'if (open !== undefined && open.operation.call < ret) return',
      '',
      'register',
    ],
    [
      'a write that was hidden cannot come last',
      'frontier.ts',
      'b.free.every(id => a.free.includes(id))',
      'true',
      'register',
    ],
    [
      'a write that was hidden may come after one called when it was over',
      'explain.ts',
      'this.order.some(one => one.call > over)',
      'false',
      'register',
    ],
  ])('%s', async (_what, file, from, to, type) => {
    const changes = [{ file: `online/${file}`, from, to }]
    if (to.includes('!open'))
      changes.push({
        file: 'online/explain.ts',
        from: 'for (const { operation, still, overwrites } of object.waiting) {',
        to: 'for (const { operation, still, overwrites, open } of object.waiting) {',
      })
    await withMutations<typeof online, void>('online/index.ts', changes, mutant => {
      // Retain almost nothing, so that the offline search cannot mask a bug in the online one.
      expect(
        compareOnline(
          type,
          { ...mutant, createOnlineChecker: () => mutant.createOnlineChecker({ ...ONLINE_LIMITS, retained: 1 }) },
          SEEDS,
          1,
        ).seed,
      ).not.toBeNull()
    })
  })
})
