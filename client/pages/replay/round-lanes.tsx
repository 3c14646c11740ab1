// The lanes of a replay, which are also its scrubber: those of the whole cluster, or of the node that the panes show.

import { useRef } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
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

/**
 * Returns a replay's overview. `isForRoom` is set for a projector or a saved picture, which the whole class may see.
 * Then only the mistakes in the cluster's list are marked.
 */
export const overviewOf = (navigator: ReplayNavigator, isForRoom: boolean): Overview =>
  getOrInsert(overviews[isForRoom ? 'room' : 'reader'], navigator, () => buildFor(navigator, isForRoom))

interface RoundLanesProps {
  navigator: ReplayNavigator
  /** Limits the lanes to this node's. */
  node?: NodeId
  isProjected?: boolean
  /** Set if they take no input, for example because another tab moves the cursor. */
  isStill?: boolean
  showsText?: boolean
}

export function RoundLanes({ navigator, node, isProjected = false, isStill = false, showsText }: RoundLanesProps) {
  const { atMs, row } = navigator.position
  const overview = overviewOf(navigator, isProjected)
  const controls: ScrubberControls = {
    onSeek: ms => navigator.seek(ms),
    onChoose: id => navigator.chooseInLanes(id),
    onChooseNode: id => navigator.chooseNode(id),
  }
  return (
    <Lanes
      overview={overview}
      onlyNode={node}
      ownNode={isProjected ? null : navigator.lists.ownNode}
      showsText={showsText}
      renderTrack={(layout, drawing) => (
        <Scrubber
          {...{ overview, layout }}
          cursorMs={atMs}
          chosenId={row?.id}
          controls={isStill ? undefined : controls}
        >
          {drawing}
        </Scrubber>
      )}
    />
  )
}

/** The lanes of all nodes. When the reader leaves the overview they are only hidden, so that returning is quick. */
export function ClusterLanes({ isShown, ...props }: RoundLanesProps & { isShown: boolean }) {
  const wasShown = useRef(false)
  wasShown.current ||= isShown
  if (!wasShown.current) return null
  return (
    <div class="replay-lanes" inert={!isShown}>
      <RoundLanes {...props} isStill={!isShown} />
    </div>
  )
}
