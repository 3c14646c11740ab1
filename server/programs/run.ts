// One seed of `netsplit run`: performs the run, judges it, and writes its files.

import { join } from 'node:path'
import { sumBy } from '#shared/util/arithmetic.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { writeChunks, writeText } from '../cli/files.ts'
import { describeUnserved, overloadFailure, ProgramCluster } from './cluster.ts'
import type { RunSettings } from './cluster.ts'
import { RunFailure } from './failure.ts'
import type { FailureCode } from './failure.ts'
import { isDuplicate } from './network.ts'
import type { Message } from './network.ts'
import { buildReport, renderReport } from './report.ts'
import type { Violation } from './workloads/workload.ts'

/** The result of one seed, as `--json` prints it. */
export interface RunResult {
  seed: number
  verdict: 'fine' | 'violated' | 'unusable' | 'unknown'
  code: 'no-violation' | Violation['code'] | FailureCode
  sentence: string
  /** The clients' requests, without `init` and `topology`. */
  requests: number
  served: number
  /** The requests that ended without any reply. */
  unanswered: number
  /** Counts the messages that nodes and services sent to each other. */
  messagesPerRequest: number
  /** The number of replies that came after a timeout, or a second time. */
  lateReplies: number
  /** The path of the HTML file that shows the violation. */
  report: string | null
  /** The last lines on the stderr of the node that made the run unusable. */
  stderr: string[]
}

/** Throws `RunFailure` if the nodes served too little for the absence of a violation to mean anything. */
function requireEvidence({ history: { requests, faults }, unservedRead }: ProgramCluster): void {
  if (requests.some(({ isLostToLag }) => isLostToLag)) throw overloadFailure()
  const served = requests.filter(({ status }) => status === 'ok')
  for (const [type, ofType] of groupBy(requests, ({ body }) => body.type)) {
    if (served.some(({ body }) => body.type === type)) continue
    const last = ofType.at(-1)!
    throw new RunFailure(
      'nothing-served',
      `No ${type} request was served. The last one, to ${last.node}, ${describeUnserved(last)}. ` +
        `Handle ${type}, reply with ${type}_ok, and flush stdout.`,
      last.node,
    )
  }
  for (const { type, node, toMs } of faults)
    if (type === 'crash' && !served.some(request => request.node === node && request.fromMs >= toMs))
      throw new RunFailure(
        'silent-after-restart',
        `${node} served no request after its restart, so its recovery was not tested. ` +
          'Let a restarted node answer its clients, or forward their requests.',
        node,
      )
  if (unservedRead !== undefined)
    throw new RunFailure(
      'no-final-read',
      `A final read at ${unservedRead.node} ${describeUnserved(unservedRead)}, so the result cannot be checked. ` +
        'Serve reads again when the faults have ended.',
      unservedRead.node,
    )
}

/** Yields the lines of `messages.jsonl`. Each message is embedded as it was sent, so no number is rounded. */
function* formatMessages(messages: readonly Message[]): Iterable<string> {
  for (const { from, to, sentMs, endMs, fate, fault, line } of messages) {
    const record = JSON.stringify({ from, to, sentMs, endMs, fate, fault: fault?.type ?? null })
    yield `${record.slice(0, -1)},"message":${line}}\n`
  }
}

async function judge(
  cluster: ProgramCluster,
  settings: RunSettings,
): Promise<Pick<RunResult, 'verdict' | 'code' | 'sentence' | 'report' | 'stderr'>> {
  try {
    await cluster.run()
    const { history, nodes } = cluster
    const violation = settings.workload.check(history)
    if (violation === null) {
      requireEvidence(cluster)
      return { verdict: 'fine', code: 'no-violation', sentence: 'No violation found.', report: null, stderr: [] }
    }
    const report = join(settings.folder, 'report.html')
    writeText(report, renderReport(buildReport(violation, history, id => nodes.get(id)?.log.text ?? '')))
    return { verdict: 'violated', code: violation.code, sentence: violation.sentence, report, stderr: [] }
  } catch (error) {
    if (!(error instanceof RunFailure)) throw error
    const stderr = cluster.nodes.get(error.node ?? '')?.log.tail ?? []
    return { verdict: error.verdict, code: error.code, sentence: error.message, report: null, stderr }
  }
}

/**
 * Runs a program under one seed. Whatever the program does, the result says so. Rejects with `UsageError` if the
 * folder cannot be written, and with the reason of `signal` if that is aborted.
 */
export async function runProgram(settings: RunSettings, signal?: AbortSignal): Promise<RunResult> {
  const { seed, folder } = settings
  signal?.throwIfAborted()
  const cluster = new ProgramCluster(settings)
  const interrupt = (): void => cluster.clock.stop(signal?.reason)
  signal?.addEventListener('abort', interrupt)
  try {
    const outcome = await judge(cluster, settings)
    const { requests, messages } = cluster.history
    const sentCount = messages.filter(message => !isDuplicate(message)).length
    return {
      seed,
      ...outcome,
      requests: requests.length,
      served: requests.filter(({ status }) => status === 'ok').length,
      unanswered: requests.filter(({ reply }) => reply === null).length,
      messagesPerRequest: requests.length === 0 ? 0 : Math.round((10 * sentCount) / requests.length) / 10,
      lateReplies: sumBy(cluster.clients, client => client.lateReplyCount),
    }
  } finally {
    signal?.removeEventListener('abort', interrupt)
    for (const { id, log } of cluster.nodes.values()) writeText(join(folder, `${id}.log`), log.text)
    writeChunks(join(folder, 'messages.jsonl'), formatMessages(cluster.network.messages))
  }
}
