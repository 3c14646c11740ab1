// Reads that return a value which is not yet on a write quorum (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in
// Message-Passing Systems", 1995).

import { texts } from '#text/puzzles/quorum-store'
import type { QuorumStoreTypes } from '../../missions/quorum-store/state.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleTimer } from '../puzzle.ts'
import { labelsFor, returns, write } from './quorum-store.ts'

const t = texts.noWriteBack

const FIRST_READ_MS = 7_500
const quorums = { readQuorum: 2, writeQuorum: 2 }

/** A read that writes back, if its node has that rule. */
const quorumRead = (atMs: SimMs, node: NodeId): ScriptedRequest<QuorumStoreTypes> => ({
  atMs,
  node,
  operation: { kind: 'read', key: 'x', ...quorums },
})

const requests = [
  write(1_000, 'A', '200', quorums.writeQuorum),
  quorumRead(FIRST_READ_MS, 'A'),
  quorumRead(16_000, 'C'),
]

const resendTimer = (node: NodeId): PuzzleTimer<QuorumStoreTypes> => ({
  node,
  label: t.labels.resend,
  read({ requests: pending, memory, timings: { retransmitIntervalMs: limitMs } }) {
    const sentMs = pending.flatMap(({ n }) => memory.coordinations[n]?.sentAtMs ?? [])
    return sentMs.length === 0 ? null : { dueMs: Math.min(...sentMs) + limitMs, limitMs }
  },
})

const resending = {
  timings: { retransmitIntervalMs: 5_000 },
  timers: [resendTimer('A'), resendTimer('C')],
  rules: [texts.rules.write, texts.rules.read, t.rules.resend],
}

/** The first read returned a value that only its own replica had, and the second read counted the other two. */
function explain(win: Evidence<QuorumStoreTypes>): Explanation | undefined {
  const [first, second] = [win.replyTo(1), win.replyTo(2)]
  if (first === undefined || second === undefined) return undefined
  const [response] = win.delivered('query-response', second.node)
  if (response === undefined || win.delivered('store').some(({ n }) => n < first.n)) return undefined
  const [written] = win.sent('store', first.node)
  const forgotWrite = win.facts('crashed', first.node).some(({ n }) => n > (written?.n ?? Infinity) && n < first.n)
  return {
    at: first,
    flaw: texts.rules.read,
    text: { moment: t.moment, harm: forgotWrite ? t.harms.forgotten : t.harms.unfinished },
    values: { counted: [second.node, response.from].toSorted() },
  }
}

export const noWriteBack = defineSeries<QuorumStoreTypes>({
  missionId: 'quorum-store',
  setup: {
    durationMs: 24_000,
    misconceptions: ['no-write-back'],
    timings: { retransmitIntervalMs: NEVER_MS },
    parameters: quorums,
    requests,
    tools: { partition: 3_000 },
    stepMs: 2_000,
    conditions: [
      { ...returns(1, '200', t.conditions.first), before: 2, question: t.questions.first },
      { ...returns(2, '100', t.conditions.second), question: t.questions.second },
    ],
    invariant: 'linearizable',
    rules: [texts.rules.write, texts.rules.read],
    legend: texts.legend,
    labels: {
      ...labelsFor(requests),
      // Only the write's queries are this early, and it waits for no response to them.
      hides: ({ body, atMs }) => body.kind.startsWith('query') && atMs < FIRST_READ_MS,
    },
  },
  puzzles: [
    { id: 'no-write-back', attack: ['partition A 400'], explain, text: t.noWriteBack },
    {
      id: 'unfinished-write',
      ...resending,
      tools: { partition: 3_000, restart: 1_000 },
      attack: ['partition A 400', 'restart A 4400'],
      explain,
      fix: { rules: [...resending.rules, t.rules.writeBack] },
      text: t.unfinishedWrite,
    },
  ],
  // Resending would spread the write before the first read, which would then have nothing to write back.
  fix: { rules: [texts.rules.write, texts.rules.read, t.rules.writeBack] },
  ending: t.ending,
  source: {
    title: 'Apache Cassandra: Read repair',
    url: 'https://cassandra.apache.org/doc/latest/operating/read_repair.html',
  },
})
