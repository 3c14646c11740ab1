import { tieLetter } from '../../../invariants/replication/session-step.ts'
import { isNewerVersion, UNWRITTEN } from '../../../missions/quorum-store/state.ts'
import type {
  Operation,
  QuorumStoreTypes,
  Reply,
  Version,
  VersionedValue,
} from '../../../missions/quorum-store/state.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId, RequestId, SimMs } from '../../../sim/model/types.ts'
import { partitionsOf } from '../partitions.ts'
import type { PartitionPeriod } from '../partitions.ts'
import type { StudentRound } from '../worksheet.ts'
import type { StateKind, ReplicaState } from './schema.ts'

/** A client's write. Values are unique within a round. */
interface TrackedWrite extends Extract<Operation, { kind: 'write' }> {
  coordinator: NodeId
  isWaiting: boolean
  /** When and with which version a disk first stored it. Null until then. */
  first: { atMs: SimMs; version: Version } | null
  storedOn: Set<NodeId>
}

/** A write that was acknowledged to its client. */
interface AcknowledgedWrite {
  write: TrackedWrite
  version: Version
}

/** Tracks disks and clients through a round of `quorum-store`, and records the states that occur during partitions. */
class StateCollector {
  readonly states: ReplicaState[] = []
  private readonly nodes: readonly NodeId[]
  private readonly partitions: readonly PartitionPeriod[]
  private readonly disks = new Map<NodeId, QuorumStoreTypes['disk']>()
  private readonly writes = new Map<RequestId, TrackedWrite>()
  private readonly byValue = new Map<string | null, TrackedWrite>()
  /** The latest acknowledged write for each key, and for each read the write that it must reflect. */
  private readonly acknowledged = new Map<string, AcknowledgedWrite>()
  private readonly readFloors = new Map<RequestId, AcknowledgedWrite | undefined>()
  private nowMs: SimMs = 0

  constructor(round: StudentRound) {
    this.nodes = round.header.nodes
    this.partitions = partitionsOf(round)
  }

  onFact(fact: Fact): void {
    this.nowMs = fact.atMs
    if (fact.kind === 'asked') this.onRequest(fact.request, fact.operation as Operation, fact.to)
    else if (fact.kind === 'requested') this.onRequest(fact.request, fact.operation as Operation, fact.node)
    else if (fact.kind === 'stored') this.onStored(fact)
    else if (fact.kind === 'replied') this.onReplied(fact)
    else if (fact.kind === 'expired') this.onUnserved(fact.request, false)
    else if (fact.kind === 'fault-ended' && fact.type === 'partition') this.onHealed()
  }

  private activePartition(): PartitionPeriod | undefined {
    return this.partitions.findLast(({ fromMs, untilMs }) => fromMs < this.nowMs && this.nowMs < untilMs)
  }

  private replicaAt(node: NodeId, key: string): VersionedValue {
    return this.disks.get(node)?.registers[key] ?? UNWRITTEN
  }

  private replicas(key: string): VersionedValue[] {
    return this.nodes.map(node => this.replicaAt(node, key))
  }

  private holderCount({ key, value }: TrackedWrite): number {
    return this.replicas(key).filter(replica => replica.value === value).length
  }

  private recordState(
    kind: StateKind,
    subject: TrackedWrite,
    overrides: Partial<ReplicaState> = {},
    partition = this.activePartition(),
  ): void {
    if (partition === undefined) return
    const { key, readQuorum, writeQuorum, coordinator, value } = subject
    const versions = this.replicas(key).map(({ version }) => version)
    const side = (isFar: boolean): ReplicaState['far'] =>
      this.nodes
        .filter(node => partition.unreachable.includes(node) === isFar)
        .map(node => {
          const { value: held, version } = this.replicaAt(node, key)
          return { node, value: held, version: `${version[0]}${tieLetter(version, versions)}` }
        })
    const state = {
      kind,
      atMs: this.nowMs,
      key,
      readQuorum,
      writeQuorum,
      far: side(true),
      near: side(false),
      subject: { coordinator, value },
    }
    const newest = this.replicas(key).reduce(
      (best, replica) => (isNewerVersion(replica.version, best.version) ? replica : best),
      UNWRITTEN,
    )
    this.states.push({ ...state, newest: newest.value, other: null, isRefused: false, isExample: false, ...overrides })
  }

