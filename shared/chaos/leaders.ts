import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { NodeId } from '../sim/model/types.ts'

export interface Holder {
  node: NodeId
  isAtWork: boolean
}

/** Who leads a cluster, or holds its lock, as its facts come. */
export interface Leaders {
  /** A fact as it happens, in order, from the first one on. */
  take(fact: Fact): void
  /** Who leads now: nobody, one, or several of which the first is meant by "the leader". */
  now(): readonly NodeId[]
  /** Who took the lock last; null for nobody, and in a mission without `locking`. */
  holder(): Holder | null
}

/**
 * The one way to ask who leads: the mission tells it, from facts. What a screen says of a node is for people and
 * changes with the language, so nobody aims by it. In a mission without `leading` nobody ever leads.
 */
export function watchLeaders({ leading, locking }: Pick<Scenario, 'leading' | 'locking'>): Leaders {
  const led = leading?.init() ?? {}
  const locked = locking?.init() ?? {}
  return {
    take(fact) {
      leading?.fold(led, fact)
      locking?.fold(locked, fact)
    },
    now: () => leading?.leaders(led) ?? [],
    holder() {
      const node = locking?.holder(locked) ?? null
      return node === null ? null : { node, isAtWork: locking?.isAtWork(locked) === true }
    },
  }
}

/** The node that matters most now: the leader, or else the holder of the lock. */
export const foremost = (leaders: Leaders): NodeId | undefined => leaders.now()[0] ?? leaders.holder()?.node
