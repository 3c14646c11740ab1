import { useLayoutEffect } from 'preact/hooks'
import type { RunningSession, SessionPlan } from '#shared/classroom/session/plan.ts'
import { behindMs, elapsedMinutes, LATE_THRESHOLD_MS } from '#shared/lesson/sessions/clock.ts'
import { cuePositionsFrom } from '#shared/lesson/sessions/cues.ts'
import { Button } from '../../../components/index.ts'
import { readKey } from '../../../model/read-key.ts'
import { texts } from '#text/instructor-frame'
import { isHandledElsewhere } from '../round/shortcuts.ts'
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
  /** The page's only yellow button, which Space presses. */
  action: NavAction
  back?: NavAction | null
  /** The session plan that is chosen but not yet running, whose steps are then counted. */
  previewedPlan?: SessionPlan | null
}

/** Shows the current step, one sentence to say and the next action. */
export function BottomBar({ session, lobby, prompt, action, back = null, previewedPlan = null }: BottomBarProps) {
  return (
    <footer class="frame-bottom">
      <ErrorBoundary>
        <CurrentStep session={session} lobby={lobby} previewedPlan={previewedPlan} />
      </ErrorBoundary>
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
      <NextButton action={action} />
    </footer>
  )
}

/** The page's only yellow button. Binds Space to it. */
export function NextButton({ action }: { action: NavAction }) {
  useSpaceKey(action)
  return (
    <button type="button" class="button button-primary frame-next" aria-keyshortcuts="Space" onClick={action.run}>
      <span>{action.label}</span>
      <kbd aria-hidden="true">{texts.space}</kbd>
    </button>
  )
}

/** Runs `action` when Space is pressed, unless a dialog or the focused control needs the key. */
export function useSpaceKey(action: NavAction): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      // Space does nothing to a radio button that is already checked.
      const isOnCheckedRadio = event.target instanceof Element && event.target.matches('main [type=radio]:checked')
      if (readKey(event) !== ' ' || (isHandledElsewhere(event) && !isOnCheckedRadio)) return
      event.preventDefault()
      if (!event.repeat) action.run()
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [action])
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
