import { WRONG_ANSWER_PENALTY_KEY, WRONG_ANSWER_PENALTY_MAX } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { missionSpecificParameters } from '../../../model/cluster/mission-parameters.ts'
import { texts } from '../../../texts/instructor.ts'

const t = texts.setup

/** Edits the cluster-wide numeric parameters of the next round, and the cost of a wrong answer. */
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
  return (
    <details class="setup-numbers">
      <summary>{t.numbers}</summary>
      <div class="setup-choices">
        {missionSpecificParameters(mission).map(([name, choice]) => (
          <label class="setup-field" key={name}>
            <span>{choice.label}</span>
            <select
              class="field"
              value={chosen[name] ?? choice.defaultValue(nodeCount)}
              onChange={event => choose(name, Number(event.currentTarget.value), choice.defaultValue(nodeCount))}
            >
              {Array.from({ length: choice.max(nodeCount) - choice.min + 1 }, (_, offset) => choice.min + offset).map(
                value => (
                  <option key={value} value={value}>
                    {value}
                  </option>
                ),
              )}
            </select>
          </label>
        ))}
        <label class="setup-field" title={t.wrongCostsNote}>
          <span>{t.wrongCosts}</span>
          <input
            class="field"
            type="number"
            min={0}
            max={WRONG_ANSWER_PENALTY_MAX}
            value={chosen[WRONG_ANSWER_PENALTY_KEY] ?? mission.scoring.pay.wrongCosts}
            onChange={event => {
              const value = Math.round(event.currentTarget.valueAsNumber)
              if (value >= 0 && value <= WRONG_ANSWER_PENALTY_MAX)
                choose(WRONG_ANSWER_PENALTY_KEY, value, mission.scoring.pay.wrongCosts)
              else
                event.currentTarget.value = String(chosen[WRONG_ANSWER_PENALTY_KEY] ?? mission.scoring.pay.wrongCosts)
            }}
          />
        </label>
      </div>
    </details>
  )
}
