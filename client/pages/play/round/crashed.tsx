import { useEffect, useRef, useState } from 'preact/hooks'
import { crashQuestionOf } from '#shared/seat/prediction.ts'
import { SegmentedControl } from '../../../components/controls.tsx'
import type { CrashState, SeatState } from '../../../model/student/student-types.ts'
import { texts } from '../../../texts/play.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { ConfidencePicker } from './question.tsx'
import type { Confidence } from './question.tsx'
import { useTick } from '../../../components/hooks/use-tick.ts'
import { formatDuration } from '#shared/i18n/format.ts'

/** Stage overlay for a crashed node, with a countdown to its restart. */
export function CrashedOverlay({ game, speed }: { game: StudentSession; speed: number }) {
  useTick(250)
  const remainingMs = useRestartCountdown(game.student.crash.value, speed, game.now())
  // Without a connection, the page cannot learn that the node has restarted.
  const isRestartUnconfirmed = remainingMs === 0 && game.link.state.value === 'lost'
  return (
    <section class="crashed">
      <div>
        <h1>{texts.crashed}</h1>
        <p>{texts.crashedNote}</p>
      </div>
      {remainingMs === null || isRestartUnconfirmed ? (
        <p class="crashed-count">
          <b>{isRestartUnconfirmed ? texts.backUnseen : texts.backUnknown}</b>
        </p>
      ) : (
        <p class="crashed-count">
          <span>{texts.backIn}</span> <b class="mono">{formatDuration(remainingMs)}</b>
        </p>
      )}
    </section>
  )
}

/**
 * Asks the student to predict what the node will remember after its restart. Gives feedback on unmount, when the node
 * restarts.
 */
export function RestartPredictionForm({ game, seat }: { game: StudentSession; seat: SeatState }) {
  const [question] = useState(() => crashQuestionOf(seat.mission.view.student(seat.self).statePanel))
  const [guess, setGuess] = useState('')
  const [confidence, setConfidence] = useState<Confidence | null>(null)
  const last = useRef({ guess, confidence })
  last.current = { guess, confidence }
  useEffect(
    () => () => {
      const { guess: guessed, confidence: lastConfidence } = last.current
      if (question === null || guessed === '') return
      const storageText = question.target === 'kept' ? texts.onDisk : texts.inMemory
      const describe = guessed === question.answer ? texts.predictionRight : texts.predictionWrong
      const feedback = describe(question.answer, storageText)
      game.student.notify(
        lastConfidence === null ? feedback : `${feedback} ${texts.youWereSure[lastConfidence]}`,
        'info',
      )
    },
    [],
  )
  if (question === null) return null
  const questionText = question.target === 'kept' ? texts.predictDurable : texts.predictGone
  // Sends the prediction so that the replay can show it. The local feedback does not depend on the request succeeding.
  const predict = (nextGuess: string, nextConfidence: Confidence | null): void => {
    setGuess(nextGuess)
    setConfidence(nextConfidence)
    void game.answer(null, question.options.indexOf(nextGuess), nextConfidence)
  }
  return (
    <div class="prediction">
      <b>{questionText}</b>
      <SegmentedControl
        label={questionText}
        value={guess}
        onChange={next => predict(next, confidence)}
        options={question.options.map(value => ({ value, label: value }))}
      />
      {guess !== '' && (
        <>
          <ConfidencePicker value={confidence} onChange={next => predict(guess, next)} />
          <span class="quiet" role="status">
            {texts.predicted}
          </span>
        </>
      )}
    </div>
  )
}

/** Returns the simulated ms until the restart, counting down at the round's speed from when the crash was reported. */
function useRestartCountdown(crash: CrashState | null, speed: number, now: number): number | null {
  const state = useRef<{ crash: CrashState | null; remainingMs: number | null; atMs: number; speed: number }>({
    crash: null,
    remainingMs: null,
    atMs: now,
    speed,
  })
  if (state.current.crash !== crash)
    state.current = { crash, remainingMs: crash?.backInMs ?? null, atMs: crash?.receivedAtMs ?? now, speed }
  const last = state.current
  state.current = {
    crash,
    remainingMs: last.remainingMs === null ? null : Math.max(0, last.remainingMs - (now - last.atMs) * last.speed),
    atMs: now,
    speed,
  }
  return state.current.remainingMs
}
