import type { FactOf } from '../../../sim/model/facts.ts'
import { INBOX_MAX } from '../../../sim/model/limits.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Action, Message } from '../types.ts'

/**
 * Who suspects whom, seen from above. Plain JSON, folded from facts; each costs constant time for a cluster of fixed
 * size.
 */
export interface Watch {
  /** By observer and peer: when it began to suspect, and the fact. */
  suspects: { [observer: NodeId]: { [peer: NodeId]: Mark } }
  /** By observer and peer: the last beat that arrived. */
  heard: { [observer: NodeId]: { [peer: NodeId]: Mark } }
  /** The same of the last one that said anything new, and its number. */
  news: { [observer: NodeId]: { [peer: NodeId]: Mark & { beat: number } } }
  /** How often each beats, where somebody has set it. */
  intervalMs: { [node: NodeId]: SimMs }
  crashed: { [node: NodeId]: Mark }
  /** By node: the sender of each letter that may still be answered. */
  senders: { [node: NodeId]: { [message: string]: NodeId } }
}
export interface Mark {
  atMs: SimMs
  fact: FactNo
}

export const newWatch = (): Watch => ({
  suspects: {},
  heard: {},
  news: {},
  intervalMs: {},
  crashed: {},
  senders: {},
})

export type Change = { observer: NodeId; peer: NodeId; now: 'suspected' | 'alive' } | null

/** Takes note of a decision; says what it changed, of what stood otherwise. */
export function foldActed(watch: Watch, fact: FactOf<'acted'>): Change {
  const action = fact.action as Action
  const suspects = (watch.suspects[fact.node] ??= {})
  if (action.kind === 'suspect') {
    if (suspects[action.peer] !== undefined) return null
    suspects[action.peer] = { atMs: fact.atMs, fact: fact.n }
    return { observer: fact.node, peer: action.peer, now: 'suspected' }
  }
  if (action.kind === 'set-interval') watch.intervalMs[fact.node] = action.intervalMs
  if (action.kind !== 'trust') return null
  const peer = watch.senders[fact.node]?.[action.letter] ?? ''
  if (suspects[peer] === undefined) return null
  delete suspects[peer]
  return { observer: fact.node, peer, now: 'alive' }
}

/**
 * Takes note of a beat. True if it said anything new: a late one, or a second copy, does not, where one with a higher
 * number came before it since its sender's last start (Chen, Toueg and Aguilera, 2002).
 */
export function foldDelivered(watch: Watch, fact: FactOf<'delivered'>): boolean {
  const mark = { atMs: fact.atMs, fact: fact.n }
  const { beat } = fact.body as Message
  const news = (watch.news[fact.node] ??= {})
  const isNews = beat > (news[fact.from]?.beat ?? 0)
  if (isNews) news[fact.from] = { ...mark, beat }
  ;(watch.heard[fact.node] ??= {})[fact.from] = mark
  const senders = (watch.senders[fact.node] ??= {})
  senders[fact.letter] = fact.from
  delete senders[fact.letter - INBOX_MAX]
  return isNews
}

/** Who crashes forgets whom it heard and whom it suspects. */
export function foldCrashed(watch: Watch, fact: FactOf<'crashed'>): void {
  watch.crashed[fact.node] = { atMs: fact.atMs, fact: fact.n }
  delete watch.suspects[fact.node]
  delete watch.heard[fact.node]
  delete watch.news[fact.node]
  delete watch.senders[fact.node]
}

/** Who starts again counts its beats from the first. */
export function foldRestarted(watch: Watch, fact: FactOf<'restarted'>): void {
  delete watch.crashed[fact.node]
  for (const news of Object.values(watch.news)) {
    const last = news[fact.node]
    if (last !== undefined) last.beat = 0
  }
}
