import { useEffect, useRef } from 'preact/hooks'
import { playSound } from '../../../sound/index.ts'
import type { ActionPanel } from '../../../model/student/desk.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import type { StudentSession } from '../../../model/student/game.ts'

/** A request plays one warning sound when it has less time left than this. */
const DEADLINE_WARNING_MS = 5_000

/**
 * Plays sounds for a new message, an answered request, an approaching deadline and a new question. At L3 only questions
 * play a sound, since nothing else needs the student.
 */
export function useSounds(
  game: StudentSession,
  controls: ActionPanel,
  clockMs: ClockMs,
  level: Level,
  isEnabled: boolean,
): void {
  const { student } = game
  const last = useRef({ letter: 0, lastOutcomeKey: 0, warnedRequests: new Set<number>(), questionId: 0 })
  const lastMessageId = Math.max(0, ...controls.cards.map(card => card.letter.n))
  const lastOutcomeKey = student.outcomes.value[0]?.key ?? 0
  const questionId = student.question.value?.n ?? 0
  const urgentRequests = controls.tickets
    .filter(({ request }) => request.deadlineAtMs - clockMs < DEADLINE_WARNING_MS)
    .map(({ request }) => request.n)
  useEffect(() => {
    if (!isEnabled) return
    const previous = last.current
    const newlyUrgent = urgentRequests.filter(n => !previous.warnedRequests.has(n))
    if (!student.isPaused.value && level !== 'L3') {
      if (lastMessageId > previous.letter && previous.letter > 0) playSound('tick')
      if (
        lastOutcomeKey !== previous.lastOutcomeKey &&
        student.outcomes.value[0]?.kind !== 'expired' &&
        lastOutcomeKey !== 0
      )
        playSound('tock')
      if (newlyUrgent.length > 0) playSound('knock')
    }
    if (questionId !== 0 && questionId !== previous.questionId) playSound('freeze')
    last.current = {
      letter: Math.max(lastMessageId, previous.letter),
      lastOutcomeKey,
      warnedRequests: new Set(urgentRequests),
      questionId,
    }
  })
}
