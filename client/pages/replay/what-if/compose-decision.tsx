import { useMemo, useState } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, SegmentedControl, Slider } from '../../../components/index.ts'
import { replaceDecisionAlternative } from '../../../model/what-if/alternatives.ts'
import type { Alternative, RecordedDecision } from '../../../model/what-if/alternatives.ts'
import type { StudentFilledField } from '../../../model/student/missing-fields.ts'
import { formatValueWithUnit } from '../../../model/student/sliders.ts'
import { createActionValidator } from '../../../model/what-if/open-action.ts'
import type { OpenAction, FieldValues } from '../../../model/what-if/open-action.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as play } from '#text/play'
import { texts as all } from '#text/replay'
import { TimestampInput } from '../../play/round/action-form.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compose

export interface DecisionEditorProps {
  round: ReplayRound
  /** The node whose decisions are listed; null for all nodes. */
  node: NodeId | null
  decisions: readonly RecordedDecision[]
  onAdd: (part: Alternative) => void
}

/** Lists upcoming decisions. Each can be omitted, replaced by another action, or given other values. */
export function DecisionEditor({ round, node, decisions, onAdd }: DecisionEditorProps) {
  const [expandedKey, setExpandedKey] = useState('')
  if (decisions.length === 0)
    return <p class="quiet">{node === null ? texts.noDecision : texts.noDecisionOf({ node })}</p>
  return (
    <ul class="compose-decisions">
      {decisions.map(decision => {
        const open = decision.openActions.map(item => ({ item, key: `${decision.input} ${item.action.kind}` }))
        const expanded = open.find(({ key }) => key === expandedKey)
        return (
          <li key={decision.input}>
            <p>
              <time class="mono">{formatClock(decision.atMs)}</time> {decision.node}: {decision.actionLabel}
            </p>
            <div>
              {decision.alternatives.map(item => (
                <button type="button" key={item.key} class="button" onClick={() => onAdd(item)}>
                  {item.label}
                </button>
              ))}
              {open.map(({ item, key }) => (
                <button
                  type="button"
                  key={key}
                  class="button"
                  aria-expanded={key === expandedKey}
                  onClick={() => setExpandedKey(key === expandedKey ? '' : key)}
                >
                  {item.isRecorded
                    ? texts.otherValues
                    : `${all.whatIf.does({ node: decision.node, does: item.label, instead: decision.actionLabel })} ...`}
                </button>
              ))}
            </div>
            {expanded !== undefined && (
              <ValuesForm
                key={expanded.key}
                round={round}
                decision={decision}
                open={expanded.item}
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
  round: ReplayRound
  decision: RecordedDecision
  open: OpenAction
  onAdd: (part: Alternative) => void
}) {
  const [values, setValues] = useState<FieldValues>(open.values)
  const validate = useMemo(() => createActionValidator(round, decision.input), [round, decision.input])
  const refusal = validate({ ...open.action, ...values })
  const peers = round.replayed.recording.header.nodes.filter(item => item !== decision.node)
  const input = ({ name, field }: StudentFilledField) => {
    const set = (value: FieldValues[string]): void => setValues({ ...values, [name]: value })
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
            text={formatValueWithUnit(Number(values[name]), field.unit)}
            onInput={set}
          />
        )
      case 'stamp':
        return (
          <TimestampInput key={name} label={field.label} peers={peers} value={values[name] as number[]} onInput={set} />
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
            <SegmentedControl label={label} value={String(values[name])} onChange={set} options={options} />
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
        if (refusal === null) onAdd(replaceDecisionAlternative(decision, open, values))
      }}
    >
      {open.openFields.map(input)}
      <p class="compose-refusal" role="status">
        {refusal}
      </p>
      <Button type="submit" disabledReason={refusal}>
        {texts.add}
      </Button>
    </form>
  )
}
