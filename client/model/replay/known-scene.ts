import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { StageNode, StageScene } from '../../phaser/scene.ts'
import type { ReplayRound } from './replay.ts'

/** Returns a comparable key for how the stage draws a node, ignoring its labels. */
const appearanceOf = ({ fill, isLeader, badge, state }: StageNode): string => [fill, isLeader, badge, state].join()

/**
 * Most cached node appearances. The cache needs a limit because every delivered message changes what a node knows, and
 * so adds entries.
 */
const CACHE_SIZE_MAX = 500

/**
 * Greys out the parts of a scene that a node could not know. A peer is grey if it looks different from its last state
 * in the node's causal past, and a message is grey if its send is not in that past. Faults are always grey, because
 * no node observes them.
 */
export class KnownScene {
  readonly #round: ReplayRound
  readonly #knowledge: CausalHistory
  readonly #cursor: ReplayCursor
  /** Keyed by node and its last known fact. */
  readonly #appearanceCache = new Map<string, string>()

  constructor(round: ReplayRound, knowledge: CausalHistory) {
    this.#round = round
    this.#knowledge = knowledge
    this.#cursor = createReplayCursor(round.replayed)
  }

  /** Returns `scene`, the true state at or shortly after fact `until`, as `node` could know it. */
  at(scene: StageScene, node: NodeId, until: FactNo): StageScene {
    const last = this.#knowledge.lastFactOf(node, until)
    const horizon = this.#knowledge.horizon(node, until)
    const isKnown = (stageNode: StageNode): boolean => {
      const entry = horizon.find(candidate => candidate.node === stageNode.id)
      return (
        stageNode.id === node ||
        (entry !== undefined &&
          entry.fact !== null &&
          entry.atMs !== null &&
          this.#appearanceAt(stageNode.id, entry.fact, entry.atMs) === appearanceOf(stageNode))
      )
    }
    // A packet's key starts with the number of its `sent` fact.
    const isPacketKnown = (key: string): boolean =>
      last !== null && this.#knowledge.isInPast(Number.parseInt(key, 10), last)
    return {
      ...scene,
      nodes: scene.nodes.map(stageNode => ({ ...stageNode, unknown: !isKnown(stageNode) })),
      packets: scene.packets.map(packet => (isPacketKnown(packet.key) ? packet : { ...packet, unknown: true })),
      faults: scene.faults.map(fault => ({ ...fault, unknown: true })),
      partitions: scene.partitions.map(partition => ({ ...partition, unknown: true })),
    }
  }

  #appearanceAt(node: NodeId, fact: FactNo, atMs: SimMs): string {
    const key = `${node} ${fact}`
    const candidate = this.#appearanceCache.get(key)
    if (candidate !== undefined) return candidate
    const pastNode = this.#round.observer.nodesAt(atMs, this.#cursor.at(atMs).badges, {}).find(({ id }) => id === node)
    const appearance = pastNode === undefined ? '' : appearanceOf(pastNode)
    if (this.#appearanceCache.size >= CACHE_SIZE_MAX) this.#appearanceCache.clear()
    this.#appearanceCache.set(key, appearance)
    return appearance
  }
}
