import { useState } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import { texts as all } from '#text/replay'
import type { SimMs } from '#shared/sim/model/types.ts'
import { Button, Icon, Dialog } from '../../../components/index.ts'
import type { IconName } from '../../../components/index.ts'
import { PLAYBACK_SPEEDS } from '../../../model/replay/playback-clock.ts'
import { useReplayKeys } from '../keys.ts'
import { RoundTimeline } from '../timeline.tsx'
import type { MomentsState } from '../use-moments.ts'
import type { ButtonProps } from '../../../components/controls.tsx'
import { BOOKMARK_CHARS_MAX } from '../../../model/replay/bookmarks.ts'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { TallyChart } from '../../../components/tally.tsx'
import type { CursorViewProps } from './use-cursor.ts'

const texts = all.scrub
const momentsTexts = all.moments

const markersOf = ({ bookmarks, questions }: MomentsState) => [
  ...bookmarks.map(({ atMs, text }) => ({
    atMs,
    label: (text === '' ? texts.mark : texts.markWithText)({ clock: formatClock(atMs), text }),
    icon: 'flag' as const,
  })),
  ...questions.map(({ atMs, question }) => ({
    atMs,
    label: texts.questionAsked({ clock: formatClock(atMs), question }),
    icon: 'help' as const,
  })),
]

function IconButton({ icon, ...props }: ButtonProps & { icon: IconName; label: string }) {
  return (
    <Button title={props.label} {...props}>
      <Icon name={icon} />
    </Button>
  )
}

/** The timeline, and the buttons and keys that move the cursor. */
export function Playback({ round, cursor, moments }: Omit<CursorViewProps, 'node'> & { moments: MomentsState }) {
  const { player, playing, nowMs, seek } = cursor
  const [showsMoments, setShowsMoments] = useState(false)
  const speed = player.speed.value
  const cycleSpeed = (): void =>
    player.setSpeed(
      PLAYBACK_SPEEDS[(PLAYBACK_SPEEDS.indexOf(speed) + 1) % PLAYBACK_SPEEDS.length] ?? 1,
      performance.now(),
    )
  const incidents = [
    ...round.mistakes.map(({ fact }) => fact),
    ...round.replayed.violations.map(({ n }) => n),
  ].toSorted((a, b) => a - b)
  const nextIncident = (): void => cursor.goTo(incidents.find(n => n > cursor.index) ?? incidents[0] ?? cursor.index)
  const toggleBookmark = (): void => moments.toggle(Math.round(nowMs))
  useReplayKeys({
    ' ': cursor.toggle,
    ArrowLeft: () => cursor.step(-1),
    ArrowRight: () => cursor.step(1),
    Home: () => seek(0),
    End: () => seek(round.endMs),
    '<': () => cursor.changeSpeed(-1),
    '>': () => cursor.changeSpeed(1),
    '[': () => seek(moments.adjacentTime(nowMs, -1) ?? nowMs),
    ']': () => seek(moments.adjacentTime(nowMs, 1) ?? nowMs),
    b: nextIncident,
    m: toggleBookmark,
  })
  return (
    <div class="replay-footer">
      <RoundTimeline round={round} cursorMs={nowMs} onSeek={seek} bookmarks={markersOf(moments)} />
      <div class="playback">
        <time class="mono">{formatClock(nowMs)}</time>
        <IconButton icon="stepBack" label={texts.back} onClick={() => cursor.step(-1)} />
        <IconButton
          kind="primary"
          icon={playing ? 'pause' : 'play'}
          label={playing ? texts.pause : texts.play}
          onClick={cursor.toggle}
        />
        <IconButton icon="step" label={texts.on} onClick={() => cursor.step(1)} />
        <Button title={texts.speed} onClick={cycleSpeed}>
          <span class="sr-only">{texts.nextSpeed} </span>
          {speed}x
        </Button>
        <IconButton icon="flag" label={texts.moments} opensDialog onClick={() => setShowsMoments(true)} />
        {incidents.length > 0 && (
          <Button title={texts.incidentHint} onClick={nextIncident}>
            {texts.incident}
          </Button>
        )}
      </div>
      {showsMoments && (
        <MomentsDialog
          moments={moments}
          nowMs={nowMs}
          onToggle={toggleBookmark}
          onSeek={seek}
          onClose={() => setShowsMoments(false)}
        />
      )}
    </div>
  )
}

interface MomentsDialogProps {
  moments: MomentsState
  nowMs: SimMs
  onToggle: () => void
  onSeek: (ms: SimMs) => void
  onClose: () => void
}

/** Lists the round's bookmarks and the questions put to the class. */
function MomentsDialog({ moments, nowMs, onToggle, onSeek, onClose }: MomentsDialogProps) {
  const { bookmarks, questions, errorText } = moments
  return (
    <Dialog name="moments" title={momentsTexts.title} onClose={onClose}>
      <section class="moments" aria-label={momentsTexts.bookmarks}>
        <h3>
          {momentsTexts.bookmarks} <small>{momentsTexts.keys}</small>
        </h3>
        {bookmarks.length === 0 && <p class="quiet">{momentsTexts.noBookmarks}</p>}
        <ul>
          {bookmarks.map(bookmark => (
            <li key={bookmark.atMs}>
              <button type="button" class="moment-go" onClick={() => onSeek(bookmark.atMs)}>
                <time class="mono">{formatClock(bookmark.atMs)}</time>
              </button>
              <input
                class="field"
                aria-label={momentsTexts.note({ clock: formatClock(bookmark.atMs) })}
                placeholder={momentsTexts.noteShort}
                maxLength={BOOKMARK_CHARS_MAX}
                value={bookmark.text}
                onInput={event => moments.setText(bookmark, event.currentTarget.value)}
              />
              {bookmark.isLocal ? (
                <button
                  type="button"
                  class="chip-stop"
                  aria-label={momentsTexts.remove({ clock: formatClock(bookmark.atMs) })}
                  onClick={() => moments.remove(bookmark)}
                >
                  <Icon name="cross" sizePx={14} />
                </button>
              ) : (
                <small>{momentsTexts.recorded}</small>
              )}
            </li>
          ))}
        </ul>
        <Button icon="flag" onClick={onToggle}>
          {momentsTexts.toggle({ clock: formatClock(nowMs) })}
        </Button>
        <p role="status">{errorText}</p>
      </section>
      <section class="moments" aria-label={momentsTexts.questionAsked}>
        <h3>{momentsTexts.questionAsked}</h3>
        {questions.length === 0 && <p class="quiet">{momentsTexts.noQuestions}</p>}
        {questions.map(({ n, atMs, question, answers }) => (
          <div key={n} class="moment-asked">
            <p>
              <button type="button" class="moment-go" onClick={() => onSeek(atMs)}>
                <time class="mono">{formatClock(atMs)}</time>
              </button>{' '}
              <b>
                <InstructorText text={question} />
              </b>
            </p>
            <TallyChart
              label={question}
              options={answers.map(({ answer, count, confidencePercent }) => ({
                label: <InstructorText text={answer} />,
                count,
                note: confidencePercent === null ? null : momentsTexts.sure({ percent: confidencePercent }),
                own: false,
              }))}
            />
          </div>
        ))}
      </section>
    </Dialog>
  )
}
