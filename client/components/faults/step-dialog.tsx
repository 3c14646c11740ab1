// The form that adds one of a mission's suggested faults to a plan, or changes the start and length of a listed one.

import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { suggestedFaultTitle } from '#shared/describe/faults.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { suggestedFaults } from '#shared/faults/suggested.ts'
import { capitalize } from '#shared/i18n/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/fault-list'
import { describeMisfit, withAddedFault, withTiming } from '../../model/faults/chosen-faults.ts'
import type { FaultsRound, Timing } from '../../model/faults/chosen-faults.ts'
import { paramsByTarget } from '../../model/faults/fault-targets.ts'
import { targetName } from '../../model/faults/form.ts'
import { Button } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import { Checkbox, Form, SelectField } from '../forms.tsx'
import { InputField } from '../input-field.tsx'

const t = texts.timing

/** When a first fault starts by default. By then a cluster has settled and, if it elects one, has a leader. */
const FIRST_START_MS = 40_000
/** The default time between the end of the last fault and the start of an added one. */
const RECOVERY_MS = 20_000

interface StepDialogProps extends FaultsRound {
  audience: 'class' | 'bots'
  value: FaultChoice
  plan: FaultPlan
  /** The step that is changed, or null to add one. */
  index: number | null
  onEdit(plan: FaultPlan): void
  onClose(): void
}

export function StepDialog(props: StepDialogProps) {
  const { index, onClose } = props
  return (
    <Dialog name="fault-step" title={index === null ? texts.add : t.title} onClose={onClose}>
      {close =>
        index === null ? (
          <AddForm {...props} onClose={close} />
        ) : (
          <ChangeForm {...props} index={index} onClose={close} />
        )
      }
    </Dialog>
  )
}

/** Returns a start after the plan's faults, or the usual first start if the round has no time left for that. */
function defaultStartMs({ steps }: FaultPlan, roundMs: SimMs): SimMs {
  const ends = steps.map(step => step.atMs + (step.do === 'fault' ? (step.durationMs ?? 0) : 0) + RECOVERY_MS)
  const afterMs = Math.max(FIRST_START_MS, ...ends)
  const startMs = afterMs + RECOVERY_MS <= roundMs ? afterMs : Math.min(FIRST_START_MS, roundMs / 2)
  return Math.floor(startMs / 1_000) * 1_000
}

function AddForm(props: StepDialogProps) {
  const { mission, value, plan, durationMs } = props
  const offered = suggestedFaults(mission)
  const [id, setId] = useState(offered[0]?.id ?? '')
  const [chosenTarget, setTarget] = useState('')
  const [keepsPlan, setKeepsPlan] = useState(value !== 'mission')
  const fault = offered.find(other => other.id === id)
  if (fault === undefined) return null
  const base = keepsPlan ? plan : { ...plan, steps: [] }
  const targets = paramsByTarget(fault, props, props.audience === 'class')
  const target = targets.has(chosenTarget) ? chosenTarget : ([...targets.keys()][0] ?? '')
  const aimed = { ...fault, params: targets.get(target) ?? fault.params }
  const titles = new Map(offered.map(other => [other.id, suggestedFaultTitle(mission, other)]))
  return (
    <TimingForm
      {...props}
      type={fault.type}
      defaults={{ atMs: defaultStartMs(base, durationMs), durationMs: fault.durationMs }}
      stepIndex={base.steps.length}
      build={timing => withAddedFault(base, aimed, timing, props)}
      submitLabel={t.add}
    >
      <SelectField
        label={t.fault}
        value={id}
        options={[...titles.keys()]}
        nameOf={option => titles.get(option) ?? option}
        onChange={option => {
          setId(option)
          setTarget('')
        }}
      />
      {targets.size > 0 && (
        <SelectField
          label={fault.type === 'partition' ? t.side : t.target}
          value={target}
          options={[...targets.keys()]}
          nameOf={option => capitalize(targetName(option, mission))}
          onChange={setTarget}
        />
      )}
      {value === 'mission' && plan.steps.length > 0 && (
        <Checkbox class="option-row" label={t.keepMission} checked={keepsPlan} onChange={setKeepsPlan} />
      )}
    </TimingForm>
  )
}

function ChangeForm(props: StepDialogProps & { index: number }) {
  const { plan, index } = props
  const step = plan.steps[index]
  if (step?.do !== 'fault') return null
  return (
    <TimingForm
      {...props}
      type={step.type}
      defaults={step}
      stepIndex={index}
      build={timing => withTiming(plan, index, timing)}
      submitLabel={t.change}
    />
  )
}

interface TimingFormProps extends StepDialogProps {
  type: string
  /** What a field holds until something is typed into it. */
  defaults: Timing
  /** Returns the plan in which the step at `stepIndex` has this timing. */
  build(timing: Timing): FaultPlan
  stepIndex: number
  submitLabel: string
  children?: ComponentChildren
}

const toMs = (seconds: string): SimMs => Math.round(Number(seconds) * 1_000)
const toSeconds = (ms: SimMs | null): string => (ms === null ? '' : String(ms / 1_000))

function TimingForm(props: TimingFormProps) {
  const { mission, durationMs: roundMs, type, defaults, build, stepIndex, submitLabel, children, onEdit } = props
  const [typed, setTyped] = useState<{ start?: string; length?: string }>({})
  const [error, setError] = useState<string | null>(null)
  const { start = toSeconds(defaults.atMs), length = toSeconds(defaults.durationMs) } = typed
  const { canLastUntilHealed = false, durationMsMax = roundMs } = faultRegistry[type] ?? {}
  const plan = build({ atMs: toMs(start), durationMs: length === '' ? null : toMs(length) })
  const step = plan.steps[stepIndex]
  const submit = (): void => {
    const result = fitPlan(plan, props)
    if (!result.ok) return setError(describeMisfit(result.misfit))
    props.onClose()
    onEdit(result.plan)
  }
  return (
    <Form class="fault-step" onSubmit={submit}>
      {children}
      <div class="fault-timing">
        <InputField
          label={t.start}
          type="number"
          required
          min={0}
          max={Math.max(roundMs - 1_000, defaults.atMs) / 1_000}
          step="any"
          value={start}
          onInput={text => setTyped({ ...typed, start: text })}
        />
        <InputField
          label={t.length}
          type="number"
          required={!canLastUntilHealed}
          placeholder={canLastUntilHealed ? t.untilHealed : undefined}
          min={0.001}
          max={durationMsMax / 1_000}
          step="any"
          value={length}
          onInput={text => setTyped({ ...typed, length: text })}
        />
      </div>
      <small>{t.roundLength({ ms: roundMs })}</small>
      <p>{step && describeStep(step, plan.steps, mission)}</p>
      {error !== null && (
        <p class="faults-error" role="alert">
          {error}
        </p>
      )}
      <Button kind="primary" type="submit">
        {submitLabel}
      </Button>
    </Form>
  )
}
