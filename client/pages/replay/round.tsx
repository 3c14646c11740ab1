// The page of a replayed round: a list of moments, the overview or one moment in two panes, and the lanes and controls
// that move through it.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import { texts as momentTexts } from '#text/ask-moment'
import { texts } from '#text/replay'
import { currentFragment } from '../../boot/query-copy.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { lazyComponent } from '../../components/hooks/use-loaded.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import { Button, InvariantStatusIcon, SegmentedControl } from '../../components/index.ts'
import { parseReplayFragment, replayFragment } from '../../model/replay/address.ts'
import { momentChannel } from '../../model/replay/moment-channel.ts'
import { questionOfMoment } from '../../model/replay/moment-question.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { ProjectedRecording, Projection } from '../../model/replay/projection.ts'
import { replayWarnings } from '../../model/replay/replay-text.ts'
import { ReplayLists } from '../../model/replay/rows.ts'
import { leaveFullScreen } from '../../navigation/full-screen.ts'
import { replaceUrl } from '../../storage/history-entry.ts'
import { findSavedClass } from '../../storage/saved-classes.ts'
import { useReplayKeys } from './keys.ts'
import { MomentList, NodeTabs } from './moment-list.tsx'
import { MomentView } from './moment-view.tsx'
import { PlayButtons, StepButtons, stepsOf } from './playback.tsx'
import { isAnswerCovered, ProjectorLayout, useMoment } from './projected.tsx'
import { ClusterLanes, RoundLanes } from './round-lanes.tsx'
import { StoryView, useStory } from './story.tsx'
import { openList, ReplayTopBar } from './top-bar.tsx'
import type { OpenedRound } from './top-bar.tsx'

const LazyAskClass = lazyComponent(async () => (await import('./ask-class.tsx')).AskClass)

/** Safari refuses more than 100 changes of the URL in 30 seconds. */
const ADDRESS_INTERVAL_MS = 400

/** What a narrow screen can show, one at a time. */
type PhonePane = 'list' | 'saw' | 'truth'

/** Writes a fragment to the address bar: at once, or as soon as the browser allows the next change. */
function useAddressBar(fragment: string): void {
  const writtenAtMs = useRef(-Infinity)
  useLayoutEffect(() => {
    const write = (): void => {
      writtenAtMs.current = performance.now()
      replaceUrl(fragment)
    }
    const waitMs = writtenAtMs.current + ADDRESS_INTERVAL_MS - performance.now()
    if (waitMs <= 0) return write()
    const timer = setTimeout(write, waitMs)
    return () => clearTimeout(timer)
  }, [fragment])
}

/** Returns whether a projector shows a mistake's question or its answer. */
const projectorPartOf = ({ position }: ReplayNavigator) => (position.isRevealed ? 'answer' : 'question')

/** Sends the position to the projector views after every move. During playback they follow their own clock. */
function usePublish(projection: Projection, recording: ProjectedRecording, navigator: ReplayNavigator): void {
  const { clock } = navigator
  const projector = projectorPartOf(navigator)
  const isPlaying = clock.playing.value
  const isBlank = projection.isBlank.value
  const view = replayFragment({ ...navigator.address, atMs: undefined, projector })
  useLayoutEffect(() => {
    const fragment = replayFragment({ ...navigator.address, atMs: clock.at(performance.now()), projector })
    projection.publish(recording, { fragment, isPlaying, isBlank, speed: clock.speed.peek() })
  }, [recording, view, clock.version.value, isPlaying, isBlank, projection.state.value === 'off'])
}

/** Lets the instructor views ask the class about the moment, unless that is null. */
function useOffer(recording: ProjectedRecording, navigator: ReplayNavigator, moment: ShownMoment | null): void {
  const fragment = moment && navigator.momentFragment
  const withdraw = (): void => momentChannel.offer(null)
  useEffect(() => {
    if (moment === null || fragment === null) withdraw()
    else momentChannel.offer({ recording, fragment, question: questionOfMoment(navigator.round, moment) })
  }, [recording, fragment])
  useEffect(() => withdraw, [])
  useWindowEvent('pagehide', withdraw)
}

