// The whole round around one cursor: as a sequence diagram, as the moving cluster, or on a student's screen. Beside it
// are the events.

import { useSignal } from '@preact/signals'
import { useMemo, useState, useEffect } from 'preact/hooks'
import { describeFact } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import { SegmentedControl, Select, Stage } from '../../../components/index.ts'
import type { ReplayStart } from '../../../model/replay/replay-start.ts'
import { factsAround } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import '../../../screens/style/index.css'
import { FigureMenu } from '../figure-menu.tsx'
import type { StoryState } from '../story.tsx'
import type { MomentsState } from '../use-moments.ts'
import { ReplicaTable } from '../../../components/stage/replica-table.tsx'
import { badgesOfSubject } from '../../../model/cluster/subject-badges.ts'
import { KnownScene } from '../../../model/replay/known-scene.ts'
import type { StageScene } from '../../../phaser/scene.ts'
import { DiagramView } from '../diagram-view.tsx'
import { Playback } from './playback.tsx'
import { replayStudentScreen } from '../../../model/replay/student-screen.ts'
import { ScaledScreen } from '../../../screens/round/scaled-screen.tsx'
import { usePageCursor } from './use-cursor.ts'
import type { CursorViewProps } from './use-cursor.ts'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import './all-messages.css'

const texts = all.allMessages
const eyesTexts = all.eyes

const EVENTS_BEFORE = 4
const EVENTS_AFTER = 5

function Events({ round: { replayed, mission }, cursor: { index, playing }, node }: CursorViewProps) {
  const { facts } = replayed
  const heading = node === null ? texts.events : texts.eventsAt({ node })
  const current = facts[index]
  return (
    <section aria-label={heading}>
      <h2>{heading}</h2>
      <p class="sr-only" aria-live="polite">
        {!playing && current && describeFact(current, mission)}
      </p>
      <ol class="event-list">
        {factsAround(facts, index, EVENTS_BEFORE, EVENTS_AFTER, node)
          .flatMap(n => facts[n] ?? [])
          .map(fact => (
            <li key={fact.n} class={fact.n > index ? 'quiet' : undefined} aria-current={fact.n === index}>
              <time class="mono">{formatClock(fact.atMs)}</time> {describeFact(fact, mission)}
            </li>
          ))}
      </ol>
    </section>
  )
}

interface AllMessagesViewProps {
  round: ReplayRound
  start: ReplayStart
  story: StoryState
  moments: MomentsState
  /** The name of a saved figure. */
  name: string
}

/** Opens at the time that the link names, or else at the story's decision once that is known. */
export function AllMessagesView(props: AllMessagesViewProps) {
  const { isPending, linkedMs } = props.story
  return isPending && linkedMs === null ? (
    <p class="replay-note" role="status">
      {all.story.pending}
    </p>
  ) : (
    <Views {...props} />
  )
}

function Views({ round, start, story: { story, linkedMs, decision }, moments, name }: AllMessagesViewProps) {
  const { nodes, settings } = round.replayed.recording.header
  const [view, setView] = useState(start.showsCluster ? 'cluster' : 'diagram')
  const [node, setNode] = useState<NodeId | null>(null)
  const showsText = useSignal(false)
  const cursor = usePageCursor(round, node, linkedMs ?? decision ?? 0)
  // The stage's replay cursor runs ahead of the panels' time, so sharing it would force constant rewinds.
  const state = useMemo(() => createReplayCursor(round.replayed), [round]).at(cursor.nowMs)
  const studentNodes = nodes.filter((_, seat) => settings.playedBy[seat] === 'student')
  const screenNode =
    node ?? start.ownNode ?? studentNodes.find(id => id === decision?.node) ?? studentNodes[0] ?? nodes[0] ?? ''
  const views = [
    { value: 'diagram', label: texts.diagram },
    { value: 'cluster', label: texts.cluster },
    ...(round.replayed.fromCache ? [] : [{ value: 'screen', label: all.eyes.head({ node: screenNode }) }]),
  ]
  const props = { round, cursor, node }
  return (
    <>
      <div class="replay-toolbar">
        <SegmentedControl label={texts.view} value={view} onChange={setView} options={views} />
        <Select
          class="field all-messages-node"
          label={texts.node}
          value={node}
          options={[null, ...nodes]}
          nameOf={id => (id === null ? texts.allNodes : texts.oneNode({ node: id }))}
          onChange={setNode}
        />
        {view === 'diagram' && <FigureMenu name={name} showsText={showsText} />}
      </div>
      <div class="all-messages">
        <ErrorBoundary key={view}>
          {view === 'diagram' && (
            <DiagramView
              round={round}
              atMs={cursor.nowMs}
              isPlaying={cursor.playing}
              node={screenNode}
              decision={null}
              ownNode={start.ownNode}
              showsText={showsText.value}
            />
          )}
          {view === 'cluster' && (
            <ClusterStage
              {...props}
              badges={state.badges}
              subject={story?.incident?.subject ?? null}
              onPick={id => setNode(id === node ? null : id)}
            />
          )}
          {view === 'screen' && (
            <StudentScreen
              {...props}
              node={screenNode}
              isStudent={state.students[nodes.indexOf(screenNode)] === true}
            />
          )}
        </ErrorBoundary>
        <div class="all-messages-side" role="group" tabIndex={0} aria-label={texts.details}>
          <ErrorBoundary>
            <Events {...props} />
          </ErrorBoundary>
        </div>
      </div>
      <Playback round={round} cursor={cursor} moments={moments} />
    </>
  )
}