  private onRequest(request: RequestId, operation: Operation, coordinator: NodeId): void {
    // A request to a slow node appears in two facts. For its client it began with the first.
    if (this.writes.has(request) || this.readFloors.has(request)) return
    if (operation.kind === 'read') this.readFloors.set(request, this.acknowledged.get(operation.key))
    else {
      const write: TrackedWrite = { ...operation, coordinator, isWaiting: true, first: null, storedOn: new Set() }
      this.writes.set(request, write)
      this.byValue.set(write.value, write)
    }
  }

  private onStored({ node, disk: written }: FactOf<'stored'>): void {
    const disk = written as QuorumStoreTypes['disk']
    this.disks.set(node, disk)
    for (const { value, version } of Object.values(disk.registers)) {
      const write = this.byValue.get(value)
      if (write === undefined || write.storedOn.has(node)) continue
      write.storedOn.add(node)
      write.first ??= { atMs: this.nowMs, version }
      if (write.storedOn.size === 1 && write.isWaiting) this.recordState('under-way', write)
      const rival = this.replicas(write.key)
        .flatMap(replica => this.byValue.get(replica.value) ?? [])
        .find(other => this.areConcurrent(write, other))
      if (rival !== undefined)
        this.recordState('rivals', write, { other: { coordinator: rival.coordinator, value: rival.value } })
    }
  }

  /** A write increments the highest counter that it knows, so two writes with the same counter are concurrent. */
  private areConcurrent(a: TrackedWrite, other: TrackedWrite): boolean {
    const partition = this.activePartition()
    if (partition === undefined || a.coordinator === other.coordinator || a.first === null || other.first === null)
      return false
    const areApart =
      partition.unreachable.includes(a.coordinator) !== partition.unreachable.includes(other.coordinator) &&
      Math.min(a.first.atMs, other.first.atMs) > partition.fromMs
    return areApart || a.first.version[0] === other.first.version[0]
  }

  private onReplied({ request, node, reply: rawReply }: FactOf<'replied'>): void {
    const reply = rawReply as Reply
    const [write, readFloor] = [this.writes.get(request), this.readFloors.get(request)]
    if (reply.kind === 'failed') this.onUnserved(request, true)
    else if (reply.kind === 'stored' && write?.isWaiting === true) this.onAcknowledged(write, reply.version)
    else if (reply.kind === 'value' && readFloor !== undefined && isNewerVersion(readFloor.version, reply.version))
      this.recordState('old-read', readFloor.write, { other: { coordinator: node, value: reply.value } })
  }

  private onAcknowledged(write: TrackedWrite, version: Version): void {
    write.isWaiting = false
    if (isNewerVersion(version, this.acknowledged.get(write.key)?.version ?? UNWRITTEN.version))
      this.acknowledged.set(write.key, { write, version })
    const holderCount = this.holderCount(write)
    const older = this.replicas(write.key).filter(replica => isNewerVersion(version, replica.version)).length
    const upToDate = this.nodes.length - older
    if (holderCount === 0 || older === 0) return
    if (upToDate < write.writeQuorum || older >= write.readQuorum) this.recordState('too-few', write)
    else if (holderCount === upToDate) this.recordState('behind', write)
  }

  private onUnserved(request: RequestId, isRefused: boolean): void {
    this.readFloors.delete(request)
    const write = this.writes.get(request)
    if (write?.isWaiting !== true) return
    write.isWaiting = false
    const holderCount = this.holderCount(write)
    if (write.storedOn.size === 0) this.recordState('nowhere', write, { isRefused })
    else if (holderCount >= write.writeQuorum) this.recordState('done-untold', write, { isRefused })
    else if (holderCount > 0 && write.storedOn.size < write.writeQuorum)
      this.recordState('half-done', write, { isRefused })
  }

  private onHealed(): void {
    if (this.activePartition() !== undefined) return
    const partition = this.partitions.findLast(({ untilMs }) => untilMs === this.nowMs)
    for (const { write, version } of this.acknowledged.values()) {
      const holderCount = this.holderCount(write)
      if (
        holderCount > 0 &&
        holderCount < this.nodes.length &&
        !this.replicas(write.key).some(replica => isNewerVersion(replica.version, version))
      )
        this.recordState('healed', write, {}, partition)
    }
  }
}

/**
 * Returns all states of the known kinds that occurred during partitions in a round of `quorum-store`, in chronological
 * order.
 */
export function collectReplicaStates(round: StudentRound): ReplicaState[] {
  const collector = new StateCollector(round)
  for (const fact of round.facts) collector.onFact(fact)
  return collector.states
}
