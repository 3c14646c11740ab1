// Finds the write quorums of which a node's ack was part. A quorum is the first W replicas that the coordinator knew to
// hold the value, including its own. It counts only if the client got its reply, and the value was not lost.

import type { PlayText } from '#text/missions/quorum-store'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId, RequestId } from '../../../sim/model/types.ts'
import { isPress } from '../../../sim/model/view/contribution.ts'
import type { Contribution, MissionTrace } from '../../../sim/model/view/contribution.ts'
import { isNewerVersion, UNWRITTEN } from '../state.ts'
import type { Key, Operation, QuorumStoreTypes, Self, Version } from '../state.ts'

type Trace = MissionTrace<QuorumStoreTypes>
type Acted = FactOf<'acted', QuorumStoreTypes>
type Replied = FactOf<'replied', QuorumStoreTypes>

/** What the facts show of a peer's `Coordination`. */
interface TracedOperation {
  operation: Operation
  /** The newest version of the key that any client had been given when this operation began. */
  versionBefore: Version
  phase: 'query' | 'store' | 'replying'
  /** The newest version that each replica reported in the query phase. */
  reports: Map<NodeId, Version>
  /** The action that counted each replica's ack, in order. */
  acks: Map<NodeId, Acted>
}

const newerOf = (a: Version, b: Version = UNWRITTEN.version): Version => (isNewerVersion(b, a) ? b : a)

/** Returns the requests of which a violation or a complaint is evidence. */
function findDisputedRequests({ facts }: Trace): Set<RequestId> {
  const evidence = facts.flatMap((fact): (Fact | undefined)[] =>
    fact.kind === 'violated' ? fact.because.map(n => facts[n]) : fact.kind === 'complained' ? [fact] : [],
  )
  return new Set(
    evidence.flatMap(fact => (fact?.kind === 'replied' || fact?.kind === 'complained' ? fact.request : [])),
  )
}

function countResponse(trace: Trace, operations: ReadonlyMap<string, TracedOperation>, counted: Acted): void {
  const sent = trace.messageOf(counted)?.sent
  const traced = operations.get(sent?.body.operationId ?? '')
  if (sent === undefined || traced === undefined) return
  const { node: replica, body } = sent
  const { phase, reports, acks } = traced
  if (body.kind === 'query-response' && phase === 'query')
    reports.set(replica, newerOf(body.versionedValue.version, reports.get(replica)))
  if (body.kind === 'store-ack' && phase === 'store' && !acks.has(replica)) acks.set(replica, counted)
}

/** Follows a coordinator's action on one of its requests. */
function advance(operations: Map<string, TracedOperation>, { node, action }: Acted): void {
  const id = `${node}${'request' in action ? action.request : ''}`
  const traced = operations.get(id)
  if (traced === undefined) return
  if (action.kind === 'store' || action.kind === 'store-with-timestamp' || action.kind === 'write-back')
    traced.phase = 'store'
  if (action.kind !== 'reply-ok' && action.kind !== 'reply-value') return
  traced.phase = 'replying'
  // The counts differ if the coordinator has overwritten its own replica, which was then in no quorum.
  if ('upToDate' in action && action.upToDate !== 1 + traced.acks.size) operations.delete(id)
}

/** Returns the node's contribution to an operation that has returned `version`, if it made one. */
function contributionTo(
  trace: Trace,
  node: NodeId,
  { operation, reports, acks, replied, version }: TracedOperation & { replied: Replied; version: Version },
  t: PlayText['contributions'],
): Contribution[] {
  // As in `knownHolders`, a replica that reported the value of a write-back holds it already.
  const reporters = [...reports].flatMap(([replica, reported]) => (reported.join() === version.join() ? replica : []))
  const quorum = [...new Set([replied.node, ...reporters, ...acks.keys()])].slice(0, operation.writeQuorum)
  if (quorum.length < operation.writeQuorum || !quorum.includes(node) || reporters.includes(node)) return []
  const counted = acks.get(node)
  const completed = acks.get(quorum.at(-1) ?? '')
  const ack = counted && trace.messageOf(counted)?.action
  if (counted === undefined || completed === undefined || ack === undefined) return []
  const { reply } = replied
  const value = reply.kind === 'value' ? reply.value : operation.kind === 'write' ? operation.value : ''
  const kind = counted === completed && isPress(ack) ? 'completed' : 'joined'
  return [
    {
      kind,
      atMs: completed.atMs,
      peers: [replied.node],
      witness: [...new Set([ack, counted, completed, replied])],
      priority: Number(kind === 'completed'),
      describe: () => t[kind]({ peer: replied.node, key: operation.key, value }),
    },
  ]
}

/** Returns the peers' write quorums that a node's ack joined, or completed by a press. */
export function findContributions(trace: Trace, node: NodeId, t: PlayText): Contribution[] {
  const found: Contribution[] = []
  const disputed = findDisputedRequests(trace)
  /** By `Coordination.operationId`. */
  const operations = new Map<string, TracedOperation>()
  const returnedVersions = new Map<Key, Version>()
  let ownRegisters: Self['disk']['registers'] = {}

  function onReplied(replied: Replied, key: Key, version: Version): void {
    returnedVersions.set(key, newerOf(version, returnedVersions.get(key)))
    const traced = operations.get(`${replied.node}${replied.local}`)
    if (traced === undefined || disputed.has(replied.request)) return
    // A write with too low a version is lost, whether or not a later read notices.
    const isLost = isNewerVersion(traced.versionBefore, version)
    const isHeld = !isNewerVersion(version, (ownRegisters[key] ?? UNWRITTEN).version)
    if (isHeld && !isLost) found.push(...contributionTo(trace, node, { ...traced, replied, version }, t.contributions))
  }

  for (const fact of trace.facts) {
    if (fact.kind === 'stored' && fact.node === node) ownRegisters = fact.disk.registers
    if (fact.kind === 'requested' && fact.node !== node)
      operations.set(`${fact.node}${fact.local}`, {
        operation: fact.operation,
        versionBefore: returnedVersions.get(fact.operation.key) ?? UNWRITTEN.version,
        phase: 'query',
        reports: new Map(),
        acks: new Map(),
      })
    if (fact.kind === 'acted' && fact.action.kind === 'count-response') countResponse(trace, operations, fact)
    else if (fact.kind === 'acted') advance(operations, fact)
    if (fact.kind === 'replied' && fact.reply.kind !== 'failed') onReplied(fact, fact.reply.key, fact.reply.version)
  }
  return found
}
