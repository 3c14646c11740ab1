// The whole round around one cursor: as a sequence diagram, as the moving cluster, or on a student's screen. Beside it
// are the events.

import { useSignal } from '@preact/signals'
import { useMemo, useState } from 'preact/hooks'
import { describeFact } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { SegmentedControl, Select } from '../../../components/index.ts'
import type { ReplayStart } from '../../../model/replay/replay-start.ts'
import { factsAround } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import '../../../screens/style/index.css'
import { FigureMenu } from '../figure-menu.tsx'
import type { StoryState } from '../story.tsx'
import type { MomentsState } from '../use-moments.ts'
import { ClusterStage } from './cluster-stage.tsx'
import { PagedDiagram } from './diagram.tsx'
import { Playback } from './playback.tsx'
import { StudentScreen } from './student-screen.tsx'
import { usePageCursor } from './use-cursor.ts'
import type { CursorViewProps } from './use-cursor.ts'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import './all-messages.css'

const texts = all.allMessages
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
            <PagedDiagram {...props} story={story} ownNode={start.ownNode} showsText={showsText.value} />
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
