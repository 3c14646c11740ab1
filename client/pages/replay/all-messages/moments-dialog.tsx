import { Button, Icon, Dialog, TallyChart } from '../../../components/index.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { BOOKMARK_CHARS_MAX } from '../../../model/replay/bookmarks.ts'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { texts as all } from '#text/replay'
import { formatClock } from '#shared/i18n/format.ts'
import type { MomentsState } from '../use-moments.ts'

const texts = all.moments

interface MomentsDialogProps {
  moments: MomentsState
  nowMs: SimMs
  onToggle: () => void
  onSeek: (ms: SimMs) => void
  onClose: () => void
}

/** Lists the round's bookmarks and the questions put to the class. */
export function MomentsDialog({ moments, nowMs, onToggle, onSeek, onClose }: MomentsDialogProps) {
  const { bookmarks, questions, errorText } = moments
  return (
    <Dialog name="moments" title={texts.title} onClose={onClose}>
      <section class="moments" aria-label={texts.bookmarks}>
        <h3>
          {texts.bookmarks} <small>{texts.keys}</small>
        </h3>
        {bookmarks.length === 0 && <p class="quiet">{texts.noBookmarks}</p>}
        <ul>
          {bookmarks.map(bookmark => (
            <li key={bookmark.atMs}>
              <button type="button" class="moment-go" onClick={() => onSeek(bookmark.atMs)}>
                <time class="mono">{formatClock(bookmark.atMs)}</time>
              </button>
              <input
                class="field"
                aria-label={texts.note({ clock: formatClock(bookmark.atMs) })}
                placeholder={texts.noteShort}
                maxLength={BOOKMARK_CHARS_MAX}
                value={bookmark.text}
                onInput={event => moments.setText(bookmark, event.currentTarget.value)}
              />
              {bookmark.isLocal ? (
                <button
                  type="button"
                  class="chip-stop"
                  aria-label={texts.remove({ clock: formatClock(bookmark.atMs) })}
                  onClick={() => moments.remove(bookmark)}
                >
                  <Icon name="cross" sizePx={14} />
                </button>
              ) : (
                <small>{texts.recorded}</small>
              )}
            </li>
          ))}
        </ul>
        <Button icon="flag" onClick={onToggle}>
          {texts.toggle({ clock: formatClock(nowMs) })}
        </Button>
        <p role="status">{errorText}</p>
      </section>
      <section class="moments" aria-label={texts.questionAsked}>
        <h3>{texts.questionAsked}</h3>
        {questions.length === 0 && <p class="quiet">{texts.noQuestions}</p>}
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
                note: confidencePercent === null ? null : texts.sure({ percent: confidencePercent }),
                own: false,
              }))}
            />
          </div>
        ))}
      </section>
    </Dialog>
  )
}
