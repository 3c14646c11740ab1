import type { Json } from '#shared/util/json.ts'
import { ednLiteralText } from '#shared/consistency/json.ts'
import { HistoryParseError } from './scanner.ts'

/** The operation names that Jepsen's workloads use for transactions. */
const TRANSACTION_NAMES: readonly unknown[] = ['txn', 'transfer']
const STEP = /^:?(?:r|w|append)$/

function isStep(step: Json): boolean {
  if (!Array.isArray(step) || step.length !== 3) return false
  const [f] = step as readonly Json[]
  return STEP.test(typeof f === 'string' ? f : (ednLiteralText(f) ?? ''))
}

/**
 * Throws `HistoryParseError` if an operation is a transaction, judging by its name or by a value such as `[[:r :x nil]
 * [:w :y 1]]`, which Elle accepts under any name or none. Treating that as a register value would give a meaningless
 * verdict.
 */
export function assertNotTransaction(f: Json | undefined, value: Json | undefined, offset: number | null): void {
  if (TRANSACTION_NAMES.includes(f) || (Array.isArray(value) && value.length > 0 && value.every(isStep)))
    throw new HistoryParseError(
      'expected operations on one object each, found a transaction. Transactions are not supported yet. Elle reads them (github.com/jepsen-io/elle), and so does elle-cli (github.com/ligurio/elle-cli)',
      offset,
    )
}
