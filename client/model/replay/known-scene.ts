import type { Knowledge } from '#shared/analysis/causality/causal-past.ts'
import { cursorOf } from '#shared/recording/cursor.ts'
import type { Cursor } from '#shared/recording/cursor.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { StageNode, StageScene } from '../../stage/scene.ts'
import type { Round } from './replay.ts'

/** What the stage shows of a node apart from words: who sees the same knows the same. */
const lookOf = ({ fill, pennant, tab, state }: StageNode): string => [fill, pennant, tab, state].join()

/** States of other nodes that are remembered: a horizon moves with every letter that comes. */
const REMEMBERED_MAX = 500

/**
 * The truth with all greyed out that a node could not know then. Another node is grey once it looks otherwise than at
 * the last moment of it in the node's causal past; a message is, whose sending is not in that past; and so is every
 * cut, which nobody lives through.
 */
export class KnownScene {
  readonly #round: Round
  readonly #knowledge: Knowledge
  readonly #cursor: Cursor
  /** By node and its last known fact: how it looked then. */
  readonly #looked = new Map<string, string>()

  constructor(round: Round, knowledge: Knowledge) {
    this.#round = round
    this.#knowledge = knowledge
    this.#cursor = cursorOf(round.replayed, round.scenario)
  }

  /** `scene`: the truth at fact `until`, or shortly after it. */
  at(scene: StageScene, node: NodeId, until: FactNo): StageScene {
    const last = this.#knowledge.lastOf(node, until)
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
    // The name of a packet begins with the fact that sent it.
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
