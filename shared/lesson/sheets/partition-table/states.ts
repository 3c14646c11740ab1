import { isNewer } from '../../../missions/quorum-store/state.ts'
import { NOTHING } from '../../../missions/quorum-store/types.ts'
import type { Copy, Operation, QuorumStore, Reply, Version } from '../../../missions/quorum-store/types.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId, RequestId, SimMs } from '../../../sim/model/types.ts'
import { cutsOf } from '../cuts.ts'
import type { Cut } from '../cuts.ts'
import type { OwnRound } from '../worksheet.ts'
import type { Kind, State } from './shape.ts'

/** A client's write. Values are unique within a round. */
interface Write extends Extract<Operation, { kind: 'write' }> {
  by: NodeId
  isWaiting: boolean
  /** When and with which version a disk first stored it. Null until then. */
  first: { atMs: SimMs; version: Version } | null
  everOn: Set<NodeId>
}

/** A write that was acknowledged to its client. */
interface Promised {
  write: Write
  version: Version
}

/** Tracks disks and clients through a round of `quorum-store`, and records the states that occur during partitions. */
class Watch {
  readonly found: State[] = []
  private readonly nodes: readonly NodeId[]
  private readonly cuts: readonly Cut[]
  private readonly disks = new Map<NodeId, QuorumStore['disk']>()
  private readonly writes = new Map<RequestId, Write>()
  private readonly byValue = new Map<string | null, Write>()
  /** The latest acknowledged write for each key, and for each read the write that it must reflect. */
  private readonly promised = new Map<string, Promised>()
  private readonly owed = new Map<RequestId, Promised | undefined>()
  private nowMs: SimMs = 0

  constructor(round: OwnRound) {
    this.nodes = round.header.nodes
    this.cuts = cutsOf(round)
  }

  take(fact: Fact): void {
    this.nowMs = fact.atMs
    if (fact.kind === 'asked') this.onRequest(fact.request, fact.operation as Operation, fact.to)
    else if (fact.kind === 'requested') this.onRequest(fact.request, fact.operation as Operation, fact.node)
    else if (fact.kind === 'stored') this.stored(fact)
    else if (fact.kind === 'replied') this.replied(fact)
    else if (fact.kind === 'expired') this.unserved(fact.request, false)
    else if (fact.kind === 'fault-ended' && fact.type === 'partition') this.healed()
  }

  private cutNow(): Cut | undefined {
    return this.cuts.findLast(({ fromMs, untilMs }) => fromMs < this.nowMs && this.nowMs < untilMs)
  }

  private copyAt(node: NodeId, key: string): Copy {
    return this.disks.get(node)?.copies[key] ?? NOTHING
  }

  private copies(key: string): Copy[] {
    return this.nodes.map(node => this.copyAt(node, key))
  }

  private holders({ key, value }: Write): number {
    return this.copies(key).filter(copy => copy.value === value).length
  }

  private note(kind: Kind, about: Write, more: Partial<State> = {}, cut = this.cutNow()): void {
    if (cut === undefined) return
    const { key, read, write, by, value } = about
    const side = (isFar: boolean): State['far'] =>
      this.nodes
        .filter(node => cut.far.includes(node) === isFar)
        .map(node => ({ node, value: this.copyAt(node, key).value }))
    const state = { kind, atMs: this.nowMs, key, read, write, far: side(true), near: side(false), about: { by, value } }
    const newest = this.copies(key).reduce((best, copy) => (isNewer(copy.version, best.version) ? copy : best), NOTHING)
    this.found.push({ ...state, newest: newest.value, other: null, isRefused: false, isExample: false, ...more })
  }

  private onRequest(request: RequestId, operation: Operation, by: NodeId): void {
    // A request to a slow node appears in two facts. For its client it began with the first.
    if (this.writes.has(request) || this.owed.has(request)) return
    if (operation.kind === 'read') this.owed.set(request, this.promised.get(operation.key))
    else {
      const write: Write = { ...operation, by, isWaiting: true, first: null, everOn: new Set() }
      this.writes.set(request, write)
      this.byValue.set(write.value, write)
    }
  }

  private stored({ node, disk: written }: FactOf<'stored'>): void {
    const disk = written as QuorumStore['disk']
    this.disks.set(node, disk)
    for (const { value, version } of Object.values(disk.copies)) {
      const write = this.byValue.get(value)
      if (write === undefined || write.everOn.has(node)) continue
      write.everOn.add(node)
      write.first ??= { atMs: this.nowMs, version }
      if (write.everOn.size === 1 && write.isWaiting) this.note('under-way', write)
      const rival = this.copies(write.key)
        .flatMap(copy => this.byValue.get(copy.value) ?? [])
        .find(other => this.areRivals(write, other))
      if (rival !== undefined) this.note('rivals', write, { other: { by: rival.by, value: rival.value } })
    }
  }

  /** A write increments the highest counter that it knows, so two writes with the same counter are concurrent. */
  private areRivals(one: Write, other: Write): boolean {
    const cut = this.cutNow()
    if (cut === undefined || one.by === other.by || one.first === null || other.first === null) return false
    const areApart =
      cut.far.includes(one.by) !== cut.far.includes(other.by) && Math.min(one.first.atMs, other.first.atMs) > cut.fromMs
    return areApart || one.first.version[0] === other.first.version[0]
  }

  private replied({ request, node, reply: rawReply }: FactOf<'replied'>): void {
    const reply = rawReply as Reply
    const [write, owed] = [this.writes.get(request), this.owed.get(request)]
    if (reply.kind === 'failed') this.unserved(request, true)
    else if (reply.kind === 'stored' && write?.isWaiting === true) this.promise(write, reply.version)
    else if (reply.kind === 'value' && owed !== undefined && isNewer(owed.version, reply.version))
      this.note('old-read', owed.write, { other: { by: node, value: reply.value } })
  }

  private promise(write: Write, version: Version): void {
    write.isWaiting = false
    if (isNewer(version, this.promised.get(write.key)?.version ?? NOTHING.version))
      this.promised.set(write.key, { write, version })
    const holders = this.holders(write)
    const older = this.copies(write.key).filter(copy => isNewer(version, copy.version)).length
    const asNew = this.nodes.length - older
    if (holders === 0 || older === 0) return
    if (asNew < write.write || older >= write.read) this.note('too-few', write)
    else if (holders === asNew) this.note('behind', write)
  }

  private unserved(request: RequestId, isRefused: boolean): void {
    this.owed.delete(request)
    const write = this.writes.get(request)
    if (write?.isWaiting !== true) return
    write.isWaiting = false
    const holders = this.holders(write)
    if (write.everOn.size === 0) this.note('nowhere', write, { isRefused })
    else if (holders >= write.write) this.note('done-untold', write, { isRefused })
    else if (holders > 0 && write.everOn.size < write.write) this.note('half-done', write, { isRefused })
  }

  private healed(): void {
    if (this.cutNow() !== undefined) return
    const cut = this.cuts.findLast(({ untilMs }) => untilMs === this.nowMs)
    for (const { write, version } of this.promised.values()) {
      const holders = this.holders(write)
      if (
        holders > 0 &&
        holders < this.nodes.length &&
        !this.copies(write.key).some(copy => isNewer(copy.version, version))
      )
        this.note('healed', write, {}, cut)
    }
  }
}

/**
 * Returns all states of the known kinds that occurred during partitions in a round of `quorum-store`, in chronological
 * order.
 */
export function statesOf(round: OwnRound): State[] {
  const watch = new Watch(round)
  for (const fact of round.facts) watch.take(fact)
  return watch.found
}
