import type { RunningSession, SessionPlan } from '#shared/classroom/session/plan.ts'
import { behindMs, elapsedMinutes, LATE_THRESHOLD_MS } from '#shared/lesson/sessions/clock.ts'
import { cuePositionsFrom } from '#shared/lesson/sessions/cues.ts'
import { Button } from '../../../components/index.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import type { KeyAction } from '../../../keys/key-map.ts'
import { texts } from '#text/instructor-frame'
import { runningStepName } from '../session/names.ts'
import type { NavAction } from '../session/navigation.ts'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'

/** One sentence for the instructor to say or ask, or a note on what to do. */
export interface Prompt {
  kind: 'say' | 'ask' | 'note'
  text: string
}

export interface BottomBarProps extends SessionProps {
  prompt: Prompt | null
  /** The page's only yellow button, which takes the step that is due. */
  action: NavAction
  back?: NavAction | null
  /** Leaves the current step of the lesson. */
  skipStep?: NavAction | null
  /** Leaves out the vote that is due or running in a round. */
  skipVote?: NavAction
  /** The session plan that is chosen but not yet running, whose steps are then counted. */
  previewedPlan?: SessionPlan | null
}

/** Shows the current step, one sentence to say and the next action. */
export function BottomBar({
  session,
  lobby,
  prompt,
  action,
  back = null,
  skipStep,
  skipVote,
  previewedPlan = null,
}: BottomBarProps) {
  return (
    <footer class="frame-bottom">
      <ErrorBoundary>
        <CurrentStep session={session} lobby={lobby} previewedPlan={previewedPlan} />
      </ErrorBoundary>
      {skipStep && (
        <Button label={skipStep.label} title={skipStep.label} onClick={skipStep.run}>
          {texts.skip}
        </Button>
      )}
      <p class="frame-prompt">
        {prompt !== null && prompt.text !== '' && (
          <>
            <span class="frame-label">{texts.prompt[prompt.kind]}</span>{' '}
            <InstructorText text={prompt.kind === 'note' ? prompt.text : texts.quote({ sentence: prompt.text })} />
          </>
        )}
      </p>
      {back !== null && (
        <Button kind="quiet" icon="left" onClick={back.run}>
          {back.label}
        </Button>
      )}
      {skipVote && (
        <Button kind="quiet" onClick={skipVote.run}>
          {skipVote.label}
        </Button>
      )}
      <NextButton action={action} />
    </footer>
  )
}

/** The page's only yellow button. Binds the keys of `keyAction` to it. */
export function NextButton({ action, keyAction = 'next' }: { action: NavAction; keyAction?: KeyAction }) {
  useKeyActions({ [keyAction]: action.run })
  return (
    <button type="button" class="button button-primary frame-next" aria-keyshortcuts="Space" onClick={action.run}>
      <span>{action.label}</span>
      <kbd aria-hidden="true">{texts.space}</kbd>
    </button>
  )
}

interface StepDescription {
  position: string
  name: string
  nextName: string | undefined
}

function CurrentStep({ session, lobby, previewedPlan }: SessionProps & { previewedPlan: SessionPlan | null }) {
  subscribeToTicks(session)
  const running = session.runningPlan.value
  const { position, name, nextName } =
    running === null ? describePhase(lobby, previewedPlan) : describePlanStep(running, lobby, session.serverMs())
  return (
    <p class="frame-step">
      <span class="frame-label">{position}</span> <b>{name}</b>{' '}
      {nextName !== undefined && <small>{texts.nextStep({ step: nextName })}</small>}
    </p>
  )
}

function describePlanStep(running: RunningSession, lobby: SessionProps['lobby'], nowMs: number): StepDescription {
  const { plan, at } = running
  const lateMs = behindMs(running, nowMs)
  const timing = lateMs >= LATE_THRESHOLD_MS ? texts.late({ minutes: Math.floor(lateMs / 60_000) }) : texts.onTime
  const next = cuePositionsFrom(running, at, 1).find(({ step }) => step > at.step)
  const position = texts.stepOf({ n: at.step + 1, count: plan.steps.length })
  return {
    position: elapsedMinutes(running, nowMs) === null ? position : `${position}, ${timing}`,
    name: runningStepName(running, at.step, lobby),
    nextName: next && runningStepName(running, next.step, lobby),
  }
}

/** Without a session plan, the steps are the phases of a single round. */
function describePhase(
  { phase, roundNumber }: SessionProps['lobby'],
  previewedPlan: SessionPlan | null,
): StepDescription {
  const { lobby, briefing, debrief } = texts.phases
  const names = [
    lobby,
    briefing,
    texts.phases.round({ n: phase === 'briefing' ? roundNumber + 1 : roundNumber }),
    debrief,
  ]
  const index = Math.max(0, ['lobby', 'briefing', 'round', 'debrief'].indexOf(phase))
  return {
    position: texts.stepOf({ n: index + 1, count: (previewedPlan?.steps ?? names).length }),
    name: names[index] ?? '',
    nextName: phase === 'lobby' ? undefined : names[index + 1],
  }
}
