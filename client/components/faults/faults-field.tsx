// The one list of faults, for a single round, a lesson's round and a cluster of bots. The field names the choice and
// lists its faults. The dialogs that change it are loaded on demand.

import { useEffect, useId, useRef, useState } from 'preact/hooks'
import { outageIdOf } from '#shared/chaos/fault-choice.ts'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { withoutStep } from '#shared/chaos/plan-steps.ts'
import { fitTitle } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts } from '#text/fault-list'
import type { ClassAccess } from '../../api/http.ts'
import { describeMisfit, editablePlanOf, nameOfChoice } from '../../model/faults/chosen-faults.ts'
import type { FaultsRound } from '../../model/faults/chosen-faults.ts'
import { Button, LinkButton } from '../controls.tsx'
import { lazyComponent, useLoaded } from '../hooks/use-loaded.ts'
import { Icon } from '../icon.tsx'
import { OutageNote } from '../outage/outage-note.tsx'
import './faults-field.css'

export interface FaultsFieldProps extends FaultsRound {
  /** A class is offered only the outages whose point students show too. */
  audience: 'class' | 'bots'
  /** The class whose rounds and lessons are offered. Default: the classes that this browser has saved. */
  access?: ClassAccess | undefined
  value: FaultChoice
  /** For an outage, the caller also switches to its mission, size and parameters. */
  onChange(choice: FaultChoice): void
}

const SourcesDialog = lazyComponent(async () => (await import('./sources-dialog.tsx')).SourcesDialog)
const StepDialog = lazyComponent(async () => (await import('./step-dialog.tsx')).StepDialog)

/** A number is the index of the step that is being changed. */
type OpenDialog = 'sources' | 'add' | number | null

export function FaultsField(props: FaultsFieldProps) {
  const { value } = props
  const id = useId()
  const opener = useRef<HTMLButtonElement>(null)
  const [dialog, setDialog] = useState<OpenDialog>(null)
  const close = (): void => setDialog(null)
  const plan = editablePlanOf(value, props)
  const isOwnPlan = typeof value === 'object' && 'plan' in value
  const outageId = outageIdOf(value)
  const root = useRef<HTMLDivElement>(null)
  const hasChanged = useRef(false)
  const onChange = (choice: FaultChoice): void => {
    hasChanged.current = true
    props.onChange(choice)
  }
  // The field may be at the end of a panel, where what it now lists would be out of sight.
  useEffect(() => {
    if (hasChanged.current) root.current?.scrollIntoView({ block: 'nearest' })
    hasChanged.current = false
  }, [nameOfChoice(value), plan.steps.length])
  const edit = (edited: FaultPlan): void => onChange(edited.steps.length === 0 ? 'none' : { plan: edited })
  const remove = (index: number): void => {
    // The pressed button goes with its step.
    opener.current?.focus()
    edit(withoutStep(plan, index))
  }
  return (
    <div class="faults-field" ref={root} role="group" aria-labelledby={`${id}-label`}>
      <div class="faults-head">
        <span id={`${id}-label`}>{texts.label}</span>
        <Button kind="quiet" icon="plus" opensDialog onClick={() => setDialog('add')}>
          {texts.add}
        </Button>
      </div>
      <button
        type="button"
        id={id}
        class="faults-choice"
        ref={opener}
        aria-haspopup="dialog"
        aria-labelledby={`${id}-label ${id}`}
        onClick={() => setDialog('sources')}
      >
        <span>{nameOfChoice(value)}</span>
        <Icon name="down" />
      </button>
      {outageId !== undefined && <OutageNote id={outageId} />}
      {isOwnPlan && <MisfitAlert {...props} plan={value.plan} />}
      {plan.steps.length === 0 ? (
        <small>{texts.sources.none.note}</small>
      ) : (
        <details open={isOwnPlan}>
          <summary>{summaryOf(plan, props)}</summary>
          <StepList {...props} plan={plan} onEdit={setDialog} onRemove={remove} />
          {value === 'mission' && props.missionSteps.some(step => step.jitterMs) && <small>{texts.jitter}</small>}
          <LinkButton
            onClick={() => void savePlan(isOwnPlan ? value.plan : { ...plan, title: fitTitle(nameOfChoice(value)) })}
          >
            {texts.save}
          </LinkButton>
        </details>
      )}
      {dialog === 'sources' && <SourcesDialog {...props} onChange={onChange} onClose={close} />}
      {dialog !== null && dialog !== 'sources' && (
        <StepDialog {...props} plan={plan} index={dialog === 'add' ? null : dialog} onEdit={edit} onClose={close} />
      )}
    </div>
  )
}

async function savePlan(plan: FaultPlan): Promise<void> {
  const { downloadPlan } = await import('../../model/faults/plan-file.ts')
  downloadPlan(plan)
}

function summaryOf({ steps }: FaultPlan, { durationMs }: FaultsRound): string {
  const faults = steps.filter(step => step.do === 'fault')
  return texts.summary({ count: faults.length, late: faults.filter(({ atMs }) => atMs >= durationMs).length })
}

/** Says why the round cannot have the plan, if its mission or size has changed since the plan was chosen. */
function MisfitAlert({ plan, mission, nodes, position }: FaultsRound & { plan: FaultPlan }) {
  const result = useLoaded(
    async () => (await import('#shared/chaos/fit-plan.ts')).fitPlan(plan, { mission, nodes, position }),
    [plan, mission, nodes, position],
  )
  if (result === null || result.ok) return null
  return (
    <p class="faults-error" role="alert">
      {describeMisfit(result.misfit)}
    </p>
  )
}

interface StepListProps extends FaultsRound {
  plan: FaultPlan
  onEdit(index: number): void
  onRemove(index: number): void
}

function StepList({ plan, mission, durationMs, onEdit, onRemove }: StepListProps) {
  const inOrder = [...plan.steps.entries()].toSorted(([, a], [, b]) => a.atMs - b.atMs)
  return (
    <ol class="faults-steps">
      {inOrder.map(([index, step]) => {
        const time = formatClock(step.atMs, 'm:ss')
        const effect = describeStep(step, plan.steps, mission)
        const sentence = step.do === 'halt' ? effect : texts.lasting({ effect, ms: step.durationMs ?? 0 })
        return (
          <li key={index}>
            {step.do === 'fault' ? (
              <button
                type="button"
                class="link mono"
                aria-haspopup="dialog"
                aria-label={texts.retime({ time, sentence })}
                title={texts.timing.title}
                onClick={() => onEdit(index)}
              >
                {time}
              </button>
            ) : (
              <span class="mono">{time}</span>
            )}
            <p>
              {sentence} {step.atMs >= durationMs && <b class="faults-late">{texts.late}</b>}
            </p>
            <button
              type="button"
              class="faults-remove"
              aria-label={texts.remove({ time, sentence })}
              onClick={() => onRemove(index)}
            >
              <Icon name="cross" />
            </button>
          </li>
        )
      })}
    </ol>
  )
}
