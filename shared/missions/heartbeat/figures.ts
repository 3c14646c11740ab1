import type { ClusterInfo } from '../../sim/model/invariant.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { summed } from '../summed.ts'
import { foldActed, foldCrashed, foldDelivered, foldRestarted, newWatch } from './claims/watch.ts'
import type { Change, Watch } from './claims/watch.ts'
import type { InvariantId } from './claims/index.ts'
import { english } from './words/en.ts'
import { rightBeliefs } from './right-beliefs.ts'
import { timing } from './state.ts'

/**
 * The quality of service of a failure detector (Chen, Toueg and Aguilera, 2002): how soon a crash is noticed, how often
 * somebody is suspected who lives, how long such a mistake lasts, and how often a question would be answered right.
 */

interface State {
  cluster: ClusterInfo
  watch: Watch
  /** Crashes not noticed yet, by pair, since when. */
  unseen: { [pair: string]: SimMs }
  /** Those noticed, whose node is still down: a late beat may make its observer trust it again. */
  seen: { [pair: string]: { sinceMs: SimMs; atMs: SimMs } }
  /** What those took that are over. */
  detectedMs: number
  detected: number
  /**
   * The longest that a crash went unnoticed by one node, of what is over; and whether that was ever longer than the
   * mission allows.
   */
  longestMs: number
  late: boolean
  mistakes: number
  /** Those of them that the longest usual timeout would have spared. */
  hasty: number
  mistakeMs: number
  mistaken: { [pair: string]: SimMs }
  faults: string[]
  calmMs: SimMs | null
  /** When from then on all beliefs were right; null while they are not. */
  agreedMs: SimMs | null
}

const init = (cluster: ClusterInfo): State => ({
  cluster,
  watch: newWatch(),
  unseen: {},
  seen: {},
  detectedMs: 0,
  detected: 0,
  longestMs: 0,
  late: false,
  mistakes: 0,
  hasty: 0,
  mistakeMs: 0,
  mistaken: {},
  faults: [],
  calmMs: 0,
  agreedMs: 0,
})

const up = (state: State, node: NodeId): boolean => state.watch.crashed[node] === undefined
const pairOf = (observer: NodeId, peer: NodeId): string => `${observer}>${peer}`

/** Looks again at whether every node that is up suspects the dead, and nobody else. */
function judge(state: State, nowMs: SimMs): void {
  const { nodes } = state.cluster
  const isRight = (observer: NodeId): boolean =>
    nodes.every(peer => (state.watch.suspects[observer]?.[peer] === undefined) === up(state, peer))
  if (nodes.every(observer => !up(state, observer) || isRight(observer))) {
    if (state.calmMs !== null) state.agreedMs ??= Math.max(nowMs, state.calmMs)
  } else state.agreedMs = null
}

/** A suspicion of somebody who lives is a mistake from its beginning to its end. */
function mistake(state: State, change: NonNullable<Change>, nowMs: SimMs): void {
  const pair = pairOf(change.observer, change.peer)
  const since = state.mistaken[pair]
  if (change.now === 'suspected' && up(state, change.peer)) {
    state.mistakes++
    state.mistaken[pair] = nowMs
  }
  if (change.now === 'alive' && since !== undefined) {
    state.mistakeMs += nowMs - since
    delete state.mistaken[pair]
  }
}

function endMistakes(state: State, nowMs: SimMs, of: (observer: NodeId, peer: NodeId) => boolean): void {
  for (const pair of Object.keys(state.mistaken)) {
    const [observer = '', peer = ''] = pair.split('>')
    if (!of(observer, peer)) continue
    state.mistakeMs += nowMs - (state.mistaken[pair] ?? nowMs)
    delete state.mistaken[pair]
  }
}

/** A crash is noticed, for now. */
function see(state: State, pair: string, nowMs: SimMs): void {
  const sinceMs = state.unseen[pair]
  if (sinceMs === undefined) return
  state.seen[pair] = { sinceMs, atMs: nowMs }
  delete state.unseen[pair]
}

/** The dead node is trusted again: its crash is as unnoticed as before. */
function unsee(state: State, pair: string): void {
  const seen = state.seen[pair]
  if (seen === undefined) return
  state.unseen[pair] = seen.sinceMs
  delete state.seen[pair]
}

/** A crash is over, or its observer is: it was noticed for good, or never. */
function settle(state: State, pair: string, nowMs: SimMs): void {
  const seen = state.seen[pair]
  const sinceMs = seen?.sinceMs ?? state.unseen[pair]
  if (sinceMs === undefined) return
  state.longestMs = Math.max(state.longestMs, (seen?.atMs ?? nowMs) - sinceMs)
  if (seen !== undefined) {
    state.detectedMs += seen.atMs - sinceMs
    state.detected++
  }
  delete state.seen[pair]
  delete state.unseen[pair]
}

function crashed(state: State, node: NodeId, nowMs: SimMs): void {
  for (const peer of state.cluster.nodes) settle(state, pairOf(node, peer), nowMs)
  // It is no mistake any more, and whoever suspected it before has noticed at once.
  endMistakes(state, nowMs, (observer, peer) => observer === node || peer === node)
  for (const observer of state.cluster.nodes) {
    if (observer === node || !up(state, observer)) continue
    state.unseen[pairOf(observer, node)] = nowMs
    if (state.watch.suspects[observer]?.[node] !== undefined) see(state, pairOf(observer, node), nowMs)
  }
}

/** The last fault ended: from when on what was sent before cannot matter any more is not asked, beliefs are. */
function calm(state: State, nowMs: SimMs | null): void {
  state.calmMs = nowMs
  state.agreedMs = null
}

