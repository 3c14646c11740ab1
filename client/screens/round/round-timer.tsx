// A round's time on a student's screen: the timer, its last seconds, and the call at the end.

import { texts } from '#text/play'
import { Announcer } from '../../components/announcer.tsx'
import { Icon } from '../../components/icon.tsx'
import { RoundClock } from '../../components/round-clock.tsx'
import { elapsedMsAt } from '../../room/lobby-view.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { DecisionCard } from './decision-card.tsx'

/** The end is marked for this long on the round's clock, so the count follows pauses, extensions and self-pacing. */
const LAST_SECONDS_MS = 10_000

/** Shows the round's time, whether it is paused, and its last seconds, which a screen reader announces once. */
export function RoundTimer({ lobby, nowMs, isSilent }: { lobby: LobbyView; nowMs: number; isSilent: boolean }) {
  const elapsedMs = elapsedMsAt(lobby, nowMs)
  const leftMs = lobby.durationMs - elapsedMs
  const isEnding = leftMs <= LAST_SECONDS_MS
  return (
    <>
      <span class="round-timer" role="timer">
        <RoundClock elapsedMs={elapsedMs} durationMs={lobby.durationMs} />{' '}
        {lobby.paused && <small class="is-paused">{texts.paused}</small>}
        {isEnding && (
          <small class="is-ending" aria-hidden="true">
            {texts.end.countdown({ ms: leftMs })}
          </small>
        )}
      </span>
      <Announcer text={isEnding && !isSilent ? texts.end.warning({ ms: leftMs }) : ''} changeKey={String(isEnding)} />
    </>
  )
}

/** Says over the board that the round has ended. */
export const TimeCall = ({ isAlone }: { isAlone: boolean }) => (
  <h2 class="time-call">
    <span role="alert">{isAlone ? texts.end.timeAlone : texts.end.time}</span>
  </h2>
)

/** Takes the place of the decision card once the round has ended. */
export const RoundOverCard = () => (
  <DecisionCard
    cardKey="over"
    glyph={<Icon name="flag" sizePx={24} />}
    facts={texts.end.resultNext}
    options={[]}
    hasKeys={false}
    isSilent
    onPress={() => undefined}
  />
)
