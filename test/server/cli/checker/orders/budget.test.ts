import { describe, expect, test } from 'vitest'
import type { History } from '#shared/consistency/history.ts'
import { weakerChecks } from '#server/cli/checker/index.ts'
import type { ConsistencyCheck } from '#shared/consistency/verdict.ts'
import { replicaHistory } from '../../../../shared/consistency/oracles/replicas.ts'
import { historyFromLines } from '../../../../shared/consistency/oracles/notation.ts'
import { DEFAULT_STEP_BUDGET } from '../../../../shared/consistency/check-history.ts'

const checks: readonly [string, ConsistencyCheck][] = Object.entries(weakerChecks)
const defaultBudget = { steps: DEFAULT_STEP_BUDGET }

describe.each(checks)('%s: step budget', (id, check) => {
  test('gives unknown for 5,000 operations with 1,000 steps', () => {
    const history = replicaHistory(1, { clients: 30, operations: 5_000, keys: 1, values: null, lostPercent: 3 }, true)
    expect(check.run(history, { steps: 1_000 }).verdict).toBe('unknown')
  })

  test('stops early when the caller asks it to', () => {
    let polls = 0
    const history = replicaHistory(1, { clients: 30, operations: 5_000, keys: 1, values: null, lostPercent: 3 }, true)
    expect(check.run(history, { steps: Number.MAX_SAFE_INTEGER, shouldStop: () => ++polls > 0 }).verdict).toBe(
      'unknown',
    )
  })

  test('returns a valid witness if the budget runs out during minimisation', { tags: 'slow' }, () => {
    const history = historyFromLines(
      'c1 w x 1',
      'c1 w x 2',
      'c3 r x 1',
      'c2 r x 2',
      'c2 w y 1',
      'c2 r x 1',
      'c3 r x 2',
      'c1 w x 3',
      'c1 r x 1',
      'c2 w x 4',
      'c2 r x 4',
      'c2 r x 3',
      'c1 r x 4',
      'c1 w x 5',
      'c1 r x 2',
      'c4 r x 7',
      'c4 w x 8',
      'c5 r x 8',
      'c5 w x 7',
    )
    const whole = check.run(history, defaultBudget)
    for (let steps = 0; steps < 300; steps += 3) {
      const verdict = check.run(history, { steps })
      if (verdict.verdict !== 'violated') continue
      const { operations, anomaly } = verdict.witness
      expect(anomaly).not.toBe('no-assignment')
      expect(check.run({ model: history.model, operations }, defaultBudget).verdict, `${id} with ${steps} steps`).toBe(
        'violated',
      )
    }
    expect(whole.verdict).toBe(id === 'monotonic-writes' ? 'fine' : 'violated')
  })
})

/** Builds a history of two clients on one register, in which each read returns the preceding write. */
function singleRegisterHistory(count: number): History {
  return historyFromLines(
    ...Array.from(
      { length: count },
      (_, index) => `c${(index >> 1) % 2} ${index % 2 === 0 ? `w x ${index + 1}` : `r x ${index}`}`,
    ),
  )
}

test.each(['read-your-writes', 'writes-follow-reads', 'sessions'] as const)(
  '%s takes at most 20 steps per operation for 20,000 operations of two clients',
  id => {
    expect(weakerChecks[id].run(singleRegisterHistory(20_000), { steps: 400_000 })).toEqual({ verdict: 'fine' })
  },
)

test.each(['weak-causal', 'causal', 'causal-convergence'] as const)(
  '%s: gives unknown if the vector clocks would exceed the memory limit',
  id => {
    const history = historyFromLines(...Array.from({ length: 10_000 }, (_, index) => `c${index} w x ${index}`))
    expect(weakerChecks[id].run(history, defaultBudget)).toEqual({
      verdict: 'unknown',
      why: expect.stringContaining('too many clients') as string,
    })
  },
)
