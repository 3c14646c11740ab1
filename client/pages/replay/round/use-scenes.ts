import { useSignal } from '@preact/signals'
import { useMemo, useRef } from 'preact/hooks'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { SceneOptions } from '../../../model/cluster/observer.ts'
import { traceAwareness } from '../../../model/replay/could-know.ts'
import { KnownScene } from '../../../model/replay/known-scene.ts'
import type { StageScene } from '../../../stage/scene.ts'
import type { ReplayPageState } from './use-page.ts'

/** The data that the page's views show at the cursor: stage scenes, and what the selected node could know. */
export type ReplayScenes = ReturnType<typeof useScenes>

export function useScenes({
  round,
  cursor: { player, playing, index },
  branches: { branch },
  selectedNode,
  view,
}: ReplayPageState) {
  const { facts, recording } = round.replayed
  const { header } = recording
  const students = useRef<readonly boolean[]>([])
  /** The badges of the last scene drawn. */
  const badges = useSignal<readonly NodeBadge[]>([])
  const sceneOptions = useMemo(
    (): SceneOptions => ({
      selected: selectedNode,
      isPaused: !playing,
      students: seat => students.current[seat] ?? false,
    }),
    [selectedNode, playing],
  )
  const scene = (): StageScene => {
    const ms = player.at(performance.now())
    const state = round.cursor.at(ms)
    students.current = state.students
    badges.value = state.badges
    return round.observer.sceneAt(ms, state.badges, sceneOptions)
  }
  const otherScene = (): StageScene => {
    const ms = player.at(performance.now())
    const otherRound = branch?.round ?? round
    return otherRound.observer.sceneAt(ms, otherRound.cursor.at(ms).badges, sceneOptions)
  }
  const knowledge = useMemo(() => new CausalHistory(facts, header.nodes), [round])
  const knownScene = useMemo(() => new KnownScene(round, knowledge), [round, knowledge])
  const awareness = useMemo(
    () => (selectedNode === null ? null : traceAwareness(knowledge, facts, header.nodes, selectedNode, index)),
    [selectedNode, index, knowledge],
  )
  const horizon = useMemo(
    () => (selectedNode === null ? null : { node: selectedNode, ends: knowledge.horizon(selectedNode, index) }),
    [selectedNode, index, knowledge],
  )
  // The node whose screen is shown: the selected one, or else the first student's.
  const screenNode = selectedNode ?? header.nodes[Math.max(0, header.settings.playedBy.indexOf('student'))] ?? ''
  // Beside a node's screen, the stage greys out what that node could not know.
  const viewpointNode = branch === null && view === 'eyes' ? screenNode : null
  return {
    badges,
    knowledge,
    awareness,
    horizon,
    screenNode,
    isStudent: (node: NodeId): boolean => students.current[header.nodes.indexOf(node)] ?? false,
    viewpointNode,
    scene: viewpointNode === null ? scene : (): StageScene => knownScene.at(scene(), viewpointNode, index),
    otherScene,
  }
}
