import { expect } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import type { ConsistencyCheck, Witness } from '#shared/consistency/verdict.ts'
import { formatHistory } from './small.ts'

/** Relaxes one operation: drops a read or an indeterminate operation, and makes a completed write indeterminate. */
const relaxOne = (operations: readonly Operation[], op: Operation): Operation[] =>
  operations.flatMap(other =>
    other !== op
      ? [other]
      : op.f === 'read' || op.status === 'info'
        ? []
        : [{ ...op, status: 'info', ret: null, result: undefined } as Operation],
  )

/**
 * Asserts that the oracle rejects the witness, but accepts it once any completed operation is relaxed. Also checks that
 * its edges form a cycle and its operations come from the history.
 */
export function expectMinimalWitness(history: History, witness: Witness, isValid: (history: History) => boolean): void {
  const { operations, edges } = witness
  const alone = { model: history.model, operations }
  if (isValid(alone)) expect.fail(`the witness does not break alone:\n${formatHistory(alone)}`)
  for (const op of operations)
    if (op.status !== 'info' && !isValid({ ...alone, operations: relaxOne(operations, op) }))
      expect.fail(`operation ${op.id} can be relaxed:\n${formatHistory(alone)}`)
  const ids = new Set(operations.map(({ id }) => id))
  if (
    !edges.every(
      ({ from, to }, index) => ids.has(from) && ids.has(to) && edges[(index + 1) % edges.length]!.from === to,
    )
  )
    expect.fail(`the edges do not lead round in a circle:\n${formatHistory(alone)}`)
  const byId = new Map(history.operations.map(op => [op.id, op]))
  for (const op of operations) {
    const original = byId.get(op.id)
    if (
      original === undefined ||
      (['f', 'key', 'arg', 'call', 'client'] as const).some(part => op[part] !== original[part])
    )
      expect.fail(`operation ${op.id} is not one of the history:\n${formatHistory(alone)}`)
  }
}

/** Asserts that every operation that the sentence mentions is in the witness. */
function expectSentenceTrue({ operations, sentence }: Witness): void {
  for (const [clause, client, verb, value, key] of sentence.matchAll(
    /client (\d+) (wrote|read|asked to write) ([\w"]+)(?: (?:to|from) (\w+))?/gi,
  )) {
    const exists = operations.some(
      op =>
        op.client === Number(client) &&
        (op.f === 'read'
          ? verb === 'read' && JSON.stringify(op.result) === value
          : verb === (op.status === 'ok' ? 'wrote' : 'asked to write') && JSON.stringify(op.arg) === value) &&
        (key === undefined || op.key === key),
    )
    if (!exists) expect.fail(`"${clause}" is not true in: ${sentence}`)
  }
}

/** A description of the first disagreement with the oracle, or null, and the count of each verdict or anomaly. */
export interface OracleComparison {
  disagreement: string | null
  counts: { [outcome: string]: number }
}

/**
 * Compares a check with an oracle on generated histories, and stops at the first disagreement. With `witnesses`, also
 * validates each witness.
 */
export function compareWithOracle(
  check: ConsistencyCheck,
  isValid: (history: History) => boolean,
  generate: (seed: number) => History,
  seeds: readonly number[],
  witnesses = true,
): OracleComparison {
  const counts: OracleComparison['counts'] = {}
  for (const seed of seeds) {
    const history = generate(seed)
    const verdict = check.run(history, { steps: 1_000_000 })
    const expected = isValid(history) ? 'fine' : 'violated'
    if (verdict.verdict !== expected)
      return {
        disagreement: `seed ${seed}: the check says ${verdict.verdict}, the definition ${expected}\n${formatHistory(history)}`,
        counts,
      }
    const outcome = verdict.verdict === 'violated' ? verdict.witness.anomaly : verdict.verdict
    counts[outcome] = (counts[outcome] ?? 0) + 1
    if (verdict.verdict !== 'violated' || !witnesses) continue
    const { witness } = verdict
    expectMinimalWitness(history, witness, isValid)
    const alone = check.run({ model: history.model, operations: witness.operations }, { steps: 1_000_000 })
    if (
      alone.verdict !== 'violated' ||
      alone.witness.anomaly !== witness.anomaly ||
      alone.witness.sentence !== witness.sentence
    )
      expect.fail(`seed ${seed}: of the witness alone the check says something else: ${JSON.stringify(alone)}`)
    if (history.model.type === 'register') expectSentenceTrue(witness)
  }
  return { disagreement: null, counts }
}
