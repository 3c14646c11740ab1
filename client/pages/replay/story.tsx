// The story of a moment, step by step, with its What if. While it is open, it replaces both panes.

import { useState } from 'preact/hooks'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { Steps } from '#shared/review/story/diagram.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { Story } from '#shared/review/story/story.ts'
import { harmOf } from '#shared/sim/model/incident.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import type { ShownMoment } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import { LONG_SLICE_MS } from '../../model/run-in-slices.ts'
import { useReplayKeys } from './keys.ts'
import { StepButtons } from './playback.tsx'

const texts = all.story

/** What a story is about: an incident, a right press, or else the whole of a round that has no incident. */
interface StorySubject {
  incident: Incident | null
  press?: { node: NodeId; fact: FactNo }
}

/** Returns the subject of a moment's story, or null if it has none. */
function subjectOf(
  { round, lists, featured }: ReplayNavigator,
  { incident, decision }: ShownMoment,
): StorySubject | null {
  const canBuild = round.evaluation !== null && round.replayed.facts.length < REPLAY_FACTS_MAX
  if (incident !== null) return canBuild || incident.id === featured?.incident?.id ? { incident } : null
  if (decision !== null) {
    const { node, fact, mistake, card } = decision.source
    return canBuild && mistake === null && card !== null ? { incident, press: { node, fact } } : null
  }
  const isSafe = canBuild && !lists.hasIncidents
  return isSafe || featured?.incident === null ? { incident } : null
}

function* tryStory({ round, featured }: ReplayNavigator, { incident, press }: StorySubject): Steps<Story | 'none'> {
  if (featured !== null && press === undefined && featured.incident?.id === incident?.id) return featured
  const { mission, replayed, evaluation: results } = round
  if (results === null) return 'none'
  try {
    const options = { results, incident, ownNode: press?.node, correctPress: press?.fact }
    return (yield* buildStoryInSteps(mission, replayed.recording, options)) ?? 'none'
  } catch (error) {
    console.error(error)
    return 'none'
  }
}

/** The story of the current moment. */
export interface StoryState {
  /** The label of the button that opens it. Null if the moment has no story. */
  label: string | null
  /** Null while it is closed or pending, and if it cannot be built. */
  story: Story | null
  isPending: boolean
}

/** Computes the story of a moment once it is opened, without blocking the page. */
export function useStory(navigator: ReplayNavigator, moment: ShownMoment): StoryState {
  const subject = subjectOf(navigator, moment)
  const isOpen = subject !== null && navigator.position.step !== null
  const result = useTimeSliced(
    () => (isOpen ? tryStory(navigator, subject) : null),
    [navigator, isOpen, subject?.incident?.id, subject?.press?.fact],
    { sliceMs: LONG_SLICE_MS },
  )
  const hasWhatIf =
    subject?.incident?.mistake && harmOf(subject.incident) && navigator.round.replayed.version === 'same'
  const label = hasWhatIf ? texts.withWhatIf : subject?.incident || subject?.press ? texts.open : texts.ofRound
  return { label: subject && label, story: result === 'none' ? null : result, isPending: isOpen && result === null }
}

interface StoryViewProps {
  state: StoryState
  step: number
  ownNode: NodeId | null
  showsText?: boolean
}

/** One step of a story, or the reason why there is none yet. */
export function StoryView({ state: { story, isPending }, step, ...figure }: StoryViewProps) {
  return (
    <div class="replay-story" aria-busy={isPending}>
      {story === null ? (
        <p class="replay-note" role="status">
          {isPending ? texts.pending : texts.none}
        </p>
      ) : (
        <StoryStepView steps={story.steps} index={Math.min(step, story.steps.length - 1)} {...figure} />
      )}
    </div>
  )
}

/** The stored story of a round of which this version can replay nothing. */
export function StoredStoryView({ story }: { story: Story }) {
  const [index, setIndex] = useState(0)
  const next = index < story.steps.length - 1 ? () => setIndex(index + 1) : null
  const back = index > 0 ? () => setIndex(index - 1) : null
  useReplayKeys({ next, back })
  return (
    <>
      <h2 class="replay-headline">{story.title}</h2>
      <div class="replay-story">
        <StoryStepView steps={story.steps} index={index} />
      </div>
      <StepButtons nextLabel={all.playback.nextStep} next={next} back={back} />
    </>
  )
}
