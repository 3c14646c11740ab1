import { basename } from 'node:path'
import { Option } from '@commander-js/extra-typings'
import type { Command } from '@commander-js/extra-typings'
import { drawWitness } from '../checker/diagram/index.ts'
import { checks } from '../checker/index.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { HistoryParseOptions } from '../checker/parse/index.ts'
import { validateInitText } from '../checker/parse/initial-state.ts'
import type { ConsistencyCheck } from '#shared/consistency/verdict.ts'
import { BUDGET_MS_MAX, checkFile, DEFAULT_BUDGET_MS, formatFileReport } from './check/report.ts'
import type { FileReport, CheckedFile } from './check/report.ts'
import { readHistorySource } from './check/source.ts'
import { wouldOverwrite, writeText } from '../files.ts'
import { formatTable, indented } from '../print.ts'
import type { CommandDefinition, CommandResult } from '../definition.ts'
import { integerOption } from '../options.ts'
import type { OptionsOf } from '../options.ts'
import { UsageError } from '../usage.ts'

const DEFAULT_CHECK = 'linearizable'

/** Help text for the operations of each model. */
const OPERATIONS: { readonly [model: string]: string } = {
  register: 'read; write: arg is the value, null for a delete; result, if any, is the value that it replaced',
  'cas-register': 'as for register; cas: arg is [from, to], result true (done) or false (refused)',
  'write-once':
    'read; propose: arg is the value, not null, and is set if there is none yet; result is the value then held',
  kv: 'get, put, append, each with a key; values are strings; the result of put or append, if any, is the previous value',
  mutex: 'acquire, release; any client may release',
  'owned-mutex':
    'acquire, release; only the holder may release; arg is the owner, absent for the client (Jepsen: the process)',
  counter:
    'read; increment, decrement: arg is the amount, 1 by default (Jepsen also: add); result, if any, is the new value',
  queue: 'enqueue: arg is the value, not null; dequeue: result null if it was empty; first in, first out',
  'unordered-queue': 'enqueue, dequeue as for queue, but in any order',
  set: 'add: arg is the element; read: result is an array of all elements',
}

const DESCRIPTION = `Checks histories of client operations against a consistency model. Prints a
verdict for each file. For a violation, it also prints the smallest violating
set of operations that it found, as a sentence and as a table.`

const HELP_NOTES = `
Consistency models:
${indented(formatTable(Object.entries(checks).map(([name, { statement }]) => [name, statement]))).join('\n')}

history/1 is {"format": "history/1", "model": {"type": ..., "init": ...}, "ops":
[...]}. An operation has id and client, whole numbers; f; key, a string, if
there are several objects; arg; status: ok, fail (it had no effect) or info
(indeterminate: it may take effect at any time after its call, or never); call
and ret, whole numbers, its times in any unit (ret null for info; as in
Porcupine, [10, 20] and [20, 30] overlap); result, omitted to match any result;
callTime and retTime in ns, if known. The values of f:
${indented(formatTable(Object.entries(OPERATIONS))).join('\n')}

Jepsen: an :info, or no completion, may take effect at any later time, or never;
its process may not invoke again. The value of an :ok overrides that of its
invocation. A :delete is a write of nil. Keys are in :key, or in [key value]:
without --keyed that is assumed when every invocation's value is a vector of
two, [key nil] for a read and [key [from to]] for a cas. An answer such as "OK"
means done, and false from a cas or an acquire means refused. A counter changes
by the invoked amount. Writes of [nil value] are returned and read as [version
value]. A :drain dequeues until the queue is empty. Notes list what was assumed
and what was not checked.

Transactions are not supported yet: use Elle or elle-cli.

Exit status: 2 bad arguments, an unwritable diagram, or an unreadable or invalid
history (the error goes to stderr, and the other files are still checked);
otherwise 1 for a violation, 3 for an unknown verdict, or 0 if all histories
pass.`

