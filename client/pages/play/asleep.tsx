// A paused node cannot know that it is paused, but this overlay tells the student anyway. Without it, students took the
// frozen screen for a broken page, pressed keys repeatedly and reloaded.

import { useEffect, useState } from 'preact/hooks'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { PAUSE_MS_MAX } from '#shared/sim/model/limits.ts'
import { KeyButton } from '../../components/controls.tsx'
import { setTabItem, getTabItem } from '../../link/storage/tab.ts'
import type { Game } from '../../model/student/game.ts'
import type { Seat } from '../../model/student/known.ts'
import { texts } from '../../texts/play.ts'

/** Pauses shorter than this, in simulated ms, only freeze the screen and show no overlay. */
export const ASLEEP_AFTER_MS = 2_000

const GUESSES = ['nothing', 'clock', 'peers'] as const
type Guess = (typeof GUESSES)[number]
const storedGuess = (): Guess | undefined => GUESSES.find(one => one === getTabItem('guess'))
export const GUESS_SHORTCUTS = 'XYZ'

/** Answers the visible pause question or bet if `key` is one of its shortcuts. */
export function pressGuess(key: string): void {
  document
    .querySelectorAll<HTMLElement>('.asleep .key, .bet .key')
    [GUESS_SHORTCUTS.split('').indexOf(key.toUpperCase())]?.click()
}

/**
 * Overlay for a paused node. It reveals neither the cause of the pause nor when it will end. The answers use letter
 * shortcuts because the digits belong to the node's actions.
 */
export function Asleep({ game, seat, forMs }: { game: Game; seat: Seat; forMs: number }) {
  const [guess, setGuess] = useState(storedGuess)
  const { student, hands } = game
  const { id } = seat.self
  const t = texts.asleep
  useEffect(() => {
    const before = student.woke.peek()
    return () => {
      const woke = student.woke.peek()
      const guessed = storedGuess()
      setTabItem('guess', null)
      // A pause can also end with a crash or with the end of the round.
      if (woke === null || woke === before || guessed === undefined) return
      const notice = student.notice.peek()
      student.notify(
        `${t.woke(id, woke.pausedMs)} ${t.verdicts[guessed]} ${notice?.kind === 'warning' ? notice.text : ''}`.trim(),
        'info',
      )
    }
  }, [student, id])
  const pressed = new Set(hands.waiting().flatMap(({ kind }) => seat.mission.actions[kind]?.label(seat.self) ?? []))
  return (
    <section class="asleep" aria-labelledby="asleep-title">
      <div class="asleep-time">
        <div class="pips" aria-hidden="true">
          {Array.from({ length: PAUSE_MS_MAX / 1_000 }, (_, second) => (
            <i class={second * 1_000 < PAUSE_MS_MAX - forMs ? 'is-lit' : undefined} />
          ))}
        </div>
        <p>
          <b>{formatSecondsWithUnit(forMs, 'whole')}</b> {t.soFar}
          {t.atMost(formatSecondsWithUnit(PAUSE_MS_MAX, 'whole'))}
        </p>
      </div>
      <div role="alert">
        <h2 id="asleep-title">{t.title(id)}</h2>
        <p>{pressed.size === 0 ? t.fine(id) : t.pressed(id, [...pressed].join(', '))}</p>
      </div>
      <fieldset class="asleep-question">
        <legend>{t.question(id)}</legend>
        {GUESSES.map((one, at) => (
          <KeyButton
            key={one}
            number={GUESS_SHORTCUTS.charAt(at)}
            label={t.answers[one]}
            consequence={one === guess ? texts.yourAnswer : null}
            state={guess === undefined ? 'hot' : one === guess ? 'pressed' : 'rest'}
            onPress={() => {
              setTabItem('guess', one)
              setGuess(one)
            }}
          />
        ))}
      </fieldset>
    </section>
  )
}
