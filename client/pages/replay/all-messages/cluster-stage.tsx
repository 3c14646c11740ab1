import { useMemo } from 'preact/hooks'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import { texts } from '#text/replay'
import { Stage } from '../../../components/index.ts'
import { ReplicaTable } from '../../../components/stage/replica-table.tsx'
import { badgesOfSubject } from '../../../model/cluster/subject-badges.ts'
import { KnownScene } from '../../../model/replay/known-scene.ts'
import type { StageScene } from '../../../stage/scene.ts'
import type { CursorViewProps } from './use-cursor.ts'

interface ClusterStageProps extends CursorViewProps {
  badges: readonly NodeBadge[]
  /** The subject of the story's incident. */
  subject: string | null
  onPick: (node: NodeId) => void
}

/** Shows the true state of the cluster at the cursor, and greys out what the selected node could not know. */
export function ClusterStage({ round, cursor, node, badges, subject, onPick }: ClusterStageProps) {
  const { nodes, cluster } = round.replayed.recording.header
  const known = useMemo(() => new KnownScene(round, new CausalHistory(round.replayed.facts, nodes)), [round])
  const scene = (): StageScene => {
    const atMs = cursor.player.at(performance.now())
    const state = round.cursor.at(atMs)
    const disks = state.selves.map(({ disk }) => disk)
    const truth = round.observer.sceneAt(atMs, badgesOfSubject(round.mission, state.badges, disks, subject), {
      selected: node,
      isPaused: !cursor.playing,
      students: seat => state.students[seat] ?? false,
    })
    return node === null ? truth : known.at(truth, node, cursor.index)
  }
  return (
    <div class="replay-stage">
      <ReplicaTable mission={round.mission} nodes={nodes} badges={badges} />
      <Stage
        theme="dark"
        label={texts.truth({ cluster })}
        scene={scene}
        pickable={['node']}
        onPick={target => target.kind === 'node' && onPick(target.node)}
      />
      {node !== null && <p class="replay-grey">{texts.greyFor({ node })}</p>}
    </div>
  )
}
