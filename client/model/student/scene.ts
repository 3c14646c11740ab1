import type { StudentView } from '#shared/sim/model/view/screen.ts'
import type { ClockMs, NodeId } from '#shared/sim/model/types.ts'
import type { StageNode, StagePacket, StageScene } from '../../stage/scene.ts'
import type { RunningTimer } from './timers.ts'
import { texts } from '../../texts/play.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

const clampedRatio = (part: number, whole: number): number => (whole <= 0 ? 0 : Math.min(1, Math.max(0, part / whole)))

export interface StudentSceneState {
  clockMs: ClockMs
  displayTimeMs: number
  packets: StagePacket[]
  frozen: boolean
  crashed: boolean
  selectedPeer: NodeId | null
  timers: readonly RunningTimer[]
  isBot(id: NodeId): boolean
  /** Whether the mission's own drawing occupies the centre of the stage, which leaves less room for labels. */
  isFramed?: boolean
}

function peerNode(id: NodeId, view: StudentView, sceneState: StudentSceneState): StageNode {
  const peer = view.peers[id]
  const base = {
    id,
    shape: sceneState.isBot(id) ? ('square' as const) : ('circle' as const),
    own: false,
    selected: sceneState.selectedPeer === id,
    badge: null,
  }
  // A crashed node knows nothing about its peers.
  if (sceneState.crashed)
    return { ...base, fill: 'empty', isLeader: false, state: 'silent', ring: null, freshness: 0, labelLines: [] }
  if (peer === undefined || peer.lastHeardAtMs === null) {
    return {
      ...base,
      fill: 'empty',
      isLeader: false,
      state: 'silent',
      ring: null,
      freshness: 0,
      labelLines:
        sceneState.isFramed === true && peer !== undefined && peer.note !== null
          ? [peer.note, texts.notHeard]
          : [texts.notHeard, texts.nothingSince],
    }
  }
  const silentMs = sceneState.clockMs - peer.lastHeardAtMs
  const freshness = clampedRatio(peer.suspectAfterMs - silentMs, peer.suspectAfterMs)
  if (peer.belief === 'suspected') {
    return {
      ...base,
      fill: 'empty',
      isLeader: false,
      state: 'suspected',
      ring: null,
      freshness: 0,
      labelLines: [texts.suspected, texts.silentFor(formatSecondsWithUnit(silentMs, 'running'))],
    }
  }
  // Even without suspecting a silent peer, a node does not know that it is alive.
  const statusLines =
    silentMs > peer.suspectAfterMs
      ? [texts.silentFor(formatSecondsWithUnit(silentMs, 'running')), texts.threeCauses]
      : [
          ...(silentMs > (peer.aliveMs ?? Infinity) ? [] : [texts.alive]),
          texts.lastHeard(formatSecondsWithUnit(silentMs, 'running')),
        ]
  // Around the mission's drawing, a stage with little height fits only a label's first line. For a responsive peer, its
  // note is more useful there than "alive".
  const framedLines = (note: string): string[] =>
    silentMs > peer.suspectAfterMs ? [...statusLines.slice(0, 1), note] : [note, ...statusLines.slice(0, 1)]
  return {
    ...base,
    fill: peer.fill,
    isLeader: peer.isLeader,
    state: 'ok',
    ring: { fraction: freshness },
    freshness,
    labelLines:
      peer.note === null
        ? statusLines
        : sceneState.isFramed === true
          ? framedLines(peer.note)
          : [...statusLines, peer.note],
  }
}

/** Builds the student's scene: their node in the centre, and its peers as the node believes them to be. */
export function buildStudentScene(
  own: NodeId,
  peers: readonly NodeId[],
  view: StudentView,
  sceneState: StudentSceneState,
): StageScene {
  const { countdown } = view
  const leftMs = countdown === null ? 0 : Math.max(0, countdown.dueMs - sceneState.clockMs)
  const self: StageNode = {
    id: own,
    shape: 'circle',
    own: true,
    selected: false,
    fill: view.fill,
    isLeader: view.isLeader,
    badge: null,
    freshness: 1,
    state: sceneState.crashed ? 'crashed' : 'ok',
    ring:
      countdown === null || sceneState.crashed
        ? null
        : { fraction: clampedRatio(leftMs, countdown.dueMs - countdown.fromMs) },
    timers: sceneState.crashed ? [] : sceneState.timers.map(timer => timer.fraction),
    labelLines: sceneState.crashed
      ? []
      : [
          ...(countdown === null
            ? [view.role]
            : [
                leftMs > 0
                  ? texts.ringIn(countdown.label, formatSecondsWithUnit(leftMs, 'running'))
                  : texts.ringNow(countdown.label),
              ]),
          ...sceneState.timers.map(timer =>
            texts.ringIn(timer.label, formatSecondsWithUnit(timer.remainingMs, 'running')),
          ),
        ].slice(0, sceneState.isFramed === true ? 2 : undefined),
  }
  return {
    viewport: 'student',
    nowMs: sceneState.displayTimeMs,
    partitions: [],
    dark: sceneState.crashed,
    frozen: sceneState.frozen,
    hasDrawing: sceneState.isFramed === true,
    nodes: [self, ...peers.map(id => peerNode(id, view, sceneState))],
    packets: sceneState.crashed ? [] : sceneState.packets,
  }
}
