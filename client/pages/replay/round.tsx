// The page of a replayed round: a list of moments, the chosen one in two panes, and the controls that move through it.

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
import { isQuestionForClass } from '../../model/replay/moment.ts'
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
import { PlayButtons, RoundTimeline, StepButtons, stepsOf } from './playback.tsx'
import { ProjectorLayout, useMoment } from './projected.tsx'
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
  const view = replayFragment({ ...navigator.address, atMs: undefined, projector })
  useLayoutEffect(() => {
    const fragment = replayFragment({ ...navigator.address, atMs: clock.at(performance.now()), projector })
    projection.publish(recording, { fragment, isPlaying, speed: clock.speed.peek() })
  }, [recording, view, clock.version.value, isPlaying, projection.state.value === 'off'])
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

function Warnings({ navigator }: { navigator: ReplayNavigator }) {
  const warnings = [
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
  const { atMs, node, step, showsDiagram, isRevealed } = navigator.position
  const ownNode = navigator.lists.ownNodeAt(navigator.position.atMs)
  const isProjectedHere = projection.state.value === 'here'
  const isCovered = projection.state.value !== 'off' && isQuestionForClass(moment) && !isRevealed
  const steps = stepsOf(navigator, story.story, isCovered)
  const openStory = story.label === null ? null : () => navigator.showStep(0)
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
    close: step === null ? (isProjectedHere ? leaveProjector : null) : toggleStory,
  })
  useEffect(() => {
    projection.onPress = press => (press === 'story' ? toggleStory : steps[press])?.()
  })

  const storyButton = toggleStory && (
    <Button title={texts.story.key} onClick={toggleStory}>
      {step === null ? story.label : texts.story.close}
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
      <ProjectorLayout navigator={navigator} moment={moment} story={story} tools={askClass}>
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
      options={(['picture', 'diagram'] as const).map(value => ({ value, label: texts.panes.views[value] }))}
      onChange={value => navigator.showDiagram(value === 'diagram')}
    />
  )
  const phonePanes: { value: PhonePane; label: string }[] = [
    { value: 'list', label: texts.list.label },
    { value: 'saw', label: texts.panes.saw({ node, isOwn: node === ownNode }) },
    { value: 'truth', label: texts.panes.truth },
  ]
  return (
    <div class="replay">
      <ReplayTopBar
        {...props}
        navigator={navigator}
        story={story.story}
        showsText={showsText}
        onShowText={setShowsText}
      />
      <Warnings navigator={navigator} />
      <main class="replay-main" data-pane={step === null ? phonePane : 'story'}>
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
          </h2>
          {askClass}
          {storyButton}
        </div>
        <div class="replay-phone-panes">
          <SegmentedControl label={texts.panes.label} value={phonePane} options={phonePanes} onChange={setPhonePane} />
        </div>
        <ErrorBoundary resetKey={String(step)}>
          {step === null ? (
            <MomentView
              navigator={navigator}
              moment={moment}
              ownNode={ownNode}
              showsText={showsText}
              showsNames={!wasProjectedHere}
              truthTools={viewSwitch}
            />
          ) : (
            <StoryView state={story} step={step} ownNode={ownNode} showsText={showsText} />
          )}
        </ErrorBoundary>
      </main>
      <footer class="replay-footer">
        <PlayButtons navigator={navigator} />
        <RoundTimeline navigator={navigator} />
        <StepButtons {...steps} />
      </footer>
    </div>
  )
}
