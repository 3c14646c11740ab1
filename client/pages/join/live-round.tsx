import type { VNode } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import { useTick } from '../../components/hooks/use-tick.ts'
import { Icon } from '../../components/icon.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { Stage } from '../../components/stage/stage.tsx'
import { loadTheme } from '../../storage/seats.ts'
import { preload } from '../../loader/lazy-import.ts'
import { loadMission } from '../../loader/missions.ts'
import { createDemoPlayer } from '../../model/cluster/demo.ts'
import {
  momentOf,
  START_ROUND_FROM_MS,
  START_ROUND_MISSION,
  START_ROUND_PLAN,
} from '../../model/cluster/start-round.ts'
import type { StageNode, StageScene } from '../../phaser/scene.ts'
import { texts } from '#text/join'

const CAPTION_REFRESH_MS = 250
/** A longer gap between two frames, as in a background tab, does not advance the round. */
const FRAME_MS_MAX = 500
/** The fog leaves the stage clear. `stretch` is the aspect ratio of the picture in `join.css`. */
const CLEARINGS = [{ x: 0.5, y: 0.5, radius: 0.51, clearFraction: 0.8, stretch: 4 / 3, isRectangular: true }]

/** Loads all that the picture needs, and returns the picture. Rejects if a file is missing. */
export async function loadLiveRound(): Promise<VNode | null> {
  await preload(() => Promise.all([loadMission(START_ROUND_MISSION), import('../../phaser/mount.ts')]))
  const mission = await loadMission(START_ROUND_MISSION)
  return mission && <LiveRound mission={mission} />
}

/** Returns a function that gives the round's current scene. The round advances between calls, unless it is paused. */
function createPlayback(mission: Mission): (isPaused: boolean) => StageScene {
  const sceneAt = createDemoPlayer(mission, START_ROUND_PLAN)
  let roundMs = START_ROUND_FROM_MS
  let calledAtMs = performance.now()
  return isPaused => {
    const nowMs = performance.now()
    if (!isPaused) roundMs += Math.min(FRAME_MS_MAX, nowMs - calledAtMs)
    calledAtMs = nowMs
    const scene = sceneAt(roundMs)
    // Followers need no label, and groups no caption.
    const nodes = scene.nodes.map((node): StageNode => ({
      ...node,
      labelLines: node.fill === 'empty' ? [] : node.labelLines,
    }))
    const faults = scene.faults.filter(({ mark }) => mark === 'partition')
    return { ...scene, nodes, faults, quorumSize: undefined, frozen: isPaused }
  }
}

/** Shows a real round of bots, simulated in the browser, with a caption and a pause button. */
function LiveRound({ mission }: { mission: Mission }) {
  const currentScene = useMemo(() => createPlayback(mission), [mission])
  const [isPaused, setIsPaused] = useState(() => matchMedia('(prefers-reduced-motion: reduce)').matches)
  useTick(CAPTION_REFRESH_MS)
  const moment = momentOf(currentScene(isPaused))
  const t = texts.round
  return (
    <figure class="join-round">
      <FogPanel clearings={CLEARINGS}>
        <Stage theme={loadTheme()} scene={() => currentScene(isPaused)} />
      </FogPanel>
      <figcaption>
        <button
          type="button"
          class="button"
          aria-label={isPaused ? t.play : t.pause}
          onClick={() => setIsPaused(!isPaused)}
        >
          <Icon name={isPaused ? 'play' : 'pause'} />
        </button>
        <p>
          <b>{isPaused ? t.paused : t.live}</b> {'node' in moment ? t[moment.kind](moment) : t[moment.kind]}
        </p>
      </figcaption>
    </figure>
  )
}
