// The clients of `replicated-log` in a run without a stage, and what all clients complain about. The clients of the
// stages are in adversary.ts.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'

import type { MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { historySpec } from './invariants.ts'
import type { ReplicatedLogTypes } from './state.ts'

const READ_PERCENT = 40

type Finished = FinishedRequest<ReplicatedLogTypes>

/** Returns the key that only this client writes. Clients are numbered from 1. */
export const ownKeyOf = (client: number): string => 'pqrstuvwhkmn'.charAt(client - 1)

/** A client notices that a read of its own key misses its latest write. */
function findLostWrite(harmed: Finished, earlier: readonly Finished[]): Anomaly<ReplicatedLogTypes> | null {
  const { kind, key, client } = harmed.operation
  const write = earlier.findLast(({ operation }) => operation.kind === 'write')
  if (kind !== 'read' || key !== ownKeyOf(client) || !write?.reply || write.operation.kind !== 'write') return null
  const found = harmed.reply?.value ?? 0
  const { value } = write.operation
  // A write that got no reply may take effect at any time.
  const isExplained = earlier.some(
    ({ operation, reply }) => !reply && operation.kind === 'write' && operation.value === found,
  )
  if (found === value || isExplained) return null
  const values = { first: write.node, second: harmed.node, key, value, found }
  return { code: 'writeLost', values, invariant: 'linearizable', harmed, evidence: [write] }
}

/** A client notices that its requests are out of order in the log, or that two nodes put one in different places. */
function findMisplacedEntry(harmed: Finished, earlier: readonly Finished[]): Anomaly<ReplicatedLogTypes> | null {
  const last = earlier.findLast(({ reply, isHarmed }) => reply?.index && !isHarmed)
  const firstIndex = last?.reply?.index
  const index = harmed.reply?.index
  if (!firstIndex || !index) return null
  const isRetry = last.operation.seq === harmed.operation.seq
  if (isRetry ? index >= firstIndex : index > firstIndex) return null
  const values = { first: last.node, second: harmed.node, firstIndex, index }
  return {
    code: isRetry ? 'entryMoved' : 'outOfOrder',
    values,
    invariant: 'state-machine-safety',
    harmed,
    evidence: [last],
  }
}

/** A client notices that a whole quorum lacks a write that was committed. */
function findMissingWrite(history: readonly Finished[]): Anomaly<ReplicatedLogTypes> | null {
  const check = history.at(-1)?.operation
  if (check?.kind !== 'check') return null
  const harmed = history.find(({ operation }) => operation.seq === check.writeSeq)
  const evidence = history.filter(
    ({ operation, reply }) =>
      operation.kind === 'check' && operation.writeSeq === check.writeSeq && reply?.index === null,
  )
  const count = new Set(evidence.map(({ node }) => node)).size
  if (harmed?.operation.kind !== 'write' || !harmed.reply?.index || count < check.quorum) return null
  const values = { first: harmed.node, key: check.key, value: harmed.operation.value, count }
  return { code: 'writeMissing', values, invariant: 'no-lost-commit', harmed, evidence }
}

function findAnomaly(history: readonly Finished[]): Anomaly<ReplicatedLogTypes> | null {
  const latest = history.at(-1)
  if (latest?.operation.kind === 'check') return findMissingWrite(history)
  const earlier = history.slice(0, -1).filter(({ operation }) => operation.kind !== 'check')
  return latest?.reply ? (findLostWrite(latest, earlier) ?? findMisplacedEntry(latest, earlier)) : null
}

export const workload: MissionWorkload<ReplicatedLogTypes> = {
  // Every node has to decide on every entry, so a larger cluster cannot serve more clients.
  clientCount: (_nodes, level) => (handlesMessagesManually(level) ? 2 : 3),
  thinkTimeMs: () => [14_000, 24_000],
  deadlineMs: 40_000,
  operation(client, seq, rng) {
    const draw = (purpose: string, min: number, max: number): number => rng.between(purpose, String(seq), min, max)
    const common = { client: client + 1, seq, key: draw('key', 0, 2) === 0 ? 'y' : 'x' }
    return draw('read', 1, 100) <= READ_PERCENT
      ? { kind: 'read', ...common }
      : { kind: 'write', ...common, value: draw('value', 1, 99) }
  },
  findAnomaly,
  outcome: ({ operation, index }) => (operation.kind === 'check' && index === null ? 'refused' : 'served'),
  history: historySpec,
  guarantee: 'linearizable',
}
