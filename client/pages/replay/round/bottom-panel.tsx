import { versionsOf } from '#shared/recording/replay.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import { SegmentedControl } from '../../../components/index.ts'
import { describeVersions } from '../../../model/replay/replay-text.ts'
import { texts } from '#text/replay'
import { FactList } from '../panels/fact-list.tsx'
import { NodeStatePanel } from '../panels/node-state.tsx'
import { BranchPanel } from '../what-if/branch.tsx'
import { WhatIfPanel } from '../what-if/what-if-panel.tsx'
import type { ReplayPageState } from './use-page.ts'

/** The panel below the main view: the open comparison, or else the fact list or the what-if panel. */
export function BottomPanel({ page, states, name }: { page: ReplayPageState; states: ReplayCursor; name: string }) {
  const { round, cursor, branches, selectedNode, bottomTab } = page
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
        node={selectedNode}
        playing={playing}
        onPick={goTo}
        onSeek={seek}
        onGoToDivergence={page.goToDivergence}
        onClose={() => branches.setBranch(null)}
      />
    )
  if (page.view === 'eyes' || (page.isProjector && bottomTab === 'facts')) return null
  return (
    <div class="replay-tabs-below">
      <div class="replay-tabs">
        <SegmentedControl
          label={texts.below.label}
          value={bottomTab}
          onChange={page.setBottomTab}
          options={[
            { value: 'facts', label: texts.below.facts },
            { value: 'whatIf', label: texts.below.whatIf },
          ]}
        />
      </div>
      {bottomTab === 'facts' ? (
        <div class="replay-below">
          <FactList
            facts={replayed.facts}
            mission={mission}
            index={index}
            node={selectedNode}
            playing={playing}
            onPick={goTo}
          />
          <NodeStatePanel round={round} node={selectedNode} state={states.at(nowMs)} nowMs={nowMs} />
        </div>
      ) : !page.canFork ? (
        <p class="quiet what-if-none">
          {texts.whatIf.cache(describeVersions(versionsOf(replayed.mission, replayed.recording.header)))}
        </p>
      ) : (
        <WhatIfPanel
          round={round}
          nowMs={nowMs}
          playing={playing}
          alternatives={branches.offered}
          selectedInvariant={page.walkthrough?.invariant ?? null}
          selectRequest={branches.selectRequest}
          onSeek={seek}
          onOpen={branches.isBuilding ? null : branches.open}
          chosenRef={branches.chosen}
          onCompose={branches.compose}
        />
      )}
    </div>
  )
}
