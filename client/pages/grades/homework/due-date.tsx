import { texts } from '#text/homework-tab'

/** Returns the last millisecond of a local date, or NaN if the date is invalid. */
export const endOfDay = (day: string): number => new Date(`${day}T23:59:59.999`).getTime()

/** Input for the due date. `min` is the earliest selectable date. */
export function DueDateField({ day, min, onInput }: { day: string; min?: string; onInput: (day: string) => void }) {
  return (
    <label class="homework-field">
      <span>{texts.lastDay}</span>
      <input
        type="date"
        class="field"
        required
        min={min}
        max="2090-12-31"
        value={day}
        onInput={event => onInput(event.currentTarget.value)}
      />
    </label>
  )
}
