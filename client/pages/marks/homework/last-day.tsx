import { texts } from '../../../texts/homework-tab.ts'

const twoDigits = (number: number): string => String(number).padStart(2, '0')

/** The day of a time in ms since 1970 where this browser is, as a field has it: `2030-01-31`. */
export function dayOf(atMs: number): string {
  const date = new Date(atMs)
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`
}

/** The last millisecond of such a day; NaN for what is none. */
export const endOfDay = (day: string): number => new Date(`${day}T23:59:59.999`).getTime()

/** The field for the last day. `min`: the first day that may be chosen. */
export function LastDay({ day, min, onInput }: { day: string; min?: string; onInput: (day: string) => void }) {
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
