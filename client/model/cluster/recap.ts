// Turns the moments of a recap into clips for the stage. Each clip runs at the round's own speed, so that messages can
// be followed, and the time between clips is skipped.

import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { replayWithObservers } from '#shared/review/debrief/observed-replay.ts'
import { selectRecapMoments } from '#shared/review/story/recap.ts'
import type { RecapMoment } from '#shared/review/story/recap.ts'
import { recordingEndMs } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { BoardContext } from '#shared/sim/model/view/play.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Steps, TracedRun } from '#shared/review/story/diagram.ts'
import { texts } from '#text/recap'
import type { StageScene } from '../../stage/scene.ts'
import { createClusterObserver } from './observer.ts'

const RECAP_MS = 15_000
const CLIP_MS_MAX = 5_000
/** How long before its moment a clip starts. */
const LEAD_IN_MS = 600

export interface RecapClip extends RecapMoment {
  durationMs: number
  /** Returns the scene at a time since the clip's start. It stands still rather than run into the next clip. */
  sceneAfter(elapsedMs: number): StageScene
  /** The scene at the moment itself. */
  still: StageScene
}

/** Builds the clips of a student's recap. It replays the round, because facts do not hold the nodes' states. */
export function* buildRecapInSteps(run: TracedRun, debrief: Debrief, names: BoardContext['names']): Steps<RecapClip[]> {
  const { mission, recording, trace } = run
  const moments = selectRecapMoments(run, debrief)
  const durationMs = Math.min(CLIP_MS_MAX, RECAP_MS / moments.length)
  const startsMs = moments.map(({ atMs }, index) => Math.max(moments[index - 1]?.atMs ?? 0, atMs - LEAD_IN_MS))
  const endMs = Math.min(recordingEndMs(recording), (startsMs.at(-1) ?? 0) + durationMs)

  const samples: { atMs: SimMs; badges: NodeBadge[] }[] = []
  const onSample = ({ world }: Simulation): void => {
    samples.push({ atMs: world.nowMs, badges: world.nodes.map(({ self }) => mission.view.badge(self, self)) })
  }
  const extraSampleTimesMs = [...startsMs, ...moments.map(({ atMs }) => atMs)]
  const replay = replayWithObservers(mission, recording, [{ onSample, extraSampleTimesMs }])
  while (replay.next().done !== true && (samples.at(-1)?.atMs ?? 0) < endMs) yield

  const observer = createClusterObserver(trace.nodes, mission, Infinity, recording.header.settings.clockOffsetsMs)
  observer.add(trace.facts)
  const players = trace.nodes.map(id => (id === debrief.node ? texts.you : (names[id] ?? null)))
  const running = {
    nameOf: (seat: number) => players[seat] ?? null,
    students: (seat: number) => players[seat] !== null,
  }
  const paused = { ...running, isPaused: true }
  function sceneAt(nowMs: SimMs, frozen: boolean): StageScene {
    const badges = samples.findLast(({ atMs }) => atMs <= nowMs)?.badges ?? []
    const scene = observer.sceneAt(nowMs, badges, frozen ? paused : running)
    const nodes = scene.nodes.map(node => ({ ...node, own: node.id === debrief.node }))
    // The caption names any other fault that matters to the moment.
    const faults = scene.faults.filter(({ mark }) => mark === 'partition')
    // Whether a group has a quorum is what many cards ask.
    return { ...scene, nodes, faults, frozen, quorumSize: undefined }
  }

  return moments.map((moment, index) => {
    const [fromMs = 0, toMs = endMs] = startsMs.slice(index)
    return {
      ...moment,
      durationMs,
      sceneAfter: elapsedMs => sceneAt(Math.min(fromMs + elapsedMs, toMs), fromMs + elapsedMs >= toMs),
      still: sceneAt(moment.atMs, true),
    }
  })
}
