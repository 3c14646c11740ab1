import type { Fact } from '../../sim/model/facts.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { summed } from '../summed.ts'
import { foldActed, foldCrashed, foldDelivered, foldRestarted, newWatch } from './claims/watch.ts'
import type { Watch } from './claims/watch.ts'
import { english } from './words/en.ts'

/** The beliefs of one node: how many it holds now and how many are right, and both summed over time to `lastMs`. */
interface Beliefs {
  node: NodeId
  held: number
  right: number
  heldMs: number
  rightMs: number
}

interface State {
  nodes: readonly NodeId[]
  watch: Watch
  /** Nodes that are crashed or stand still. */
  silent: { [node: NodeId]: true }
  /** Directions of links, as `A>B`, on which a cut or a hold stopped a heartbeat, and none has arrived since. */
  closed: { [link: string]: { sinceMs: SimMs; isLasting: boolean } }
  /** A cut lasts once it has stopped heartbeats for so long. A shorter one is best waited out. */
  lastingMs: number
  beliefs: Beliefs[]
  lastMs: SimMs
}

/** Takes note of a fact; false if it changes no belief, and nothing that one is about. */
function note({ watch, silent, closed, lastingMs }: State, fact: Fact): boolean {
  if (fact.kind === 'crashed') foldCrashed(watch, fact)
  if (fact.kind === 'restarted') foldRestarted(watch, fact)
  switch (fact.kind) {
    case 'acted':
      return foldActed(watch, fact) !== null
    case 'crashed':
    case 'paused':
      silent[fact.node] = true
      return true
    case 'restarted':
    case 'resumed':
      delete silent[fact.node]
      return true
    case 'lost':
    case 'held': {
      // One heartbeat that is lost by chance, or overtaken, cuts nobody off.
      if (fact.kind === 'lost' ? fact.reason !== 'cut' : fact.why !== 'hold') return false
      const link = (closed[`${fact.from}>${fact.to}`] ??= { sinceMs: fact.atMs, isLasting: false })
      if (link.isLasting) return false
      link.isLasting = fact.atMs - link.sinceMs >= lastingMs
      return link.isLasting
    }
    case 'delivered': {
      foldDelivered(watch, fact)
      const link = `${fact.from}>${fact.node}`
      if (closed[link] === undefined) return false
      delete closed[link]
      return true
    }
    default:
      return false
  }
}

function fold(state: State, fact: Fact): void {
  if (!note(state, fact)) return
  const { nodes, watch, silent, closed } = state
  for (const own of state.beliefs) {
    own.heldMs += own.held * (fact.atMs - state.lastMs)
    own.rightMs += own.right * (fact.atMs - state.lastMs)
    const peers = silent[own.node] === true ? [] : nodes.filter(peer => peer !== own.node)
    const isGone = (peer: NodeId): boolean => silent[peer] === true || closed[`${peer}>${own.node}`]?.isLasting === true
    own.held = peers.length
    own.right = peers.filter(peer => isGone(peer) === (watch.suspects[own.node]?.[peer] !== undefined)).length
  }
  state.lastMs = fact.atMs
}

type BeliefTimes = Pick<Beliefs, 'heldMs' | 'rightMs'>

function beliefTimes({ beliefs, lastMs }: State, nowMs: SimMs, only?: NodeId): BeliefTimes {
  let heldMs = 0
  let rightMs = 0
  for (const own of beliefs) {
    if (only !== undefined && own.node !== only) continue
    heldMs += own.heldMs + own.held * (nowMs - lastMs)
    rightMs += own.rightMs + own.right * (nowMs - lastMs)
  }
  return { heldMs, rightMs }
}

const rightPercent = ({ heldMs, rightMs }: BeliefTimes): number | null =>
  heldMs === 0 ? null : Math.floor((100 * rightMs) / heldMs)

/**
 * What this mission pays with: of all times and pairs of nodes, how often "can this peer reach me?" would have been
 * answered right. It is right to suspect a peer that is dead, stands still or is cut off. If only the dead counted, a
 * class that never suspects anybody would win every round with a cut. A node that does not run is not asked.
 */
export const rightBeliefs: Metric = {
  title: english.metrics.accuracy,
  unit: 'percent',
  init: ({ nodes, timings }): State => ({
    nodes,
    watch: newWatch(),
    silent: {},
    closed: {},
    lastingMs: (timings['earnedMs'] ?? 0) + (timings['beatIntervalMs'] ?? 0),
    beliefs: nodes.map(node => ({ node, held: nodes.length - 1, right: nodes.length - 1, heldMs: 0, rightMs: 0 })),
    lastMs: 0,
  }),
  fold,
  ...summed(beliefTimes, rightPercent),
  valueForNode: (state: State, nowMs, node) => rightPercent(beliefTimes(state, nowMs, node)),
  objective: { atLeast: 80 },
}
