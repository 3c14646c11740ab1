// The lanes of a replay, which are also its scrubber: those of the whole cluster, or of the node that the panes show.

import { getOrInsert } from '#shared/util/collections.ts'
import { Lanes } from '../../components/lanes/lanes.tsx'
import { Scrubber } from '../../components/lanes/scrubber.tsx'
import type { ScrubberControls } from '../../components/lanes/scrubber.tsx'
import { buildOverview } from '../../model/lanes/overview.ts'
import type { Overview } from '../../model/lanes/overview.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import { nodeOf } from '../../model/replay/rows.ts'
import { describeRow } from './moment-list.tsx'

function buildFor(navigator: ReplayNavigator, isForRoom: boolean): Overview {
  const { round, lists } = navigator
  const { facts, violations, recording } = round.replayed
  const mistakes = lists.mistakes(isForRoom).flatMap(row => {
    const node = nodeOf(row)
    const { title, tone } = describeRow(navigator, row)
    return node === null ? [] : { id: row.id, atMs: row.atMs, node, text: title, isHarmful: tone === 'harm' }
  })
  return buildOverview({ ...round, nodes: recording.header.nodes, facts, mistakes, violations })
}

const overviews = { room: new WeakMap<ReplayNavigator, Overview>(), reader: new WeakMap<ReplayNavigator, Overview>() }

/** Returns the overview for a replay's reader. For a whole room, it marks only the mistakes of the cluster's list. */
export const overviewOf = (navigator: ReplayNavigator, isForRoom: boolean): Overview =>
  getOrInsert(overviews[isForRoom ? 'room' : 'reader'], navigator, () => buildFor(navigator, isForRoom))

interface RoundLanesProps {
  navigator: ReplayNavigator
  isProjected?: boolean
  /** Set if another tab moves the cursor. */
  isFollower?: boolean
  showsText?: boolean
}

export function RoundLanes({ navigator, isProjected = false, isFollower = false, showsText }: RoundLanesProps) {
  const { atMs, node, row, step } = navigator.position
  const showsCluster = navigator.position.showsCluster && step === null
  const overview = overviewOf(navigator, isProjected)
  const controls: ScrubberControls = {
    onSeek: ms => navigator.seek(ms),
    onChoose: id => navigator.chooseInLanes(id),
    onChooseNode: id => navigator.chooseNode(id),
  }
  return (
    <Lanes
      overview={overview}
      onlyNode={showsCluster ? undefined : node}
      ownNode={isProjected ? null : navigator.lists.ownNode}
      showsText={showsText}
      renderTrack={(layout, drawing) => (
        <Scrubber
          {...{ overview, layout }}
          cursorMs={atMs}
          chosenId={row?.id}
          controls={isFollower ? undefined : controls}
        >
          {drawing}
        </Scrubber>
      )}
    />
  )
}
