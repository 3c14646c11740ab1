import { useEffect, useRef } from 'preact/hooks'
import { play } from '../../../sound/index.ts'
import type { Desk } from '../../../model/student/desk.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import type { Game } from '../../../model/student/game.ts'

/** A request plays one warning sound when it has less time left than this. */
const lateMs = 5_000

/**
 * Plays sounds for a new message, an answered request, an approaching deadline and a new question. At L3 only questions
 * play a sound, since nothing else needs the student.
 */
export function useSounds(game: Game, desk: Desk, clockMs: ClockMs, level: Level, on: boolean): void {
  const { student } = game
  const last = useRef({ letter: 0, outcome: 0, knocked: new Set<number>(), questionId: 0 })
  const lastMessageId = Math.max(0, ...desk.cards.map(card => card.letter.n))
  const outcome = student.outcomes.value[0]?.key ?? 0
  const questionId = student.question.value?.n ?? 0
  const late = desk.tickets
    .filter(({ request }) => request.deadlineAtMs - clockMs < lateMs)
    .map(({ request }) => request.n)
  useEffect(() => {
    if (!on) return
    const before = last.current
    const fresh = late.filter(n => !before.knocked.has(n))
    if (!student.frozen.value && level !== 'L3') {
      if (lastMessageId > before.letter && before.letter > 0) play('tick')
      if (outcome !== before.outcome && student.outcomes.value[0]?.how !== 'expired' && outcome !== 0) play('tock')
      if (fresh.length > 0) play('knock')
    }
    if (questionId !== 0 && questionId !== before.questionId) play('freeze')
    last.current = { letter: Math.max(lastMessageId, before.letter), outcome, knocked: new Set(late), questionId }
  })
}
