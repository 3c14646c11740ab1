import { FEEDBACK_LENGTH_MAX, GRADE_LEVELS } from '#shared/wire/work.ts'
import type { GradeLevel } from '#shared/wire/work.ts'
import { texts as all } from '#text/grades'
import { LinkButton, ShortcutButton } from '../../components/index.ts'
import { readKey } from '../../model/read-key.ts'
import './grade-buttons.css'

const texts = all.sheets

export const FEEDBACK_INPUT_ID = 'marking-line'

interface GradeButtonsProps {
  /** Says what a grade stands for. */
  describe: (level: GradeLevel) => string
  /** The instructor's grade, if any. */
  currentLevel: GradeLevel | null
  /** False until the work to be graded is displayed. */
  canGrade: boolean
  /** Whether the caller handles the keys 1 to 4 and L, which the buttons then show. */
  hasShortcuts: boolean
  feedback: string
  onFeedbackInput: (text: string) => void
  onFeedbackBlur: () => void
  onGrade: (level: GradeLevel) => void
  /** Null if the caller has its own control for that. */
  clearLabel: string | null
  onClearGrade: () => void
}

/** Shows the four grades as buttons, and a field for one line of feedback. */
export function GradeButtons({ currentLevel, hasShortcuts, feedback, ...props }: GradeButtonsProps) {
  return (
    <div class="marking-keys">
      {GRADE_LEVELS.map((level, index) => (
        <ShortcutButton
          key={level}
          shortcut={hasShortcuts ? index + 1 : null}
          label={level === currentLevel ? texts.currentGrade({ level: texts.levels[level] }) : texts.levels[level]}
          consequence={props.describe(level)}
          state={!props.canGrade ? 'refused' : level === currentLevel ? 'hot' : 'rest'}
          onPress={isDoubleClick => {
            // The second click would grade the next worksheet unread.
            if (!isDoubleClick) props.onGrade(level)
          }}
        />
      ))}
      <label class="marking-line">
        {hasShortcuts && (
          <span class="key-cap" aria-hidden="true">
            L
          </span>
        )}
        <input
          id={FEEDBACK_INPUT_ID}
          class="field"
          aria-label={texts.comment}
          aria-keyshortcuts={hasShortcuts ? 'L' : undefined}
          placeholder={texts.comment}
          autocomplete="off"
          maxLength={FEEDBACK_LENGTH_MAX}
          value={feedback}
          onInput={event => props.onFeedbackInput(event.currentTarget.value)}
          onBlur={props.onFeedbackBlur}
          onKeyDown={event => {
            if (['Enter', 'Escape'].includes(readKey(event))) event.currentTarget.blur()
          }}
        />
      </label>
      {currentLevel === null
        ? feedback !== '' && <small>{hasShortcuts ? texts.commentHint : texts.commentHintWithoutKeys}</small>
        : props.clearLabel !== null && <LinkButton onClick={props.onClearGrade}>{props.clearLabel}</LinkButton>}
    </div>
  )
}
