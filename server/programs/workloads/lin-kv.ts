// A linearizable key-value store. Each key is used for a short time only. That keeps the search small, and no later
// write hides a lost one from the final reads.

import type { Operation } from '#shared/consistency/history.ts'
import { observedValue, writtenValue } from '#shared/consistency/linearizable/relaxation-rules.ts'
import type { Verdict, Witness } from '#shared/consistency/verdict.ts'
import { withFailedOperations } from '#shared/consistency/linearizable/explain/failed-operations.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'
import type { ClientRequest } from '../client.ts'
import { excerpt, RunFailure } from '../failure.ts'
import { KEY_MISSING, PRECONDITION_FAILED, quoteValue } from '../protocol.ts'
import { traceValue } from './trace.ts'
import { FIRST_VALUE, responderOf } from './workload.ts'
import type { LabelledRequest, RunHistory, Violation, Workload } from './workload.ts'

const MODEL = { type: 'cas-register', init: null }
const KEY_LIFETIME_MS = 2_000
const CHECK_STEPS_MAX = 20_000_000
const SENTENCE_LENGTH_MAX = 600
/** How many of the reader's messages during the read are drawn. */
const READ_MESSAGES_MAX = 4

/** The operation has no times, because the checker's sentences would round them to seconds. The diagram has them. */
function toOperation({ id, client, body, status, reply }: ClientRequest): Operation {
  const { type, key, value = null, from = null, to = null } = body
  const isError = reply?.body.type === 'error'
  const result = type === 'cas' ? !isError : isError ? null : reply?.body['value']
  return {
    id,
    client,
    f: type,
    key: `k${key}`,
    arg: type === 'cas' ? [from, to] : value,
    status,
    call: id,
    ret: status === 'info' ? null : (reply?.id ?? null),
    result: status === 'ok' && type !== 'write' ? result : undefined,
  }
}

const checkOperations = (operations: readonly Operation[]): Verdict =>
  checkCompleteHistory({ model: MODEL, operations }, CHECK_STEPS_MAX)

/** Returns whether a served read was answered with error 20. The checker treats that as a read of null. */
const isKeyMissing = ({ body, reply }: ClientRequest): boolean => body.type === 'read' && reply?.body.type === 'error'

function labelled(request: ClientRequest): LabelledRequest {
  const { type, value, from, to } = request.body
  const { key, result } = toOperation(request)
  if (type === 'read')
    return { request, label: `read ${key}`, result: isKeyMissing(request) ? 'no such key' : quoteValue(result) }
  if (type === 'write') return { request, label: `write ${key} ${value}` }
  return { request, label: `cas ${key} ${from} to ${to}`, result: result === true ? 'ok' : 'refused' }
}

/** Returns the latest update whose effect was certain before `read` began, unless `read` saw that value. */
function findMissedUpdate(operations: readonly Operation[], read: Operation): Operation | undefined {
  const earlier = operations.filter(({ status, ret }) => status === 'ok' && ret! < read.call)
  return operations.findLast(update => {
    const value = writtenValue(update)
    if (value === undefined || value === observedValue(read)) return false
    return earlier.some(other => other === update || observedValue(other) === value)
  })
}

function explain(history: RunHistory, { operations, sentence }: Witness): Violation {
  const requestOf = ({ id }: Operation): ClientRequest => history.requests.find(request => request.id === id)!
  // The last result is the one that no order can explain.
  const wrong = operations
    .filter(({ result }) => result !== undefined)
    .reduce((last, operation) => (operation.ret! > last.ret! ? operation : last))
  const read = requestOf(wrong)
  const reader = responderOf(read)
  const missed = findMissedUpdate(operations, wrong)
  const trace = missed && traceValue(history, Number(writtenValue(missed)), requestOf(missed), read)
  const duringRead = history.messages.filter(({ from, to, sentMs, endMs, fate }) => {
    const atMs = from === reader ? sentMs : endMs
    const isReaders = from === reader || (to === reader && fate === 'delivered')
    return isReaders && atMs >= read.fromMs && atMs <= read.toMs
  })
  const others = [...new Set([missed ?? wrong, ...operations.toReversed()])].filter(other => other !== wrong)
  const requests = [wrong, ...others].map(requestOf)
  const concurrentFaults = history.faults.filter(({ fromMs, toMs }) =>
    requests.some(request => request.fromMs <= toMs && request.toMs >= fromMs),
  )
  const sentences = [
    missed && isKeyMissing(read)
      ? `${reader} answered a read of key ${read.body['key']} with error ${KEY_MISSING} (no such key), but that key had been written by then.`
      : excerpt(sentence, SENTENCE_LENGTH_MAX),
  ]
  if (missed && trace)
    sentences.push(`The value ${writtenValue(missed)} was sent to ${requestOf(missed).node}.`, trace.sentence)
  if (duringRead.length === 0) sentences.push(`${reader} sent and received no other message during the ${wrong.f}.`)
  return {
    ...trace,
    code: 'not-linearizable',
    invariant: 'each request must take effect at one instant before its reply (linearizability)',
    sentence: sentences.join(' '),
    requests: [labelled(read), ...requests.slice(1).map(labelled)],
    messages: [...(trace?.messages ?? []), ...duringRead.slice(0, READ_MESSAGES_MAX)],
    faults: [...(trace?.faults ?? []), ...concurrentFaults],
  }
}

export const linKv: Workload = {
  synopsis: [
    'read {key} -> read_ok {value}, or error 20 (no such key)',
    'write {key, value} -> write_ok',
    'cas {key, from, to} -> cas_ok, or error 20 or 22 (other value)',
  ],
  requestsPerSecond: 30,
  clientsPerNode: 2,
  timeoutMs: 1_000,
  createLoad(draw) {
    let value = FIRST_VALUE
    return nowMs => {
      const key = Math.floor(nowMs / KEY_LIFETIME_MS)
      const choice = draw(1, 4)
      if (choice === 1 || value === FIRST_VALUE) return { type: 'write', key, value: value++ }
      // One of the last two values is likely to be the current one.
      if (choice === 2) return { type: 'cas', key, from: value - draw(1, 2), to: value++ }
      return { type: 'read', key }
    }
  },
  findMissingField: ({ type, value }) => (type === 'read_ok' && value === undefined ? 'the field value' : null),
  isResult: ({ type }, { code }) =>
    (code === KEY_MISSING && (type === 'read' || type === 'cas')) || (code === PRECONDITION_FAILED && type === 'cas'),
  finalReads: {
    list: requests => [...new Set(requests.map(({ body }) => body['key']))].map(key => ({ type: 'read', key })),
    // A follower may refuse every request.
    servedBy: 'any node',
  },
  check(run) {
    const operations = run.requests.map(toOperation)
    const result = checkOperations(operations)
    if (result.verdict === 'fine') return null
    if (result.verdict === 'unknown')
      throw new RunFailure('check-stopped', `${result.why} Run again with fewer --nodes.`)
    // A wrong read is easier to understand than a wrong refusal. Refusals change nothing, so they can be left out.
    const simpler = checkOperations(operations.filter(one => one.f !== 'cas' || one.result !== false))
    const { witness } = simpler.verdict === 'violated' ? simpler : result
    return explain(run, withFailedOperations(witness, { model: MODEL, operations }))
  },
}
