import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { CUE_KINDS, needsMission, STEPS_MAX } from '#shared/classroom/lesson/plan.ts'
import type { Cue, CuePosition, QuestionCue, LessonPlan, LessonStep } from '#shared/classroom/lesson/plan.ts'
import { SLIDE_MARKDOWN_LENGTH_MAX } from '#shared/classroom/lesson/slides.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import {
  cueAt,
  cuePositionsOf,
  isChallengeCue,
  isOwnMaterial,
  isResultWithoutRound,
} from '#shared/lesson/plans/cues.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import type { LessonPlanError } from '#shared/lesson/plans/plan-file.ts'
import { lacksMission } from '#shared/lesson/topics.ts'
import { splitDeck } from '#shared/lesson/markup/deck.ts'
import type { Deck } from '#shared/lesson/markup/deck.ts'
import { withoutHiddenSlides } from '#shared/lesson/markup/hidden-slides.ts'
import { textsOf } from '#shared/lesson/markup/notes.ts'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { sameJson } from '#shared/util/json.ts'
import { Button } from '../../../../components/index.ts'
import { Icon } from '../../../../components/icon.tsx'
import { Menu } from '../../../../components/menu.tsx'
import { UnsavedWorkNotice } from '../../../../components/unsaved-work.tsx'
import { warnOfUnsavedWork } from '../../../../navigation/sign-out.ts'
import {
  discardDraft,
  findDraft,
  followStoredDrafts,
  hasUnstoredDraft,
  storeDraft,
} from '../../../../storage/lesson-drafts.ts'
import type { LessonDraft } from '../../../../storage/lesson-drafts.ts'
import { texts as controlTexts } from '#text/lesson-controls'
import { texts } from '#text/lesson-plans'
import type { InstructorSession } from '../../state/session.ts'
import { cueName, planName, stepName } from '../names.ts'
import { useUnusable } from '../material/unusable.tsx'
import { canBeAsked } from '../material/parts.tsx'
import { InstructorText } from '../../../../components/slides/instructor-text.tsx'
import { saveLesson } from '../saved-lessons.ts'
import { startLesson } from '../start-lesson.tsx'
import { exportLesson } from '../lesson-links.tsx'
import { InputField } from '../../../../components/input-field.tsx'
import {
  addCue,
  addStep,
  createDraft,
  moveSelected,
  newCue,
  originsOf,
  planOfDraft,
  removeSelected,
  replaceWithDeck,
  splitAllDecks,
  withSteps,
} from './edits.ts'
import { OrderControls, CueFields, StepFields } from './step-fields.tsx'
import { formatLessonPlanError } from './format-error.ts'

const t = texts.edit

// A draft outlasts the editor.
warnOfUnsavedWork(hasUnstoredDraft)

interface LessonPlanEditorProps {
  session: InstructorSession
  initialPlan: LessonPlan
  /** Called once the class runs the edited lesson. */
  onDone(): void
  onBack(): void
}

/**
 * Edits a lesson. Every change is stored as a draft. Before the lesson is saved, exported or started, it passes the
 * same validation as a file.
 */
