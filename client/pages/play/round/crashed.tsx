import { useEffect, useRef, useState } from 'preact/hooks'
import { crashQuestionOf } from '#shared/seat/prediction.ts'
import { Segmented } from '../../../components/controls.tsx'
import type { Crash, Seat } from '../../../model/student/known.ts'
import { texts } from '../../../texts/play.ts'
import type { Game } from '../../../model/student/game.ts'
import { HowSure } from './question.tsx'
import type { Confidence } from './question.tsx'
import { useTick } from '../../../components/hooks/use-tick.ts'
import { formatDuration } from '#shared/i18n/format.ts'

/** Stage overlay for a crashed node, with a countdown to its restart. */
export function Crashed({ game, speed }: { game: Game; speed: number }) {
  useTick(250)
  const leftMs = useLeft(game.student.crash.value, speed, game.now())
  // Without a connection, the page cannot learn that the node has restarted.
  const unseen = leftMs === 0 && game.link.state.value === 'lost'
  return (
    <section class="crashed">
      <div>
        <h1>{texts.crashed}</h1>
        <p>{texts.crashedNote}</p>
      </div>
      {leftMs === null || unseen ? (
        <p class="crashed-count">
          <b>{unseen ? texts.backUnseen : texts.backUnknown}</b>
        </p>
      ) : (
        <p class="crashed-count">
          <span>{texts.backIn}</span> <b class="mono">{formatDuration(leftMs)}</b>
        </p>
      )}
    </section>
  )
}

/**
 * Asks the student to predict what the node will remember after its restart. Gives feedback on unmount, when the node
 * restarts.
 */
export function PredictionForm({ game, seat }: { game: Game; seat: Seat }) {
  const [question] = useState(() => crashQuestionOf(seat.mission.view(seat.self).statePanel))
  const [guess, setGuess] = useState('')
  const [sure, setSure] = useState<Confidence>(75)
  const last = useRef({ guess, sure })
  last.current = { guess, sure }
  useEffect(
    () => () => {
      const { guess: guessed, sure: how } = last.current
      if (question === null || guessed === '') return
      const place = question.target === 'kept' ? texts.onDisk : texts.inMemory
      const was = texts.youWereSure[how]
      game.student.notify(
        guessed === question.answer
          ? texts.predictionRight(question.answer, place, was)
          : texts.predictionWrong(question.answer, place, was),
        'info',
      )
    },
    [],
  )
  if (question === null) return null
  const questionText = question.target === 'kept' ? texts.predictDurable : texts.predictGone
  // Sends the prediction so that the replay can show it. The local feedback does not depend on the request succeeding.
  const foresee = (nextGuess: string, nextSure: Confidence): void => {
    setGuess(nextGuess)
    setSure(nextSure)
    void game.answer(null, question.options.indexOf(nextGuess), nextSure)
  }
  return (
    <div class="prediction">
      <b>{questionText}</b>
      <Segmented
        label={questionText}
        value={guess}
        onChange={next => foresee(next, sure)}
        options={question.options.map(value => ({ value, label: value }))}
      />
      {guess !== '' && (
        <>
          <HowSure value={sure} onChange={next => foresee(guess, next)} />
          <span class="quiet" role="status">
            {texts.predicted}
          </span>
        </>
      )}
    </div>
  )
}

/** Returns the simulated ms until the restart, counting down at the round's speed from when the crash was reported. */
function useLeft(crash: Crash | null, speed: number, now: number): number | null {
  const state = useRef<{ crash: Crash | null; leftMs: number | null; atMs: number; speed: number }>({
    crash: null,
    leftMs: null,
    atMs: now,
    speed,
  })
  if (state.current.crash !== crash)
    state.current = { crash, leftMs: crash?.backInMs ?? null, atMs: crash?.receivedAtMs ?? now, speed }
  const last = state.current
  state.current = {
    crash,
    leftMs: last.leftMs === null ? null : Math.max(0, last.leftMs - (now - last.atMs) * last.speed),
    atMs: now,
    speed,
  }
  return state.current.leftMs
}
