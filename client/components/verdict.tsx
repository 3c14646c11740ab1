import { meets } from '#shared/analysis/figures.ts'
import type { Figure } from '#shared/sim/model/figure.ts'
import { texts } from '../texts/common.ts'
import { Icon } from './icon.tsx'

export interface VerdictProps {
  objective: Figure['objective']
  value: number | null
  /** Says it in words beside the sign; else they are for the ear alone. */
  words?: boolean
  /** Only a missed objective is marked: where there is little room, and where a round still runs. */
  missedOnly?: boolean
}

/**
 * Whether a figure is what it should be: the one way to say it, wherever a figure stands. Nothing where nothing is
 * asked of it, or there is nothing to say yet.
 */
export function Verdict({ objective, value, words = false, missedOnly = false }: VerdictProps) {
  const met = meets({ objective }, value)
  const said = met === true ? texts.met : texts.missed
  if (met === null || (met && missedOnly)) return null
  return (
    <span class={met ? 'verdict' : 'verdict is-missed'}>
      <Icon name={met ? 'check' : 'cross'} sizePx={14} {...(words ? {} : { label: said })} />
      {words && said}
    </span>
  )
}