export function LessonPlanEditor({ session, initialPlan, onDone, onBack }: LessonPlanEditorProps) {
  const running = session.runningPlan.value
  const isRunning = (plan: LessonPlan): boolean => running !== null && sameJson(running.plan, plan)
  const draftOf = (plan: LessonPlan): LessonDraft =>
    createDraft(
      plan,
      plan.title ?? t.ownTitle({ title: planName(plan) }).slice(0, TITLE_LENGTH_MAX),
      running !== null && isRunning(plan) ? running.at : { step: 0, cue: 0 },
    )
  const [draft, setDraft] = useState(() => findDraft(initialPlan) ?? draftOf(initialPlan))
  /** The draft before the latest change, if that change removed or split something. */
  const [undoDraft, setUndoDraft] = useState<LessonDraft | null>(null)
  const [feedback, setFeedback] = useState<string | null>(null)
  const { base, plan } = draft
  const stored = findDraft(base)
  useLayoutEffect(() => {
    if (stored === undefined || sameJson(stored.plan, plan)) return
    setDraft(stored)
    setUndoDraft(null)
    setFeedback(t.otherTab)
  }, [stored])
  /** Returns whether another tab has changed the draft unnoticed. The editor then shows that version next. */
  const isStale = (): boolean => {
    const known = findDraft(base)
    followStoredDrafts()
    return findDraft(base) !== known && findDraft(base) !== undefined
  }
  const change = (next: LessonDraft): void => {
    if (isStale()) return
    setDraft(next)
    setUndoDraft(null)
    setFeedback(null)
    storeDraft(next)
  }
  const remove = (): void => {
    change(removeSelected(draft))
    setUndoDraft(draft)
  }
  const split = ({ slides, hadSettings, hiddenCount }: Deck): void => {
    change(replaceWithDeck(draft, slides))
    setUndoDraft(draft)
    const summary = t[hadSettings ? 'splitWithoutSettings' : 'split']({ count: slides.length })
    setFeedback(hiddenCount === 0 ? summary : `${summary} ${t.hiddenLeftOut({ count: hiddenCount })}`)
  }
  const discard = (): void => {
    if (isStale()) return
    discardDraft(base)
    setDraft(draftOf(base))
    setUndoDraft(draft)
    setFeedback(null)
  }
  /** Passes the valid lesson to `act`, or else selects the first error and describes it. */
  const withPlan = (act: (valid: LessonPlan) => unknown) => (): void => {
    if (isStale()) return
    const finished = splitAllDecks(draft)
    const refuse = (text: string, { step, cue }: Partial<CuePosition>): void => {
      if (step !== undefined) setDraft({ ...finished, selected: { step, cue } })
      setFeedback(text)
    }
    const incomplete = findIncompleteQuestion(finished.plan)
    if (incomplete !== undefined) return refuse(controlTexts.poll.needs, incomplete)
    const parsed = parseLessonPlan(JSON.stringify(planOfDraft(finished)))
    if (parsed.ok) act(parsed.plan)
    else refuse(describeError(finished.plan, parsed.error), parsed.error)
  }
  const save = async (valid: LessonPlan): Promise<void> => {
    const storedBefore = findDraft(base)?.plan ?? plan
    const saved = await saveLesson(session, valid, base)
    if (!saved.ok) return setFeedback(t.notSaved({ why: saved.reason }))
    const latest = findDraft(base)?.plan ?? plan
    discardDraft(base)
    // What was typed while the server answered is a draft of the saved lesson.
    if (!sameJson(latest, storedBefore)) return change({ ...draft, base: saved.value, plan: latest })
    setDraft({ ...draftOf(saved.value), selected: draft.selected })
    setUndoDraft(null)
    setFeedback(t.saved)
  }
  /** Starts or updates the lesson, even if its edits cannot be saved. They then stay a draft. */
  const run = async (valid: LessonPlan): Promise<void> => {
    const saved = findDraft(base) === undefined ? null : await saveLesson(session, valid, base)
    const titled = saved?.ok === true ? saved.value : valid
    if (isRunning(base)) {
      const origins = originsOf(splitAllDecks(draft))
      const isAccepted = await session.command({ kind: 'session-edit', plan: titled, origins })
      if (!isAccepted) return setFeedback(session.notice.peek())
    } else {
      const outcome = await startLesson(session, titled)
      if (outcome !== 'started') {
        // The draft has become the saved lesson, which later edits must replace.
        if (saved?.ok === true) {
          discardDraft(base)
          setDraft({ ...draftOf(saved.value), selected: draft.selected })
        }
        return setFeedback(outcome === 'refused' ? session.notice.peek() : saved?.ok === true ? t.saved : null)
      }
    }
    if (saved?.ok === false) session.showNotice(t.notSaved({ why: saved.reason }))
    else discardDraft(base)
    onDone()
  }
  return (
    <div class="plan-editor">
      <UnsavedWorkNotice />
      <div class="plan-row">
        <AddButtons draft={draft} onChange={change} />
        <InputField
          labelClass="plan-line"
          label={t.name}
          value={plan.title ?? ''}
          maxLength={TITLE_LENGTH_MAX}
          onInput={title => change({ ...draft, plan: { ...plan, title } })}
        />
      </div>
      <div class="plan-columns">
        <Outline draft={draft} onChange={setDraft} />
        <SelectedEntry draft={draft} onChange={change} onRemove={remove} onSplit={split} />
      </div>
      <footer>
        <p role="status">{feedback}</p>
        <div class="instructor-row">
          <Button kind="primary" icon="play" onClick={withPlan(run)}>
            {isRunning(base) ? t.apply : t.start}
          </Button>
          {!isRunning(base) && <Button onClick={withPlan(save)}>{t.save}</Button>}
          <Button kind="quiet" icon="save" onClick={withPlan(exportLesson)}>
            {t.file}
          </Button>
          <Button kind="quiet" icon="left" onClick={onBack}>
            {texts.label}
          </Button>
          {undoDraft !== null ? (
            <Button icon="undo" onClick={() => change(undoDraft)}>
              {t.undo}
            </Button>
          ) : (
            stored !== undefined && (
              <Button kind="quiet" onClick={discard}>
                {t.discard}
              </Button>
            )
          )}
        </div>
      </footer>
    </div>
  )
}

const findIncompleteQuestion = (plan: LessonPlan): CuePosition | undefined =>
  cuePositionsOf(plan).find(position => {
    const cue = cueAt(plan, position)
    return cue?.kind === 'question' && !canBeAsked(cue)
  })

/** Describes an error without the field names of the file, if it is in a slide. */
function describeError(plan: LessonPlan, error: LessonPlanError): string {
  const kind = cueAt(plan, { step: error.step ?? -1, cue: error.cue ?? -1 })?.kind
  if (kind === 'text') return t.invalidSlide({ max: SLIDE_MARKDOWN_LENGTH_MAX })
  return formatLessonPlanError(error)
}

