import type { FactNo } from '#shared/sim/model/types.ts'
import { Stage } from '../../../components/index.ts'
import { texts } from '../../../texts/replay.ts'
import { Diagram } from '../diagram/diagram.tsx'
import { Eyes } from '../panels/student-eyes.tsx'
import { Truth } from '../panels/truth.tsx'
import type { Page } from './use-page.ts'
import type { Seen } from './use-seen.ts'
import { Views } from './views.tsx'

const NO_WAY: readonly FactNo[] = []

/** The cluster stage, connected to the page's state. */
export function TruthSeen({ page, seen }: { page: Page; seen: Seen }) {
  const { round, branches, chosen, cursor } = page
  return (
    <Truth
      round={round}
      theme={page.theme}
      scene={seen.scene}
      badges={branches.branch === null && page.view === 'stage' ? seen.badges : null}
      greyFor={seen.greyFor}
      walk={branches.branch === null ? chosen : null}
      index={cursor.index}
      nowMs={cursor.nowMs}
      playing={cursor.playing}
      player={cursor.player}
      onPick={page.pick}
    />
  )
}

/** The main area: two histories side by side, or the selected view of the round. */
export function Pictures({ page, seen }: { page: Page; seen: Seen }) {
  const { round, cursor, theme, view, isProjector } = page
  const { branch } = page.branches
  const { looker } = seen
  if (branch !== null)
    return (
      <div class="replay-stage is-two">
        <TruthSeen page={page} seen={seen} />
        <div class="replay-other">
          <Stage theme={theme} label={branch.title} scene={seen.otherScene} onPick={page.pick} />
          <p class="replay-from">
            <b>{branch.title}</b>
          </p>
        </div>
      </div>
    )
  return (
    <div class="replay-view">
      <Views view={view} node={looker} onView={page.setView} />
      {view === 'stage' ? (
        <TruthSeen page={page} seen={seen} />
      ) : view === 'diagram' ? (
        <Diagram
          round={round}
          knowledge={seen.knowledge}
          walk={page.chosen}
          index={cursor.index}
          nowMs={cursor.nowMs}
          playing={cursor.playing}
          horizon={seen.horizon}
          way={seen.news?.way ?? NO_WAY}
          hasSwitch={!isProjector}
          theme={theme}
          onSeek={cursor.seek}
          onFact={cursor.goTo}
        />
      ) : round.replayed.fromCache ? (
        <p class="quiet eyes-none">{texts.noState}</p>
      ) : (
        <Eyes
          theme={theme}
          round={round}
          node={looker}
          student={seen.isStudent(looker)}
          player={cursor.player}
          playing={cursor.playing}
          nowMs={cursor.nowMs}
        />
      )}
    </div>
  )
}
