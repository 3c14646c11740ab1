import type { StartPosition, HasStartPositions } from '#shared/sim/model/start-position.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { SelectField } from '../forms.tsx'

interface Props {
  mission: HasStartPositions
  /** The id of the selected position, or undefined for the mission's normal start. */
  value: string | undefined
  labels: { label: string; beginning: string }
  class?: string
  onChange: (id: string | undefined, position: StartPosition | undefined) => void
}

/** Selects the start position of the next round. Renders nothing if the mission has none. */
export function PositionField({ mission, value, labels, class: name, onChange }: Props) {
  if (mission.setup.positions === undefined) return null
  return (
    <SelectField
      label={labels.label}
      labelClass={name}
      value={value ?? ''}
      options={['', ...Object.keys(mission.setup.positions)]}
      nameOf={id => findStartPosition(mission, id)?.title ?? labels.beginning}
      onChange={id => onChange(id || undefined, findStartPosition(mission, id))}
    />
  )
}