interface DraftProps {
  draft: LessonDraft
  onChange(draft: LessonDraft): void
}

function AddButtons({ draft, onChange }: DraftProps) {
  const { missionId } = draft.plan.mission
  const builtIn = CUE_KINDS.map(kind => newCue(kind, missionId)).filter(
    cue => !isOwnMaterial(cue) && !(needsMission(cue) && lacksMission(missionId)),
  )
  return (
    <>
      <Button kind="light" icon="plus" onClick={() => onChange(addCue(draft, newCue('text')))}>
        {t.addSlide}
      </Button>
      <Button kind="light" icon="plus" onClick={() => onChange(addCue(draft, newCue('question')))}>
        {t.addQuestion}
      </Button>
      <Menu label={t.addCue}>
        {builtIn.map(cue => (
          <Button key={cue.kind} kind="quiet" onClick={() => onChange(addCue(draft, cue))}>
            {texts.cues[cue.kind]}
          </Button>
        ))}
        {draft.plan.steps.length < STEPS_MAX && (
          <Button kind="quiet" onClick={() => onChange(addStep(draft, newCue('text')))}>
            {t.addStep}
          </Button>
        )}
      </Menu>
    </>
  )
}

/** Lists the steps and their cues. They are radio buttons, so the list is one tab stop and the arrow keys select. */
function Outline({ draft, onChange }: DraftProps) {
  const { plan, selected } = draft
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    list.current?.querySelector(':checked')?.scrollIntoView({ block: 'nearest' })
  }, [selected])
  const radio = (step: number, cue?: number) => (
    <input
      type="radio"
      name="lesson-outline"
      checked={step === selected.step && cue === selected.cue}
      onChange={() => onChange({ ...draft, selected: { step, cue } })}
    />
  )
  return (
    <div class="plan-entries" ref={list} role="radiogroup" aria-label={t.outline}>
      <p class="quiet">{t.total({ minutes: plannedMinutes(plan) })}</p>
      {plan.steps.map(({ minutes, cues }, step) => (
        <div key={step}>
          <label>
            {radio(step)}
            <b>{texts.step({ name: stepName(plan, step), minutes })}</b>
          </label>
          {cues.map((cue, index) => (
            <label key={index}>
              {radio(step, index)}
              <div>
                <InstructorText text={cueName(plan, cue)} />{' '}
                {isResultWithoutRound(plan, { step, cue: index }) && <small class="quiet">{t.withoutRound}</small>}
              </div>
              {isOwnMaterial(cue) && <MaterialIcon cue={cue} />}
            </label>
          ))}
        </div>
      ))}
    </div>
  )
}

/** Marks the instructor's own slides and questions, and flags those with something that cannot be used. */
function MaterialIcon({ cue }: { cue: TextSlide | QuestionCue }) {
  const isTooLong = cue.kind === 'text' && cue.markdown.length > SLIDE_MARKDOWN_LENGTH_MAX
  const unusable = useUnusable(isTooLong ? [] : textsOf(cue))
  const isHidden = cue.kind === 'text' && !isTooLong && withoutHiddenSlides(cue).hiddenCount > 0
  if (isTooLong || isHidden || unusable.length > 0) return <b class="plan-flag">{t.check}</b>
  return <Icon name={cue.kind === 'text' ? 'book' : 'help'} />
}

/** The fields of the selected step or cue. */
function SelectedEntry({
  draft,
  onChange,
  onRemove,
  onSplit,
}: DraftProps & { onRemove(): void; onSplit(deck: Deck): void }) {
  const { plan } = draft
  const { step: stepIndex, cue: cueIndex = -1 } = draft.selected
  const step = plan.steps[stepIndex]
  const cue = step?.cues[cueIndex]
  const section = useRef<HTMLElement>(null)
  const cueCount = originsOf(draft).length
  // The author of a new slide or question can type at once.
  useLayoutEffect(() => {
    const field = section.current?.querySelector<HTMLInputElement | HTMLTextAreaElement>('.material .field')
    if (field?.value === '') field.focus()
  }, [cueCount])
  if (step === undefined) return null
  const heading =
    cue === undefined ? t.step({ n: stepIndex + 1 }) : isChallengeCue(cue) ? cueName(plan, cue) : texts.cues[cue.kind]
  const changeStep = (next: LessonStep): void => onChange(withSteps(draft, plan.steps.with(stepIndex, next)))
  const changeCue = (next: Cue, maySplit = false): void => {
    const deck = maySplit && next.kind === 'text' ? splitDeck(next) : null
    if (deck === null) changeStep({ ...step, cues: step.cues.with(cueIndex, next) })
    else onSplit(deck)
  }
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
      {cue === undefined ? (
        <StepFields plan={plan} step={step} stepIndex={stepIndex} onChange={changeStep} />
      ) : (
        <CueFields key={`${stepIndex} ${cueIndex}`} cue={cue} missionId={plan.mission.missionId} onChange={changeCue} />
      )}
    </section>
  )
}
