import type { StudentView } from '#shared/sim/model/shown/screen.ts'
import type { ClockMs, NodeId } from '#shared/sim/model/types.ts'
import type { StageNode, StagePacket, StageScene } from '../../stage/scene.ts'
import type { RunningTimer } from './timers.ts'
import { texts } from '../../texts/play.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

const share = (part: number, whole: number): number => (whole <= 0 ? 0 : Math.min(1, Math.max(0, part / whole)))

export interface SceneNow {
  clockMs: ClockMs
  shownMs: number
  flights: StagePacket[]
  frozen: boolean
  crashed: boolean
  picked: NodeId | null
  timers: readonly RunningTimer[]
  isBot(id: NodeId): boolean
  /** Whether the mission's own drawing occupies the centre. */
  framed?: boolean
}

function peerNode(id: NodeId, view: StudentView, now: SceneNow): StageNode {
  const peer = view.peers[id]
  const base = {
    id,
    shape: now.isBot(id) ? ('square' as const) : ('circle' as const),
    own: false,
    selected: now.picked === id,
    tab: null,
  }
  // A crashed node knows nothing about its peers.
  if (now.crashed)
    return { ...base, fill: 'empty', pennant: false, state: 'silent', ring: null, freshness: 0, lines: [] }
  if (peer === undefined || peer.lastHeardAtMs === null) {
    return {
      ...base,
      fill: 'empty',
      pennant: false,
      state: 'silent',
      ring: null,
      freshness: 0,
      lines:
        now.framed === true && peer !== undefined && peer.note !== null
          ? [peer.note, texts.notHeard]
          : [texts.notHeard, texts.nothingSince],
    }
  }
  const silentMs = now.clockMs - peer.lastHeardAtMs
  const freshness = share(peer.suspectAfterMs - silentMs, peer.suspectAfterMs)
  if (peer.belief === 'suspected') {
    return {
      ...base,
      fill: 'empty',
      pennant: false,
      state: 'suspected',
      ring: null,
      freshness: 0,
      lines: [texts.suspected, texts.silentFor(formatSecondsWithUnit(silentMs, 'running'))],
    }
  }
  // Even without suspecting a silent peer, a node does not know that it is alive.
  const statusLines =
    silentMs > peer.suspectAfterMs
      ? [texts.silentFor(formatSecondsWithUnit(silentMs, 'running')), texts.threeCauses]
      : [
          ...(silentMs > (peer.aliveMs ?? Infinity) ? [] : [texts.alive]),
          texts.heardAgo(formatSecondsWithUnit(silentMs, 'running')),
        ]
  // A low frame fits only the first line. For a responsive peer, its note is more useful than "alive".
  const inFrame = (note: string): string[] =>
    silentMs > peer.suspectAfterMs ? [...statusLines.slice(0, 1), note] : [note, ...statusLines.slice(0, 1)]
  return {
    ...base,
    fill: peer.fill,
    pennant: peer.isLeader,
    state: 'ok',
    ring: { fraction: freshness },
    freshness,
    lines: peer.note === null ? statusLines : now.framed === true ? inFrame(peer.note) : [...statusLines, peer.note],
  }
}

/** Builds the student's scene: their node in the centre, and its peers as the node believes them to be. */
export function sceneOf(own: NodeId, peers: readonly NodeId[], view: StudentView, now: SceneNow): StageScene {
  const { countdown: ring } = view
  const leftMs = ring === null ? 0 : Math.max(0, ring.dueMs - now.clockMs)
  const self: StageNode = {
    id: own,
    shape: 'circle',
    own: true,
    selected: false,
    fill: view.fill,
    pennant: view.isLeader,
    tab: null,
    freshness: 1,
    state: now.crashed ? 'crashed' : 'ok',
    ring: ring === null || now.crashed ? null : { fraction: share(leftMs, ring.dueMs - ring.fromMs) },
    timers: now.crashed ? [] : now.timers.map(timer => timer.fraction),
    lines: now.crashed
      ? []
      : [
          ...(ring === null
            ? [view.role]
            : [
                leftMs > 0
                  ? texts.ringIn(ring.label, formatSecondsWithUnit(leftMs, 'running'))
                  : texts.ringNow(ring.label),
              ]),
          ...now.timers.map(timer => texts.ringIn(timer.label, formatSecondsWithUnit(timer.leftMs, 'running'))),
        ].slice(0, now.framed === true ? 2 : undefined),
  }
  return {
    viewport: 'student',
    nowMs: now.shownMs,
    cuts: [],
    dark: now.crashed,
    frozen: now.frozen,
    framed: now.framed === true,
    nodes: [self, ...peers.map(id => peerNode(id, view, now))],
    packets: now.crashed ? [] : now.flights,
  }
}
