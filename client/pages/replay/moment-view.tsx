// One moment of a replay, on the page and on the projector: the whole cluster, or what a node saw beside what was true.

import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import type { DecisionMoment } from '#shared/review/moments/moments.ts'
import { explainDecision } from '#shared/review/moments/pictures.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { Emphasis } from '../../components/emphasis.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { NodeBoard, Pane, StillBoard } from '../../components/moment/panes.tsx'
import { CardText, PastOptions } from '../../components/moment/past-card.tsx'
import { runWhenIdle } from '../../components/run-when-idle.ts'
import { ReplicaTable } from '../../components/stage/replica-table.tsx'
import { Stage } from '../../components/stage/stage.tsx'
import { isListedFault } from '../../model/cluster/listed-faults.ts'
import { badgesOfSubject } from '../../model/cluster/subject-badges.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import { nodeOf } from '../../model/replay/rows.ts'
import type { StageScene } from '../../phaser/scene.ts'
import { MomentAccount } from './account.tsx'
import { DiagramView } from './diagram-view.tsx'
import './moment-view.css'

const texts = all.panes

export interface MomentViewProps {
  navigator: ReplayNavigator
  moment: ShownMoment
  /** The node that the pictures call "you". */
  ownNode: NodeId | null
  /** A projector has the light theme. Its stage does not mark bots, which would tell the class whose cluster it is. */
  isProjected?: boolean
  /** Shows the board and the card without marks, and nothing of the truth. */
  isCovered?: boolean
  showsText?: boolean
  /** Whether to name the node's student, if the reader knows them. */
  showsNames?: boolean
  /** Stand beside the heading of the truth. */
  truthTools?: ComponentChildren
}

const playerOf = ({ navigator: { lists, position } }: MomentViewProps) =>
  lists.playerAt(position.node, position.atMs, position.row)

function viewerOf(props: MomentViewProps): Viewer {
  const player = playerOf(props)
  return { isOwn: props.ownNode !== null && typeof player === 'object' && player.isOwn, names: {} }
}

/** Names the student who played the node at this time, or says that somebody else did. */
function Player(props: MomentViewProps) {
  const player = playerOf(props)
  const name = typeof player === 'string' ? texts.players[player] : props.showsNames && player.name
  return name ? <bdi class="replay-player">{name}</bdi> : null
}

function SeenPane(props: MomentViewProps) {
  const { navigator, moment, isCovered, showsText } = props
  const { mission } = navigator.round
  const { node, atMs } = navigator.position
  const { screen, options } = moment
  const viewer = viewerOf(props)
  const isEarlier = screen !== null && formatClock(screen.atMs, 'm:ss') !== formatClock(atMs, 'm:ss')
  const heading = isEarlier ? texts.sawAt({ node, ...viewer, atMs: screen.atMs }) : texts.saw({ node, ...viewer })
  if (screen === null)
    return (
      <Pane side="saw" heading={heading} tools={<Player {...props} />}>
        <p class="moment-absence">{texts.noState}</p>
      </Pane>
    )
  const footer = (
    <>
      <CardText mission={mission} screen={screen} />
      <PastOptions options={(isCovered ? null : options) ?? screen.situation?.options ?? []} isOwn={viewer.isOwn} />
    </>
  )
  return (
    <Pane side="saw" heading={heading} tools={<Player {...props} />} footer={footer}>
      <NodeBoard mission={mission} screen={screen} viewer={viewer} showsText={showsText} />
    </Pane>
  )
}

