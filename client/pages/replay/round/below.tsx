import { versionsOf } from '#shared/recording/replay.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import { Segmented } from '../../../components/index.ts'
import { describeVersions } from '../../../model/replay/replay-words.ts'
import { texts } from '../../../texts/replay.ts'
import { FactList } from '../panels/fact-list.tsx'
import { NodeState } from '../panels/node-state.tsx'
import { BranchPanel } from '../what-if/branch.tsx'
import { WhatIfPanel } from '../what-if/what-if-panel.tsx'
import type { Page } from './use-page.ts'

/** The panel below the main view: the open comparison, or else the fact list or the what-if panel. */
export function Below({ page, states, name }: { page: Page; states: ReplayCursor; name: string }) {
  const { round, cursor, branches, picked, below } = page
  const { branch } = branches
  const { nowMs, index, playing, seek, goTo } = cursor
  const { replayed, mission } = round
  if (branch !== null)
    return (
      <BranchPanel
        round={round}
        name={name}
        branch={branch}
        nowMs={nowMs}
        index={index}
        node={picked}
        playing={playing}
        onPick={goTo}
        onSeek={seek}
        onParting={page.toParting}
        onClose={() => branches.setBranch(null)}
      />
    )
  if (page.view === 'eyes' || (page.isProjector && below === 'facts')) return null
  return (
    <div class="replay-tabs-below">
      <div class="replay-tabs">
        <Segmented
          label={texts.below.label}
          value={below}
          onChange={page.setBelow}
          options={[
            { value: 'facts', label: texts.below.facts },
            { value: 'whatIf', label: texts.below.whatIf },
          ]}
        />
      </div>
      {below === 'facts' ? (
        <div class="replay-below">
          <FactList
            facts={replayed.facts}
            mission={mission}
            index={index}
            node={picked}
            playing={playing}
            onPick={goTo}
          />
          <NodeState round={round} node={picked} state={states.at(nowMs)} nowMs={nowMs} />
        </div>
      ) : !page.canFork ? (
        <p class="quiet what-if-none">
          {texts.whatIf.cache(...describeVersions(versionsOf(replayed.recording.header)))}
        </p>
      ) : (
        <WhatIfPanel
          round={round}
          nowMs={nowMs}
          playing={playing}
          alternatives={branches.offered}
          walked={page.chosen?.invariant ?? null}
          wish={branches.wish}
          onSeek={seek}
          onOpen={branches.making ? null : branches.open}
          choice={branches.chosen}
          onCompose={branches.compose}
        />
      )}
    </div>
  )
}
