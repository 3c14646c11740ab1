// The list of a lesson's steps in the editor. Each step has one row. A step with several cues lists them below while it
// is selected, and the instructor's own slides and questions always.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { botSetupOf } from '#shared/classroom/lesson/plan.ts'
import type { Cue, CuePosition, LessonPlan, QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { SLIDE_MARKDOWN_LENGTH_MAX } from '#shared/classroom/lesson/slides.ts'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { withoutHiddenSlides } from '#shared/lesson/markup/hidden-slides.ts'
import { textsOf } from '#shared/lesson/markup/notes.ts'
import { misplacedMaterialOf } from '#shared/lesson/plans/change-topic.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { isOwnMaterial, isResultWithoutRound, isSameCue, resolveCue, stageOfCue } from '#shared/lesson/plans/cues.ts'
import type { ScheduledRound } from '#shared/lesson/plans/round-setup.ts'
import { missionIdAt, missionIdOfRound } from '#shared/lesson/plans/rounds.ts'
import { sheetName } from '#shared/lesson/sheets/ids.ts'
import { texts } from '#text/lesson-plans'
import { texts as stageTexts } from '#text/stages'
import { InstructorText } from '../../../../components/slides/instructor-text.tsx'
import { nameOfChoice } from '../../../../model/faults/chosen-faults.ts'
import type { LessonDraft } from '../../../../storage/lesson-drafts.ts'
import { useUnusable } from '../material/unusable.tsx'
import { cueName, missionName, stepName } from '../names.ts'

const t = texts.edit

interface OutlineProps {
  draft: LessonDraft
  rounds: readonly ScheduledRound[]
  onSelect(selected: LessonDraft['selected']): void
}

/** The rows are radio buttons, so the list is one tab stop and the arrow keys select. */
export function Outline({ draft: { plan, selected }, rounds, onSelect }: OutlineProps) {
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    list.current?.querySelector(':checked')?.parentElement?.scrollIntoView({ block: 'nearest' })
  }, [selected.step, selected.cue])
  const misplaced = misplacedMaterialOf(plan)
  /** Returns what the instructor should know about a cue without selecting it. */
  const flagOf = (position: CuePosition): string | undefined => {
    const round = rounds.find(({ at }) => isSameCue(at, position))
    if (round?.unplayable) return t.check
    if (round && round.setup.clusterSize !== round.sizeBefore) return t.newSeats
    if (misplaced.some(at => isSameCue(at, position))) return t.ofTopic({ topic: missionName(plan.mission.missionId) })
    return isResultWithoutRound(plan, position) ? t.withoutRound : undefined
  }
  const selectionOf = (step: number, cue?: number) => ({
    isSelected: step === selected.step && cue === selected.cue,
    onSelect: () => onSelect({ step, cue }),
  })
  return (
    <div class="plan-entries" ref={list} role="radiogroup" aria-label={t.outline}>
      {plan.steps.map(({ cues }, step) => {
        const only = cues.length === 1 ? cues[0] : undefined
        const isListed = (cue: Cue): boolean => only === undefined && (step === selected.step || isOwnMaterial(cue))
        const flags = cues.map((_, cue) => flagOf({ step, cue }))
        const startMinute = Math.floor(plannedMinutes({ steps: plan.steps.slice(0, step) }))
        return (
          <div key={step}>
            <Row
              {...selectionOf(step, only && 0)}
              cue={only}
              flag={cues.every(isListed) ? undefined : flags.find(Boolean)}
            >
              <span class="plan-start">{t.startsAt({ minutes: startMinute })}</span>{' '}
              <StepTitle plan={plan} step={step} only={only} />
            </Row>
            {cues.map(
              (cue, index) =>
                isListed(cue) && (
                  <Row key={index} {...selectionOf(step, index)} cue={cue} flag={flags[index]}>
                    <div>
                      <InstructorText text={cueName(plan, cue)} />
                    </div>
                  </Row>
                ),
            )}
          </div>
        )
      })}
    </div>
  )
}

interface RowProps {
  isSelected: boolean
  /** Undefined for a step with several cues. */
  cue: Cue | undefined
  flag: string | undefined
  children: ComponentChildren
  onSelect(): void
}

function Row({ isSelected, cue, flag, children, onSelect }: RowProps) {
  return (
    <label>
      <input type="radio" name="lesson-outline" checked={isSelected} onChange={onSelect} />
      {children} {flag !== undefined && <b class="plan-flag">{flag}</b>}
      {cue && isOwnMaterial(cue) && <MaterialFlag cue={cue} />}
    </label>
  )
}

/** Returns the name of a step's row, and a line on its only cue. */
function describeRow(plan: LessonPlan, step: number, only: Cue | undefined): [name: string, detail?: string] {
  const cue = only && resolveCue(plan, only)
  if (cue === undefined) return [stepName(plan, step)]
  switch (cue.kind) {
    case 'round': {
      const mission = missionName(missionIdOfRound(plan, cue))
      if (cue.isPractice === true) return [`${texts.steps.practice}: ${mission}`]
      const stage = stageTexts.names[stageOfCue(cue)]
      return [`${texts.steps.play}: ${mission}`, `${stage} · ${nameOfChoice(cue.faults ?? 'mission')}`]
    }
    case 'text':
    case 'question':
      return [cueName(plan, cue), t.kinds[cue.kind]]
    case 'demo':
      return [cueName(plan, cue), missionName(botSetupOf(cue, missionIdAt(plan, { step, cue: 0 })).missionId)]
    case 'sheet':
      return [stepName(plan, step), sheetName(cue.sheet)]
    case 'challenge':
    case 'code':
    case 'puzzle':
    case 'rules':
      return [stepName(plan, step)]
    default:
      return [stepName(plan, step), cueName(plan, cue)]
  }
}

function StepTitle({ plan, step, only }: { plan: LessonPlan; step: number; only: Cue | undefined }) {
  const [name, detail] = describeRow(plan, step, only)
  return (
    <div>
      <b>{only && isOwnMaterial(only) ? <InstructorText text={name} /> : name}</b>{' '}
      {detail !== undefined && <small>{detail}</small>}
    </div>
  )
}

/** Flags a slide or question with something that cannot be used. */
function MaterialFlag({ cue }: { cue: TextSlide | QuestionCue }) {
  const isTooLong = cue.kind === 'text' && cue.markdown.length > SLIDE_MARKDOWN_LENGTH_MAX
  const unusable = useUnusable(isTooLong ? [] : textsOf(cue))
  const isHidden = cue.kind === 'text' && !isTooLong && withoutHiddenSlides(cue).hiddenCount > 0
  return isTooLong || isHidden || unusable.length > 0 ? <b class="plan-flag">{t.check}</b> : null
}
