import { useRef } from 'preact/hooks'
import { Icon } from '../../components/icon.tsx'
import type { CrashState } from '../../model/student/student-types.ts'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'
import { DecisionCard } from './decision-card.tsx'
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

/** Takes the place of the decision card while the node is down. */
export function CrashedCard() {
  return (
    <DecisionCard
      cardKey="crashed"
      glyph={<Icon name="disk" sizePx={24} />}
      facts={texts.clientsDown}
      options={[]}
      hasKeys={false}
      onPress={() => undefined}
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
