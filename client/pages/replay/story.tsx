// The first view of a replay: the story of one incident, step by step. A round without a story shows the witness.

import { useSignal } from '@preact/signals'
import { useMemo, useState } from 'preact/hooks'
import { witnessOf } from '#shared/analysis/incidents/involvement.ts'
import { describeFact, describeViolation } from '#shared/describe/facts.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { incidentTitle } from '#shared/describe/incident.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { harmOf } from '#shared/sim/model/incident.ts'
import type { IncidentOutline } from '#shared/sim/model/incident.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { describeIsolation, findIsolations } from '#shared/review/debrief/isolation.ts'
import type { Steps } from '#shared/review/story/diagram.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { Story } from '#shared/review/story/story.ts'
import { texts as incidentText } from '#text/incident'
import { texts } from '#text/replay'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { Button, Dialog } from '../../components/index.ts'
import { Menu } from '../../components/menu.tsx'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import { replaceUrl } from '../../storage/history-entry.ts'
import { defaultIncidentOf, fragmentOf } from '../../model/replay/replay-start.ts'
import type { ReplayStart } from '../../model/replay/replay-start.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { LONG_SLICE_MS } from '../../model/run-in-slices.ts'
import { FigureMenu } from './figure-menu.tsx'
import { useReplayKeys } from './keys.ts'
import { RoundTimeline } from './timeline.tsx'

/** The chosen story and the reader's place in it. */
export interface StoryState {
  /** Null while it is pending, and if the round has none. */
  story: Story | null
  isPending: boolean
  /** Null stands for a correct decision. */
  incident: IncidentOutline | null
  /** Whether the link names an incident that the round does not have, until the reader chooses one. */
  isUnknown: boolean
  featured: Story | null
  ownNode: NodeId | null
  index: number
  /** The time of the current step. */
  atMs: SimMs
  /** The event that the story is about. */
  decision: Fact | undefined
  /** The time that the link names, until the reader moves. */
  linkedMs: SimMs | null
  goTo(index: number): void
  choose(incident: IncidentOutline | null): void
}

interface StoryProps {
  round: ReplayRound
  state: StoryState
}

function* tryStory(
  round: ReplayRound,
  incident: IncidentOutline | null,
  { featured, ownNode, correctPress }: ReplayStart,
): Steps<Story | 'none'> {
  // A reader with a node gets a correct decision of their own.
  if (featured?.incident === incident && (incident !== null || ownNode === null)) return featured
  const { mission, replayed, evaluation: results } = round
  if (results === null || replayed.facts.length >= REPLAY_FACTS_MAX) return 'none'
  try {
    const story = yield* buildStoryInSteps(mission, replayed.recording, {
      results,
      incident: incident && results.incidents.complete(incident),
      ownNode: ownNode ?? undefined,
      correctPress: correctPress ?? undefined,
    })
    if (story === null || replayed.version === 'same') return story ?? 'none'
    // A fork would continue the round under rules that it was not played by.
    return { ...story, steps: story.steps.filter(({ kind }) => kind !== 'what-if') }
  } catch (error) {
    console.error(error)
    return 'none'
  }
}

/** Computes the story that the link or the reader has chosen, without blocking the page. */
export function useStory(round: ReplayRound, start: ReplayStart): StoryState {
  const [{ incident, isUnknown }, setChoice] = useState<Pick<ReplayStart, 'incident' | 'isUnknown'>>(start)
  const [index, setIndex] = useState<number | null>(null)
  const result = useTimeSliced(() => tryStory(round, incident, start), [round, incident], {
    sliceMs: LONG_SLICE_MS,
  })
  const story = result === 'none' ? null : result
  const decision = story?.decision ?? incident?.decision
  const step = story?.steps[index ?? 0]
  const stepMs = step === undefined || step.kind === 'what-if' ? decision?.atMs : step.untilMs
  const atMs = Math.min(stepMs ?? 0, (incident && harmOf(incident))?.atMs ?? Infinity)
  return {
    story,
    isPending: result === null,
    incident,
    isUnknown,
    featured: start.featured,
    ownNode: start.ownNode,
    index: index ?? 0,
    atMs,
    decision,
    linkedMs: index === null ? start.atMs : null,
    goTo: next => setIndex(Math.max(0, Math.min(next, (story?.steps.length ?? 0) - 1))),
    choose(next) {
      replaceUrl(fragmentOf(next, start.ownNode, start.correctPress))
      setChoice({ incident: next, isUnknown: false })
      setIndex(0)
    },
  }
}

/** The events that prove a violation, and the formal argument if its invariant has one. */
function Witness({ round: { mission, replayed }, violation }: { round: ReplayRound; violation: FactOf<'violated'> }) {
  const invariant = mission.scoring.invariants[violation.invariant]
  const facts = witnessOf(replayed.facts, violation)
  return (
    <section class="replay-witness" tabIndex={0} aria-label={invariantName(mission, violation.invariant)}>
      <p>
        <b>{invariantName(mission, violation.invariant)}.</b> {invariant?.statement}
      </p>
      <ol class="event-list">
        {facts.map(fact => (
          <li>
            <time class="mono">{formatClock(fact.atMs)}</time> {describeFact(fact, mission, violation)}
          </li>
        ))}
      </ol>
      <b>{describeViolation(violation, mission)}</b>
      {invariant?.proof && <p>{invariant.proof(violation.values)}</p>}
      <p class="quiet">{invariant?.prevention}</p>
    </section>
  )
}

