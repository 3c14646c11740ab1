import type { Fact, FactOf, Severity } from '#shared/sim/model/facts.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { FactNo, Json, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { StageNode, StagePacket, StageScene } from '../../stage/scene.ts'
import { texts } from '../../texts/cockpit.ts'
import { trackClocks } from '#shared/analysis/clock-skew.ts'
import { faultsSeen } from './observed-faults.ts'
import type { CutSpan } from './observed-faults.ts'
import type { FaultSeen, Measured } from './fault-effects.ts'
import { flights } from './messages-in-flight.ts'

/** A violation as the checker reported it. The invariant builds its description from `values`. */
export interface ObservedViolation {
  n: FactNo
  atMs: SimMs
  invariant: string
  key: string
  severity: Severity
  values: { readonly [name: string]: Json }
  /** The facts, in causal order, that suffice to demonstrate the violation. */
  witness: readonly FactNo[]
}

/** Display options for a scene: what the page knows beyond the facts. */
export interface Look {
  /** Returns the name to show at a seat, or null for a bot. */
  names?: (seat: number) => string | null
  students?: (seat: number) => boolean
  selected?: NodeId | null
  /** Time is stopped, so partitions are drawn without animation. */
  still?: boolean
  /** Returns text to append to a node's badge text, or null. */
  note?: (seat: number, nowMs: SimMs) => string | null
  /** Returns the label for an idle student, or null for any other seat. */
  idle?: (seat: number) => string | null
  /** Returns when the seat's student last acted, in simulated ms, or null for a bot. */
  acted?: (seat: number) => SimMs | null
  /** Limits labels to one line, for a low stage: the node's problem if it has one, otherwise its name. */
  short?: boolean
}

/**
 * The true state of a cluster, built from its facts and queryable at any time that they cover. Produces stage scenes of
 * nodes, packets and partitions. Badges cannot be derived from facts, so the caller passes them in.
 */
export interface Above {
  readonly violations: readonly ObservedViolation[]
  /** All faults so far, in start order. */
  readonly faults: readonly FaultSeen[]
  /** The periods in which links were partitioned. */
  readonly cutSpans: readonly CutSpan[]
  /** Processes facts, which must be in order. */
  add(facts: readonly Fact[]): void
  /** Returns the scene, given each seat's badge at `nowMs`. Cheap enough to call on every frame. */
  sceneAt(nowMs: SimMs, badges: readonly Badge[], look: Look): StageScene
  /** Returns only the nodes, for a cluster tile. */
  nodesAt(nowMs: SimMs, badges: readonly Badge[], look: Look): StageNode[]
  faultsAt(nowMs: SimMs): FaultSeen[]
  /** Returns every packet or leg that was in flight or held back during the interval. */
  packetsBetween(fromMs: SimMs, toMs: SimMs): StagePacket[]
  /** Returns how far a node's clock is ahead of true time. */
  offsetMs(node: NodeId, nowMs: SimMs): number
  /** Returns the part of that offset that faults caused. */
  bentMs(node: NodeId, nowMs: SimMs): number
  /** Returns a fault's effects as of the latest fact (not the replay cursor), or null for an unknown fault. */
  measured(fault: FaultSeen): Measured | null
}

type Power = Extract<StageNode['state'], 'ok' | 'crashed' | 'paused'>
/** `lostWrite`: a power failure discarded unsynced writes. */
interface PowerChange {
  atMs: SimMs
  power: Power
  lostWrite: boolean
}

/** Most violations stored per round. */
const VIOLATIONS_MAX = 500
/** The ring around a node is full when its student acts and empties over this time. */
const ACTED_MS = 60_000
/** Minimum interval between updates of a scene's labels. */
const LABEL_REFRESH_MS = 250
const powers: { readonly [kind: string]: Power } = {
  crashed: 'crashed',
  restarted: 'ok',
  paused: 'paused',
  resumed: 'ok',
}
const unknownBadge: Badge = { fill: 'empty', isLeader: false, tab: '', summary: '' }

/**
 * Creates an observer. Packets older than `retentionMs` are discarded; replays retain all of them. `clockOffsetsMs` has
 * each seat's initial clock offset.
 */
