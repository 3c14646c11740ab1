import { useState } from 'preact/hooks'
import { Button, Icon, Sheet, Tally } from '../../../components/index.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Foreseen } from '../../../model/replay/predictions.ts'
import { BOOKMARK_CHARS_MAX } from '../../../model/replay/bookmarks.ts'
import type { RecordedQuestion, Bookmark } from '../../../model/replay/bookmarks.ts'
import { texts as all } from '../../../texts/replay.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.moments

export interface MomentsProps {
  bookmarks: readonly Bookmark[]
  questions: readonly RecordedQuestion[]
  /** Called only once, because it seeks through the round. */
  foreseen: () => readonly Foreseen[]
  nowMs: SimMs
  errorText: string
  onToggle: () => void
  onNote: (mark: Bookmark, text: string) => void
  onDelete: (mark: Bookmark) => void
  onGo: (ms: SimMs) => void
  onClose: () => void
}

/** Lists the round's bookmarks, the questions put to the class, and students' crash predictions. */
export function Moments({
  bookmarks,
  questions,
  foreseen,
  nowMs,
  errorText,
  onToggle,
  onNote,
  onDelete,
  onGo,
  onClose,
}: MomentsProps) {
  const [crashes] = useState(foreseen)
  return (
    <Sheet title={texts.title} closeLabel={texts.close} onClose={onClose}>
      <section class="moments" aria-label={texts.bookmarks}>
        <h3>
          {texts.bookmarks} <small>{texts.keys}</small>
        </h3>
        {bookmarks.length === 0 && <p class="quiet">{texts.noBookmarks}</p>}
        <ul>
          {bookmarks.map(mark => (
            <li key={mark.atMs}>
              <button type="button" class="moment-go" onClick={() => onGo(mark.atMs)}>
                <time class="mono">{formatClock(mark.atMs)}</time>
              </button>
              <input
                class="field"
                aria-label={texts.note(formatClock(mark.atMs))}
                placeholder={texts.noteShort}
                maxLength={BOOKMARK_CHARS_MAX}
                value={mark.text}
                onInput={event => onNote(mark, event.currentTarget.value)}
              />
              {mark.own ? (
                <button
                  type="button"
                  class="chip-stop"
                  aria-label={texts.remove(formatClock(mark.atMs))}
                  onClick={() => onDelete(mark)}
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
          {texts.toggle(formatClock(nowMs))}
        </Button>
        <p role="status">{errorText}</p>
      </section>
      <section class="moments" aria-label={texts.questionAsked}>
        <h3>{texts.questionAsked}</h3>
        {questions.length === 0 && <p class="quiet">{texts.noQuestions}</p>}
        {questions.map(({ n, atMs, question, answers }) => (
          <div key={n} class="moment-asked">
            <p>
              <button type="button" class="moment-go" onClick={() => onGo(atMs)}>
                <time class="mono">{formatClock(atMs)}</time>
              </button>{' '}
              <b>{question}</b>
            </p>
            <Tally
              label={question}
              options={answers.map(({ answer, count, surePercent }) => ({
                label: answer,
                count,
                note: texts.sure(surePercent),
                own: false,
              }))}
            />
          </div>
        ))}
      </section>
      {crashes.length > 0 && (
        <section class="moments" aria-label={texts.foreseen}>
          <h3>{texts.foreseen}</h3>
          <ul>
            {crashes.map(({ atMs, node, asks, answer, right, surePercent }) => (
              <li key={`${node} ${atMs}`}>
                <button type="button" class="moment-go" onClick={() => onGo(atMs)}>
                  <time class="mono">{formatClock(atMs)}</time>
                </button>
                <span>
                  <b>{texts.foresaw[asks ?? 'said'](node, answer)}</b> <small>{texts.sure(surePercent)}</small>
                </span>
                {right !== null && <Icon name={right ? 'check' : 'cross'} label={right ? texts.right : texts.wrong} />}
              </li>
            ))}
          </ul>
        </section>
      )}
    </Sheet>
  )
}
