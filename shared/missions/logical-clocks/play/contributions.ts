// Finds where a node's operation was the last missing dependency of another node's, which waited in a peer's inbox.

import type { PlayText } from '#text/missions/logical-clocks'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import { INBOX_MAX } from '../../../sim/model/limits.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Contribution, MissionTrace } from '../../../sim/model/view/contribution.ts'
import { dependsOn, seatOf } from '../protocol.ts'
import type { Entry, LogicalClocksTypes } from '../state.ts'

type Delivered = FactOf<'delivered', LogicalClocksTypes>
type LoggedOperation = Pick<Entry, 'id' | 'origin'>

/** A shorter wait is not worth a sentence. */
const WAIT_MS_MIN = 1_000

/** An operation in the inbox that is not in the log, with the arrivals of its first and its latest copy. */
interface PendingOperation {
  entry: Entry
  first: Delivered
  latest: Delivered
}

/** What the facts show of one peer's log and inbox. */
class TracedReplica {
  /** By id. The inbox bounds their number. */
  readonly pending = new Map<string, PendingOperation>()
  #log = new Map<string, LoggedOperation>()
  #countBySeat: number[] = []
  #durableLog: readonly LoggedOperation[] = []

  onStored(log: readonly LoggedOperation[]): void {
    this.#durableLog = log
  }

  onCrashed(lostWrite: boolean): void {
    this.pending.clear()
    if (!lostWrite) this.#durableLog = [...this.#log.values()]
    this.#log = new Map()
    this.#countBySeat = []
    for (const operation of this.#durableLog) this.append(operation)
  }

  onDelivered(arrival: Delivered): void {
    const { body, inboxNumber } = arrival
    if (body.kind === 'operation' && !this.#log.has(body.entry.id)) {
      const first = this.pending.get(body.entry.id)?.first ?? arrival
      this.pending.set(body.entry.id, { entry: body.entry, first, latest: arrival })
    }
    for (const [id, { latest }] of this.pending)
      if (latest.inboxNumber <= inboxNumber - INBOX_MAX) this.pending.delete(id)
  }

  append(operation: LoggedOperation): void {
    const seat = seatOf(operation.origin)
    this.pending.delete(operation.id)
    this.#log.set(operation.id, operation)
    this.#countBySeat[seat] = (this.#countBySeat[seat] ?? 0) + 1
  }

  /** Returns the pending operations that lack nothing but `cause`. */
  waitingOnlyFor(cause: Entry): PendingOperation[] {
    const lacksOnlyCause = ({ dependencies }: Entry): boolean =>
      dependencies.every((count, seat) => {
        const missingCount = count - (this.#countBySeat[seat] ?? 0)
        return seat === seatOf(cause.origin) ? missingCount === 1 : missingCount <= 0
      })
    return [...this.pending.values()].filter(({ entry }) => dependsOn(entry, cause) && lacksOnlyCause(entry))
  }
}

/** Returns the arrivals of a node's operations that ended a wait. Each names the operation that had waited longest. */
export function findContributions(trace: MissionTrace<LogicalClocksTypes>, node: NodeId, t: PlayText): Contribution[] {
  const found: Contribution[] = []
  const replicas = new Map<NodeId | null, TracedReplica>(
    trace.nodes.filter(peer => peer !== node).map(peer => [peer, new TracedReplica()]),
  )
  /** The action that created each of the node's operations, by id. */
  const creations = new Map<string | undefined, Fact>()

  function onApplying(replica: TracedReplica, applied: FactOf<'acted'>, cause: Entry): void {
    const { node: peer, atMs } = applied
    const creation = creations.get(cause.id)
    // An operation that was not applied on arrival had to wait itself, and for somebody else.
    if (creation === undefined || replica.pending.get(cause.id)?.first.atMs !== atMs) return
    const waiting = replica.waitingOnlyFor(cause).find(({ entry }) => entry.origin !== node)
    const waitedMs = atMs - (waiting?.first.atMs ?? atMs)
    if (waiting === undefined || waitedMs < WAIT_MS_MIN) return
    found.push({
      kind: 'unblocked',
      atMs,
      peers: [peer],
      witness: [creation, waiting.first, applied],
      priority: waitedMs,
      describe: () => t.contributions.unblocked({ peer, origin: waiting.entry.origin, waitedMs }),
    })
  }

  for (const fact of trace.facts) {
    const replica = replicas.get(fact.node)
    if (fact.kind === 'acted' && fact.action.kind === 'create-operation') {
      if (fact.node === node) creations.set(fact.action.id, fact)
      replica?.append({ id: fact.action.id ?? '', origin: fact.node })
    }
    if (replica === undefined) continue
    if (fact.kind === 'stored') replica.onStored(fact.disk.log)
    if (fact.kind === 'crashed') replica.onCrashed(fact.lostWrite)
    if (fact.kind === 'delivered') replica.onDelivered(fact)
    if (fact.kind !== 'acted' || fact.action.kind !== 'apply') continue
    const body = trace.messageOf(fact)?.sent.body
    if (body?.kind !== 'operation') continue
    onApplying(replica, fact, body.entry)
    replica.append(body.entry)
  }
  return found
}
