import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/instructor'
import { SelectField } from '../../../components/index.ts'

const t = texts.setup

/** Edits the cluster-wide numeric parameters of the next round, if its mission has any. */
export function ClusterParameters({
  mission,
  nodeCount,
  chosen,
  onChoose,
}: {
  mission: Mission
  nodeCount: number
  chosen: { readonly [name: string]: number }
  onChoose: (chosen: { readonly [name: string]: number }) => void
}) {
  const choose = (name: string, value: number, defaultValue: number): void => {
    const { [name]: _before, ...rest } = chosen
    onChoose(value === defaultValue ? rest : { ...rest, [name]: value })
  }
  const parameters = Object.entries(mission.setup.parameters ?? {})
  if (parameters.length === 0) return null
  return (
    <details class="setup-numbers">
      <summary>{t.numbers}</summary>
      <div class="setup-choices">
        {parameters.map(([name, choice]) => (
          <SelectField
            key={name}
            label={choice.label}
            labelClass="setup-field"
            value={chosen[name] ?? choice.defaultValue(nodeCount)}
            options={Array.from({ length: choice.max(nodeCount) - choice.min + 1 }, (_, offset) => choice.min + offset)}
            nameOf={String}
            onChange={value => choose(name, value, choice.defaultValue(nodeCount))}
          />
        ))}
      </div>
    </details>
  )
}