const declareCheck = (command: Command) =>
  command
    .description(DESCRIPTION)
    .argument(
      '<file...>',
      "a history as history/1 (JSON) or as Jepsen's operations (EDN or JSON, one per line or in one list; " +
        'history.txt; jepsen.log); a recording, whose client operations are checked; or - for stdin',
    )
    .addOption(
      new Option('--check <name>', 'the consistency model').choices(Object.keys(checks)).default(DEFAULT_CHECK),
    )
    .addOption(
      new Option(
        '--model <name>',
        'the object; by default from the file, or for Jepsen the first choice that fits all its operations',
      ).choices(Object.keys(models)),
    )
    .option(
      '--init <value>',
      "the initial state of each object, in JSON or EDN (default: from the file, or else the model's)",
    )
    .addOption(
      new Option(
        '--nil <meaning>',
        'a read of nil in a Jepsen history: unknown matches any value, as in Knossos; absent means no value',
      )
        .choices(['unknown', 'absent'] as const)
        .default('unknown' as const),
    )
    .option(
      '--keyed',
      'the values of a Jepsen history are [key value], as jepsen.independent writes them, or the names of locks',
    )
    .addOption(
      integerOption(
        '--budget-ms <n>',
        `time limit per file, 1 to ${BUDGET_MS_MAX}; if it runs out, the verdict is unknown`,
        1,
        BUDGET_MS_MAX,
      ).default(DEFAULT_BUDGET_MS),
    )
    .option('--svg <file>', 'draws the first violation: clients as rows, operations as bars, the witness numbered')
    .option('--json', 'one JSON object instead of text; a value with no JSON equivalent is {"#edn": its text}')
    .addHelpText('after', HELP_NOTES)

export const defineCheck: CommandDefinition = (command, finish) =>
  declareCheck(command).action(async (files, options) => finish(await runCheck(files, options)))

/**
 * The output of `check --json`. `svg` names the drawing and the history file that it shows, or is null if none was
 * written.
 */
export interface CheckReport {
  check: string
  files: FileReport[]
  svg: { file: string; of: string } | null
}

async function runCheck(files: readonly string[], options: OptionsOf<typeof declareCheck>): Promise<CommandResult> {
  if (files.filter(file => file === '-').length > 1)
    throw new UsageError('- is given twice, but stdin can be read only once.')
  const { check: name, model = null, init, nil, keyed = false, budgetMs } = options
  const check = checks[name] as ConsistencyCheck
  const initError = init === undefined ? null : validateInitText(init)
  if (initError !== null) throw new UsageError(`--init must be JSON or EDN, e.g. 0, null or :empty: ${initError}`)
  const historyOptions: HistoryParseOptions = { model, init, nil, keyed }
  const overwrittenFile = files.find(file => file !== '-' && wouldOverwrite(options.svg, file))
  if (overwrittenFile !== undefined)
    throw new UsageError(`--svg names ${overwrittenFile}, an input file, which would be overwritten.`)

  const results: CheckedFile[] = []
  for (const file of files)
    results.push(checkFile(file, await readHistorySource(file, historyOptions), name, check, budgetMs))

  const reports = results.map(({ report }) => report)
  const first = results.find(({ violation }) => violation !== null)
  let svg: CheckReport['svg'] = null
  const notes = reports.flatMap(errorLines)
  const lines = reports.flatMap(report => formatFileReport(report, check.title))
  let status = statusOf(reports)
  if (options.svg !== undefined && first?.violation) {
    const { witness, history } = first.violation
    const { file } = first.report
    try {
      writeText(
        options.svg,
        drawWitness(witness, history, { title: `${check.title}: violated`, source: basename(file) }),
      )
      svg = { file: options.svg, of: file }
      lines.push(`The diagram in ${options.svg} shows ${file}.`)
    } catch (error) {
      // The checks may have taken a long time, so print the verdicts even if the drawing cannot be written.
      if (!(error instanceof UsageError)) throw error
      notes.push(error.message)
      status = 2
    }
  } else if (options.svg !== undefined) lines.push('No violation was found, so no diagram was written.')
  const output: CheckReport = { check: name, files: reports, svg }
  return { lines: options.json === true ? [JSON.stringify(output)] : lines, notes, status }
}

const errorLines = (report: FileReport): string[] =>
  report.verdict === 'unreadable'
    ? [
        `${report.file}: ${report.line === null ? '' : `line ${report.line}: `}${report.error}`.replace(
          /\p{Cc}+/gu,
          '?',
        ),
      ]
    : []

function statusOf(reports: readonly FileReport[]): 0 | 1 | 2 | 3 {
  const verdicts = new Set(reports.map(({ verdict }) => verdict))
  return verdicts.has('unreadable') ? 2 : verdicts.has('violated') ? 1 : verdicts.has('unknown') ? 3 : 0
}
