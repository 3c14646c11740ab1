import type { NodeId, Self, SimMs } from '../sim/model/types.ts'
import type { FactOf } from '../sim/model/facts.ts'
import type { Onlooker } from './play-again.ts'
import type { PeerView, Surprise, Truth } from '../sim/model/shown/screen.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { TrueMap } from './truth.ts'
import { closes, linkEffectOf } from '../faults/effects.ts'
import { fail } from '../sim/model/assert.ts'
import { mapOf, truthOf } from './truth.ts'
import { nodesWhere } from '../missions/from-above.ts'

/** A node's map beside the truth: at the end of a round, and where the two differed most. */

/** A silence is felt from so many ms on. */
const FELT_MS = 10_000
/** A surprise of less weight is no error: news takes some seconds. */
const ERROR_WEIGHT = 20

/** What the node did not know: in the words of its mission, or one of the things that every mission has. */
type Blindness =
  | ({ kind: 'mission' } & Surprise)
  /** Nobody reached it; it reached nobody; a cut hid living peers; a peer that it took for alive had crashed. */
  | { kind: 'alone' | 'unheard' | 'hidden' | 'dead'; nodes: readonly NodeId[]; weight: number }

export interface PeerSight {
  id: NodeId
  believed: PeerView
  /** Null where it was never heard. */
  silentMs: number | null
  /** The mission's sentence of what it held; null for a crashed one, unless a scene tells of it. */
  held: string | null
  differs: boolean
}

export interface Sight extends TrueMap {
  peers: readonly PeerSight[]
  error: Blindness | null
  /** Since when some link of the node is closed, and how many of its messages, in and out, a cut has lost since. */
  cut: { sinceMs: SimMs; lost: number } | null
}

function errorOf(
  scenario: Scenario,
  self: Self,
  truth: Truth,
  cutForMs: number,
  breaches: readonly FactOf<'breached'>[],
): Blindness | null {
  const living = nodesWhere(truth, node => node.state === 'ok' && node.self.id !== self.id)
  const felt = cutForMs >= FELT_MS ? living : []
  const hidden = felt.filter(peer => truth.link(peer, self.id) !== 'open')
  const deaf = felt.filter(peer => truth.link(self.id, peer) !== 'open')
  const dead = nodesWhere(
    truth,
    node => node.state === 'crashed' && scenario.view(self).peers[node.self.id]?.belief === 'alive',
  )
  const own = scenario.hindsight?.surprise(self, truth, breaches) ?? null
  const all: Blindness[] = own === null || own.weight < ERROR_WEIGHT ? [] : [{ kind: 'mission', ...own }]
  if (hidden.length > 1 && hidden.length === living.length) all.push({ kind: 'alone', nodes: hidden, weight: 95 })
  else if (hidden.length > 0) all.push({ kind: 'hidden', nodes: hidden, weight: 50 })
  else if (deaf.length > 1 && deaf.length === living.length) all.push({ kind: 'unheard', nodes: deaf, weight: 60 })
  if (dead.length > 0) all.push({ kind: 'dead', nodes: dead, weight: 40 })
  return all.toSorted((a, b) => b.weight - a.weight)[0] ?? null
}

const sceneOf = (error: Blindness | null): Surprise['scene'] => (error?.kind === 'mission' ? error.scene : undefined)

/** Of two errors that are about as great, the better picture is the one with a scene, or whose cut can be drawn. */
const worthOf = ({ error, cut }: Pick<Sight, 'error' | 'cut'>): number =>
  (error?.weight ?? 0) + (cut === null && sceneOf(error) === undefined ? 0 : 10)

function peersOf(scenario: Scenario, self: Self, truth: Truth, error: Blindness | null): PeerSight[] {
  const { peers } = scenario.view(self)
  return truth.nodes.flatMap(({ self: peer, state }) => {
    const believed = peers[peer.id]
    if (believed === undefined) return []
    const held =
      sceneOf(error)?.peers[peer.id] ?? (state === 'crashed' ? undefined : scenario.hindsight?.peer(self, peer))
    return [
      {
        id: peer.id,
        believed,
        silentMs: believed.heardAtMs === null ? null : Math.max(0, self.clockMs - believed.heardAtMs),
        held: held?.was ?? null,
        differs: held?.differs === true || believed.belief === (state === 'ok' ? 'suspected' : 'alive'),
      },
    ]
  })
}

/**
 * Watches what a seat believed. `last`: at `endMs`; without peers where its node did not run then. `worst`: at its
 * greatest error, the latest of equal ones, but the first of a scene; null where it made none.
 */
export function watchSight(
  scenario: Scenario,
  seat: number,
  endMs: SimMs,
): Onlooker & { result(): { last: Sight; worst: Sight | null } } {
  let last: Sight | null = null
  let worst: Sight | null = null
  let worstWorth = 0
  let cut: Sight['cut'] = null
  const breaches: FactOf<'breached'>[] = []
  return {
    take(fact, sim) {
      const id = sim.ids[seat] ?? ''
      if (fact.kind === 'breached') breaches.push(fact)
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
      const error = runs ? errorOf(scenario, self, truth, nowMs - (cut?.sinceMs ?? nowMs), breaches) : null
      // "You were elected" puzzles a student for whom a bot stood in: any error of their own comes first.
      const worth = worthOf({ error, cut }) / (sim.world.nodes[seat]?.playedBy === 'student' ? 1 : 10)
      const isWorst =
        error !== null &&
        (worst === null || worth > worstWorth || (worth === worstWorth && sceneOf(error) === undefined))
      if (!isWorst && nowMs < endMs) return
      last = { ...mapOf(scenario, sim), peers: runs ? peersOf(scenario, self, truth, error) : [], error, cut }
      if (!isWorst) return
      worst = last
      worstWorth = worth
    },
    result: () => ({ last: last ?? fail('the end of a round is looked at'), worst }),
  }
}