function Warnings({ navigator, isBlank }: { navigator: ReplayNavigator; isBlank: boolean }) {
  const warnings = [
    ...(isBlank ? [texts.projector.isBlank] : []),
    ...replayWarnings(navigator.round.replayed),
    ...(navigator.isLinkUnknown.value ? [texts.unknownLink] : []),
  ]
  if (warnings.length === 0) return null
  return (
    <div class="replay-warnings" role="alert">
      {warnings.map(warning => (
        <p key={warning}>
          <InvariantStatusIcon state="broken" sizePx={18} />
          {warning}
        </p>
      ))}
    </div>
  )
}

function useNavigator({ round, info = null, featured = null, projection }: OpenedRound): ReplayNavigator {
  const navigator = useMemo(() => {
    const address = parseReplayFragment(currentFragment())
    if (address.projector !== undefined) projection.state.value = 'here'
    const lists = new ReplayLists(round, info, featured)
    return new ReplayNavigator(round, lists, featured, address, () => performance.now())
  }, [round])
  // A link to another moment of the same recording does not load the page again.
  useWindowEvent('hashchange', () => navigator.open(parseReplayFragment(currentFragment())))
  return navigator
}

export function RoundPage(props: OpenedRound) {
  const { text, id, info = null, featured = null, projection } = props
  const navigator = useNavigator(props)
  const recording = useMemo((): ProjectedRecording => ({ text, id, featured, info }), [navigator])
  const moment = useMoment(navigator)
  const story = useStory(navigator, moment)
  const [showsText, setShowsText] = useState(false)
  // A screen that has served as the projector is probably still in view of the class, so it names nobody unasked.
  const [wasProjectedHere, setProjectedHere] = useState(false)
  const [isAskPressed, setAskPressed] = useState(false)
  // An earlier round has no screens of its nodes.
  const momentPane = props.round.moments === null ? 'truth' : 'saw'
  const [phonePane, setPhonePane] = useState<PhonePane>(momentPane)
  const { atMs, node, row, step, showsDiagram, showsCluster, listsCluster } = navigator.position
  const ownNode = navigator.lists.ownNodeAt(navigator.position.atMs)
  const isProjectedHere = projection.state.value === 'here'
  const isProjected = projection.state.value !== 'off'
  const isBlank = projection.isBlank.value
  const isCovered = isProjected && isAnswerCovered(navigator, moment)
  const steps = stepsOf(navigator, story.story, isCovered)
  const incidentRow = useMemo(() => navigator.incidentToTell(), [navigator, row?.kind === 'fact' && row.id])
  // Where the overview's moment has no story, an incident's stands in.
  const storyRow = story.label === null && showsCluster ? incidentRow : undefined
  const storyLabel =
    storyRow === undefined
      ? story.label
      : row?.kind === 'fact' && row.fact.kind === 'violated'
        ? texts.story.open
        : texts.story.ofRound
  const showStory = (): void => {
    if (storyRow !== undefined) navigator.choose(storyRow)
    navigator.showStep(0)
  }
  const openStory = storyLabel === null ? null : showStory
  const toggleBlank = isProjected ? () => void (projection.isBlank.value = !isBlank) : null
  const showCluster = showsCluster ? null : () => navigator.chooseNode(null)
  const toggleStory = step === null ? openStory : () => navigator.showStep(null)
  const leaveProjector = (): void => {
    navigator.chooseNode(null)
    setProjectedHere(true)
    projection.stop()
    leaveFullScreen()
  }

  const projector = isProjectedHere ? projectorPartOf(navigator) : undefined
  useAddressBar(replayFragment({ ...navigator.address, projector }))
  usePublish(projection, recording, navigator)
  useOffer(recording, navigator, projection.state.value === 'off' || navigator.clock.playing.value ? null : moment)
  useReplayKeys({
    ...steps,
    play: step === null ? () => navigator.togglePlayback() : steps.next,
    story: toggleStory,
    blank: toggleBlank,
    close: step === null ? (isProjectedHere ? leaveProjector : showCluster) : toggleStory,
  })
  useEffect(() => {
    projection.onPress = press => ({ ...steps, story: toggleStory, blank: toggleBlank })[press]?.()
  })

  const storyButton = toggleStory && (
    <Button title={texts.story.key} onClick={toggleStory}>
      {step === null ? storyLabel : texts.story.close}
    </Button>
  )
  const savedClass = useMemo(() => findSavedClass(info?.classCode ?? ''), [info])
  // Asking connects the page to the class, which an instructor who only reviews the round does not need.
  const needsConnection = isAskPressed || isProjectedHere || projection.state.value === 'followed'
  const askClass =
    savedClass &&
    (needsConnection ? (
      <LazyAskClass {...{ savedClass, recording, navigator, moment, isProjectedHere }} isPressed={isAskPressed} />
    ) : (
      projection.state.value === 'off' && (
        <span class="replay-ask is-idle">
          <Button icon="people" onClick={() => setAskPressed(true)}>
            {momentTexts.ask}
          </Button>
        </span>
      )
    ))
  // The controls are mounted anew in the projector's layout, and must not ask again.
  useLayoutEffect(() => setAskPressed(false), [projection.state.value])
  if (isProjectedHere)
    return (
      <ProjectorLayout navigator={navigator} moment={moment} story={story} isBlank={isBlank} tools={askClass}>
        <footer class="replay-footer">
          <Button kind="quiet" icon="exit" onClick={leaveProjector}>
            {texts.projector.leave}
          </Button>
          <NodeTabs navigator={navigator} />
          <PlayButtons navigator={navigator} />
          {storyButton}
          <StepButtons {...steps} />
        </footer>
      </ProjectorLayout>
    )

  const viewSwitch = (
    <SegmentedControl
      label={texts.panes.view}
      value={showsDiagram ? 'diagram' : 'picture'}
      options={[
        { value: 'picture', label: texts.panes.views.picture },
        { value: 'diagram', label: showsCluster ? texts.panes.messagesOf({ node }) : texts.panes.views.diagram },
      ]}
      onChange={value => navigator.showDiagram(value === 'diagram')}
    />
  )
  const phonePanes: { value: PhonePane; label: string }[] = [
    { value: 'list', label: texts.list.label },
    ...(showsCluster ? [] : [{ value: 'saw' as const, label: texts.panes.saw({ node, isOwn: node === ownNode }) }]),
    { value: 'truth', label: texts.panes.truth },
  ]
  const pane = showsCluster && phonePane === 'saw' ? 'truth' : phonePane
  const isOverview = showsCluster && step === null
  const isAtStart = showsCluster && row === null && atMs === 0
  const detail = step === null ? (isAtStart ? texts.headline.hint : moment.detail) : undefined
  return (
    <div class="replay" data-overview={isOverview || undefined}>
      <ReplayTopBar
        {...props}
        navigator={navigator}
        story={story.story}
        showsText={showsText}
        onShowText={setShowsText}
      />
      <Warnings navigator={navigator} isBlank={isBlank} />
      <main class="replay-main" data-pane={step === null ? pane : 'story'}>
        <NodeTabs navigator={navigator} />
        <MomentList
          navigator={navigator}
          info={info}
          onChosen={() => setPhonePane(momentPane)}
          onOpen={(id, listed) => openList({ ...props, navigator }, id, listed)}
        />
        <div class="replay-headline">
          <h2 aria-live={navigator.clock.playing.value ? 'off' : 'polite'} aria-atomic="true">
            <time class="mono">{formatClock(atMs, 'm:ss')}</time> {story.story?.title ?? moment.headline}
            {detail && (
              <small>
                {' '}
                {moment.author} {detail}
              </small>
            )}
          </h2>
          {isOverview && viewSwitch}
          {listsCluster && showCluster !== null && step === null && (
            <Button icon="left" onClick={showCluster}>
              {texts.panes.toCluster}
            </Button>
          )}
          {askClass}
          {storyButton}
        </div>
        <div class="replay-phone-panes">
          <SegmentedControl label={texts.panes.label} value={pane} options={phonePanes} onChange={setPhonePane} />
        </div>
        <ErrorBoundary resetKey={String(step)}>
          {step === null ? (
            <MomentView
              navigator={navigator}
              moment={moment}
              ownNode={ownNode}
              showsText={showsText}
              showsNames={!wasProjectedHere}
              truthTools={!showsCluster && viewSwitch}
            />
          ) : (
            <StoryView state={story} step={step} ownNode={ownNode} showsText={showsText} />
          )}
        </ErrorBoundary>
        <ClusterLanes navigator={navigator} isShown={isOverview} showsText={showsText} />
      </main>
      <footer class="replay-footer">
        <PlayButtons navigator={navigator} />
        {!isOverview && <RoundLanes navigator={navigator} node={node} />}
        <StepButtons {...steps} />
      </footer>
    </div>
  )
}
