import { isInitialState } from '../../checker/diagram/index.ts'
import { withFailedOperations } from '../../checker/failed-operations.ts'
import type { History, Operation, OperationStatus } from '#shared/consistency/history.ts'
import { formatValue } from '#shared/consistency/linearizable/explain/format.ts'
import { models } from '#shared/consistency/models/index.ts'
import { selectForDisplay } from '#shared/consistency/verdict.ts'
import type { ConsistencyCheck, Witness } from '#shared/consistency/verdict.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Json } from '#shared/util/json.ts'
import { formatCount, indented, formatTable } from '../../print.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { ParseHistoryResult } from '../../checker/parse/index.ts'

/** An operation of a witness (the small set of operations that demonstrates a violation), prepared for printing. */
interface WitnessOperation extends Pick<Operation, 'id' | 'client' | 'f' | 'key' | 'arg' | 'call' | 'ret'> {
  result: Json
  description: string
  /** The operation's status within the witness. It is `info` (indeterminate) if `relaxed` is true. */
  status: OperationStatus
  /** The file's original `call` and `ret`, if they were timestamps and not positions. */
  timestamps: Operation['timestamps']
  /** Times in ms, or null if unknown. */
  callMs: number | null
  retMs: number | null
  /** True if the operation completed, but the violation holds even if it may take effect at any time after its call. */
  relaxed: boolean
  /** The operation's line in its file. Null for a recording. */
  line: number | null
}

/** The result of checking a history. `operations` is their number, and `ms` the time that the check took. */
export type HistoryReport = {
  model: string
  init: Json
  check: string
  operations: number
  /** One sentence for each assumption that was made in reading the history. */
  notes: readonly string[]
  ms: number
} & (
  | { verdict: 'fine' }
  | { verdict: 'unknown'; why: string }
  | {
      verdict: 'violated'
      /** The code of the anomaly, such as `stale-read`. `sentence` explains it. */
      shape: string
      sentence: string
      /** The key to which the violation is confined, if there is one. */
      key: string | null
      /** The states that the object may have had before the witness. */
      from: readonly Json[]
      witness: readonly WitnessOperation[]
      edges: Witness['edges']
      concept: string
      prevention: string
    }
)

/** The result for one file in the output of `check --json`. */
export type FileReport = { file: string } & (
  | { verdict: 'unreadable'; line: number | null; error: string }
  | HistoryReport
)

/** The default and the maximum time limit for checking one history. */
export const DEFAULT_BUDGET_MS = 10_000
export const BUDGET_MS_MAX = 3_600_000
/** Maximum number of witness operations in the text output. `--json` lists all of them. */
const PRINTED_MAX = 40
/** Maximum number of states printed as the possible states before a witness. */
const STATES_PRINTED_MAX = 8

/** A report and, for a violation, the data needed to draw it. */
export interface CheckedFile {
  report: FileReport
  violation: { history: History; witness: Witness } | null
}

/** Checks one history within `budgetMs`. `nowMs` must be a monotonic clock. */
export function checkFile(
  file: string,
  source: ParseHistoryResult,
  name: string,
  check: ConsistencyCheck,
  budgetMs: number,
  nowMs = () => performance.now(),
): CheckedFile {
  if (!source.ok)
    return { report: { file, verdict: 'unreadable', line: source.line, error: source.error }, violation: null }
  const { history, notes } = source
  const startMs = nowMs()
  // No step limit: the user set a time budget and expects the search to use all of it.
  const verdict = check.run(history, { steps: Number.MAX_SAFE_INTEGER, shouldStop: () => nowMs() - startMs > budgetMs })
  const ms = Math.round((nowMs() - startMs) * 10) / 10
  const common = {
    file,
    model: history.model.type,
    init: history.model.init,
    check: name,
    operations: history.operations.length,
    notes,
    ms,
  }
  if (verdict.verdict !== 'violated') return { report: { ...common, ...verdict }, violation: null }
  const witness = withFailedOperations(verdict.witness, history)
  return {
    violation: { history, witness },
    report: {
      ...common,
      verdict: 'violated',
      shape: witness.anomaly,
      sentence: witness.sentence,
      key: witness.partition,
      from: witness.from,
      witness: operationsOf(witness, history, id => source.lineOf(id)),
      edges: witness.edges,
      concept: check.concept,
      prevention: check.prevention,
    },
  }
}

