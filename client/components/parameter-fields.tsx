import { useLayoutEffect, useRef } from 'preact/hooks'
import { isSwitch } from '#shared/describe/parameters.ts'
import type { ClusterParameter, Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/parameters'
import { Checkbox, SelectField } from './forms.tsx'
import './parameter-fields.css'

type Chosen = { readonly [name: string]: number }

interface ParameterFieldsProps {
  mission: Mission
  /** The size of the cluster, including any nodes that only bots play. */
  nodes: number
  /** The parameters that differ from their defaults. */
  chosen: Chosen
  onChange(chosen: Chosen): void
}

/** Edits a mission's cluster-wide parameters. Renders nothing if it has none. */
export function ParameterFields({ mission, nodes, chosen, onChange }: ParameterFieldsProps) {
  const details = useRef<HTMLDetailsElement>(null)
  const hasChoice = Object.keys(chosen).length > 0
  // An outage or a saved lesson can set a parameter, which must not stay out of sight.
  useLayoutEffect(() => {
    if (hasChoice && details.current !== null) details.current.open = true
  }, [hasChoice])
  const parameters = Object.entries(mission.setup.parameters ?? {})
  if (parameters.length === 0) return null
  return (
    <details class="parameter-fields" ref={details}>
      <summary>{texts.heading}</summary>
      <div>
        {parameters.map(([name, parameter]) => {
          const { [name]: value = parameter.defaultValue(nodes), ...others } = chosen
          const choose = (next: number): void =>
            onChange(next === parameter.defaultValue(nodes) ? others : { ...others, [name]: next })
          return <ParameterField key={name} parameter={parameter} nodes={nodes} value={value} onChange={choose} />
        })}
      </div>
    </details>
  )
}

interface ParameterFieldProps {
  parameter: ClusterParameter
  nodes: number
  value: number
  onChange(value: number): void
}

function ParameterField({ parameter, nodes, value, onChange }: ParameterFieldProps) {
  const { label, switchHint, min } = parameter
  if (isSwitch(parameter))
    return (
      <Checkbox
        class="parameter-switch"
        label={
          <>
            <span>{label}</span> <small>{switchHint}</small>
          </>
        }
        checked={value === 1}
        onChange={isOn => onChange(Number(isOn))}
      />
    )
  return (
    <SelectField
      label={label}
      labelClass="parameter-number"
      value={value}
      options={Array.from({ length: parameter.max(nodes) - min + 1 }, (_, offset) => min + offset)}
      nameOf={String}
      onChange={onChange}
    />
  )
}
