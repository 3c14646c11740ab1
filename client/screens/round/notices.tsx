// The notices of a round. Pauses and complaints are alerts, which `PlayLayout` keeps off the board.

import { useEffect, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { useIsTouchScreen } from '../../components/hooks/use-media-query.ts'
import { Icon } from '../../components/icon.tsx'
import type { StudentSession } from '../../model/student/student-session.ts'
import { ClientGlyph } from '../../components/stage/glyphs.tsx'
import { InstructorText } from '../../components/slides/instructor-text.tsx'
import { texts } from '#text/play'
import type { ClientTally } from '#shared/seat/client-tally.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { withPlayerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import { playSound } from '../../sound/index.ts'

/**
 * Shows that a bot has taken over the student's node, with a button to take it back. Any action shortcut does so too.
 */
export function StandInNotice({ game }: { game: StudentSession }) {
  const isTouchScreen = useIsTouchScreen()
  return (
    <div class="stand-in" role="status">
      {game.isBotPlaying.value && (
        <p>
          <Icon name="bot" />
          <span>
            <b>{texts.standIn.title}</b>
            {!isTouchScreen && texts.standIn.how}
          </span>
          <Button onClick={game.resumeControl}>{texts.standIn.button}</Button>
        </p>
      )}
    </div>
  )
}

/** Shows a notice for long enough to read it. */
export function Toast({ game }: { game: StudentSession }) {
  const notice = game.student.round.notice.value
  const [dismissedKey, setDismissedKey] = useState<number | null>(null)
  useEffect(() => {
    if (notice === null) return
    const timer = setTimeout(() => setDismissedKey(notice.key), 2_500 + notice.text.length * 60)
    return () => clearTimeout(timer)
  }, [notice])
  const isVisible = notice !== null && notice.key !== dismissedKey
  return (
    <p class={isVisible ? `toast is-${notice.kind}` : 'toast'} role="status">
      {isVisible && notice.text}
    </p>
  )
}

/** Shows the instructor's announcement until it is dismissed. */
export function Announcement({ game }: { game: StudentSession }) {
  const { announcement } = game.student
  return (
    <div class="announcement" role="status">
      {announcement.value !== null && (
        <p>
          <Icon name="people" />
          <span>
            <small>{texts.instructorMessage}</small>
            <InstructorText text={announcement.value} />
          </span>
          <button
            type="button"
            class="sheet-close"
            aria-label={texts.putAway}
            onClick={() => {
              announcement.value = null
            }}
          >
            <Icon name="cross" />
          </button>
        </p>
      )}
    </div>
  )
}

/**
 * Announces a pause to screen readers. Others read "paused" beside the timer, and get an alert only if the server
 * paused the round, which nobody in the room has explained.
 */
export function PauseStatus({ lobby, isSolo, isShown }: { lobby: LobbyView; isSolo: boolean; isShown: boolean }) {
  const reason = lobby.pauseReason?.code
  return (
    <div class="pause-status" role="status">
      {isShown && reason === undefined && <p class="sr-only">{isSolo ? texts.pausedSolo : texts.stopped}</p>}
      {isShown && reason !== undefined && (
        <p class="play-alert">
          <Icon name="pause" />
          <b>{reason === 'waiting-for-students' ? texts.waitingForStudents : texts.stoppedItself}</b>
        </p>
      )}
    </div>
  )
}

const VISIBLE_MS = 12_000

interface ComplaintAlertProps {
  seat: SeatState
  names: PlayerNames
  complaints: ClientTally['complaints']
  isReadOnly: boolean
}

/**
 * Shows the latest complaint. It stays for a while on the node's clock and also on the page's, because a student can
 * pause the round or skip ahead. Where it hides the queue's buttons, the student can dismiss it.
 */
export function ComplaintAlert({ seat: { mission, self }, names, complaints, isReadOnly }: ComplaintAlertProps) {
  const count = complaints?.count ?? 0
  const [readCount, setReadCount] = useState(count)
  const [dismissedCount, setDismissedCount] = useState(0)
  const isUnread = !isReadOnly && count > readCount
  useEffect(() => {
    if (isUnread) playSound('glass')
    const timer = setTimeout(() => setReadCount(count), VISIBLE_MS)
    return () => clearTimeout(timer)
  }, [count])
  const latest = complaints?.recent[0]
  const isVisible =
    latest !== undefined && count !== dismissedCount && (isUnread || self.clockMs - latest.atMs < VISIBLE_MS)
  return (
    <div class="complaint" role="status">
      {isVisible && (
        <p key={count} class="play-alert">
          <ClientGlyph />
          <span>
            {texts.complaint}{' '}
            <q>{withPlayerNames(names, self.id, () => mission.view.describeComplaint(latest.complaint))}</q>
          </span>
          <button type="button" class="sheet-close" aria-label={texts.putAway} onClick={() => setDismissedCount(count)}>
            <Icon name="cross" />
          </button>
        </p>
      )}
    </div>
  )
}
