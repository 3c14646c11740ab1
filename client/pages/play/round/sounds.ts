import { useEffect, useRef } from 'preact/hooks'
import { play } from '../../../sound/index.ts'
import type { Desk } from '../../../model/student/desk.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import type { Game } from '../../../model/student/game.ts'

/** A request that has less time left than this, in ms, knocks once. */
const lateMs = 5_000

/**
 * A card has come, a customer was answered, one is about to leave, the world stands still: what the screen shows, for
 * the ear. Of what goes by at L3 nothing waits for the student.
 */
export function useSounds(game: Game, desk: Desk, clockMs: ClockMs, level: Level, on: boolean): void {
  const { student } = game
  const last = useRef({ letter: 0, outcome: 0, knocked: new Set<number>(), asked: 0 })
  const letter = Math.max(0, ...desk.cards.map(card => card.letter.n))
  const outcome = student.outcomes.value[0]?.key ?? 0
  const asked = student.question.value?.n ?? 0
  const late = desk.tickets
    .filter(({ request }) => request.deadlineAtMs - clockMs < lateMs)
    .map(({ request }) => request.n)
  useEffect(() => {
    if (!on) return
    const before = last.current
    const fresh = late.filter(n => !before.knocked.has(n))
    if (!student.frozen.value && level !== 'L3') {
      if (letter > before.letter && before.letter > 0) play('tick')
      if (outcome !== before.outcome && student.outcomes.value[0]?.how !== 'expired' && outcome !== 0) play('tock')
      if (fresh.length > 0) play('knock')
    }
    if (asked !== 0 && asked !== before.asked) play('freeze')
    last.current = { letter: Math.max(letter, before.letter), outcome, knocked: new Set(late), asked }
  })
}
