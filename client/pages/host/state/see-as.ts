// Lets the instructor view a cluster as one of its nodes sees it.

import { signal } from '@preact/signals'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import type { ClockMs, SimMs } from '#shared/sim/model/types.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { passing } from '../../../model/replay/passing.ts'
import { sceneOf } from '../../../model/student/scene.ts'
import type { StageScene } from '../../../stage/scene.ts'

export const lookEveryMs = 500

export interface Eyes {
  cluster: number
  seat: number
  node: string
}
/** The node whose view is shown, or null for the true state. */
export const seeing = signal<Eyes | null>(null)

/**
 * The server's latest snapshot of a node. It cannot be derived from the facts: what a student dismissed or set by hand
 * is only in the node's `self`.
 */
const looked = signal<ToClient['looked'] | null>(null)
export const hearLooked = (message: ToClient['looked']): void => {
  looked.value = message
}

/** Returns the snapshot of the viewed node, or null until the server has responded. */
export function knownTo(eyes: Eyes): SelfSnapshot | null {
  const last = looked.value
  return last === null || last.cluster !== eyes.cluster || last.seat !== eyes.seat ? null : last.snapshot
}

/** Returns the node's clock reading at a true time. The clock stops while the node is frozen or crashed. */
export const clockOf = (cluster: ClusterSeen, { node }: Eyes, known: SelfSnapshot, nowMs: SimMs): ClockMs =>
  known.frozen || known.crashed !== null
    ? known.self.clockMs
    : Math.max(0, nowMs + CLOCK_START_MS + cluster.above.offsetMs(node, nowMs))

/**
 * Builds the stage as the node's student sees it, from the same state and with the same function, including the node's
 * outgoing and delivered messages.
 */
export function seenScene(
  cluster: ClusterSeen,
  eyes: Eyes,
  known: SelfSnapshot,
  mission: Mission,
  nowMs: SimMs,
  isBot: (node: string) => boolean,
): StageScene {
  const { self, frozen } = known
  const crashed = known.crashed !== null
  const clockMs = clockOf(cluster, eyes, known, nowMs)
  const flights = frozen || crashed ? [] : passing(cluster.above, eyes.node, nowMs)
  return sceneOf(self.id, self.peers, mission.view({ ...self, clockMs }), {
    clockMs,
    shownMs: nowMs,
    flights,
    frozen,
    crashed,
    picked: null,
    timers: [],
    isBot,
  })
}

/** Switches to a node's view, or back to the true state if `node` is null. */
export function seeAs(cluster: ClusterSeen, node: string | null): void {
  const seat = node === null ? -1 : cluster.nodes.indexOf(node)
  seeing.value = node === null || seat < 0 ? null : { cluster: cluster.cluster, seat, node }
}
