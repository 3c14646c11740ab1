import { useEffect, useRef, useState } from 'preact/hooks'
import { crashQuestionOf } from '#shared/seat/prediction.ts'
import { Icon } from '../../components/icon.tsx'
import type { CrashState, SeatState } from '../../model/student/student-types.ts'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { DecisionCard } from './decision-card.tsx'
import { confidences } from './question.tsx'
import type { Confidence } from './question.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import { formatDuration } from '#shared/i18n/format.ts'

/** Replaces the board of a crashed node, and counts down to its restart. */
export function CrashedOverlay({ game, speed }: { game: StudentSession; speed: number }) {
  useTick(250)
  const remainingMs = useRestartCountdown(game.student.crash.value, speed, game.now())
  // Without a connection, the page cannot learn that the node has restarted.
  const isRestartUnconfirmed = remainingMs === 0 && game.link.state.value === 'lost'
  return (
    <section class="crashed">
      <div role="alert">
        <h2>{texts.crashed}</h2>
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
 * Asks the student to predict what the node will remember after its restart, and then how sure they are. Gives feedback
 * on unmount, when the node restarts.
 */
export function RestartPredictionCard({
  game,
  seat,
  hasKeys,
}: {
  game: StudentSession
  seat: SeatState
  hasKeys: boolean
}) {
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
      const feedback = describe({ label: question.answer, place: storageText })
      game.student.notify(
        lastConfidence === null ? feedback : `${feedback} ${texts.youWereSure[lastConfidence]}`,
        'info',
      )
    },
    [],
  )
  const common = { glyph: <Icon name="disk" sizePx={24} />, hasKeys }
  if (question === null)
    return (
      <DecisionCard {...common} cardKey="crashed" facts={texts.clientsDown} options={[]} onPress={() => undefined} />
    )
  // Sends the prediction so that the replay can show it. The local feedback does not depend on the request succeeding.
  const predict = (nextGuess: string, nextConfidence: Confidence | null): void => {
    setGuess(nextGuess)
    setConfidence(nextConfidence)
    void game.answer(null, question.options.indexOf(nextGuess), nextConfidence)
  }
  if (guess === '')
    return (
      <DecisionCard
        {...common}
        cardKey="prediction"
        facts={question.target === 'kept' ? texts.predictDurable : texts.predictGone}
        options={question.options.map(label => ({ id: label, label }))}
        onPress={id => predict(id, null)}
      />
    )
  return (
    <DecisionCard
      {...common}
      cardKey="confidence"
      facts={texts.howSure}
      feedback={{ kind: 'done', text: `${texts.card.youChose({ label: guess })} ${texts.predicted}` }}
      options={confidences.map(value => ({
        id: String(value),
        label: texts.confidence[value],
        state: value === confidence ? 'spent' : 'rest',
      }))}
      onPress={id => predict(guess, confidences.find(value => String(value) === id) ?? null)}
    />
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
