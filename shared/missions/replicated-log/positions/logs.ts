// Builds the initial state of a start position from a figure of the Raft paper, and tracks its logs through a round.

import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { hasEntry } from '../log.ts'
import { JITTER_COUNT } from '../state.ts'
import type { Disk, Entry, EntryId, Log, Memory, ReplicatedLogFactTypes } from '../state.ts'

/** Each node's log as the paper draws it: the term of each entry. */
export type LogTerms = { readonly [node: NodeId]: readonly number[] }

/**
 * Returns a disk whose entries have the given terms. The first is a no-op. The others write to a key that no client
 * reads, because the linearizability check would reject a value that no client in the round wrote. Each writes its own
 * term, so that conflicting entries have different commands.
 */
export function createDisk(entryTerms: readonly number[], currentTerm: number, votedFor: NodeId | null): Disk {
  const log = entryTerms.map((term, offset): Entry => ({
    writeNumber: offset + 1,
    term,
    command: offset === 0 ? null : { kind: 'write', client: 0, seq: offset + 1, key: 'z', value: term },
  }))
  return { term: currentTerm, votedFor, log, writeCount: log.length }
}

/** Returns a copy of `memory` with a fixed election timeout jitter for `firstTerm` and the terms that follow it. */
export function withJitter(memory: Memory, firstTerm: number, percents: readonly number[]): Memory {
  const timeoutJitterPercents = [...memory.timeoutJitterPercents]
  for (const [n, percent] of percents.entries()) timeoutJitterPercents[(firstTerm + n) % JITTER_COUNT] = percent
  return { ...memory, timeoutJitterPercents, hasFixedJitter: true }
}

/** Tracks the persisted logs and the elected leaders of a round. */
export class LogTracker {
  /** For each node that has lost initial entries at any time, the zero-based offset of the first of them. */
  readonly lostFrom: { [node: NodeId]: number } = {}
  readonly leaders: { node: NodeId; term: number; atMs: SimMs }[] = []
  readonly #logs = new Map<NodeId, Log>()
  readonly #initialLogs: LogTerms

  constructor(initialLogs: LogTerms) {
    this.#initialLogs = initialLogs
  }

  onFact(fact: Fact<ReplicatedLogFactTypes>): void {
    if (fact.kind === 'acted' && fact.action.kind === 'become-leader')
      this.leaders.push({ node: fact.node, term: fact.action.term, atMs: fact.atMs })
    if (fact.kind !== 'stored') return
    const { node, disk } = fact
    this.#logs.set(node, disk.log)
    const firstLost = this.#initialLogs[node]?.findIndex((term, offset) => disk.log[offset]?.term !== term) ?? -1
    if (firstLost >= 0) this.lostFrom[node] = Math.min(firstLost, this.lostFrom[node] ?? firstLost)
  }

  /** Returns the nodes that currently have the entry on disk. */
  nodesWith(entry: EntryId): NodeId[] {
    return [...this.#logs].flatMap(([node, log]) => (hasEntry(log, entry) ? [node] : []))
  }

  /** Returns the term of the last entry in the node's log that is on at least `replicas` disks, or 0 if none is. */
  lastReplicatedTerm(node: NodeId, replicas: number): number {
    const log = this.#logs.get(node) ?? []
    return log.findLast(({ term }, offset) => this.nodesWith({ index: offset + 1, term }).length >= replicas)?.term ?? 0
  }
}
