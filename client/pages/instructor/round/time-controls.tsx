import { SPEEDS } from '#shared/wire/messages.ts'
import { Button } from '../../../components/index.ts'
import { formatNumber } from '../../../model/faults/form.ts'
import { texts as all } from '#text/instructor-view'
import { Menu } from '../../../components/menu.tsx'
import { RoundClock } from '../../../components/round-clock.tsx'
import type { NavAction } from '../lesson/navigation.ts'
import { selectedCluster, subscribeToTicks } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { elapsedMsAt } from '../../../room/lobby-view.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.bar

interface NextEventProps extends SessionProps {
  kind?: 'plain' | 'quiet'
  isCompact?: boolean
}

/** Returns the action that pauses all clusters, or resumes them if they are paused. */
export const pauseAction = ({ session, lobby }: SessionProps): NavAction => ({
  label: lobby.paused ? texts.resume : texts.pause,
  run: () => void session.command({ kind: lobby.paused ? 'resume' : 'pause' }),
})

/** Advances all clusters to the time of the selected cluster's next event. */
export function stepToNextEvent(session: InstructorSession): void {
  void session.command({ kind: 'step', cluster: selectedCluster(session)?.cluster ?? null })
}

/** Steps a paused round. `isCompact` leaves only the icon. It renders nothing while the round runs. */
export function NextEventButton({ session, lobby, kind = 'plain', isCompact = false }: NextEventProps) {
  if (!lobby.paused) return null
  const name = isCompact ? { label: texts.step, title: texts.step } : { children: texts.step }
  return <Button kind={kind} icon="step" onClick={() => stepToNextEvent(session)} {...name} />
}

/** Extends the round by one minute. */
export function extendRound(session: InstructorSession): void {
  void session.command({ kind: 'extend' })
}

export function SpeedMenu({ session, lobby }: SessionProps) {
  return (
    <Menu label={texts.speed({ times: formatNumber(lobby.speed) })}>
      {SPEEDS.map(speed => (
        <Button
          key={speed}
          kind="quiet"
          pressed={speed === lobby.speed}
          onClick={() => void session.command({ kind: 'speed', speed })}
        >
          {formatNumber(speed)}×
        </Button>
      ))}
      <Button kind="quiet" icon="plus" onClick={() => extendRound(session)}>
        {texts.extend}
      </Button>
    </Menu>
  )
}

export function RoundTime({ session, lobby }: SessionProps) {
  subscribeToTicks(session)
  // The stage shows the cluster's time, which is more exact than the lobby's.
  const elapsedMs = selectedCluster(session)?.clock.at(classTimeMs()) ?? elapsedMsAt(lobby, classTimeMs())
  return (
    <span class="round-time mono" role="timer">
      <RoundClock elapsedMs={elapsedMs} durationMs={lobby.durationMs} />
    </span>
  )
}