/** Whether a beat is the first since its sender was suspected, and ends a gap that was worth waiting out. */
function showsHaste({ watch, mistaken, cluster }: State, { node, from, atMs }: FactOf<'delivered'>): boolean {
  const suspected = watch.suspects[node]?.[from]
  const heard = watch.heard[node]?.[from]
  if (suspected === undefined || heard === undefined || mistaken[pairOf(node, from)] === undefined) return false
  return heard.fact < suspected.fact && atMs - heard.atMs <= timing(cluster, 'tuneMostMs')
}

function fold(raw: object, fact: Fact): void {
  const state = raw as State
  if (fact.kind === 'delivered') {
    if (showsHaste(state, fact)) state.hasty++
    foldDelivered(state.watch, fact)
    return
  }
  if (fact.kind === 'breached' && fact.claim === ('strong-completeness' satisfies InvariantId)) {
    state.late = true
    state.longestMs = Math.max(state.longestMs, fact.atMs - Number(fact.values['crashMs']))
    return
  }
  if (
    fact.kind !== 'acted' &&
    fact.kind !== 'crashed' &&
    fact.kind !== 'restarted' &&
    fact.kind !== 'fault-started' &&
    fact.kind !== 'fault-ended'
  )
    return
  switch (fact.kind) {
    case 'acted': {
      const change = foldActed(state.watch, fact)
      if (change === null) return
      mistake(state, change, fact.atMs)
      if (change.now === 'suspected') see(state, pairOf(change.observer, change.peer), fact.atMs)
      else unsee(state, pairOf(change.observer, change.peer))
      break
    }
    case 'crashed':
      foldCrashed(state.watch, fact)
      crashed(state, fact.node, fact.atMs)
      break
    case 'restarted':
      foldRestarted(state.watch, fact)
      for (const observer of state.cluster.nodes) settle(state, pairOf(observer, fact.node), fact.atMs)
      break
    case 'fault-started':
      state.faults.push(fact.fault)
      calm(state, null)
      break
    case 'fault-ended':
      state.faults = state.faults.filter(one => one !== fact.fault)
      if (state.faults.length === 0) calm(state, fact.atMs)
      break
  }
  judge(state, fact.atMs)
}

const openMs = (since: { readonly [pair: string]: SimMs }, nowMs: SimMs): number =>
  Object.values(since).reduce((sum, at) => sum + nowMs - at, 0)

/**
 * Mean time from a crash until each observer suspects it for good (T_D of Chen, Toueg and Aguilera, 2002); one that
 * suspected it already took none. Once a crash went unnoticed for longer than the mission allows, a mean would hide it:
 * then it is the longest that one went unnoticed, so far.
 */
const detection: Metric = {
  title: english.metrics.detection,
  unit: 'ms',
  init,
  fold,
  value(raw, nowMs) {
    const { detected, detectedMs, late, longestMs, unseen, seen } = raw as State
    const tookMs = Object.values(seen).map(({ sinceMs, atMs }) => atMs - sinceMs)
    if (late) return Math.max(longestMs, ...tookMs, ...Object.values(unseen).map(since => nowMs - since))
    const count = detected + tookMs.length
    return count === 0 ? null : Math.round(tookMs.reduce((sum, ms) => sum + ms, detectedMs) / count)
  },
  // Of a stretch only crashes count that ended in it: until then a suspicion can be taken back.
  totals: summed(
    ({ detected, detectedMs }: State) => ({ detected, detectedMs }),
    ({ detected, detectedMs }) => (detected === 0 ? null : Math.round(detectedMs / detected)),
  ).totals,
  objective: { atMost: 24_000 },
}

/**
 * Suspicions a minute, in the whole cluster, that a longer timeout would have spared. Chen, Toueg and Aguilera count
 * every suspicion of a living node; here that would count the cuts and pauses of the plan, whatever the class does.
 */
const mistakes: Metric = {
  title: english.metrics.mistakes,
  unit: 'count',
  init,
  fold,
  ...summed(
    ({ hasty }: State, nowMs) => ({ hasty, allMs: nowMs }),
    ({ hasty, allMs }) => (allMs < 60_000 ? null : Math.round((hasty * 600_000) / allMs) / 10),
  ),
  objective: { atMost: 1 },
}

const mistakeTime: Metric = {
  title: english.metrics['mistake-time'],
  unit: 'ms',
  init,
  fold,
  ...summed(
    (state: State, nowMs) => ({ count: state.mistakes, lastedMs: state.mistakeMs + openMs(state.mistaken, nowMs) }),
    ({ count, lastedMs }) => (count === 0 ? null : Math.round(lastedMs / count)),
  ),
  objective: null,
}

/**
 * Liveness: from the last heal until everybody believes right of everybody. Nothing to say while something is broken.
 */
const agreement: Metric = {
  title: english.metrics.agreement,
  unit: 'ms',
  init,
  fold,
  value(raw, nowMs) {
    const { calmMs, agreedMs } = raw as State
    if (calmMs === null) return null
    if (agreedMs !== null) return agreedMs - calmMs
    return nowMs - calmMs > 120_000 ? nowMs - calmMs : null
  },
  objective: { atMost: 60_000 },
  percentileBounds: [
    { percent: 90, atMost: 20_000 },
    { percent: 99, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ],
}

export const metrics = {
  detection,
  mistakes,
  'mistake-time': mistakeTime,
  accuracy: rightBeliefs,
  agreement,
} as const satisfies {
  [id: string]: Metric
}
