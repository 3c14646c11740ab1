// The picture of a moment on which the class votes. The question supplies the words, so the card is left out.

import { texts } from '#text/ask-moment'
import { texts as replayTexts } from '#text/replay'
import { NodeBoard, Pane } from '../../components/moment/panes.tsx'
import { parseReplayFragment } from '../../model/replay/address.ts'
import type { RecordedMoment } from '../../model/replay/moment-channel.ts'
import { paragraphsOf, screenToAskAbout } from '../../model/replay/moment-question.ts'
import { momentAt } from '../../model/replay/moment.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import { ReplayNavigator } from '../../model/replay/navigator.ts'
import { ReplayLists } from '../../model/replay/rows.ts'
import { loadRecordingText } from './load.ts'
import { ClusterStage, TruthPane } from './moment-view.tsx'

interface OpenedMoment {
  navigator: ReplayNavigator
  moment: ShownMoment
  /** The words in which the card's question describes the picture. May be empty. */
  boardText: string
}

/** The latest moment, so that it returns at once after Blank or in a second vote. */
let latest: { text: string; fragment: string; opened: OpenedMoment } | null = null

/** Replays a round up to a moment. Resolves to null if that fails. */
export async function openMoment({ recording, fragment }: RecordedMoment, signal: AbortSignal) {
  const { text, id, info, featured } = recording
  if (latest?.text === text && latest.fragment === fragment) return latest.opened
  const loaded = await loadRecordingText(text, '', () => {}, signal, id)
  if (loaded === null) return null
  const lists = new ReplayLists(loaded.round, info, featured)
  const address = parseReplayFragment(fragment)
  const navigator = new ReplayNavigator(loaded.round, lists, featured, address, () => performance.now())
  const moment = momentAt(navigator, navigator.position)
  const screen = screenToAskAbout(moment)
  const boardText = screen === null ? '' : paragraphsOf(loaded.round.mission, screen).board
  latest = { text, fragment, opened: { navigator, moment, boardText } }
  return latest.opened
}

/** Shows what the node saw, or else the cluster. Once the answer is uncovered, it shows what was true, and why. */
export function MomentPicture({ navigator, moment, isCovered }: OpenedMoment & { isCovered: boolean }) {
  const { node, atMs } = navigator.position
  const screen = screenToAskAbout(moment)
  const view = { navigator, moment, ownNode: null, isProjected: true }
  if (!isCovered) return <TruthPane {...view} />
  if (screen === null)
    return (
      <Pane side="truth" heading={texts.cluster({ atMs })}>
        <ClusterStage {...view} isShown />
      </Pane>
    )
  return (
    <Pane side="saw" heading={replayTexts.panes.saw({ node, isOwn: false })}>
      <NodeBoard mission={navigator.round.mission} screen={screen} viewer={{ isOwn: false, names: {} }} />
    </Pane>
  )
}
