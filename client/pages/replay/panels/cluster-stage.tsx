import type { ReadonlySignal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { Stage } from '../../../components/index.ts'
import { ReplicaTable } from '../../../components/stage/replica-table.tsx'
import { useSize } from '../../../components/hooks/use-size.ts'
import type { PlaybackClock } from '../../../model/replay/playback-clock.ts'
import type { ViolationWalkthrough, ReplayRound } from '../../../model/replay/replay.ts'
import type { StageScene } from '../../../stage/scene.ts'
import { texts } from '#text/replay'
import { WitnessOverlay } from './witness.tsx'
import { formatClock } from '#shared/i18n/format.ts'

/** A stage with less height than this has no room for labels below its nodes. */
const LABELLED_HEIGHT_PX_MIN = 300

export interface ClusterStageProps {
  round: ReplayRound
  theme: 'dark' | 'light'
  scene: () => StageScene
  /** The scene's badges; null if there is no room for the table of replicas. */
  badges: ReadonlySignal<readonly NodeBadge[]> | null
  /** The node whose knowledge decides what is greyed out, or null. */
  viewpointNode: NodeId | null
  walkthrough: ViolationWalkthrough | null
  index: FactNo
  nowMs: SimMs
  playing: boolean
  player: PlaybackClock
  onPick: (node: NodeId) => void
}

/**
 * Shows the true state of the cluster at the cursor, with the selected violation's witness (the facts that demonstrate
 * it).
 */
export function ClusterStage({
  round,
  theme,
  scene,
  badges,
  viewpointNode,
  walkthrough,
  index,
  nowMs,
  playing,
  player,
  onPick,
}: ClusterStageProps) {
  const container = useRef<HTMLDivElement>(null)
  const { height } = useSize(container)
  const isUnlabeled = height < LABELLED_HEIGHT_PX_MIN
  return (
    <div class={isUnlabeled ? 'replay-stage is-bare' : 'replay-stage'} ref={container}>
      {badges !== null && (
        <ReplicaTable mission={round.mission} nodes={round.replayed.recording.header.nodes} badges={badges.value} />
      )}
      <Stage
        theme={theme}
        label={texts.truth({ cluster: round.replayed.recording.header.cluster })}
        scene={() => ({ ...scene(), isUnlabeled })}
        onPick={onPick}
      />
      {walkthrough !== null && (
        <WitnessOverlay
          round={round}
          bare={isUnlabeled}
          walkthrough={walkthrough}
          index={index}
          now={() => player.at(performance.now())}
          playing={playing}
        />
      )}
      <p class="replay-from">
        <b>{texts.above}</b> {texts.at} <time class="mono">{formatClock(nowMs)}</time>
        {viewpointNode !== null && <span class="replay-grey">{texts.greyFor({ node: viewpointNode })}</span>}
      </p>
    </div>
  )
}
