import type { ComponentChild } from 'preact'
import { sumBy } from '#shared/util/arithmetic.ts'

export interface TallyChartProps {
  label: string
  options: readonly { label: ComponentChild; count: number; note: string | null; own: boolean }[]
}

/** A bar chart of the answers to a question, with counts. The viewer's own choice is highlighted. */
export function TallyChart({ label, options }: TallyChartProps) {
  const total = Math.max(
    1,
    sumBy(options, option => option.count),
  )
  return (
    <ol class="tally" aria-label={label}>
      {options.map(option => (
        <li class={option.own ? 'is-own' : ''}>
          <b>{option.label}</b>
          <span class="tally-bar" aria-hidden="true">
            <i style={{ width: `${(option.count / total) * 100}%` }} />
          </span>
          <span class="tally-count">{option.count}</span>
          {option.note !== null && <small>{option.note}</small>}
        </li>
      ))}
    </ol>
  )
}
