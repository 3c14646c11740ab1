import { describe, expect, test } from 'vitest'
import { models } from '#shared/consistency/models/index.ts'
import * as online from '#shared/consistency/online/index.ts'
import { ONLINE_LIMITS } from '#shared/consistency/online/state.ts'
import { compareOnline } from './compare.ts'
import { withMutations } from '../linearizable/mutation.ts'
import { byTier, sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

const COUNT = sampleSize({ test: 2_500, soak: 10_000 })
/** The extra seeds exposed rare bugs. */
const SEEDS = seedsUpTo(COUNT, [4106, 4800, 2488, 20019])

describe('the online checker agrees with brute force', { tags: 'slow' }, () => {
  test.each(Object.keys(models))(`on ${COUNT} histories, and on every prefix of some: %s`, type => {
    const compared = compareOnline(type, online, SEEDS, byTier({ test: 20, soak: 1 }))
    expect(compared.seed).toBeNull()
    expect(Math.min(compared.fine, compared.violated)).toBeGreaterThan(COUNT / 20)
  })
})

describe('the comparison detects mutations of the online checker', { tags: 'slow' }, () => {
  test.each([
    [
      'reverses the dominance relation',
      'frontier.ts',
      'count <= (b.consumed[classIndex] ?? 0)',
      'count >= (b.consumed[classIndex] ?? 0)',
      'register',
    ],
    [
      'keeps a failed operation in the linearization',
      'index.ts',
      'if (!isInLinearization(object, operation.id)) return FINE',
      'return FINE',
      'register',
    ],
    [
      'an indeterminate operation never takes effect',
      'search.ts',
      'if (!waiting.readOnly) entries.push(toEntry(waiting, false))',
      'if (!waiting.readOnly && waiting.pending) entries.push(toEntry(waiting, false))',
      'counter',
    ],
    [
      'does not check a response against its speculative linearization',
      'order.ts',
      'if (after === undefined || !model.equal(after, entry.state)) return false',
      '',
      'cas-register',
    ],
    [
      'linearizes a read before an operation that precedes it in real time',
      'order.ts',
      'if (next.ret !== null && next.ret < call) return false',
      '',
      'register',
    ],
    [
      'processes a response while an earlier operation is pending',
      'frontier.ts',
      'if (firstPending !== undefined && firstPending.operation.call < ret) return',
      '',
      'register',
    ],
    [
      'dominance ignores writes that may still be linearized last',
      'frontier.ts',
      'b.maybeApplied.every(id => a.maybeApplied.includes(id))',
      'true',
      'register',
    ],
    [
      'linearizes an overwritten write after an operation that follows it in real time',
      'search.ts',
      'this.order.some(item => item.call > deadline)',
      'false',
      'register',
    ],
  ])('%s', async (_what, file, from, to, type) => {
    const changes = [{ file: `online/${file}`, from, to }]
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
