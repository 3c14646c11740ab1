import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { createCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { StageNode, StageScene } from '../../stage/scene.ts'
import type { Round } from './replay.ts'

/** Returns a comparable key for how the stage draws a node, ignoring its labels. */
const lookOf = ({ fill, pennant, tab, state }: StageNode): string => [fill, pennant, tab, state].join()

/** Most cached node appearances. The horizon moves with every delivered message. */
const REMEMBERED_MAX = 500

/**
 * Greys out the parts of a scene that a node could not know. A peer is grey if it looks different from its last state
 * in the node's causal past, and a message is grey if its send is not in that past. Partitions are always grey, because
 * no node observes them.
 */
export class KnownScene {
  readonly #round: Round
  readonly #knowledge: CausalHistory
  readonly #cursor: ReplayCursor
  /** Keyed by node and its last known fact. */
  readonly #looked = new Map<string, string>()

  constructor(round: Round, knowledge: CausalHistory) {
    this.#round = round
    this.#knowledge = knowledge
    this.#cursor = createCursor(round.replayed, round.mission)
  }

  /** Returns `scene`, the true state at or shortly after fact `until`, as `node` could know it. */
  at(scene: StageScene, node: NodeId, until: FactNo): StageScene {
    const last = this.#knowledge.lastFactOf(node, until)
    const horizon = this.#knowledge.horizon(node, until)
    const isKnown = (one: StageNode): boolean => {
      const its = horizon.find(known => known.node === one.id)
      return (
        one.id === node ||
        (its !== undefined &&
          its.fact !== null &&
          its.atMs !== null &&
          this.#lookThen(one.id, its.fact, its.atMs) === lookOf(one))
      )
    }
    // A packet's key starts with the number of its `sent` fact.
    const isSeen = (key: string): boolean => last !== null && this.#knowledge.isInPast(Number.parseInt(key, 10), last)
    return {
      ...scene,
      nodes: scene.nodes.map(one => ({ ...one, unknown: !isKnown(one) })),
      packets: scene.packets.map(packet => (isSeen(packet.key) ? packet : { ...packet, unknown: true })),
      cuts: scene.cuts.map(cut => ({ ...cut, unknown: true })),
    }
  }

  #lookThen(node: NodeId, fact: FactNo, atMs: SimMs): string {
    const key = `${node} ${fact}`
    const known = this.#looked.get(key)
    if (known !== undefined) return known
    const then = this.#round.above.nodesAt(atMs, this.#cursor.at(atMs).badges, {}).find(({ id }) => id === node)
    const look = then === undefined ? '' : lookOf(then)
    if (this.#looked.size >= REMEMBERED_MAX) this.#looked.clear()
    this.#looked.set(key, look)
    return look
  }
}