function operationsOf(witness: Witness, history: History, lineOf: (id: number) => number | null): WitnessOperation[] {
  const model = models[history.model.type]?.create(history.model.init)
  assert(model !== undefined, `a parsed history has an unknown model: ${history.model.type}`)
  const originals = new Map(history.operations.map(operation => [operation.id, operation]))
  return witness.operations.map(operation => {
    const { id, client, f, key, arg, status, call } = operation
    const original: Operation = originals.get(id) ?? operation
    return {
      id,
      client,
      f,
      key,
      arg,
      result: operation.result ?? null,
      description: model.describe(operation),
      status,
      call,
      ret: original.ret,
      timestamps: original.timestamps,
      callMs: original.atMs?.[0] ?? null,
      retMs: original.atMs?.[1] ?? null,
      relaxed: original.ret !== null && operation.ret === null,
      line: lineOf(id),
    }
  })
}

/** Formats a report as text. Returns no lines for an unreadable file, whose error goes to stderr. */
export function formatFileReport(report: FileReport, title: string): string[] {
  if (report.verdict === 'unreadable') return []
  const summary = `${title}, model ${report.model}, ${formatCount(report.operations, 'operation')}, ${report.ms.toFixed(1)} ms.`
  const notes = report.notes.map(note => `Note: ${note}`)
  switch (report.verdict) {
    case 'fine':
      return [`${report.file}: fine. ${summary}`, ...indented(notes)]
    case 'unknown':
      return [`${report.file}: unknown. ${summary}`, ...indented([report.why, ...notes])]
    case 'violated': {
      // If the violation is not confined to one key, show each operation's key.
      const keyed = report.key === null && report.witness.some(({ key }) => key !== null)
      const numbers = new Map(report.witness.map(({ id }, n) => [id, n + 1]))
      const printed = selectForDisplay(report.witness, PRINTED_MAX)
      return [
        `${report.file}: violated. ${summary}`,
        ...indented([
          report.sentence,
          ...(report.key === null || report.key === ''
            ? []
            : [`The violation is on key ${JSON.stringify(report.key)}; no other key is involved.`]),
          ...(isInitialState(report.from, report.init) || report.from.length === 0
            ? []
            : [`The state just before these operations was ${formatStates(report.from)}.`]),
          ...formatTable(
            [
              ['', 'client', ...(keyed ? ['key'] : []), 'operation', 'from', 'to', ''],
              ...printed.map(({ operation: op, number }) => [
                String(number),
                String(op.client),
                ...(keyed ? [op.key ?? ''] : []),
                op.description,
                formatPosition(op.timestamps?.[0] ?? op.call, op.callMs),
                op.ret === null ? 'no answer' : formatPosition(op.timestamps?.[1] ?? op.ret, op.retMs),
                [
                  op.line === null ? '' : `line ${op.line}`,
                  op.relaxed ? 'could also take effect later' : '',
                  op.status === 'fail' ? 'failed' : '',
                ]
                  .filter(note => note !== '')
                  .join(', '),
              ]),
            ],
            [0, 1],
          ),
          ...(report.witness.length > printed.length
            ? [`And ${formatCount(report.witness.length - printed.length, 'more operation')}, which --json lists.`]
            : []),
          ...report.edges.map(
            ({ from, to, why }) => `${numbers.get(from) ?? '?'} before ${numbers.get(to) ?? '?'}: ${why}`,
          ),
          `Concept: ${report.concept}`,
          `Prevented by: ${report.prevention}`,
          ...notes,
        ]),
      ]
    }
  }
}

/** Formats a list of states, e.g. `null, 4 or 2`. */
function formatStates(states: readonly Json[]): string {
  const formatted = states.slice(0, STATES_PRINTED_MAX).map(formatValue)
  const more = states.length - formatted.length
  if (formatted.length === 1 && more === 0) return formatted.join('')
  return `${formatted.slice(0, -1).join(', ')}${more > 0 ? `, ${formatted.at(-1)}, or one of ${more} more, which --json lists` : ` or ${formatted.at(-1)}`}`
}

/** Formats a position in the event order, with its time if known. */
const formatPosition = (position: number | string, ms: number | null): string =>
  ms === null ? String(position) : `${position} (${formatClock(ms)})`
