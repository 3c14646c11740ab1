import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { FEEDBACK_LENGTH_MAX, GRADE_LEVELS } from '#shared/wire/work.ts'
import type { GradeLevel } from '#shared/wire/work.ts'
import { LinkButton, ShortcutButton } from '../../../components/index.ts'
import { texts as all } from '#text/grades'
import { readKey } from '../../../model/read-key.ts'

const texts = all.sheets
export const FEEDBACK_INPUT_ID = 'marking-line'

interface GradeButtonsProps {
  sheet: SheetId
  /** The grade of this version of the worksheet, if any. */
  currentLevel: GradeLevel | null
  /** False until the latest version of the worksheet is displayed. */
  canGrade: boolean
  feedback: string
  onFeedbackInput: (text: string) => void
  onFeedbackBlur: () => void
  onGrade: (level: GradeLevel) => void
  onClearGrade: () => void
}

/** Shows the rubric as four buttons, and a field for one line of feedback. */
export function GradeButtons({
  sheet,
  currentLevel,
  canGrade,
  feedback,
  onFeedbackInput,
  onFeedbackBlur,
  onGrade,
  onClearGrade,
}: GradeButtonsProps) {
  const rubric = { 'not-yet': texts.belowMinimum, ...sheetOf(sheet).text.rubric }
  return (
    <div class="marking-keys">
      {GRADE_LEVELS.map((level, index) => (
        <ShortcutButton
          key={level}
          shortcut={index + 1}
          label={level === currentLevel ? texts.currentGrade({ level: texts.levels[level] }) : texts.levels[level]}
          consequence={rubric[level]}
          state={!canGrade ? 'refused' : level === currentLevel ? 'hot' : 'rest'}
          onPress={isDoubleClick => {
            // The second click would grade the next worksheet unread.
            if (!isDoubleClick) onGrade(level)
          }}
        />
      ))}
      <label class="marking-line">
        <span class="key-cap" aria-hidden="true">
          L
        </span>
        <input
          id={FEEDBACK_INPUT_ID}
          class="field"
          aria-label={texts.comment}
          aria-keyshortcuts="L"
          placeholder={texts.comment}
          autocomplete="off"
          maxLength={FEEDBACK_LENGTH_MAX}
          value={feedback}
          onInput={event => onFeedbackInput(event.currentTarget.value)}
          onBlur={onFeedbackBlur}
          onKeyDown={event => {
            if (['Enter', 'Escape'].includes(readKey(event))) event.currentTarget.blur()
          }}
        />
      </label>
      {currentLevel === null ? (
        feedback !== '' && <small>{texts.commentHint}</small>
      ) : (
        <LinkButton onClick={onClearGrade}>{texts.takeBack}</LinkButton>
      )}
    </div>
  )
}
