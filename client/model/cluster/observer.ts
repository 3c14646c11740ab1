import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { PacketKind, StageNode, StageScene } from '../../phaser/scene.ts'
import { texts } from '#text/instructor-view'
import { trackClocks } from '#shared/analysis/clock-skew.ts'
import { createFaultTracker } from './observed-faults.ts'
import type { ObservedFault, PartitionSpan } from './observed-faults.ts'
import { createPacketTracker } from './messages-in-flight.ts'

/** Display options for a scene: what the page knows beyond the facts. */
export interface SceneOptions {
  /** Returns the name to show at a seat, null for a bot, or '' for none. */
  nameOf?: (seat: number) => string | null
  students?: (seat: number) => boolean
  selected?: NodeId | null
  /** Time is stopped, so partitions are drawn without animation. */
  isPaused?: boolean
  /** Returns text to append to a node's badge text, or null. */
  note?: (seat: number, nowMs: SimMs) => string | null
  /** Returns the label for an idle student, or null for any other seat. */
  idleText?: (seat: number) => string | null
  /** Returns when the seat's student last acted, in simulated ms, or null for a bot. */
  lastActionMs?: (seat: number) => SimMs | null
}

/**
 * The true state of a cluster, built from its facts and queryable at any time that they cover. Produces stage scenes of
 * nodes, packets and partitions. Badges (the mission's summaries of each node's state) cannot be derived from facts, so
 * the caller passes them in.
 */
export interface ClusterObserver {
  readonly violations: readonly FactOf<'violated'>[]
  /** All faults so far, in start order. */
  readonly faults: readonly ObservedFault[]
  /** The periods in which links were partitioned. */
  readonly partitionSpans: readonly PartitionSpan[]
  /** Processes facts, which must be in order. */
  add(facts: readonly Fact[]): void
  /** Returns the scene, given each seat's badge at `nowMs`. Cheap enough to call on every frame. */
  sceneAt(nowMs: SimMs, badges: readonly NodeBadge[], options: SceneOptions): StageScene
  /** Returns only the nodes, for a cluster tile. */
  nodesAt(nowMs: SimMs, badges: readonly NodeBadge[], options: SceneOptions): StageNode[]
  faultsAt(nowMs: SimMs): ObservedFault[]
  /** Returns whether a node is neither crashed nor paused, as of the latest fact. */
  isRunning(node: NodeId): boolean
  /** Returns how far a node's clock is ahead of true time. */
  offsetMs(node: NodeId, nowMs: SimMs): number
  /** Returns the part of `offsetMs` that faults caused. */
  skewMs(node: NodeId, nowMs: SimMs): number
}

type Power = Extract<StageNode['state'], 'ok' | 'crashed' | 'paused'>
/** `lostWrite`: a power failure discarded unsynced writes. */
interface PowerChange {
  atMs: SimMs
  power: Power
  lostWrite: boolean
}

/** How long a view that shows only the present retains packets. */
export const PACKET_RETENTION_MS = 60_000
/** Most violations stored per round. */
const VIOLATIONS_MAX = 500
/** The ring around a node is full when its student acts and empties over this time. */
const ACTIVITY_RING_MS = 60_000
/** Minimum interval between updates of a scene's labels. */
const LABEL_REFRESH_MS = 250
const EMPTY_BADGE: NodeBadge = { fill: 'empty', isLeader: false, label: '', summary: null }

/**
 * Creates an observer. Packets older than `retentionMs` are discarded; replays retain all of them. `clockOffsetsMs` has
 * each seat's initial clock offset.
 */
