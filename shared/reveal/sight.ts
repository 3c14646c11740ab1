import type { NodeId, Self, SimMs } from '../sim/model/types.ts'
import type { FactOf } from '../sim/model/facts.ts'
import type { Onlooker } from './play-again.ts'
import type { PeerView, Surprise, GlobalState } from '../sim/model/shown/screen.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { TrueMap } from './truth.ts'
import { closes, linkEffectOf } from '../faults/effects.ts'
import { fail } from '../sim/model/assert.ts'
import { mapOf, truthOf } from './truth.ts'
import { nodesWhere } from '../missions/from-above.ts'

/** Compares a node's beliefs with the true state, at the end of a round and at the moment when they differed most. */

/** A partition counts as a belief error once it has lasted this long. */
const FELT_MS = 10_000
/** A surprise with less weight is not an error, because news normally takes a few seconds to arrive. */
const ERROR_WEIGHT = 20

/** Something that the node did not know: either mission-specific, or one of the generic kinds. */
type Blindness =
  | ({ kind: 'mission' } & Surprise)
  /**
   * `alone`: no peer could reach the node. `unheard`: it could reach no peer. `hidden`: a partition hid live peers.
   * `dead`: a peer that it believed alive had crashed.
   */
  | { kind: 'alone' | 'unheard' | 'hidden' | 'dead'; nodes: readonly NodeId[]; weight: number }

export interface PeerSight {
  id: NodeId
  believed: PeerView
  /** Time since the last message from the peer. Null if there was none. */
  silentMs: number | null
  /** The mission's description of the peer's true state. Null for a crashed peer, unless a scene describes it. */
  held: string | null
  differs: boolean
}

export interface Sight extends TrueMap {
  peers: readonly PeerSight[]
  error: Blindness | null
  /** Since when a link of the node has been blocked, and how many messages to or from it the partition has dropped. */
  cut: { sinceMs: SimMs; lost: number } | null
}

function errorOf(
  mission: Mission,
  self: Self,
  truth: GlobalState,
  cutForMs: number,
  violations: readonly FactOf<'breached'>[],
): Blindness | null {
  const living = nodesWhere(truth, node => node.state === 'ok' && node.self.id !== self.id)
  const felt = cutForMs >= FELT_MS ? living : []
  const hidden = felt.filter(peer => truth.link(peer, self.id) !== 'open')
  const deaf = felt.filter(peer => truth.link(self.id, peer) !== 'open')
  const dead = nodesWhere(
    truth,
    node => node.state === 'crashed' && mission.view(self).peers[node.self.id]?.belief === 'alive',
  )
  const own = mission.debrief?.surprise(self, truth, violations) ?? null
  const all: Blindness[] = own === null || own.weight < ERROR_WEIGHT ? [] : [{ kind: 'mission', ...own }]
  if (hidden.length > 1 && hidden.length === living.length) all.push({ kind: 'alone', nodes: hidden, weight: 95 })
  else if (hidden.length > 0) all.push({ kind: 'hidden', nodes: hidden, weight: 50 })
  else if (deaf.length > 1 && deaf.length === living.length) all.push({ kind: 'unheard', nodes: deaf, weight: 60 })
  if (dead.length > 0) all.push({ kind: 'dead', nodes: dead, weight: 40 })
  return all.toSorted((a, b) => b.weight - a.weight)[0] ?? null
}

const sceneOf = (error: Blindness | null): Surprise['scene'] => (error?.kind === 'mission' ? error.scene : undefined)

/** Ranks snapshots by error weight, with a bonus for those with a scene or a partition to draw. */
const worthOf = ({ error, cut }: Pick<Sight, 'error' | 'cut'>): number =>
  (error?.weight ?? 0) + (cut === null && sceneOf(error) === undefined ? 0 : 10)

function peersOf(mission: Mission, self: Self, truth: GlobalState, error: Blindness | null): PeerSight[] {
  const { peers } = mission.view(self)
  return truth.nodes.flatMap(({ self: peer, state }) => {
    const believed = peers[peer.id]
    if (believed === undefined) return []
    const held = sceneOf(error)?.peers[peer.id] ?? (state === 'crashed' ? undefined : mission.debrief?.peer(self, peer))
    return [
      {
        id: peer.id,
        believed,
        silentMs: believed.lastHeardAtMs === null ? null : Math.max(0, self.clockMs - believed.lastHeardAtMs),
        held: held?.actual ?? null,
        differs: held?.differs === true || believed.belief === (state === 'ok' ? 'suspected' : 'alive'),
      },
    ]
  })
}

/**
 * Tracks a seat's beliefs during a replay. `last` is the snapshot at `endMs`, without peers if the node was not
 * running. `worst` is the snapshot with the greatest error, or null if there was none. Ties go to the latest, except
 * that the first snapshot of a scene wins.
 */
export function watchSight(
  mission: Mission,
  seat: number,
  endMs: SimMs,
): Onlooker & { result(): { last: Sight; worst: Sight | null } } {
  let last: Sight | null = null
  let worst: Sight | null = null
  let worstWorth = 0
  let cut: Sight['cut'] = null
  const violations: FactOf<'breached'>[] = []
  return {
    onFact(fact, sim) {
      const id = sim.ids[seat] ?? ''
      if (fact.kind === 'breached') violations.push(fact)
      if (fact.kind === 'seat-changed' && fact.node === id && fact.reason === 'latecomer') worst = null
      if (fact.kind === 'lost' && fact.reason === 'cut' && cut !== null && (fact.from === id || fact.to === id))
        cut = { ...cut, lost: cut.lost + 1 }
      if (
        fact.kind === 'fault-started' &&
        cut === null &&
        fact.links.some(
          ([from, to]) =>
            (from === id || to === id) && closes(linkEffectOf(fact, from, to, { ids: sim.ids, phase: 0 })),
        )
      )
        cut = { sinceMs: fact.atMs, lost: 0 }
    },
    look(sim) {
      const truth = truthOf(sim)
      const { nowMs } = sim.world
      const self = sim.self(seat)
      const runs = truth.nodes[seat]?.state === 'ok'
      const isCut = self.peers.some(
        peer => truth.link(peer, self.id) !== 'open' || truth.link(self.id, peer) !== 'open',
      )
      cut = isCut ? (cut ?? { sinceMs: nowMs, lost: 0 }) : null
      const error = runs ? errorOf(mission, self, truth, nowMs - (cut?.sinceMs ?? nowMs), violations) : null
      // Prefer errors made while the student played: one made by a stand-in bot would only confuse them.
      const worth = worthOf({ error, cut }) / (sim.world.nodes[seat]?.playedBy === 'student' ? 1 : 10)
      const isWorst =
        error !== null &&
        (worst === null || worth > worstWorth || (worth === worstWorth && sceneOf(error) === undefined))
      if (!isWorst && nowMs < endMs) return
      last = { ...mapOf(mission, sim), peers: runs ? peersOf(mission, self, truth, error) : [], error, cut }
      if (!isWorst) return
      worst = last
      worstWorth = worth
    },
    result: () => ({ last: last ?? fail('the end of a round is looked at'), worst }),
  }
}
