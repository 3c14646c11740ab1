import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { texts } from '#text/common'
import { Icon } from './icon.tsx'

export interface ObjectiveVerdictProps {
  objective: Metric['objective']
  value: number | null
  /** Shows the verdict as text beside the icon. Otherwise only screen readers get the text. */
  showText?: boolean
  /** Renders nothing for an objective that is met. For tight layouts and running rounds. */
  missedOnly?: boolean
}

/** Shows whether a metric meets its objective. Renders nothing if there is no objective or no value yet. */
export function ObjectiveVerdict({ objective, value, showText = false, missedOnly = false }: ObjectiveVerdictProps) {
  const met = meetsObjective({ objective }, value)
  const label = met === true ? texts.met : texts.missed
  if (met === null || (met && missedOnly)) return null
  return (
    <span class={met ? 'verdict' : 'verdict is-missed'}>
      <Icon name={met ? 'check' : 'cross'} sizePx={14} {...(showText ? {} : { label: label })} />
      {showText && label}
    </span>
  )
}
