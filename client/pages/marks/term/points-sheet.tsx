import { useState } from 'preact/hooks'
import { DEFAULT_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import { POINTS_MAX, parsePoints, DEFAULT_POINTS } from '#shared/lesson/term/points.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { GradeLevel } from '#shared/wire/work.ts'
import { Button, Sheet } from '../../../components/index.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'
import type { Scale } from './kept.ts'

const texts = all.points

interface NumbersProps<L extends GradeLevel> {
  values: { readonly [level in L]: number }
  max: number
  labelOf: (level: string) => string
  onChange: (values: NumbersProps<L>['values']) => void
}

/**
 * Shows a number input for each grade level. Valid input takes effect immediately; invalid input stays in its field and
 * is flagged.
 */
function Numbers<L extends GradeLevel>({ values, max, labelOf, onChange }: NumbersProps<L>) {
  const [typed, setTyped] = useState<{ [level in GradeLevel]?: string }>({})
  const levels = GRADE_LEVELS.filter((level): level is L => level in values)
  const isWrong = (level: L): boolean => parsePoints(typed[level] ?? '0', max) === null
  const type = (level: L, text: string): void => {
    const read = parsePoints(text, max)
    setTyped({ ...typed, [level]: text })
    if (read !== null) onChange({ ...values, [level]: read })
  }
  return (
    <div class="term-points">
      {levels.map(level => (
        <label key={level}>
          <b>{labelOf(all.text.levels[level])}</b>
          <input
            inputMode="decimal"
            value={typed[level] ?? values[level].toLocaleString(language, { useGrouping: false })}
            aria-invalid={isWrong(level)}
            onInput={event => type(level, event.currentTarget.value)}
          />
        </label>
      ))}
      {levels.some(isWrong) && <p role="alert">{texts.wrong(max)}</p>}
    </div>
  )
}

interface PointsSheetProps {
  scale: Scale
  onChange: (scale: Scale) => void
  onClose: () => void
}

/** Dialog that sets the points for each grade level and the thresholds for grading homework rounds automatically. */
export function PointsSheet({ scale: { points, thresholds }, onChange, onClose }: PointsSheetProps) {
  const [resets, setResets] = useState(0)
  const reset = (): void => {
    setResets(resets + 1)
    onChange({ points: DEFAULT_POINTS, thresholds: DEFAULT_THRESHOLDS })
  }
  return (
    <Sheet title={texts.title} closeLabel={all.close} onClose={onClose}>
      <p>
        {texts.text} {texts.rule}
      </p>
      <Numbers
        key={`points ${resets}`}
        values={points}
        max={POINTS_MAX}
        labelOf={level => level}
        onChange={next => onChange({ points: next, thresholds })}
      />
      <label class="term-line">
        <input
          type="checkbox"
          checked={thresholds !== null}
          onChange={event => onChange({ points, thresholds: event.currentTarget.checked ? DEFAULT_THRESHOLDS : null })}
        />
        {texts.byQuality}
      </label>
      {thresholds !== null && (
        <>
          <Numbers
            key={`thresholds ${resets}`}
            values={thresholds}
            max={100}
            labelOf={texts.from}
            onChange={next => onChange({ points, thresholds: next })}
          />
          <small>{texts.early}</small>
        </>
      )}
      <div class="term-line">
        <Button onClick={reset}>{texts.restoreDefaults}</Button>
        <small>{texts.storageNote}</small>
      </div>
    </Sheet>
  )
}
