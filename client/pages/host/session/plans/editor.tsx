import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { SESSION_FAULTS, STEPS_MAX } from '#shared/classroom/session/plan.ts'
import type { SessionMission, SessionPlan } from '#shared/classroom/session/plan.ts'
import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { cuePositionsOf } from '#shared/lesson/sessions/cues.ts'
import { encodeSession, parseSession } from '#shared/lesson/sessions/read-plan.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { Button, CopyLink, Notice } from '../../../../components/index.ts'
import { ownAddress } from '../../../../link/api/origins.ts'
import { saveFile } from '../../../../link/storage/save-file.ts'
import { saveSessionPlan, sessionFragment } from '../../../../link/storage/session-plans.ts'
import { courseStops } from '../../../../localized/course.ts'
import { fileName } from '../../../../model/faults/plan-script.ts'
import { texts as common } from '../../../../texts/common.ts'
import { texts } from '../../../../texts/session.ts'
import { missionName, planName, stepName } from '../names.ts'
import { begunAt, newCue, replaced } from './edits.ts'
import { formatSessionError } from './error-words.ts'
import { Line, Order, Pick } from './fields.tsx'
import { StepFields } from './step-fields.tsx'

const t = texts.edit

interface PlanEditorProps {
  first: SessionPlan
  onStart(plan: SessionPlan): void
  onBack(): void
}

/** The plan being edited and the JSON of its original. Outlives the sheet, so that Escape loses nothing. */
let unfinished: { first: string; plan: SessionPlan } | null = null

/**
 * Edits a session plan. Before it is saved, shared or started, the plan passes the same validation as an imported file.
 */
export function PlanEditor({ first, onStart, onBack }: PlanEditorProps) {
  const [plan, setPlan] = useState(() =>
    unfinished?.first === JSON.stringify(first) ? unfinished.plan : { ...first, title: planName(first) },
  )
  const [index, setIndex] = useState(0)
  const [feedback, setFeedback] = useState<{ text: string } | { link: string } | null>(null)
  /** State before the latest change, if that change removed something. Used for undo. */
  const [removedFrom, setRemovedFrom] = useState<{ plan: SessionPlan; index: number } | null>(null)
  const feedbackRef = useRef<HTMLDivElement>(null)
  const { steps } = plan
  const step = steps[index]
  const read = parseSession(JSON.stringify(plan))
  const refusal = read.ok ? null : formatSessionError(read.error)
  useLayoutEffect(() => {
    if (feedback !== null) feedbackRef.current?.scrollIntoView({ block: 'nearest' })
  }, [feedback])
  const change = (part: Partial<SessionPlan>): void => {
    unfinished = { first: JSON.stringify(first), plan: { ...plan, ...part } }
    setPlan(unfinished.plan)
    setFeedback(null)
    setRemovedFrom(cuePositionsOf(unfinished.plan).length < cuePositionsOf(plan).length ? { plan, index } : null)
  }
  const reorder = (next: SessionPlan['steps'], at: number): void => {
    change({ steps: next })
    setIndex(at)
  }
  const withPlan = (act: (valid: SessionPlan) => unknown) => (): void => {
    if (read.ok) act(read.plan)
  }
  const save = (valid: SessionPlan): void => {
    const isStored = saveSessionPlan(valid)
    if (isStored) unfinished = null
    setFeedback({ text: isStored ? t.saved : t.notSaved })
  }
  const share = async (valid: SessionPlan): Promise<void> => {
    const fragment = await sessionFragment(valid)
    setFeedback(fragment === null ? { text: t.tooLong } : { link: `${ownAddress()}/host${fragment}` })
  }
  return (
    <div class="plan-editor">
      <Line label={t.name} value={plan.title ?? ''} max={TITLE_LENGTH_MAX} onChange={title => change({ title })} />
      <MissionFields
        mission={plan.mission}
        onChange={mission =>
          change({
            mission,
            // Start positions belong to a mission, so clear them when the mission changes.
            steps:
              mission.scenario === plan.mission.scenario
                ? steps
                : steps.map(one => ({ ...one, cues: one.cues.map(cue => begunAt(cue, undefined)) })),
          })
        }
      />
      <div class="plan-steps" role="group" aria-label={t.total(plannedMinutes(plan))}>
        {steps.map(({ minutes }, at) => (
          <Button key={at} pressed={at === index} onClick={() => setIndex(at)}>
            {texts.step(stepName(plan, at), minutes)}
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
        <h3>{t.step(index + 1)}</h3>
        <span class="quiet">{t.total(plannedMinutes(plan))}</span>
        {removedFrom !== null && (
          <Button icon="undo" onClick={() => reorder(removedFrom.plan.steps, removedFrom.index)}>
            {t.undo}
          </Button>
        )}
        <Order name={t.step(index + 1)} list={steps} index={index} onChange={reorder} />
      </div>
      {step !== undefined && (
        <StepFields plan={plan} step={step} onChange={next => change({ steps: replaced(steps, index, next) })} />
      )}
      {refusal !== null && <Notice kind="error">{refusal}</Notice>}
      <div class="host-row">
        <Button kind="primary" icon="play" refusal={refusal} onClick={withPlan(onStart)}>
          {texts.choose.begin}
        </Button>
        <Button refusal={refusal} onClick={withPlan(save)}>
          {t.save}
        </Button>
        <Button
          icon="save"
          refusal={refusal}
          onClick={withPlan(valid =>
            saveFile(fileName(planName(valid), 'session'), [encodeSession(valid)], 'application/json'),
          )}
        >
          {t.file}
        </Button>
        <Button icon="share" refusal={refusal} onClick={withPlan(share)}>
          {t.link}
        </Button>
        <Button kind="quiet" icon="left" onClick={onBack}>
          {t.back}
        </Button>
      </div>
      <div ref={feedbackRef}>
        <p role="status">{feedback !== null && 'text' in feedback && feedback.text}</p>
        {feedback !== null && 'link' in feedback && <CopyLink label={t.linkLabel} url={feedback.link} />}
      </div>
    </div>
  )
}

function MissionFields({ mission, onChange }: { mission: SessionMission; onChange(mission: SessionMission): void }) {
  const change = (part: Partial<SessionMission>): void => onChange({ ...mission, ...part })
  return (
    <div class="plan-row">
      <Pick
        label={t.mission}
        value={mission.scenario}
        options={courseStops.map(({ id }) => id)}
        nameOf={missionName}
        onChange={missionId => change({ scenario: missionId, faults: 'mission' })}
      />
      <Pick
        label={t.level}
        value={mission.level}
        options={LEVELS}
        nameOf={level => common.levels[level]}
        onChange={level => change({ level })}
      />
      <Pick
        label={t.faults}
        value={mission.faults}
        options={SESSION_FAULTS}
        nameOf={faults => texts.faults[faults]}
        onChange={faults => change({ faults })}
      />
      <label class="plan-check">
        <input
          type="checkbox"
          checked={mission.sameLuck}
          onChange={event => change({ sameLuck: event.currentTarget.checked })}
        />
        {t.sameLuck}
      </label>
    </div>
  )
}
