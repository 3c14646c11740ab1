import { isNodeSelector } from '#shared/chaos/selectors.ts'
import type { LabelledField } from '#shared/describe/faults.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Slider } from './controls.tsx'
import { formatFieldValue, isLeaderless, targetSelectorsFor, targetName } from '../model/faults/form.ts'
import type { FormValue } from '../model/faults/form.ts'
import { texts } from '#text/instructor-view'
import { Select } from './forms.tsx'

const EXPLICIT_NODES = 'these'

export interface FaultParameterFieldProps {
  field: LabelledField
  value: FormValue
  nodes: readonly string[]
  /** The nodes that the selectors in `value` currently resolve to. */
  resolved: readonly string[]
  mission: Mission
  onChange: (value: FormValue) => void
}

/** Renders the form control for one fault parameter. */
export function FaultParameterField(props: FaultParameterFieldProps) {
  const { field, value, onChange } = props
  switch (field.type) {
    case 'nodes':
      return <NodesField {...props} />
    case 'node':
      return <NodeField {...props} />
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
  }
}

/** Selects one node, by its relation to the leader or by its letter. */
function NodeField({ field: { label }, value, nodes, mission, onChange }: FaultParameterFieldProps) {
  return (
    <label class="palette-field">
      <span>{label}</span>
      <Select
        value={String(value)}
        options={['leader', 'any-other', ...nodes]}
        nameOf={option => targetName(option, mission)}
        onChange={onChange}
      />
    </label>
  )
}

/** Selects a set of nodes: either a selector that is resolved when the fault starts, or an explicit list. */
function NodesField({ field: { label }, value, nodes, resolved, mission, onChange }: FaultParameterFieldProps) {
  const selected = typeof value === 'object' ? value : []
  const [first = ''] = selected
  // In a leaderless mission the selectors 'leader' and 'any' mean the same. The dropdown offers only 'leader', so show
  // 'any' as that option.
  const selector =
    selected.length !== 1 || !isNodeSelector(first)
      ? EXPLICIT_NODES
      : isLeaderless(mission) && first === 'any'
        ? 'leader'
        : first
  return (
    <div class="nodes-field">
      <label class="palette-field">
        <span>{label}</span>
        <Select
          value={selector}
          options={[...targetSelectorsFor(mission), EXPLICIT_NODES]}
          nameOf={option => (option === EXPLICIT_NODES ? texts.faults.these : targetName(option, mission))}
          onChange={option => onChange(option === EXPLICIT_NODES ? resolved : [option])}
        />
      </label>
      {selector === EXPLICIT_NODES && <NodeChips label={label} nodes={nodes} selected={selected} onChange={onChange} />}
    </div>
  )
}

interface NodeChipsProps {
  label: string
  nodes: readonly string[]
  selected: readonly string[]
  onChange: (selected: readonly string[]) => void
}

/** Renders a toggle button for each node. The selection keeps the order of `nodes`. */
export function NodeChips({ label, nodes, selected, onChange }: NodeChipsProps) {
  const toggle = (node: string): void => onChange(nodes.filter(id => selected.includes(id) !== (id === node)))
  return (
    <div class="node-chips" role="group" aria-label={label}>
      {nodes.map(node => (
        <button type="button" key={node} aria-pressed={selected.includes(node)} onClick={() => toggle(node)}>
          {node}
        </button>
      ))}
    </div>
  )
}
