import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import {
  behindMs,
  LATE_THRESHOLD_MS,
  plannedMinutes,
  stepLeftMs,
  stepMinutes,
  stepToShorten,
} from '#shared/lesson/sessions/clock.ts'
import { firstCue } from '#shared/lesson/sessions/cues.ts'
import { Button } from '../../../components/index.ts'
import { texts } from '../../../texts/session.ts'
import { followTime } from '../state/session.ts'
import type { InRound, Session } from '../state/session.ts'
import { goTo } from './lead.ts'
import { describeLateChanges, stepName } from './names.ts'

export interface Led extends InRound {
  running: RunningSession
}

/** Formats the time left in the current step, or by how much it has overrun. */
export function formatStepTimeLeft(session: Session, running: RunningSession): string {
  followTime(session)
  const leftMs = stepLeftMs(running, session.serverMs())
  return leftMs >= 0 ? texts.left(formatDuration(leftMs)) : texts.over(formatDuration(-leftMs))
}

export function SessionKey({ session }: { session: Session }) {
  return (
    <Button
      kind="quiet"
      icon="clock"
      onClick={() => {
        session.sheet.value = 'session'
      }}
    >
      {texts.label}
    </Button>
  )
}

/**
 * Shows the steps of the session plan in a row, with the time left in the current one. Between rounds, a click jumps to
 * a step.
 */
export function SessionStrip({ session, lobby }: InRound) {
  const running = session.running.value
  return (
    <section class="session-strip" aria-label={texts.label}>
      {(running === null || lobby.phase === 'round') && <SessionKey session={session} />}
      {running !== null && (
        <>
          <Steps session={session} lobby={lobby} running={running} />
          <span class="session-left">
            <span>{formatStepTimeLeft(session, running)}</span>{' '}
            <small>
              {texts.soFar(
                Math.max(0, Math.floor((session.serverMs() - running.beganMs) / 60_000)),
                plannedMinutes(running.plan),
              )}
            </small>
          </span>
        </>
      )}
    </section>
  )
}

function Steps({ session, lobby, running }: Led) {
  followTime(session)
  const { plan, at, shortened } = running
  const usedShare = 1 - stepLeftMs(running, session.serverMs()) / (Math.max(1, stepMinutes(running, at.step)) * 60_000)
  const go = (step: number): void => {
    if (lobby.phase === 'round') session.showNotice(texts.inRound)
    else void goTo(session, { step, cue: firstCue(running, step) })
  }
  return (
    <ol>
      {plan.steps.map(({ minutes }, step) => (
        <li key={step} style={{ flexGrow: minutes }}>
          <button
            type="button"
            class={`${step < at.step ? 'is-past' : ''} ${shortened.includes(step) ? 'is-short' : ''}`}
            aria-current={step === at.step ? 'step' : undefined}
            title={texts.step(stepName(plan, step), stepMinutes(running, step))}
            onClick={() => go(step)}
          >
            {stepName(plan, step)}
            {shortened.includes(step) && <span class="sr-only">, {texts.late.shortened}</span>}
            {step === at.step && <i aria-hidden="true" style={{ width: `${Math.min(1, usedShare) * 100}%` }} />}
          </button>
        </li>
      ))}
    </ol>
  )
}

/** Suggests what to shorten or skip, with a button that does so. Highlighted once the session runs late. */
export function WhenLate({ session, running }: Led) {
  followTime(session)
  const { plan, at, shortened } = running
  const lateMs = behindMs(running, session.serverMs())
  const isLate = lateMs >= LATE_THRESHOLD_MS
  const step = stepToShorten(running)
  const undone = shortened.findLast(one => one >= at.step)
  const shorten = (which: number, on: boolean): void =>
    void session.command({ kind: 'session-shorten', step: which, on })
  const what =
    step === null ? '' : describeLateChanges(plan, plan.steps[step]?.cues.slice(step === at.step ? at.cue : 0) ?? [])
  return (
    <div class={isLate ? 'session-late is-late' : 'session-late'}>
      {(isLate || step !== null) && (
        <p>
          <b>{isLate ? texts.late.behind(Math.floor(lateMs / 60_000)) : texts.late.when}</b>{' '}
          {step !== null && (step === at.step ? what : texts.late.inStep(stepName(plan, step), what))}
        </p>
      )}
      {step !== null && (
        <Button kind={isLate ? 'plain' : 'quiet'} onClick={() => shorten(step, true)}>
          <kbd>L</kbd> {texts.late.key}
        </Button>
      )}
      {undone !== undefined && (
        <Button kind="quiet" icon="undo" title={stepName(plan, undone)} onClick={() => shorten(undone, false)}>
          {texts.late.undo}
        </Button>
      )}
    </div>
  )
}
