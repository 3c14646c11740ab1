import { closes } from '../../../faults/effects.ts'
import { foldActed, foldCrashed, foldDelivered, newWatch } from '../../../missions/heartbeat/claims/watch.ts'
import type { LinkEffect } from '../../../sim/model/fault.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { watchLinks } from '../link-watch.ts'
import type { OwnRound } from '../worksheet.ts'
import { BEATS_MAX, CHANGES_MAX } from './shape.ts'
import type { Given, Line, LinkState, PeerState } from './shape.ts'

/** Length of the excerpt. In a longer one, heartbeats would be drawn too close together. */
const SHOWN_MS = 150_000
/** The excerpt starts this long before a state change. */
const LEAD_MS = 20_000

/** Appends a state if it differs from the last one. Drops a state that lasted no time. */
function turn<State>(line: Line<State>, atMs: SimMs, state: State): void {
  if (line.at(-1)?.atMs === atMs) line.pop()
  if (line.at(-1)?.state !== state) line.push({ atMs, state })
}

function linkStateOf(effects: readonly LinkEffect[]): LinkState {
  const closing = effects.filter(closes)
  if (closing.length > 0) return closing.every(({ hold }) => hold === true) ? 'held' : 'cut'
  if (effects.some(({ lossPpm, burst, corrupt }) => (lossPpm ?? burst ?? corrupt) !== undefined)) return 'loses'
  return effects.some(({ latency, rate, reorder: overtaken }) => (latency ?? rate ?? overtaken) !== undefined)
    ? 'delays'
    : 'open'
}

/** Builds the timelines of the whole round for one peer. */
function follow({ facts, node, header }: OwnRound, peer: NodeId): Given {
  const watch = newWatch()
  const links = watchLinks(header.nodes)
  const states = new Map<NodeId, PeerState>()
  const whole: Given = { node, peer, fromMs: 0, toMs: 0, beatsAtMs: [], belief: [], truth: [], link: [] }
  turn(whole.belief, 0, 'trusted')
  turn(whole.truth, 0, 'runs')
  turn(whole.link, 0, 'open')
  for (const fact of facts) {
    whole.toMs = fact.atMs
    if (links.take(fact)) turn(whole.link, fact.atMs, linkStateOf(links.effects(peer, node)))
    if (fact.node !== node && fact.node !== peer) continue
    if (fact.kind === 'crashed' || fact.kind === 'paused') states.set(fact.node, fact.kind)
    if (fact.kind === 'restarted' || fact.kind === 'resumed') states.delete(fact.node)
    if (fact.kind === 'crashed') foldCrashed(watch, fact)
    if (fact.kind === 'acted') foldActed(watch, fact)
    if (fact.kind === 'delivered') foldDelivered(watch, fact)
    if (fact.kind === 'delivered' && fact.from === peer && whole.beatsAtMs.at(-1) !== fact.atMs)
      whole.beatsAtMs.push(fact.atMs)
    const held = watch.suspects[node]?.[peer] === undefined ? 'trusted' : 'suspected'
    turn(whole.belief, fact.atMs, states.has(node) ? 'away' : held)
    turn(whole.truth, fact.atMs, states.get(peer) ?? 'runs')
  }
  return whole
}

/** Returns the window that starts at `fromMs`. It ends early if it would hold too many changes or heartbeats. */
function partOf(whole: Given, fromMs: SimMs): Given {
  const after = (times: readonly SimMs[], count: number): SimMs => times.filter(ms => ms > fromMs)[count] ?? Infinity
  const lines = [whole.belief, whole.truth, whole.link].map(line => line.map(({ atMs }) => atMs))
  const toMs = Math.min(
    whole.toMs,
    fromMs + SHOWN_MS,
    after(whole.beatsAtMs, BEATS_MAX),
    ...lines.map(times => after(times, CHANGES_MAX - 1)),
  )
  const cut = <State>(line: Line<State>): Line<State> =>
    line
      .filter(({ atMs }, at) => atMs < toMs && (line[at + 1]?.atMs ?? Infinity) > fromMs)
      .map(({ atMs, state }) => ({ atMs: Math.max(atMs, fromMs), state }))
  return {
    ...whole,
    fromMs,
    toMs,
    beatsAtMs: whole.beatsAtMs.filter(ms => ms > fromMs && ms < toMs),
    belief: cut(whole.belief),
    truth: cut(whole.truth),
    link: cut(whole.link),
  }
}

/** Rates how instructive a window is: distinct causes of silence count most, then changes of belief. */
function worthOf({ belief, truth, link }: Given): number {
  const reasons = new Set([...truth, ...link].map(({ state }) => state))
  const silences = (['crashed', 'paused', 'cut', 'held'] as const).filter(reason => reasons.has(reason)).length
  const changes = belief.filter(
    ({ state }, at) => state === 'suspected' || belief[at - 1]?.state === 'suspected',
  ).length
  return 3 * silences + 2 * Math.min(changes, 4)
}

/**
 * Selects the most instructive peer and window in a round of `heartbeat`. Returns null if no peer was ever suspected or
 * silent.
 */
export function beliefAndTruth(round: OwnRound): Given | null {
  const parts = round.header.nodes
    .filter(peer => peer !== round.node)
    .map(peer => follow(round, peer))
    .flatMap(whole =>
      [...whole.belief, ...whole.truth, ...whole.link].map(({ atMs }) =>
        partOf(whole, Math.max(0, Math.min(atMs - LEAD_MS, whole.toMs - SHOWN_MS))),
      ),
    )
  return parts.filter(part => worthOf(part) > 0).toSorted((a, b) => worthOf(b) - worthOf(a))[0] ?? null
}
