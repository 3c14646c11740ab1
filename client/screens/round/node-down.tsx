// What a student sees while their node is paused or has crashed.
//
// A paused node cannot know that it is paused, but this overlay tells the student anyway. Without it, students took the
// frozen screen for a broken page, pressed keys repeatedly and reloaded. Unlike a pause of the round, it covers the
// board, which is out of date until the node resumes. The card stays free, because a press now acts at that moment.

import { useEffect, useState, useRef } from 'preact/hooks'
import { PAUSE_MS_MAX } from '#shared/sim/model/limits.ts'
import { ShortcutButton } from '../../components/controls.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { readKey } from '../../model/read-key.ts'
import { setTabItem, getTabItem } from '../../storage/tab-storage.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState, CrashState } from '../../model/student/student-round.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/play'
import { formatDuration } from '#shared/i18n/format.ts'
import { Icon } from '../../components/icon.tsx'
import { DecisionCard } from './decision-card.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import { Reader } from '../../components/reader.tsx'
import { spokenLinesOf } from '../../components/spoken-text.ts'

/** Pauses shorter than this, in simulated ms, only freeze the screen and show no overlay. */
export const PAUSE_OVERLAY_DELAY_MS = 2_000

const GUESSES = ['nothing', 'clock', 'peers'] as const
type Guess = (typeof GUESSES)[number]
const storedGuess = (): Guess | undefined => GUESSES.find(option => option === getTabItem('guess'))
const GUESS_SHORTCUTS = ['X', 'Y', 'Z']

/**
 * Overlay for a paused node. It reveals neither the cause of the pause nor when it will end. The answers use letter
 * shortcuts because the digits belong to the node's actions.
 */
export function PausedOverlay({
  game,
  seat,
  pausedForMs,
  isSelfPaced,
}: {
  game: StudentSession
  seat: SeatState
  pausedForMs: number
  /** A self-paced round has no card to press meanwhile, and runs too fast for a question. */
  isSelfPaced: boolean
}) {
  const [guess, setGuess] = useState(storedGuess)
  const { student, actions } = game
  const { id } = seat.self
  const t = texts.asleep
  useEffect(() => {
    const previousResume = student.round.lastResume.peek()
    return () => {
      const resume = student.round.lastResume.peek()
      const guessed = storedGuess()
      setTabItem('guess', null)
      // A pause can also end with a crash or with the end of the round.
      if (resume === null || resume === previousResume || guessed === undefined) return
      const notice = student.round.notice.peek()
      student.notify(
        `${t.woke({ pausedMs: resume.pausedMs })} ${t.verdicts[guessed]} ${notice?.kind === 'warning' ? notice.text : ''}`.trim(),
        'info',
      )
    }
  }, [student])
  const choose = (option: Guess): void => {
    setTabItem('guess', option)
    setGuess(option)
  }
  const guesses = useRef<HTMLFieldSetElement>(null)
  useShortcutKeys(event => {
    const option = GUESSES[GUESS_SHORTCUTS.indexOf(readKey(event).toUpperCase())]
    if (!isSelfPaced && option !== undefined) choose(option)
  })
  const reassurance = isSelfPaced ? t.selfPaced : t.fine({ node: id })
  const pendingLabels = new Set(
    actions.queuedActions().flatMap(({ kind }) => seat.mission.protocol.actions[kind]?.label(seat.self) ?? []),
  )
  return (
    <section class="asleep" aria-labelledby="asleep-title">
      <div class="asleep-time">
        <div class="pips" aria-hidden="true">
          {Array.from({ length: PAUSE_MS_MAX / 1_000 }, (_, second) => (
            <i class={second * 1_000 < PAUSE_MS_MAX - pausedForMs ? 'is-lit' : undefined} />
          ))}
        </div>
        <p>
          <b>{common.seconds.whole({ ms: pausedForMs })}</b> {t.soFar}
          {t.atMost({ time: common.seconds.whole({ ms: PAUSE_MS_MAX }) })}
        </p>
      </div>
      <div role="alert">
        <h2 id="asleep-title">{t.title({ node: id })}</h2>
        <p>{pendingLabels.size === 0 ? reassurance : t.pressed({ keys: [...pendingLabels].join(', '), node: id })}</p>
      </div>
      {!isSelfPaced && (
        <fieldset class="asleep-question" ref={guesses}>
          <legend>{t.question({ node: id })}</legend>
          {GUESSES.map((option, index) => (
            <ShortcutButton
              key={option}
              shortcut={GUESS_SHORTCUTS[index] ?? null}
              label={t.answers[option]}
              consequence={option === guess ? texts.yourAnswer : null}
              state={guess === undefined ? 'hot' : option === guess ? 'pressed' : 'rest'}
              onPress={() => choose(option)}
            />
          ))}
          <Reader subject="" getLines={() => guesses.current && spokenLinesOf(guesses.current)} />
        </fieldset>
      )}
    </section>
  )
}

interface CrashedOverlayProps {
  game: StudentSession
  speed: number
  /** False once the round is over. */
  willRestart: boolean
}

/** Replaces the board of a crashed node, and counts down to its restart. */
export function CrashedOverlay({ game, speed, willRestart }: CrashedOverlayProps) {
  useTick(250)
  const remainingMs = useRestartCountdown(game.student.round.crash.value, speed, game.now())
  // Without a connection, the page cannot learn that the node has restarted.
  const isRestartUnconfirmed = remainingMs === 0 && game.link.state.value === 'lost'
  return (
    <section class="crashed">
      <div role="alert">
        <h2>{texts.crashed}</h2>
        <p>{texts.crashedNote}</p>
      </div>
      {!willRestart ? null : remainingMs === null || isRestartUnconfirmed ? (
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

/** Takes the place of the decision card while the node is down. */
export function CrashedCard({ hasKeys }: { hasKeys: boolean }) {
  return (
    <DecisionCard
      cardKey="crashed"
      glyph={<Icon name="disk" sizePx={24} />}
      facts={texts.clientsDown}
      options={[]}
      hasKeys={hasKeys}
      onPress={() => undefined}
    />
  )
}

/** Returns the simulated ms until the restart, counting down at the round's speed from when the crash was reported. */
function useRestartCountdown(crash: CrashState | null, speed: number, now: number): number | null {
  const initial = { crash, remainingMs: crash?.backInMs ?? null, atMs: crash?.receivedAtMs ?? now, speed }
  const state = useRef(initial)
  const last = state.current.crash === crash ? state.current : initial
  const remainingMs = last.remainingMs === null ? null : Math.max(0, last.remainingMs - (now - last.atMs) * last.speed)
  state.current = { crash, remainingMs, atMs: now, speed }
  return remainingMs
}
