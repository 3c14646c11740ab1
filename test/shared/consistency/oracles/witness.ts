import { expect } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import type { Check, Witness } from '#shared/consistency/verdict.ts'
import { show } from './small.ts'

/** Relaxes one operation: drops a read or an indeterminate operation, and makes a completed write indeterminate. */
const without = (operations: readonly Operation[], one: Operation): Operation[] =>
  operations.flatMap(other =>
    other !== one
      ? [other]
      : one.f === 'read' || one.status === 'info'
        ? []
        : [{ ...one, status: 'info', ret: null, result: undefined } as Operation],
  )

/**
 * Asserts that the oracle rejects the witness, but accepts it once any completed operation is relaxed. Also checks that
 * its edges form a cycle and its operations come from the history.
 */
export function expectSmallest(history: History, witness: Witness, fine: (history: History) => boolean): void {
  const { operations, edges } = witness
  const alone = { model: history.model, operations }
  if (fine(alone)) expect.fail(`the witness does not break alone:\n${show(alone)}`)
  for (const one of operations)
    if (one.status !== 'info' && !fine({ ...alone, operations: without(operations, one) }))
      expect.fail(`operation ${one.id} can be relaxed:\n${show(alone)}`)
  const ids = new Set(operations.map(({ id }) => id))
  if (!edges.every(({ from, to }, at) => ids.has(from) && ids.has(to) && edges[(at + 1) % edges.length]!.from === to))
    expect.fail(`the edges do not lead round in a circle:\n${show(alone)}`)
  const byId = new Map(history.operations.map(one => [one.id, one]))
  for (const one of operations) {
    const original = byId.get(one.id)
    if (
      original === undefined ||
      (['f', 'key', 'arg', 'call', 'client'] as const).some(part => one[part] !== original[part])
    )
      expect.fail(`operation ${one.id} is not one of the history:\n${show(alone)}`)
  }
}

/** Asserts that every operation that the sentence mentions is in the witness. */
function expectTrue({ operations, sentence }: Witness): void {
  for (const [clause, client, verb, value, key] of sentence.matchAll(
    /client (\d+) (wrote|read|asked to write) ([\w"]+)(?: (?:to|from) (\w+))?/gi,
  )) {
    const found = operations.some(
      one =>
        one.client === Number(client) &&
        (one.f === 'read'
          ? verb === 'read' && JSON.stringify(one.result) === value
          : verb === (one.status === 'ok' ? 'wrote' : 'asked to write') && JSON.stringify(one.arg) === value) &&
        (key === undefined || one.key === key),
    )
    if (!found) expect.fail(`"${clause}" is not true in: ${sentence}`)
  }
}

/** A description of the first disagreement with the oracle, or null, and the count of each verdict or anomaly. */
export interface Compared {
  disagrees: string | null
  seen: { [what: string]: number }
}

/**
 * Compares a check with an oracle on generated histories, and stops at the first disagreement. With `witnesses`, also
 * validates each witness.
 */
export function compareWith(
  check: Check,
  fine: (history: History) => boolean,
  make: (seed: number) => History,
  seeds: readonly number[],
  witnesses = true,
): Compared {
  const seen: Compared['seen'] = {}
  for (const seed of seeds) {
    const history = make(seed)
    const verdict = check.run(history, { steps: 1_000_000 })
    const expected = fine(history) ? 'fine' : 'violated'
    if (verdict.verdict !== expected)
      return {
        disagrees: `seed ${seed}: the check says ${verdict.verdict}, the definition ${expected}\n${show(history)}`,
        seen,
      }
    const what = verdict.verdict === 'violated' ? verdict.witness.anomaly : verdict.verdict
    seen[what] = (seen[what] ?? 0) + 1
    if (verdict.verdict !== 'violated' || !witnesses) continue
    const { witness } = verdict
    expectSmallest(history, witness, fine)
    const alone = check.run({ model: history.model, operations: witness.operations }, { steps: 1_000_000 })
    if (
      alone.verdict !== 'violated' ||
      alone.witness.anomaly !== witness.anomaly ||
      alone.witness.sentence !== witness.sentence
    )
      expect.fail(`seed ${seed}: of the witness alone the check says something else: ${JSON.stringify(alone)}`)
    if (history.model.type === 'register') expectTrue(witness)
  }
  return { disagrees: null, seen }
}
