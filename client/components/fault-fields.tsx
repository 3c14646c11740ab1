import { isNodeSelector } from '#shared/chaos/targets.ts'
import type { FaultField } from '#shared/sim/model/fault.ts'
import { Slider } from './controls.tsx'
import { formatNumber, numberText, targetSelectorsFor } from '../model/faults/form.ts'
import type { FormValue } from '../model/faults/form.ts'
import { targetName } from '../model/faults/groups.ts'
import { texts } from '../texts/cockpit.ts'

/** Target selectors that resolve to exactly one node. */
const oneNode: readonly string[] = ['leader', 'any', 'any-other']
const these = 'these'

export interface FormFieldProps {
  field: FaultField
  value: FormValue
  nodes: readonly string[]
  /** The nodes that the selectors in `value` currently resolve to. */
  resolved: readonly string[]
  /** Whether the mission has no leader. */
  unled: boolean
  onChange: (value: FormValue) => void
}

/** Renders the form control for one fault parameter. */
export function FormField({ field, value, nodes, resolved, unled, onChange }: FormFieldProps) {
  switch (field.type) {
    case 'nodes':
      return (
        <NodesField
          label={field.label}
          proper={field.proper}
          chosen={typeof value === 'object' ? value : []}
          nodes={nodes}
          resolved={resolved}
          unled={unled}
          onChange={onChange}
        />
      )
    case 'node':
      return (
        <label class="palette-field">
          <span>{field.label}</span>
          <select value={String(value)} onChange={event => onChange(event.currentTarget.value)}>
            {[...targetSelectorsFor(unled).filter(one => oneNode.includes(one)), ...nodes].map(one => (
              <option key={one} value={one}>
                {targetName(one, unled)}
              </option>
            ))}
          </select>
        </label>
      )
    case 'integer':
      return (
        <Slider
          label={field.label}
          min={field.min}
          max={field.max}
          step={field.step}
          value={Number(value)}
          text={field.unit === '' ? formatNumber(Number(value)) : numberText(field, Number(value))}
          onInput={onChange}
        />
      )
    case 'choice':
      return (
        <label class="palette-field">
          <span>{field.label}</span>
          <select value={String(value)} onChange={event => onChange(event.currentTarget.value)}>
            {field.options.map(one => (
              <option key={one} value={one}>
                {field.names?.[one] ?? one}
              </option>
            ))}
          </select>
        </label>
      )
  }
}

interface NodesFieldProps {
  label: string
  proper: boolean
  chosen: readonly string[]
  nodes: readonly string[]
  resolved: readonly string[]
  unled: boolean
  onChange: (value: readonly string[]) => void
}

/** Selects a set of nodes: either a selector that is resolved when the fault starts, or an explicit list. */
function NodesField({ label, proper, chosen, nodes, resolved, unled, onChange }: NodesFieldProps) {
  const [first = ''] = chosen
  // In a leaderless mission 'leader' also means any node, and is the option that the list offers.
  const word = chosen.length !== 1 || !isNodeSelector(first) ? these : unled && first === 'any' ? 'leader' : first
  return (
    <div class="nodes-field">
      <label class="palette-field">
        <span>{label}</span>
        <select
          value={word}
          onChange={event => onChange(event.currentTarget.value === these ? resolved : [event.currentTarget.value])}
        >
          {targetSelectorsFor(unled)
            .filter(one => !proper || one !== 'all')
            .map(one => (
              <option key={one} value={one}>
                {targetName(one, unled)}
              </option>
            ))}
          <option value={these}>{texts.faults.these}</option>
        </select>
      </label>
      {word === these && (
        <div class="node-chips" role="group" aria-label={label}>
          {nodes.map(node => (
            <button
              type="button"
              key={node}
              aria-pressed={chosen.includes(node)}
              onClick={() =>
                onChange(nodes.filter(one => (one === node ? !chosen.includes(one) : chosen.includes(one))))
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
