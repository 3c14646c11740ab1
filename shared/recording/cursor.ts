import { missionOf } from './replay.ts'
import type { Replayed } from './replay.ts'
import { Runner } from './seek.ts'
import type { Badge } from '../sim/model/shown/screen.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Self, SimMs } from '../sim/model/types.ts'
import type { World } from '../sim/model/world.ts'

/** The true state of every node at a time, by seat. */
export interface StateAt {
  /** Empty, as `selves`, where only the facts were kept. */
  badges: readonly Badge[]
  /** What each node knew then. Belongs to the cursor: read it before the next call. */
  selves: readonly Self[]
  /** Whether each seat was a student's then, and whether its node was up: a crashed one has no memory to look at. */
  students: readonly boolean[]
  up: readonly boolean[]
}

/**
 * The state at any time of a replayed round. Going forward runs the simulation on; going back, or far ahead, starts
 * from the nearest checkpoint, so that no step costs more than a thousand facts or so.
 */
export interface Cursor {
  at(ms: SimMs): StateAt
}

/**
 * A cursor of its own over `replayed`. Times beyond its ends are clamped. `told`: whose words badges are in; the
 * mission's own when left out.
 */
export function cursorOf(replayed: Replayed, told?: Pick<Scenario, 'badge'>): Cursor {
  if (replayed.fromCache) return cacheCursor(replayed)
  const scenario = missionOf(replayed.recording.header)
  const runner = new Runner(replayed)
  let badges: Badge[] = []
  let badgesOfWorld: World | null = null
  let badgesFacts = -1

  return {
    at(ms) {
      const sim = runner.to(ms)
      const { world } = sim
      if (badgesOfWorld !== world || badgesFacts !== world.facts) {
        badges = allBadges(told ?? scenario, world)
        badgesOfWorld = world
        badgesFacts = world.facts
      }
      return {
        badges,
        selves: world.nodes.map((_, seat) => sim.self(seat)),
        students: world.nodes.map(node => node.playedBy === 'student'),
        up: world.nodes.map(node => node.up),
      }
    },
  }
}

/** Where only facts were kept: who played and who was up follows from them, what nodes knew does not. */
function cacheCursor(replayed: Replayed): Cursor {
  const { nodes, settings } = replayed.recording.header
  const changes = replayed.facts.filter(
    fact => fact.kind === 'seat-changed' || fact.kind === 'crashed' || fact.kind === 'restarted',
  )
  return {
    at(ms) {
      const students = nodes.map((_, seat) => settings.playedBy[seat] === 'student')
      const up = nodes.map(() => true)
      for (const fact of changes) {
        if (fact.atMs > ms) break
        const seat = fact.node === null ? -1 : nodes.indexOf(fact.node)
        if (fact.kind === 'seat-changed') students[seat] = fact.playedBy === 'student'
        else up[seat] = fact.kind === 'restarted'
      }
      return { badges: [], selves: [], students, up }
    },
  }
}

/** One glance at each node. */
function allBadges(scenario: Pick<Scenario, 'badge'>, world: World): Badge[] {
  return world.nodes.map(node => scenario.badge(node.self, node.self))
}
