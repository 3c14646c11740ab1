import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { FEEDBACK_LENGTH_MAX, GRADE_LEVELS } from '#shared/wire/work.ts'
import type { GradeLevel } from '#shared/wire/work.ts'
import { KeyButton } from '../../../components/index.ts'
import { getSheetText } from '../../../localized/sheets.ts'
import { texts as all } from '../../../texts/marks.ts'

const texts = all.sheets
export const LINE_ID = 'marking-line'

interface MarkKeysProps {
  sheet: SheetId
  /** The grade of this version of the worksheet, if any. */
  given: GradeLevel | null
  /** False until the latest version of the worksheet is displayed. */
  canMark: boolean
  line: string
  onLine: (text: string) => void
  onLineDone: () => void
  onMark: (level: GradeLevel) => void
  onTakeBack: () => void
}

/** Shows the rubric as four buttons, and a field for one line of feedback. */
export function MarkKeys({ sheet, given, canMark, line, onLine, onLineDone, onMark, onTakeBack }: MarkKeysProps) {
  const rubric = { 'not-yet': texts.belowMinimum, ...getSheetText(sheet).rubric }
  return (
    <div class="marking-keys">
      {GRADE_LEVELS.map((level, at) => (
        <KeyButton
          key={level}
          number={at + 1}
          label={level === given ? texts.given(texts.levels[level]) : texts.levels[level]}
          consequence={rubric[level]}
          state={!canMark ? 'refused' : level === given ? 'hot' : 'rest'}
          onPress={isDoubleClick => {
            // The second click would grade the next worksheet unread.
            if (!isDoubleClick) onMark(level)
          }}
        />
      ))}
      <label class="marking-line">
        <span class="key-cap" aria-hidden="true">
          L
        </span>
        <input
          id={LINE_ID}
          class="field"
          aria-label={texts.line}
          aria-keyshortcuts="L"
          placeholder={texts.line}
          autocomplete="off"
          maxLength={FEEDBACK_LENGTH_MAX}
          value={line}
          onInput={event => onLine(event.currentTarget.value)}
          onBlur={onLineDone}
          onKeyDown={event => {
            if (!event.isComposing && (event.key === 'Enter' || event.key === 'Escape')) event.currentTarget.blur()
          }}
        />
      </label>
      {given === null ? (
        line !== '' && <small>{texts.lineGoes}</small>
      ) : (
        <button type="button" class="link" onClick={onTakeBack}>
          {texts.takeBack}
        </button>
      )}
    </div>
  )
}