/** Offers the class's story, the round's best incidents, the reader's own and the one on show. */
function IncidentMenu({ round, state }: StoryProps) {
  const { mission, incidents } = round
  const { featured } = state
  // The mission may no longer know the mistake of a stored story.
  const titleOf = (choice: IncidentOutline) =>
    choice === featured?.incident ? featured.title : incidentTitle(choice, mission)
  const choices = [
    ...(featured ? [featured.incident] : []),
    ...incidents,
    defaultIncidentOf(round, state.ownNode),
    state.incident,
  ].filter((choice, index, all) => all.findIndex(other => other?.id === choice?.id) === index)
  if (choices.length < 2) return null
  return (
    <Menu label={texts.story.others}>
      {choices.map(choice => (
        <Button kind="quiet" pressed={choice?.id === state.incident?.id} onClick={() => state.choose(choice)}>
          {choice === null ? (
            texts.story.correct
          ) : (
            <span>
              <time class="mono">{formatClock(choice.decision.atMs, 'm:ss')}</time> {titleOf(choice)}{' '}
              {choice.node !== null && choice.violation && (
                <small>({invariantName(mission, choice.violation.invariant)})</small>
              )}
            </span>
          )}
        </Button>
      ))}
    </Menu>
  )
}

/**
 * Tells a student what the others did while their node was cut off. It is no step, because it may have caused nothing.
 */
function IsolationNote({ round: { mission, evaluation }, state: { ownNode, decision } }: StoryProps) {
  const isolations = useMemo(
    () => (evaluation === null || ownNode === null ? [] : findIsolations(mission, evaluation.trace, ownNode)),
    [mission, evaluation, ownNode],
  )
  const text = describeIsolation(mission, isolations, decision?.atMs)
  return text === null ? null : (
    <p class="replay-isolation">
      <b>{incidentText.aside}</b> {text}
    </p>
  )
}

interface StoryViewProps extends StoryProps {
  /** The start of a saved figure's file name. */
  name: string
}

function StepButtons({ story, state: { index, goTo } }: { story: Story; state: Pick<StoryState, 'index' | 'goTo'> }) {
  const back = (): void => goTo(index - 1)
  const next = (): void => goTo(index + 1)
  const restart = (): void => goTo(0)
  const primary =
    index < story.steps.length - 1
      ? { label: texts.story.next, press: next }
      : { label: texts.story.again, press: restart }
  // A presenter's remote control sends Page Up and Page Down.
  useReplayKeys({
    ' ': primary.press,
    ArrowRight: next,
    PageDown: next,
    ArrowLeft: back,
    PageUp: back,
    Home: restart,
    End: () => goTo(Infinity),
  })
  return (
    <div class="story-buttons">
      <Button icon="left" disabledReason={index === 0 ? texts.story.atFirst : null} onClick={back}>
        {texts.story.back}
      </Button>
      <Button kind="primary" iconAfter="right" title={texts.story.space} onClick={primary.press}>
        {primary.label}
      </Button>
    </div>
  )
}

/** The stored story of a round of which this version can show nothing else. */
export function StoredStoryView({ story }: { story: Story }) {
  const [index, setIndex] = useState(0)
  const goTo = (next: number): void => setIndex(Math.max(0, Math.min(next, story.steps.length - 1)))
  return (
    <>
      <div class="replay-toolbar">
        <h2>{story.title}</h2>
      </div>
      <div class="replay-story">
        <StoryStepView steps={story.steps} index={index} />
      </div>
      <div class="replay-footer">
        <p class="quiet">{texts.story.onlyStored}</p>
        <StepButtons story={story} state={{ index, goTo }} />
      </div>
    </>
  )
}

export function StoryView({ round, state, name }: StoryViewProps) {
  const { story, isPending, index } = state
  const violation = state.incident?.violation
  const showsText = useSignal(false)
  const [showsWitness, setShowsWitness] = useState(false)
  const witness = violation && <Witness round={round} violation={violation} />
  return (
    <>
      <div class="replay-toolbar">
        <h2>{story?.title}</h2>
        <IncidentMenu round={round} state={state} />
        {story && violation && (
          <Button kind="quiet" opensDialog onClick={() => setShowsWitness(true)}>
            {texts.story.witness}
          </Button>
        )}
        {story && <FigureMenu name={`${name}-${index + 1}`} step={story.steps[index]} showsText={showsText} />}
      </div>
      <div class="replay-story" aria-busy={isPending}>
        {story ? (
          <StoryStepView steps={story.steps} index={index} ownNode={state.ownNode} showsText={showsText.value} />
        ) : (
          <div class="replay-note">
            <p role="status">{isPending ? texts.story.pending : texts.story.none}</p>
            {!isPending && (witness ?? <b>{round.isExercised ? texts.noViolation : texts.untried}</b>)}
          </div>
        )}
      </div>
      <div class="replay-footer">
        {!isPending && <IsolationNote round={round} state={state} />}
        <RoundTimeline round={round} cursorMs={isPending ? null : state.atMs} />
        {story && <StepButtons story={story} state={state} />}
      </div>
      {showsWitness && (
        <Dialog name="replay-witness" title={texts.story.witnessTitle} onClose={() => setShowsWitness(false)}>
          {witness}
        </Dialog>
      )}
    </>
  )
}
