import type { RunningLesson } from '#shared/classroom/lesson/plan.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import {
  behindMs,
  elapsedMinutes,
  LATE_THRESHOLD_MS,
  plannedMinutes,
  stepLeftMs,
  stepMinutes,
  stepToShorten,
} from '#shared/lesson/plans/clock.ts'
import { cuePositionsOf, firstUnskippedCueIndex } from '#shared/lesson/plans/cues.ts'
import { Button } from '../../../components/index.ts'
import { texts } from '#text/lesson-plans'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { goToCue } from './navigation.ts'
import { describeLateChanges, runningStepName } from './names.ts'

interface RunningLessonProps extends SessionProps {
  running: RunningLesson
}

/** Formats the time left in the current step, or by how much it has overrun. */
export function formatStepTimeLeft(session: InstructorSession, running: RunningLesson): string {
  subscribeToTicks(session)
  const remainingMs = stepLeftMs(running, session.serverMs())
  return remainingMs >= 0
    ? texts.left({ clock: formatDuration(remainingMs) })
    : texts.over({ clock: formatDuration(-remainingMs) })
}

export function LessonPlansButton({ session }: { session: InstructorSession }) {
  return (
    <Button kind="quiet" icon="clock" opensDialog onClick={() => (session.sheet.value = 'session')}>
      {texts.label}
    </Button>
  )
}

/**
 * Shows the steps of the lesson plan in a row, with the time left in the current one. Between rounds, a click jumps to
 * a step.
 */
export function LessonStrip({ session, lobby }: SessionProps) {
  const running = session.runningPlan.value
  const minutes = running && elapsedMinutes(running, session.serverMs())
  return (
    <section class="session-strip" aria-label={texts.label}>
      {lobby.phase === 'round' && <LessonPlansButton session={session} />}
      {running !== null && minutes !== null && (
        <>
          <StepList session={session} lobby={lobby} running={running} />
          <span class="session-left">
            <span>{formatStepTimeLeft(session, running)}</span>{' '}
            <small>{texts.soFar({ minutes, all: plannedMinutes(running.plan) })}</small>
          </span>
        </>
      )}
    </section>
  )
}

function StepList({ session, lobby, running }: RunningLessonProps) {
  subscribeToTicks(session)
  const { plan, at: position, shortened } = running
  const usedShare =
    1 - stepLeftMs(running, session.serverMs()) / (Math.max(1, stepMinutes(running, position.step)) * 60_000)
  const goToStep = (step: number): void => {
    if (lobby.phase === 'round') session.showNotice(texts.inRound)
    else void goToCue(session, { step, cue: firstUnskippedCueIndex(running, step) })
  }
  return (
    <ol>
      {plan.steps.map(({ minutes }, step) => (
        <li key={step} style={{ flexGrow: minutes }}>
          <button
            type="button"
            class={`${step < position.step ? 'is-past' : ''} ${shortened.includes(step) ? 'is-short' : ''}`}
            aria-current={step === position.step ? 'step' : undefined}
            title={texts.step({ name: runningStepName(running, step, lobby), minutes: stepMinutes(running, step) })}
            onClick={() => goToStep(step)}
          >
            {runningStepName(running, step, lobby)}
            {shortened.includes(step) && <span class="sr-only">, {texts.late.shortened}</span>}
            {step === position.step && <i aria-hidden="true" style={{ width: `${Math.min(1, usedShare) * 100}%` }} />}
          </button>
        </li>
      ))}
    </ol>
  )
}

/** Suggests what to shorten or skip, with a button that does so. Highlighted once the session runs late. */
export function ShortenControls({ session, lobby, running }: RunningLessonProps) {
  subscribeToTicks(session)
  const { plan, at: position, shortened } = running
  const lateMs = behindMs(running, session.serverMs())
  const isLate = lateMs >= LATE_THRESHOLD_MS
  const step = stepToShorten(running)
  const stepToRestore = shortened.findLast(index => index >= position.step)
  const shorten = (stepIndex: number, on: boolean): void =>
    void session.command({ kind: 'session-shorten', step: stepIndex, on })
  const firstCue = step === position.step ? position.cue : 0
  const changesText = describeLateChanges(
    plan,
    cuePositionsOf(plan).filter(at => at.step === step && at.cue >= firstCue),
  )
  return (
    <div class={isLate ? 'session-late is-late' : 'session-late'}>
      {(isLate || step !== null) && (
        <p>
          <b>{isLate ? texts.late.behind({ minutes: Math.floor(lateMs / 60_000) }) : texts.late.when}</b>{' '}
          {step !== null &&
            (step === position.step
              ? changesText
              : texts.late.inStep({ step: runningStepName(running, step, lobby), what: changesText }))}
        </p>
      )}
      {step !== null && (
        <Button kind={isLate ? 'plain' : 'quiet'} onClick={() => shorten(step, true)}>
          <kbd>L</kbd> {texts.late.key}
        </Button>
      )}
      {stepToRestore !== undefined && (
        <Button
          kind="quiet"
          icon="undo"
          title={runningStepName(running, stepToRestore, lobby)}
          onClick={() => shorten(stepToRestore, false)}
        >
          {texts.late.undo}
        </Button>
      )}
    </div>
  )
}