export function above(
  nodes: readonly NodeId[],
  mission: Mission,
  retentionMs: number = Infinity,
  clockOffsetsMs: readonly number[] = [],
): Above {
  const inFlight = flights(mission)
  const broken = faultsSeen(nodes)
  const clocks = trackClocks(nodes, clockOffsetsMs)
  const power = new Map<NodeId, PowerChange[]>(nodes.map(id => [id, [{ atMs: 0, power: 'ok', lostWrite: false }]]))
  const violations: ObservedViolation[] = []
  let version = 0
  let forgottenMs = 0
  let last: { slot: number; version: number; badges: readonly Badge[]; look: Look; nodes: StageNode[] } | null = null

  const take = (fact: Fact): void => {
    if (broken.add(fact)) return
    switch (fact.kind) {
      case 'sent':
        inFlight.sent(fact)
        return
      case 'lost':
        inFlight.lost(fact)
        return
      case 'held':
        inFlight.held(fact)
        return
      case 'released':
        inFlight.released(fact)
        return
      case 'caught':
        inFlight.caught(fact)
        return
      case 'clock-bent':
        clocks.add(fact)
        return
      case 'crashed':
      case 'restarted':
      case 'paused':
      case 'resumed':
        power.get(fact.node)?.push({
          atMs: fact.atMs,
          power: powers[fact.kind] ?? 'ok',
          lostWrite: fact.kind === 'crashed' && fact.lostWrite,
        })
        return
      case 'breached':
        if (violations.length < VIOLATIONS_MAX) violations.push(seenOf(fact))
        return
      default:
    }
  }

  const describeNode = (id: NodeId, change: PowerChange, badge: Badge, nowMs: SimMs): string => {
    if (change.power === 'crashed') {
      const end = broken.endOf(id, 'crash', nowMs)
      const what = change.lostWrite ? texts.stage.lostPower : texts.stage.crashed
      return end === null ? what : texts.stage.backIn(what, Math.max(0, Math.ceil((end - nowMs) / 1_000)))
    }
    if (change.power === 'paused') {
      const waiting = inFlight.countArrived(id, change.atMs, nowMs)
      return waiting === 0 ? texts.stage.pausedNode : texts.stage.pausedWaiting(waiting)
    }
    const workMs = broken.workMs(id, nowMs)
    return workMs === 0
      ? badge.summary
      : [badge.summary, texts.stage.slow(workMs / 1_000)].filter(part => part !== '').join(', ')
  }

  const nodesAt = (nowMs: SimMs, badges: readonly Badge[], look: Look): StageNode[] =>
    nodes.map((id, seat): StageNode => {
      const change = latest(power.get(id) ?? [], nowMs)
      const badge = badges[seat] ?? unknownBadge
      const idle = change.power === 'ok' ? (look.idle?.(seat) ?? null) : null
      const statusText = idle ?? describeNode(id, change, badge, nowMs)
      const actedMs = look.acted?.(seat) ?? null
      return {
        id,
        shape: (look.students?.(seat) ?? true) ? 'circle' : 'square',
        own: false,
        selected: look.selected === id,
        fill: badge.fill,
        pennant: badge.isLeader,
        tab: badge.tab === '' ? null : badge.tab,
        state: idle === null ? change.power : 'idle',
        ring: actedMs === null ? null : { fraction: Math.max(0, 1 - (nowMs - actedMs) / ACTED_MS) },
        freshness: 1,
        slow: broken.workMs(id, nowMs) > 0,
        lines: linesOf(
          look.names === undefined ? null : (look.names(seat) ?? texts.stage.bot),
          statusText,
          look.note?.(seat, nowMs) ?? null,
          look.short === true,
          change.power,
          idle !== null,
        ),
      }
    })

  return {
    violations,
    faults: broken.all,
    cutSpans: broken.cutSpans,
    offsetMs: (node, nowMs) => clocks.offsetMs(node, nowMs),
    bentMs: (node, nowMs) => clocks.faultOffsetMs(node, nowMs),
    add(facts) {
      for (const fact of facts) take(fact)
      const endMs = facts[facts.length - 1]?.atMs
      if (endMs === undefined) return
      version++
      // Prune rarely, so that the cost is amortised.
      if (endMs - retentionMs > forgottenMs + retentionMs) {
        forgottenMs = endMs - retentionMs
        inFlight.forget(forgottenMs)
      }
    },
    sceneAt(nowMs, badges, look) {
      const slot = Math.floor(nowMs / LABEL_REFRESH_MS)
      if (
        last === null ||
        last.slot !== slot ||
        last.version !== version ||
        last.badges !== badges ||
        last.look !== look
      ) {
        last = { slot, version, badges, look, nodes: nodesAt(nowMs, badges, look) }
      }
      return {
        viewport: 'above',
        nowMs,
        nodes: last.nodes,
        packets: inFlight.at(nowMs),
        cuts: broken.cutsAt(nowMs, look.still === true),
      }
    },
    nodesAt,
    packetsBetween: (fromMs, toMs) => inFlight.between(fromMs, toMs),
    faultsAt: nowMs => broken.at(nowMs),
    measured: fault => broken.measured(fault),
  }
}

function linesOf(
  name: string | null,
  statusText: string,
  note: string | null,
  short: boolean,
  power: Power,
  isIdle: boolean,
): string[] {
  const all = short
    ? [name === null || power !== 'ok' ? statusText : isIdle ? texts.stage.idle(name) : name]
    : [name, note === null ? statusText : statusText === '' ? note : `${statusText}, ${note}`]
  return all.filter((line): line is string => line !== null && line !== '')
}

/** Returns the last change at or before `nowMs`, by binary search. */
function latest(changes: readonly PowerChange[], nowMs: SimMs): PowerChange {
  let low = 0
  let high = changes.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((changes[middle]?.atMs ?? Infinity) <= nowMs) low = middle + 1
    else high = middle
  }
  return changes[low - 1] ?? { atMs: 0, power: 'ok', lostWrite: false }
}

function seenOf(fact: FactOf<'breached'>): ObservedViolation {
  return {
    n: fact.n,
    atMs: fact.atMs,
    invariant: fact.claim,
    key: fact.key,
    severity: fact.severity,
    values: fact.values,
    witness: fact.because,
  }
}
