import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { EMPTY_LOG, truncateTo, appendEntry, newLogTree, termAt } from '#shared/invariants/consensus/log-tree.ts'
import type { LogTree } from '#shared/invariants/consensus/log-tree.ts'

/** Appends an entry to an existing log, or truncates one. */
type Step = { do: 'extend'; log: number; term: number } | { do: 'cut'; log: number; length: number }
const steps = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: fc.record({ do: fc.constant('extend' as const), log: fc.nat(), term: fc.nat(9) }) },
    { weight: 1, arbitrary: fc.record({ do: fc.constant('cut' as const), log: fc.nat(), length: fc.nat(40) }) },
  ),
  { maxLength: 120 },
)

/**
 * Builds every log both in the tree and as a plain array. Half of the steps continue from the latest log, so that logs
 * grow long.
 */
function buildLogs(
  script: readonly Step[],
  truncate: typeof truncateTo,
): { tree: LogTree; logs: { id: number; terms: number[] }[] } {
  const tree = newLogTree()
  const logs: { id: number; terms: number[] }[] = [{ id: EMPTY_LOG, terms: [] }]
  for (const step of script) {
    const from = logs[step.log % 2 === 0 ? logs.length - 1 : step.log % logs.length] as { id: number; terms: number[] }
    if (step.do === 'extend')
      logs.push({ id: appendEntry(tree, from.id, step.term), terms: [...from.terms, step.term] })
    else logs.push({ id: truncate(tree, from.id, step.length), terms: from.terms.slice(0, step.length) })
  }
  return { tree, logs }
}

function agrees(script: readonly Step[], truncate: typeof truncateTo): boolean {
  const { tree, logs } = buildLogs(script, truncate)
  return logs.every(
    ({ id, terms }) =>
      tree.length[id] === terms.length && [...terms, null].every((term, key) => termAt(tree, id, key + 1) === term),
  )
}

describe('LogTree', () => {
  test('agrees with plain arrays on every log', () =>
    fc.assert(
      fc.property(steps, script => agrees(script, truncateTo)),
      { numRuns: 300, seed: 8 },
    ))

  test('the comparison detects an off-by-one truncation', async () => {
    const wrong: typeof truncateTo = (tree, log, length) => truncateTo(tree, log, Math.max(0, length - 1))
    await expect(
      fc.assert(
        fc.property(steps, script => agrees(script, wrong)),
        { numRuns: 300, seed: 8 },
      ),
    ).rejects.toThrow('Property failed')
  })

  test('finds any entry of a 100,000-entry log in at most 40 jumps', () => {
    const tree = newLogTree()
    let log = EMPTY_LOG
    for (let term = 1; term <= 100_000; term++) log = appendEntry(tree, log, term)
    let jumps = 0
    const counted = {
      ...tree,
      jump: new Proxy(tree.jump, {
        get: (jump, key) => {
          jumps++
          return Reflect.get(jump, key) as unknown
        },
      }),
    }
    for (const index of [1, 2, 3, 777, 4_096, 50_000, 65_535, 65_536, 99_998, 99_999, 100_000]) {
      jumps = 0
      expect(termAt(counted, log, index)).toBe(index)
      expect(jumps).toBeLessThanOrEqual(40)
    }
  })
})
