import type { Json } from '#shared/util/json.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { ednLiteralText, formatJson } from '#shared/consistency/json.ts'
import type { ModelKind } from '#shared/consistency/model.ts'
import { models } from '#shared/consistency/models/index.ts'
import { elementsOf, distinctCount } from '#shared/consistency/models/set.ts'
import { HistoryParseError, quoteInput } from './scanner.ts'

/** The user's options for parsing. A null `model` or undefined `init` is read from the file or inferred. */
export interface HistoryParseOptions {
  model: string | null
  /** The initial state as the user typed it, in JSON or EDN. */
  init: string | undefined
  /** Whether to treat Jepsen values as `[key value]` even if that cannot be detected. */
  keyed: boolean
  /** The meaning of a nil read in a Jepsen history: an unknown result, or an absent value. */
  nil: 'unknown' | 'absent'
}

/** An operation and its character offset in the input. */
export interface LocatedOperation {
  operation: Operation
  offset: number
}

/**
 * An assumption or reinterpretation to report to the user. `offset` is the character offset of the first occurrence.
 */
export interface ParseNote {
  text: string
  offset?: number
}

/** The output of the parser for one format. */
export interface ParsedHistory {
  history: History
  located: readonly LocatedOperation[]
  notes: readonly ParseNote[]
}

/** Formats a value for an error message or a note. */
export const quoteValue = (value: Json | undefined): string =>
  value === undefined ? 'nothing' : quoteInput(formatJson(value))

/** Returns the model with this name. Throws `HistoryParseError` if there is none. */
export function requireModel(type: string, offset: number | null): ModelKind {
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined)
    throw new HistoryParseError(
      `expected a model, one of ${Object.keys(models).join(', ')}; found ${quoteValue(type)}`,
      offset,
    )
  return kind
}

/**
 * Returns the note that reports the default initial state, for use when neither the file nor the user gave one. The
 * verdict may depend on that state.
 */
export const defaultInitNote = ({ model: { init } }: History): ParseNote => ({
  text: `The initial state was assumed to be ${quoteValue(init)}; use --init to change it.`,
})

/** Returns a note if a read of a set lists an element twice. The set model ignores duplicates. */
export function duplicateElementNotes({ history, located }: ParsedHistory): ParseNote[] {
  if (history.model.type !== 'set') return []
  const read = located.find(({ operation: { result } }) => distinctCount(result) < elementsOf(result).length)
  if (read === undefined) return []
  return [
    {
      text: 'A read lists an element more than once. It was counted once. If the store must keep no duplicates, that is a violation, whatever the verdict says.',
      offset: read.offset,
    },
  ]
}

/**
 * Validates the initial state and the operations against a model, fills in defaults and returns the history. `located`
 * must be in invocation order. Throws `HistoryParseError` at the first mismatch.
 */
export function validateHistory(
  type: string,
  init: Json | undefined,
  located: readonly LocatedOperation[],
  modelOffset: number | null,
): History {
  const kind = requireModel(type, modelOffset)
  const start = init === undefined ? kind.defaultInit : init
  const initError = kind.validateInit(start)
  if (initError !== null)
    throw new HistoryParseError(
      `the initial state does not fit the model ${type}: ${initError}; found ${quoteValue(start)}`,
      modelOffset,
    )
  const operations = located.map(({ operation: original, offset }) => {
    const operation =
      original.arg === null && kind.defaultArg !== undefined
        ? { ...original, arg: kind.defaultArg(original) }
        : original
    const error = kind.validate(operation)
    if (error !== null)
      throw new HistoryParseError(
        `operation ${operation.id} does not fit the model ${type}: ${error}; found f ${quoteValue(operation.f)}, key ${quoteValue(operation.key)}, arg ${quoteValue(operation.arg)}, result ${quoteValue(operation.result)}`,
        offset,
      )
    return operation
  })
  return { model: { type, init: kind.create(start).init }, operations }
}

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