/** The cluster at the cursor. It loads ahead of its first use and then stays, so that no moment waits for Phaser. */
export function ClusterStage({
  navigator,
  moment,
  isProjected = false,
  showsText,
  isShown,
}: MomentViewProps & { isShown: boolean }) {
  const { round, clock, position } = navigator
  const { nodes } = round.replayed.recording.header
  const shownMs = useRef(0)
  const [isWanted, setWanted] = useState(isShown)
  useEffect(() => (isShown ? setWanted(true) : runWhenIdle(() => setWanted(true))), [isShown])
  if (!isWanted && !isShown) return null
  const scene = (): StageScene => {
    // A hidden stage must not make its cursor seek.
    if (isShown) shownMs.current = clock.at(performance.now())
    const atMs = shownMs.current
    const { badges, selves, students } = round.cursor.at(atMs)
    const disks = selves.map(({ disk }) => disk)
    const truth = round.observer.sceneAt(atMs, badgesOfSubject(round.mission, badges, disks, moment.subject), {
      selected: position.showsCluster ? position.row && nodeOf(position.row) : position.node,
      isPaused: !clock.playing.peek(),
      students: seat => isProjected || students[seat] === true,
    })
    return { ...truth, faults: truth.faults.filter(isListedFault) }
  }
  const badges = isShown ? round.cursor.at(clock.at(performance.now())).badges : []
  return (
    <div class="replay-stage" data-hidden={isShown ? undefined : true} data-text={showsText || undefined}>
      <ReplicaTable mission={round.mission} nodes={nodes} badges={badges} partitions={scene().partitions} />
      <Stage
        theme={isProjected ? 'light' : 'dark'}
        scene={scene}
        isCovered={!isShown}
        showsText={showsText}
        revision={isShown && moment}
      />
    </div>
  )
}

export function TruthPane(props: MomentViewProps) {
  const { navigator, moment, ownNode, isCovered = false, showsText = false } = props
  const { round, position, clock } = navigator
  const viewer = viewerOf(props)
  const explained: DecisionMoment | null =
    position.showsDiagram || position.showsCluster || isCovered ? null : moment.decision
  const truth = useMemo(
    () => explained && explainDecision(round.mission, explained.decision, viewer).truth,
    [explained, viewer.isOwn],
  )
  // Covered text takes up its room, so that the board beside it stays where it is.
  const footer = (
    <div style={isCovered ? { visibility: 'hidden' } : undefined}>
      <MomentAccount navigator={navigator} moment={moment} />
    </div>
  )
  return (
    <Pane
      side="truth"
      heading={truth?.isHypothetical ? texts.hypothetical : texts.truth}
      tools={props.truthTools}
      footer={footer}
    >
      {isCovered && <div class="replay-covered" role="img" aria-label={texts.covered} />}
      {truth !== null && <StillBoard board={truth.board} showsText={showsText} />}
      {truth !== null && (
        <p class="moment-caption">
          <Emphasis text={truth.caption} />
        </p>
      )}
      {position.showsDiagram && !isCovered && (
        <div class="replay-diagram">
          <DiagramView
            round={round}
            atMs={position.atMs}
            isPlaying={clock.playing.value}
            node={position.node}
            decision={moment.decision}
            ownNode={ownNode}
            showsText={showsText}
          />
        </div>
      )}
      <ClusterStage {...props} isShown={!isCovered && !position.showsDiagram && truth === null} />
    </Pane>
  )
}

/**
 * Shows both panes of a moment side by side, and a failure in one leaves the other. The overview is the pane of the
 * truth alone, so that its stage stays mounted.
 */
export function MomentView(props: MomentViewProps) {
  const { row, node, showsDiagram, showsCluster } = props.navigator.position
  const resetKey = [row?.id, node, showsDiagram].join()
  const isTall = props.isCovered !== true && (showsDiagram || props.moment.decision === null)
  return (
    <div
      class={showsCluster ? 'replay-panes replay-overview' : 'replay-panes'}
      data-moment={row?.id}
      data-tall={isTall || undefined}
    >
      <ErrorBoundary resetKey={resetKey}>{!showsCluster && <SeenPane {...props} />}</ErrorBoundary>
      <ErrorBoundary resetKey={resetKey}>
        <TruthPane {...props} />
      </ErrorBoundary>
    </div>
  )
}
