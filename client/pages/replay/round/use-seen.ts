import { useSignal } from '@preact/signals'
import { useMemo, useRef } from 'preact/hooks'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Look } from '../../../model/cluster/observer.ts'
import { newsOf } from '../../../model/replay/could-know.ts'
import { KnownScene } from '../../../model/replay/known-scene.ts'
import type { StageScene } from '../../../stage/scene.ts'
import type { Page } from './use-page.ts'

/** The data that the page's views show at the cursor: stage scenes, and what the selected node could know. */
export type Seen = ReturnType<typeof useSeen>

export function useSeen({ round, cursor: { player, playing, index }, branches: { branch }, picked, view }: Page) {
  const { facts, recording } = round.replayed
  const { header } = recording
  const students = useRef<readonly boolean[]>([])
  /** The badges of the last scene drawn. */
  const badges = useSignal<readonly Badge[]>([])
  const look = useMemo(
    (): Look => ({ selected: picked, still: !playing, students: seat => students.current[seat] ?? false }),
    [picked, playing],
  )
  const scene = (): StageScene => {
    const ms = player.at(performance.now())
    const state = round.cursor.at(ms)
    students.current = state.students
    badges.value = state.badges
    return round.above.sceneAt(ms, state.badges, look)
  }
  const otherScene = (): StageScene => {
    const ms = player.at(performance.now())
    const one = branch?.round ?? round
    return one.above.sceneAt(ms, one.cursor.at(ms).badges, look)
  }
  const knowledge = useMemo(() => new CausalHistory(facts, header.nodes), [round])
  const known = useMemo(() => new KnownScene(round, knowledge), [round, knowledge])
  const news = useMemo(
    () => (picked === null ? null : newsOf(knowledge, facts, header.nodes, picked, index)),
    [picked, index, knowledge],
  )
  const horizon = useMemo(
    () => (picked === null ? null : { node: picked, ends: knowledge.horizon(picked, index) }),
    [picked, index, knowledge],
  )
  // The node whose screen is shown: the selected one, or else the first student's.
  const looker = picked ?? header.nodes[Math.max(0, header.settings.playedBy.indexOf('student'))] ?? ''
  // Beside a node's screen, the stage greys out what that node could not know.
  const greyFor = branch === null && view === 'eyes' ? looker : null
  return {
    badges,
    knowledge,
    news,
    horizon,
    looker,
    isStudent: (node: NodeId): boolean => students.current[header.nodes.indexOf(node)] ?? false,
    greyFor,
    scene: greyFor === null ? scene : (): StageScene => known.at(scene(), greyFor, index),
    otherScene,
  }
}
