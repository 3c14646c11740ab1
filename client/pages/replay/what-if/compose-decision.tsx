import { useMemo, useState } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, Segmented, Slider } from '../../../components/index.ts'
import { decidedAs } from '../../../model/what-if/alternatives.ts'
import type { Alternative, Decision } from '../../../model/what-if/alternatives.ts'
import type { OpenField } from '../../../model/student/desk.ts'
import { valueText } from '../../../model/student/sliders.ts'
import { refuserAt } from '../../../model/what-if/open-action.ts'
import type { OpenAction, Values } from '../../../model/what-if/open-action.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as play } from '../../../texts/play.ts'
import { texts as all } from '../../../texts/replay.ts'
import { StampInput } from '../../play/round/keys.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compose

export interface DecisionPartProps {
  round: Round
  /** The node whose decisions are listed; null for all nodes. */
  node: NodeId | null
  decisions: readonly Decision[]
  onAdd: (part: Alternative) => void
}

/** Lists upcoming decisions. Each can be omitted, replaced by another action, or given other values. */
export function DecisionPart({ round, node, decisions, onAdd }: DecisionPartProps) {
  const [expandedKey, setExpandedKey] = useState('')
  if (decisions.length === 0) return <p class="quiet">{node === null ? texts.noDecision : texts.noDecisionOf(node)}</p>
  return (
    <ul class="compose-decisions">
      {decisions.map(decision => {
        const open = decision.open.map(one => ({ one, key: `${decision.input} ${one.action.kind}` }))
        const expanded = open.find(({ key }) => key === expandedKey)
        return (
          <li key={decision.input}>
            <p>
              <time class="mono">{formatClock(decision.atMs)}</time> {decision.node}: {decision.did}
            </p>
            <div>
              {decision.otherwise.map(one => (
                <button type="button" key={one.key} class="button" onClick={() => onAdd(one)}>
                  {one.label}
                </button>
              ))}
              {open.map(({ one, key }) => (
                <button
                  type="button"
                  key={key}
                  class="button"
                  aria-expanded={key === expandedKey}
                  onClick={() => setExpandedKey(key === expandedKey ? '' : key)}
                >
                  {one.isSame ? texts.otherValues : `${all.whatIf.does(decision.node, one.label, decision.did)} ...`}
                </button>
              ))}
            </div>
            {expanded !== undefined && (
              <ValuesForm
                key={expanded.key}
                round={round}
                decision={decision}
                open={expanded.one}
                onAdd={part => {
                  onAdd(part)
                  setExpandedKey('')
                }}
              />
            )}
          </li>
        )
      })}
    </ul>
  )
}

/** Edits an action's values, showing the refusal that the student would have seen. */
function ValuesForm({
  round,
  decision,
  open,
  onAdd,
}: {
  round: Round
  decision: Decision
  open: OpenAction
  onAdd: (part: Alternative) => void
}) {
  const [values, setValues] = useState<Values>(open.values)
  const refusalOf = useMemo(() => refuserAt(round, decision.input), [round, decision.input])
  const refusal = refusalOf({ ...open.action, ...values })
  const peers = round.replayed.recording.header.nodes.filter(one => one !== decision.node)
  const input = ({ name, field }: OpenField) => {
    const set = (value: Values[string]): void => setValues({ ...values, [name]: value })
    switch (field.type) {
      case 'integer':
        return (
          <Slider
            key={name}
            label={field.label}
            min={field.min}
            max={field.max}
            step={field.step}
            value={Number(values[name])}
            text={valueText(Number(values[name]), field.unit)}
            onInput={set}
          />
        )
      case 'stamp':
        return (
          <StampInput key={name} label={field.label} peers={peers} value={values[name] as number[]} onInput={set} />
        )
      case 'peer':
      case 'choice': {
        const label = field.type === 'peer' ? play.toWhom : field.label
        const options =
          field.type === 'peer'
            ? peers.map(value => ({ value, label: value }))
            : field.options.map(value => ({ value, label: field.names?.[value] ?? value }))
        return (
          <div key={name} class="compose-value">
            <span>{label}</span>
            <Segmented label={label} value={String(values[name])} onChange={set} options={options} />
          </div>
        )
      }
    }
  }
  return (
    <form
      class="compose-form compose-values"
      aria-label={open.label}
      onSubmit={event => {
        event.preventDefault()
        if (refusal === null) onAdd(decidedAs(decision, open, values))
      }}
    >
      {open.asks.map(input)}
      <p class="compose-refusal" role="status">
        {refusal}
      </p>
      <Button type="submit" refusal={refusal}>
        {texts.add}
      </Button>
    </form>
  )
}
