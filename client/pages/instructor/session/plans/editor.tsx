import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { SESSION_FAULTS, STEPS_MAX } from '#shared/classroom/session/plan.ts'
import type { SessionMission, SessionPlan } from '#shared/classroom/session/plan.ts'
import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { cuePositionsOf } from '#shared/lesson/sessions/cues.ts'
import { encodeSessionPlan, parseSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { Button, CopyableLink, Notice } from '../../../../components/index.ts'
import { getPublicUrl } from '../../../../link/api/origins.ts'
import { saveFile } from '../../../../link/storage/save-file.ts'
import { loadSessionPlans, saveSessionPlan, encodeSessionFragment } from '../../../../link/storage/session-plans.ts'
import { courseEntries } from '../../../../localized/course.ts'
import { planFileName } from '../../../../model/faults/upcoming-steps.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/session'
import { missionName, planName, stepName } from '../names.ts'
import { withStartPosition, newCue, replaceItem } from './edits.ts'
import { formatSessionPlanError } from './format-error.ts'
import { TextField, OrderControls, SelectField } from './fields.tsx'
import { StepFields } from './step-fields.tsx'
import { AddressNotice } from '../../../../components/class/address-notice.tsx'

const t = texts.edit

interface SessionPlanEditorProps {
  initialPlan: SessionPlan
  onStart(plan: SessionPlan): void
  onBack(): void
}

/**
 * The plan being edited and the JSON of its original. Kept at module level, so that closing the dialog with Escape
 * loses no edits.
 */
let unsavedDraft: { initialPlan: string; plan: SessionPlan } | null = null

/**
 * Edits a session plan. Before it is saved, shared or started, the plan passes the same validation as an imported file.
 */
export function SessionPlanEditor({ initialPlan, onStart, onBack }: SessionPlanEditorProps) {
  const [plan, setPlan] = useState(() =>
    unsavedDraft?.initialPlan === JSON.stringify(initialPlan)
      ? unsavedDraft.plan
      : { ...initialPlan, title: planName(initialPlan) },
  )
  const [index, setIndex] = useState(0)
  const [feedback, setFeedback] = useState<{ text: string } | { link: string } | null>(null)
  /** State before the latest change, if that change removed something. Used for undo. */
  const [beforeRemoval, setBeforeRemoval] = useState<{ plan: SessionPlan; index: number } | null>(null)
  const feedbackRef = useRef<HTMLDivElement>(null)
  const ownVersions = useRef([JSON.stringify(initialPlan)])
  const { steps } = plan
  const step = steps[index]
  const parsed = parseSessionPlan(JSON.stringify(plan))
  const refusal = parsed.ok ? null : formatSessionPlanError(parsed.error)
  useLayoutEffect(() => {
    if (feedback !== null) feedbackRef.current?.scrollIntoView({ block: 'nearest' })
  }, [feedback])
  const change = (patch: Partial<SessionPlan>): void => {
    unsavedDraft = { initialPlan: JSON.stringify(initialPlan), plan: { ...plan, ...patch } }
    setPlan(unsavedDraft.plan)
    setFeedback(null)
    setBeforeRemoval(cuePositionsOf(unsavedDraft.plan).length < cuePositionsOf(plan).length ? { plan, index } : null)
  }
  const reorder = (next: SessionPlan['steps'], stepIndex: number): void => {
    change({ steps: next })
    setIndex(stepIndex)
  }
  const withPlan = (act: (valid: SessionPlan) => unknown) => (): void => {
    if (parsed.ok) act(parsed.plan)
  }
  const save = (valid: SessionPlan): void => {
    // Saving replaces the plan of the same title, which must be the one that was opened or last saved here.
    const replaced = loadSessionPlans().find(({ title }) => title === valid.title)
    if (replaced !== undefined && ![...ownVersions.current, JSON.stringify(valid)].includes(JSON.stringify(replaced)))
      return setFeedback({ text: t.titleTaken })
    const isStored = saveSessionPlan(valid)
    if (isStored) unsavedDraft = null
    ownVersions.current.push(JSON.stringify(valid))
    setFeedback({ text: isStored ? t.saved : t.notSaved })
  }
  const share = async (valid: SessionPlan): Promise<void> => {
    const fragment = await encodeSessionFragment(valid)
    setFeedback(fragment === null ? { text: t.tooLong } : { link: `${getPublicUrl()}/instructor${fragment}` })
  }
  return (
    <div class="plan-editor">
      <TextField label={t.name} value={plan.title ?? ''} max={TITLE_LENGTH_MAX} onChange={title => change({ title })} />
      <MissionFields
        mission={plan.mission}
        onChange={mission =>
          change({
            mission,
            // Start positions belong to a mission, so clear them when the mission changes.
            steps:
              mission.missionId === plan.mission.missionId
                ? steps
                : steps.map(item => ({ ...item, cues: item.cues.map(cue => withStartPosition(cue, undefined)) })),
          })
        }
      />
      <div class="plan-steps" role="group" aria-label={t.total({ minutes: plannedMinutes(plan) })}>
        {steps.map(({ minutes }, stepIndex) => (
          <Button key={stepIndex} pressed={stepIndex === index} onClick={() => setIndex(stepIndex)}>
            {texts.step({ name: stepName(plan, stepIndex), minutes })}
          </Button>
        ))}
        {steps.length < STEPS_MAX && (
          <Button
            kind="quiet"
            icon="plus"
            onClick={() => reorder([...steps, { kind: 'concepts', minutes: 5, cues: [newCue('card')] }], steps.length)}
          >
            {t.addStep}
          </Button>
        )}
      </div>
      <div class="plan-row">
        <h3>{t.step({ n: index + 1 })}</h3>
        <span class="quiet">{t.total({ minutes: plannedMinutes(plan) })}</span>
        {beforeRemoval !== null && (
          <Button icon="undo" onClick={() => reorder(beforeRemoval.plan.steps, beforeRemoval.index)}>
            {t.undo}
          </Button>
        )}
        <OrderControls name={t.step({ n: index + 1 })} list={steps} index={index} onChange={reorder} />
      </div>
      {step !== undefined && (
        <StepFields
          plan={plan}
          step={step}
          stepIndex={index}
          onChange={next => change({ steps: replaceItem(steps, index, next) })}
        />
      )}
      {refusal !== null && <Notice kind="error">{refusal}</Notice>}
      <div class="instructor-row">
        <Button kind="primary" icon="play" disabledReason={refusal} onClick={withPlan(onStart)}>
          {texts.choose.begin}
        </Button>
        <Button disabledReason={refusal} onClick={withPlan(save)}>
          {t.save}
        </Button>
        <Button
          icon="save"
          disabledReason={refusal}
          onClick={withPlan(valid =>
            saveFile(planFileName(planName(valid), 'session'), [encodeSessionPlan(valid)], 'application/json'),
          )}
        >
          {t.file}
        </Button>
        <Button icon="share" disabledReason={refusal} onClick={withPlan(share)}>
          {t.link}
        </Button>
        <Button kind="quiet" icon="left" onClick={onBack}>
          {t.back}
        </Button>
      </div>
      <div ref={feedbackRef}>
        <p role="status">{feedback !== null && 'text' in feedback && feedback.text}</p>
        {feedback !== null && 'link' in feedback && <CopyableLink label={t.linkLabel} url={feedback.link} />}
        {feedback !== null && 'link' in feedback && <AddressNotice use="later" />}
      </div>
    </div>
  )
}

function MissionFields({ mission, onChange }: { mission: SessionMission; onChange(mission: SessionMission): void }) {
  const change = (patch: Partial<SessionMission>): void => onChange({ ...mission, ...patch })
  const { level: fixedLevel, ...withoutLevel } = mission
  return (
    <div class="plan-row">
      <SelectField
        label={t.mission}
        value={mission.missionId}
        options={courseEntries.map(({ id }) => id)}
        nameOf={missionName}
        onChange={missionId => change({ missionId, faults: 'mission' })}
      />
      <SelectField
        label={t.level}
        value={fixedLevel ?? 'stage'}
        options={['stage', ...LEVELS] as const}
        nameOf={level => (level === 'stage' ? t.levelOfStage : common.levels[level])}
        onChange={level => onChange(level === 'stage' ? withoutLevel : { ...mission, level })}
      />
      <SelectField
        label={t.faults}
        value={mission.faults}
        options={SESSION_FAULTS}
        nameOf={faults => texts.faults[faults]}
        onChange={faults => change({ faults })}
      />
      <label class="plan-check">
        <input
          type="checkbox"
          checked={mission.sameSeed}
          onChange={event => change({ sameSeed: event.currentTarget.checked })}
        />
        {t.sameSeed}
      </label>
    </div>
  )
}
