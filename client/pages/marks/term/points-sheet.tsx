import { useState } from 'preact/hooks'
import { POINTS_MAX, readPoints, USUAL_POINTS } from '../../../../shared/lesson/term/points.ts'
import type { Points } from '../../../../shared/lesson/term/points.ts'
import { MARK_LEVELS } from '../../../../shared/wire/work.ts'
import type { MarkLevel } from '../../../../shared/wire/work.ts'
import { Button, Sheet } from '../../../components/index.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/term.ts'

const texts = all.points

interface PointsSheetProps {
  points: Points
  onChange: (points: Points) => void
  onClose: () => void
}

/** What each level is worth. A number counts as soon as it is one; what is none stays in its field, and is named. */
export function PointsSheet({ points, onChange, onClose }: PointsSheetProps) {
  const [typed, setTyped] = useState<{ [L in MarkLevel]?: string }>({}),
    isWrong = (level: MarkLevel): boolean => readPoints(typed[level] ?? '0') === null
  const type = (level: MarkLevel, text: string): void => {
    const read = readPoints(text)
    setTyped({ ...typed, [level]: text })
    if (read !== null) onChange({ ...points, [level]: read })
  }
  const reset = (): void => {
    setTyped({})
    onChange(USUAL_POINTS)
  }
  return (
    <Sheet title={texts.title} closeWords={all.close} onClose={onClose}>
      <p>
        {texts.words} {texts.rule}
      </p>
      <div class="term-points">
        {MARK_LEVELS.map(level => (
          <label key={level}>
            <b>{all.words.levels[level]}</b>
            <input
              inputMode="decimal"
              value={typed[level] ?? points[level].toLocaleString(language, { useGrouping: false })}
              aria-invalid={isWrong(level)}
              onInput={event => type(level, event.currentTarget.value)}
            />
          </label>
        ))}
      </div>
      <p role="status">{MARK_LEVELS.some(isWrong) ? <b>{texts.wrong(POINTS_MAX)}</b> : <small>{texts.kept}</small>}</p>
      <div>
        <Button onClick={reset}>{texts.usual}</Button>
      </div>
    </Sheet>
  )
}
