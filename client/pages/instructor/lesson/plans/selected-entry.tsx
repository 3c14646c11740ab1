// The editor's right side: the fields of the selected step or cue.

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Cue, LessonPlan, LessonStep } from '#shared/classroom/lesson/plan.ts'
import { splitDeck } from '#shared/lesson/markup/deck.ts'
import type { Deck } from '#shared/lesson/markup/deck.ts'
import { misplacedMaterialOf } from '#shared/lesson/plans/change-topic.ts'
import { isChallengeCue, isSameCue } from '#shared/lesson/plans/cues.ts'
import type { ScheduledRound } from '#shared/lesson/plans/round-setup.ts'
import { missionIdAt } from '#shared/lesson/plans/rounds.ts'
import { texts } from '#text/lesson-plans'
import { StoredLevelNotice } from '../../../../components/class/stored-level-notice.tsx'
import { Button, Notice } from '../../../../components/index.ts'
import type { LessonDraft } from '../../../../storage/lesson-drafts.ts'
import type { InstructorSession } from '../../state/session.ts'
import { cueName, missionName, stepName } from '../names.ts'
import { moveSelected, originsOf, removeSelected, replaceSelected, withSteps } from './edits.ts'
import { RoundFields } from './round-fields.tsx'
import { CueFields, OrderControls, StepFields } from './step-fields.tsx'

const t = texts.edit

interface SelectedEntryProps {
  session: InstructorSession
  draft: LessonDraft
  rounds: readonly ScheduledRound[]
  onChange(draft: LessonDraft): void
  onRemove(): void
  onSplit(deck: Deck): void
  onChangeTopic(missionId: string): void
}

export function SelectedEntry({
  session,
  draft,
  rounds,
  onChange,
  onRemove,
  onSplit,
  onChangeTopic,
}: SelectedEntryProps) {
  const { plan } = draft
  const position = { step: draft.selected.step, cue: draft.selected.cue ?? -1 }
  const step = plan.steps[position.step]
  const cue = step?.cues[position.cue]
  const section = useRef<HTMLElement>(null)
  const cueCount = originsOf(draft).length
  // The author of a new slide or question can type at once.
  useLayoutEffect(() => {
    const field = section.current?.querySelector<HTMLInputElement | HTMLTextAreaElement>('.material .field')
    if (field?.value === '') field.focus()
  }, [cueCount])
  if (step === undefined) return null
  const heading =
    cue === undefined ? stepName(plan, position.step) : isChallengeCue(cue) ? cueName(plan, cue) : texts.cues[cue.kind]
  const missionId = missionIdAt(plan, { ...position, cue: Math.max(0, position.cue) })
  const changeStep = (next: LessonStep): void => onChange(withSteps(draft, plan.steps.with(position.step, next)))
  const changeCue = (next: Cue, maySplit = false): void => {
    const deck = maySplit && next.kind === 'text' ? splitDeck(next) : null
    if (deck === null) onChange(replaceSelected(draft, next))
    else onSplit(deck)
  }
  const { level, ...withoutLevel } = plan.mission
  const stepFields = <StepFields plan={plan} step={step} stepIndex={position.step} onChange={changeStep} />
  const key = `${position.step} ${position.cue}`
  return (
    <section class="plan-step" ref={section}>
      <div class="plan-row">
        <h3>{heading}</h3>
        <OrderControls
          name={cue === undefined ? heading : cueName(plan, cue)}
          onMove={direction => onChange(moveSelected(draft, direction))}
          onRemove={removeSelected(draft).plan.steps.length > 0 ? onRemove : null}
        />
      </div>
      <OtherTopicNotice plan={plan} missionId={missionId} onChangeTopic={onChangeTopic} />
      {cue === undefined ? (
        stepFields
      ) : cue.kind === 'round' ? (
        <RoundFields
          key={key}
          session={session}
          plan={plan}
          round={cue}
          scheduled={rounds.find(({ at }) => isSameCue(at, position))}
          onChange={changeCue}
        />
      ) : (
        <CueFields key={key} cue={cue} missionId={missionId} onChange={changeCue} />
      )}
      {cue?.kind === 'round' && (
        <StoredLevelNotice
          level={level}
          onReset={() => onChange({ ...draft, plan: { ...plan, mission: withoutLevel } })}
        />
      )}
      {step.cues.length === 1 && (
        <details>
          <summary>{t.stepSettings}</summary>
          {stepFields}
        </details>
      )}
    </section>
  )
}

interface OtherTopicProps extends Pick<SelectedEntryProps, 'onChangeTopic'> {
  plan: LessonPlan
  /** The mission of the selected entry. */
  missionId: string
}

/** Names the steps that accompany a mission with material of another topic, and offers that mission's instead. */
function OtherTopicNotice({ plan, missionId, onChangeTopic }: OtherTopicProps) {
  const misplaced = misplacedMaterialOf(plan).filter(position => missionIdAt(plan, position) === missionId)
  if (misplaced.length === 0) return null
  const steps = [...new Set(misplaced.map(({ step }) => stepName(plan, step)))]
  const names = { topic: missionName(plan.mission.missionId), mission: missionName(missionId) }
  return (
    <Notice kind="info" action={<Button onClick={() => onChangeTopic(missionId)}>{t.changeTopic(names)}</Button>}>
      {t.otherTopic({ topic: names.topic, steps })}
    </Notice>
  )
}
