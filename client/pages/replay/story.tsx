// The first view of a replay: the story of one cause, step by step. A round without a story shows the witness instead.

import { useSignal } from '@preact/signals'
import { useState } from 'preact/hooks'
import { describeFact, describeViolation } from '#shared/describe/facts.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { describeBlame } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Blame } from '#shared/sim/model/results.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { Steps } from '#shared/review/story/diagram.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { RoundStory } from '#shared/review/story/story.ts'
import { texts } from '#text/replay'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { Button, Dialog } from '../../components/index.ts'
import { Menu } from '../../components/menu.tsx'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import type { ReplayStart } from '../../model/replay/replay-start.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { LONG_SLICE_MS } from '../../model/run-in-slices.ts'
import { FigureMenu } from './figure-menu.tsx'
import { useReplayKeys } from './keys.ts'
import { RoundTimeline } from './timeline.tsx'

/** The chosen story and the reader's place in it. */
export interface StoryState {
  /** Null while it is pending, and if the round has none. */
  story: RoundStory | null
  isPending: boolean
  violation: FactOf<'violated'> | undefined
  ownNode: NodeId | null
  index: number
  /** The time of the current step. */
  atMs: SimMs
  /** The event that the story is about: its decision or, without a story, the violation. */
  incident: Fact | undefined
  /** The time that the link names, until the reader moves. */
  linkedMs: SimMs | null
  goTo(index: number): void
  choose(violation: FactNo | null): void
}

function* tryStory(round: ReplayRound, violation: FactNo | null, ownNode: NodeId | null): Steps<RoundStory | 'none'> {
  const { mission, replayed, evaluation: results } = round
  if (results === null || replayed.facts.length >= REPLAY_FACTS_MAX) return 'none'
  const cause = results.occurrences().find(({ effect }) => effect.n === violation)
  try {
    const story = yield* buildStoryInSteps(mission, replayed.recording, {
      results,
      cause,
      ownNode: ownNode ?? undefined,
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
  const [chosen, setChosen] = useState(start.violation)
  const [index, setIndex] = useState<number | null>(null)
  const result = useTimeSliced(() => tryStory(round, chosen, start.ownNode), [round, chosen], {
    sliceMs: LONG_SLICE_MS,
  })
  const story = result === 'none' ? null : result
  const violation =
    story === null
      ? (round.replayed.violations.find(({ n }) => n === chosen) ?? round.causes[0]?.effect)
      : story.cause?.effect
  const step = story?.steps[index ?? 0]
  const stepMs = step?.kind === 'what-if' ? story?.cause?.atMs : step?.untilMs
  const atMs = Math.min(stepMs ?? violation?.atMs ?? 0, violation?.atMs ?? Infinity)
  return {
    story,
    isPending: result === null,
    violation,
    ownNode: start.ownNode,
    index: index ?? 0,
    atMs,
    incident: story?.reality.incident.decision ?? violation,
    linkedMs: index === null ? start.atMs : null,
    goTo: next => setIndex(Math.max(0, Math.min(next, (story?.steps.length ?? 0) - 1))),
    choose(next) {
      setChosen(next)
      setIndex(0)
    },
  }
}

/** The events that prove a violation, and the formal argument if its invariant has one. */
function Witness({ round: { mission, replayed }, violation }: { round: ReplayRound; violation: FactOf<'violated'> }) {
  const invariant = mission.scoring.invariants[violation.invariant]
  const facts = violation.because.toSorted((a, b) => a - b).flatMap(n => replayed.facts[n] ?? [])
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

function CauseMenu({ round: { causes, mission }, state }: { round: ReplayRound; state: StoryState }) {
  const current = causes.findIndex(({ violations }) => violations.some(({ n }) => n === state.violation?.n))
  const isSafe = causes.every(({ effect }) => effect.severity === 'liveness')
  if (causes.length + Number(isSafe) < 2) return null
  const headlineOf = (blame: Blame): string | undefined =>
    'node' in blame ? mission.view.describeMistake(blame.node, blame.mistake).headline : undefined
  return (
    <Menu label={isSafe ? texts.story.others : texts.story.cause({ n: current + 1, count: causes.length })}>
      {isSafe && (
        <Button kind="quiet" onClick={() => state.choose(null)}>
          {texts.story.main}
        </Button>
      )}
      {causes.map(({ atMs, decision, effect }, index) => (
        <Button kind="quiet" pressed={index === current} onClick={() => state.choose(effect.n)}>
          <time class="mono">{formatClock(atMs, 'm:ss')}</time> {invariantName(mission, effect.invariant)}
          {decision.kind !== 'unknown' && `: ${headlineOf(decision) ?? describeBlame(decision)}`}
        </Button>
      ))}
    </Menu>
  )
}

interface StoryViewProps {
  round: ReplayRound
  state: StoryState
  /** The start of a saved figure's file name. */
  name: string
}

function StepButtons({ story, state: { index, goTo } }: { story: RoundStory; state: StoryState }) {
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

export function StoryView({ round, state, name }: StoryViewProps) {
  const { story, isPending, violation, index } = state
  const showsText = useSignal(false)
  const [showsWitness, setShowsWitness] = useState(false)
  const witness = violation && <Witness round={round} violation={violation} />
  return (
    <>
      <div class="replay-toolbar">
        <h2>{story?.title}</h2>
        <CauseMenu round={round} state={state} />
        {story && violation && (
          <Button kind="quiet" opensDialog onClick={() => setShowsWitness(true)}>
            {texts.story.witness}
          </Button>
        )}
        {story && <FigureMenu name={`${name}-${index + 1}`} showsText={showsText} />}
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
        <RoundTimeline round={round} cursorMs={isPending ? null : state.atMs} />
        {story && <StepButtons story={story} state={state} />}
      </div>
      {showsWitness && (
        <Dialog
          name="replay-witness"
          title={texts.story.witnessTitle}
          closeLabel={texts.story.close}
          onClose={() => setShowsWitness(false)}
        >
          {witness}
        </Dialog>
      )}
    </>
  )
}