export function createClusterObserver(
  nodes: readonly NodeId[],
  mission: Mission,
  retentionMs: number = Infinity,
  clockOffsetsMs: readonly number[] = [],
): ClusterObserver {
  const inFlight = createPacketTracker(mission)
  const faultTracker = createFaultTracker(nodes)
  const clocks = trackClocks(nodes, clockOffsetsMs)
  const power = new Map<NodeId, PowerChange[]>(nodes.map(id => [id, [{ atMs: 0, power: 'ok', lostWrite: false }]]))
  const violations: FactOf<'violated'>[] = []
  let version = 0
  let prunedMs = 0
  let cached: {
    slot: number
    version: number
    badges: readonly NodeBadge[]
    options: SceneOptions
    nodes: StageNode[]
    packetKinds: PacketKind[]
  } | null = null

  const applyFact = (fact: Fact): void => {
    faultTracker.add(fact)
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
      case 'fault-started':
      case 'fault-toggled':
        inFlight.faultBegan(fact)
        return
      case 'clock-changed':
        clocks.add(fact)
        return
      case 'crashed':
      case 'restarted':
      case 'paused':
      case 'resumed':
        power.get(fact.node)?.push({
          atMs: fact.atMs,
          power: fact.kind === 'crashed' || fact.kind === 'paused' ? fact.kind : 'ok',
          lostWrite: fact.kind === 'crashed' && fact.lostWrite,
        })
        return
      case 'violated':
        if (violations.length < VIOLATIONS_MAX) violations.push(fact)
        return
      default:
    }
  }

  const describeNode = (id: NodeId, change: PowerChange, badge: NodeBadge, nowMs: SimMs): string => {
    if (change.power === 'crashed') {
      const end = faultTracker.crashEndOf(id, nowMs)
      const crashText = change.lostWrite ? texts.stage.lostPower : texts.stage.crashed
      return end === null
        ? crashText
        : texts.stage.backIn({ what: crashText, seconds: Math.max(0, Math.ceil((end - nowMs) / 1_000)) })
    }
    if (change.power === 'paused') {
      const waiting = inFlight.countArrived(id, change.atMs, nowMs)
      // What a paused node still believes is usually the point of pausing it.
      const belief = mission.view.describeBadge(badge.summary)
      return [texts.stage.pausedNode, belief, waiting > 0 && texts.stage.waiting({ waiting })]
        .filter(Boolean)
        .join(', ')
    }
    const workMs = faultTracker.workMs(id, nowMs)
    const slowText = workMs > 0 && texts.stage.slow({ seconds: workMs / 1_000 })
    return [mission.view.describeBadge(badge.summary), slowText].filter(Boolean).join(', ')
  }

  const nodesAt = (nowMs: SimMs, badges: readonly NodeBadge[], options: SceneOptions): StageNode[] =>
    nodes.map((id, seat): StageNode => {
      const change = powerAt(power.get(id) ?? [], nowMs)
      const badge = badges[seat] ?? EMPTY_BADGE
      const idle = change.power === 'ok' ? (options.idleText?.(seat) ?? null) : null
      const statusText = idle ?? describeNode(id, change, badge, nowMs)
      const name = options.nameOf === undefined ? null : (options.nameOf(seat) ?? texts.stage.bot)
      const lines = [name ?? '', [statusText, options.note?.(seat, nowMs)].filter(Boolean).join(', ')]
      const actedMs = options.lastActionMs?.(seat) ?? null
      return {
        id,
        shape: (options.students?.(seat) ?? true) ? 'circle' : 'square',
        selected: options.selected === id,
        fill: badge.fill,
        isLeader: badge.isLeader,
        badge: badge.label === '' ? null : badge.label,
        state: idle === null ? change.power : 'idle',
        ring: actedMs === null ? null : { fraction: Math.max(0, 1 - (nowMs - actedMs) / ACTIVITY_RING_MS) },
        slow: faultTracker.workMs(id, nowMs) > 0,
        labelLines: lines.filter(line => line !== ''),
      }
    })

  return {
    violations,
    faults: faultTracker.all,
    partitionSpans: faultTracker.partitionSpans,
    offsetMs: (node, nowMs) => clocks.offsetMs(node, nowMs),
    skewMs: (node, nowMs) => clocks.faultOffsetMs(node, nowMs),
    add(facts) {
      for (const fact of facts) applyFact(fact)
      const endMs = facts[facts.length - 1]?.atMs
      if (endMs === undefined) return
      version++
      // Prune rarely, so that the cost is amortised.
      if (endMs - retentionMs > prunedMs + retentionMs) {
        prunedMs = endMs - retentionMs
        inFlight.prune(prunedMs)
      }
    },
    sceneAt(nowMs, badges, options) {
      const slot = Math.floor(nowMs / LABEL_REFRESH_MS)
      if (
        cached === null ||
        cached.slot !== slot ||
        cached.version !== version ||
        cached.badges !== badges ||
        cached.options !== options
      ) {
        cached = {
          slot,
          version,
          badges,
          options,
          nodes: nodesAt(nowMs, badges, options),
          packetKinds: inFlight.kindsAt(nowMs),
        }
      }
      return {
        nowMs,
        nodes: cached.nodes,
        packets: inFlight.at(nowMs),
        packetKinds: cached.packetKinds,
        partitions: faultTracker.partitionsAt(nowMs, options.isPaused === true),
        faults: faultTracker.stageFaultsAt(nowMs),
        quorumSize: badges[0]?.quorumSize,
      }
    },
    nodesAt,
    isRunning: node => powerAt(power.get(node) ?? [], Infinity).power === 'ok',
    faultsAt: nowMs => faultTracker.at(nowMs),
  }
}

/** Returns the last change at or before `nowMs`. */
function powerAt(changes: readonly PowerChange[], nowMs: SimMs): PowerChange {
  return changes.findLast(({ atMs }) => atMs <= nowMs) ?? { atMs: 0, power: 'ok', lostWrite: false }
}