interface ClusterStageProps extends CursorViewProps {
  badges: readonly NodeBadge[]
  /** The subject of the story's incident. */
  subject: string | null
  onPick: (node: NodeId) => void
}

/** Shows the true state of the cluster at the cursor, and greys out what the selected node could not know. */
function ClusterStage({ round, cursor, node, badges, subject, onPick }: ClusterStageProps) {
  const { nodes, cluster } = round.replayed.recording.header
  const known = useMemo(() => new KnownScene(round, new CausalHistory(round.replayed.facts, nodes)), [round])
  const scene = (): StageScene => {
    const atMs = cursor.player.at(performance.now())
    const state = round.cursor.at(atMs)
    const disks = state.selves.map(({ disk }) => disk)
    const truth = round.observer.sceneAt(atMs, badgesOfSubject(round.mission, state.badges, disks, subject), {
      selected: node,
      isPaused: !cursor.playing,
      students: seat => state.students[seat] ?? false,
    })
    return node === null ? truth : known.at(truth, node, cursor.index)
  }
  return (
    <div class="replay-stage">
      <ReplicaTable mission={round.mission} nodes={nodes} badges={badges} />
      <Stage
        theme="dark"
        label={all.truth({ cluster })}
        scene={scene}
        pickable={['node']}
        onPick={target => target.kind === 'node' && onPick(target.node)}
      />
      {node !== null && <p class="replay-grey">{all.greyFor({ node })}</p>}
    </div>
  )
}

interface StudentScreenProps extends CursorViewProps {
  node: NodeId
  isStudent: boolean
}

/**
 * Shows the screen that the node's student had at the cursor, scaled to fit. It is inert, and anonymous because replays
 * are usually watched in a group.
 */
function StudentScreen({ round, node, isStudent, cursor: { player, playing, nowMs } }: StudentScreenProps) {
  const screenReplay = useMemo(() => {
    const created = replayStudentScreen(round, node)
    created.seek(player.at(performance.now()))
    return created
  }, [round, node])
  useEffect(() => () => screenReplay.game.close(), [screenReplay])
  const version = player.version.value
  useEffect(() => {
    if (!playing) return screenReplay.seek(player.at(performance.now()))
    let frame = 0
    const follow = (): void => {
      screenReplay.seek(player.at(performance.now()))
      frame = requestAnimationFrame(follow)
    }
    follow()
    return () => cancelAnimationFrame(frame)
  }, [screenReplay, playing, version])
  return (
    <div class="eyes" role="group" aria-label={eyesTexts.label({ node, clock: formatClock(nowMs) })}>
      <p class="eyes-words">
        <b>{eyesTexts.head({ node })}</b> {isStudent ? eyesTexts.student : eyesTexts.bot}
      </p>
      <ScaledScreen game={screenReplay.game} lobby={screenReplay.lobby()} theme="dark" />
    </div>
  )
}
