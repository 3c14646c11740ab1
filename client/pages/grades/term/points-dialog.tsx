import { useState, useEffect, useRef } from 'preact/hooks'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_THRESHOLDS, DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { POINTS_MAX, parsePoints } from '#shared/lesson/term/points.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { GradeLevel } from '#shared/wire/work.ts'
import { texts as termText } from '#text/lesson/term'
import { Button, Checkbox, Dialog } from '../../../components/index.ts'
import { language } from '#language'
import { texts as all } from '#text/term'
import { saveGradingScale } from '../../../api/homework.ts'
import { retryWithBackoff } from '../../../api/work.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { trackChange } from '../../../model/grading/pending-changes.ts'
import { loadCachedScale } from '../../../model/grading/term-cache.ts'

const texts = all.points

/**
 * Returns the class's grading scale from the server. A change shows at once and is saved in the background. `errorText`
 * says why the latest one was not saved.
 */
export function useGradingScale({ access, work, refresh }: ClassWorkProps): {
  scale: GradingScale
  errorText: string | null
  setScale: (scale: GradingScale) => void
} {
  const [local] = useState(() => loadCachedScale(access.code))
  const [pending, setPending] = useState<GradingScale | null>(null)
  const [errorText, setErrorText] = useState<string | null>(null)
  const latest = useRef({ scale: local, request: Promise.resolve() }).current
  const send = async (scale: GradingScale): Promise<void> => {
    if (scale !== latest.scale) return
    const result = await retryWithBackoff(async () => {
      const attempt = await saveGradingScale(access, scale)
      setErrorText(attempt.ok ? null : attempt.reason)
      return attempt
    })
    if (!result.ok) return
    await refresh()
    if (scale === latest.scale) setPending(null)
  }
  const setScale = (scale: GradingScale): void => {
    setPending(scale)
    latest.scale = scale
    // One request at a time, so that an earlier number never overtakes a later one.
    latest.request = trackChange(latest.request.then(() => send(scale)))
  }
  useEffect(() => {
    if (work.scale === undefined && JSON.stringify(local) !== JSON.stringify(DEFAULT_SCALE)) setScale(local)
  }, [])
  return { scale: pending ?? work.scale ?? local, errorText, setScale }
}

interface LevelInputsProps<L extends GradeLevel> {
  values: { readonly [level in L]: number }
  max: number
  labelOf: (level: string) => string
  onChange: (values: LevelInputsProps<L>['values']) => void
}

/**
 * Shows a number input for each grade level. Valid input takes effect immediately; invalid input stays in its field and
 * is flagged.
 */
function LevelInputs<L extends GradeLevel>({ values, max, labelOf, onChange }: LevelInputsProps<L>) {
  const [drafts, setDrafts] = useState<{ [level in GradeLevel]?: string }>({})
  const levels = GRADE_LEVELS.filter((level): level is L => level in values)
  const isInvalid = (level: L): boolean => parsePoints(drafts[level] ?? '0', max) === null
  const handleInput = (level: L, text: string): void => {
    const parsed = parsePoints(text, max)
    setDrafts({ ...drafts, [level]: text })
    if (parsed !== null) onChange({ ...values, [level]: parsed })
  }
  return (
    <div class="term-points">
      {levels.map(level => (
        <label key={level}>
          <b>{labelOf(termText.levels[level])}</b>
          <input
            class="compact-field"
            inputMode="decimal"
            value={drafts[level] ?? values[level].toLocaleString(language, { useGrouping: false })}
            aria-invalid={isInvalid(level)}
            onInput={event => handleInput(level, event.currentTarget.value)}
          />
        </label>
      ))}
      {levels.some(isInvalid) && <p role="alert">{texts.wrong({ max })}</p>}
    </div>
  )
}

interface PointsDialogProps {
  scale: GradingScale
  /** Why the latest change is not on the server, or null. */
  errorText: string | null
  onChange: (scale: GradingScale) => void
  onClose: () => void
}

/** Dialog that sets the points for each grade level and the thresholds for grading homework rounds automatically. */
export function PointsDialog({ scale, errorText, onChange, onClose }: PointsDialogProps) {
  const { points, thresholds, isOverdueZero = false } = scale
  const [resetCount, setResetCount] = useState(0)
  const reset = (): void => {
    setResetCount(resetCount + 1)
    onChange(DEFAULT_SCALE)
  }
  return (
    <Dialog name="points" title={texts.title} onClose={onClose}>
      <p>{texts.text}</p>
      <LevelInputs
        key={`points ${resetCount}`}
        values={points}
        max={POINTS_MAX}
        labelOf={level => level}
        onChange={next => onChange({ ...scale, points: next })}
      />
      <Checkbox
        class="term-line"
        label={texts.byScore}
        checked={thresholds !== null}
        onChange={checked => onChange({ ...scale, thresholds: checked ? DEFAULT_THRESHOLDS : null })}
      />
      {thresholds !== null && (
        <LevelInputs
          key={`thresholds ${resetCount}`}
          values={thresholds}
          max={100}
          labelOf={level => texts.from({ level })}
          onChange={next => onChange({ ...scale, thresholds: next })}
        />
      )}
      <Checkbox
        class="term-line"
        label={texts.overdueZero}
        checked={isOverdueZero}
        onChange={checked => onChange({ ...scale, isOverdueZero: checked })}
      />
      <small>{texts.late}</small>
      <div class="term-line">
        <Button onClick={reset}>{texts.restoreDefaults}</Button>
        {errorText === null ? (
          <small>{texts.storageNote}</small>
        ) : (
          <p role="alert">
            {texts.notSaved} {errorText}
          </p>
        )}
      </div>
    </Dialog>
  )
}
