import type { FactNo } from '#shared/sim/model/types.ts'
import { Stage } from '../../../components/index.ts'
import { texts } from '#text/replay'
import { Diagram } from '../diagram/diagram.tsx'
import { StudentScreen } from '../panels/student-screen.tsx'
import { ClusterStage } from '../panels/cluster-stage.tsx'
import type { ReplayPageState } from './use-page.ts'
import type { ReplayScenes } from './use-scenes.ts'
import { ViewSwitch } from './view-switch.tsx'

const NO_PATH: readonly FactNo[] = []

/** The cluster stage, connected to the page's state. */
export function PageClusterStage({ page, scenes }: { page: ReplayPageState; scenes: ReplayScenes }) {
  const { round, branches, walkthrough, cursor } = page
  return (
    <ClusterStage
      round={round}
      theme={page.theme}
      scene={scenes.scene}
      badges={branches.branch === null && page.view === 'stage' ? scenes.badges : null}
      viewpointNode={scenes.viewpointNode}
      walkthrough={branches.branch === null ? walkthrough : null}
      index={cursor.index}
      nowMs={cursor.nowMs}
      playing={cursor.playing}
      player={cursor.player}
      onPick={page.toggleNode}
    />
  )
}

/** The main area: two histories side by side, or the selected view of the round. */
export function MainView({ page, scenes }: { page: ReplayPageState; scenes: ReplayScenes }) {
  const { round, cursor, theme, view, isProjector } = page
  const { branch } = page.branches
  const { screenNode } = scenes
  if (branch !== null)
    return (
      <div class="replay-stage is-two">
        <PageClusterStage page={page} scenes={scenes} />
        <div class="replay-other">
          <Stage theme={theme} label={branch.title} scene={scenes.otherScene} onPick={page.toggleNode} />
          <p class="replay-from">
            <b>{branch.title}</b>
          </p>
        </div>
      </div>
    )
  return (
    <div class="replay-view">
      <ViewSwitch view={view} node={screenNode} onView={page.setView} />
      {view === 'stage' ? (
        <PageClusterStage page={page} scenes={scenes} />
      ) : view === 'diagram' ? (
        <Diagram
          round={round}
          knowledge={scenes.knowledge}
          walkthrough={page.walkthrough}
          index={cursor.index}
          nowMs={cursor.nowMs}
          playing={cursor.playing}
          horizon={scenes.horizon}
          path={scenes.awareness?.path ?? NO_PATH}
          hasSwitch={!isProjector}
          theme={theme}
          onSeek={cursor.seek}
          onFact={cursor.goTo}
        />
      ) : round.replayed.fromCache ? (
        <p class="quiet eyes-none">{texts.noState}</p>
      ) : (
        <StudentScreen
          theme={theme}
          round={round}
          node={screenNode}
          isStudent={scenes.isStudent(screenNode)}
          player={cursor.player}
          playing={cursor.playing}
          nowMs={cursor.nowMs}
        />
      )}
    </div>
  )
}
