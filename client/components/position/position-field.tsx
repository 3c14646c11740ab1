import type { StartPosition, HasStartPositions } from '#shared/sim/model/start-position.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'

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
    <label class={name}>
      <span>{labels.label}</span>
      <select
        class="field"
        value={value ?? ''}
        onChange={({ currentTarget: { value: id } }) => onChange(id || undefined, findStartPosition(mission, id))}
      >
        <option value="">{labels.beginning}</option>
        {Object.entries(mission.setup.positions).map(([id, { title }]) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
    </label>
  )
}
