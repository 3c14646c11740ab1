import { isNodeSelector } from '#shared/chaos/selectors.ts'
import type { LabelledField } from '#shared/describe/faults.ts'
import { Slider } from './controls.tsx'
import { formatFieldValue, targetSelectorsFor } from '../model/faults/form.ts'
import type { FormValue } from '../model/faults/form.ts'
import { targetName } from '../model/faults/groups.ts'
import { texts } from '#text/instructor-view'

const EXPLICIT_NODES = 'these'

export interface FaultParameterFieldProps {
  field: LabelledField
  value: FormValue
  nodes: readonly string[]
  /** The nodes that the selectors in `value` currently resolve to. */
  resolved: readonly string[]
  /** Whether the mission has no leader. */
  isLeaderless: boolean
  onChange: (value: FormValue) => void
}

/** Renders the form control for one fault parameter. */
export function FaultParameterField({
  field,
  value,
  nodes,
  resolved,
  isLeaderless,
  onChange,
}: FaultParameterFieldProps) {
  switch (field.type) {
    case 'nodes':
      return (
        <NodesField
          label={field.label}
          selected={typeof value === 'object' ? value : []}
          nodes={nodes}
          resolved={resolved}
          isLeaderless={isLeaderless}
          onChange={onChange}
        />
      )
    case 'integer':
      return (
        <Slider
          label={field.label}
          min={field.min}
          max={field.max}
          step={field.step}
          value={Number(value)}
          text={formatFieldValue(field, Number(value))}
          onInput={onChange}
        />
      )
    case 'choice':
      return (
        <label class="palette-field">
          <span>{field.label}</span>
          <select value={String(value)} onChange={event => onChange(event.currentTarget.value)}>
            {field.options.map(option => (
              <option key={option} value={option}>
                {field.names?.[option] ?? option}
              </option>
            ))}
          </select>
        </label>
      )
  }
}

interface NodesFieldProps {
  label: string
  selected: readonly string[]
  nodes: readonly string[]
  resolved: readonly string[]
  isLeaderless: boolean
  onChange: (value: readonly string[]) => void
}

/** Selects a set of nodes: either a selector that is resolved when the fault starts, or an explicit list. */
function NodesField({ label, selected, nodes, resolved, isLeaderless, onChange }: NodesFieldProps) {
  const [first = ''] = selected
  // In a leaderless mission the selectors 'leader' and 'any' mean the same. The dropdown offers only 'leader', so show
  // 'any' as that option.
  const selector =
    selected.length !== 1 || !isNodeSelector(first)
      ? EXPLICIT_NODES
      : isLeaderless && first === 'any'
        ? 'leader'
        : first
  return (
    <div class="nodes-field">
      <label class="palette-field">
        <span>{label}</span>
        <select
          value={selector}
          onChange={event =>
            onChange(event.currentTarget.value === EXPLICIT_NODES ? resolved : [event.currentTarget.value])
          }
        >
          {targetSelectorsFor(isLeaderless).map(option => (
            <option key={option} value={option}>
              {targetName(option, isLeaderless)}
            </option>
          ))}
          <option value={EXPLICIT_NODES}>{texts.faults.these}</option>
        </select>
      </label>
      {selector === EXPLICIT_NODES && (
        <div class="node-chips" role="group" aria-label={label}>
          {nodes.map(node => (
            <button
              type="button"
              key={node}
              aria-pressed={selected.includes(node)}
              onClick={() =>
                onChange(
                  nodes.filter(option => (option === node ? !selected.includes(option) : selected.includes(option))),
                )
              }
            >
              {node}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
