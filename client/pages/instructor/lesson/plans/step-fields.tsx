import { useRef, useState } from 'preact/hooks'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { EXERCISE_SHEETS_MAX } from '#shared/classroom/exercises.ts'
import {
  botSetupOf,
  STEP_KINDS,
  STEP_MINUTES_MAX,
  STEP_MINUTES_UNIT,
  STEP_TEXT_LENGTH_MAX,
} from '#shared/classroom/lesson/plan.ts'
import type { Cue, LessonPlan, LessonStep } from '#shared/classroom/lesson/plan.ts'
import {
  RESULT_PARTS,
  SCREENS_PARTS,
  SLIDE_MARKDOWN_LENGTH_MAX,
  SLIDE_TITLE_LENGTH_MAX,
} from '#shared/classroom/lesson/slides.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { CONCEPT_CARD_IDS, isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { hasShortForm } from '#shared/lesson/plans/cues.ts'
import { canPrefillFrom, SHEET_IDS, sheetName } from '#shared/lesson/sheets/ids.ts'
import { lacksMission } from '#shared/lesson/topics.ts'
import { lazyComponent, useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { getMissionIfLoaded } from '../../../../loader/missions.ts'
import { texts } from '#text/lesson-plans'
import { BotSetupFields } from '../../../bots/setup-fields.tsx'
import { builtInGuidance, conceptCardName, missionName } from '../names.ts'
import { MomentLink } from '../moment.tsx'
import { QuestionEditor } from '../material/question-editor.tsx'
import { Button, Checkbox, SelectField } from '../../../../components/index.ts'
import { SlideBox } from '../../../../components/slides/slide.tsx'
import { FittedTextSlide } from '../../../../components/slides/text-slide.tsx'
import { PrivateNotes, MarkupField } from '../material/parts.tsx'
import { UnusableList } from '../material/unusable.tsx'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { withoutHiddenSlides } from '#shared/lesson/markup/hidden-slides.ts'
import { slideWithoutNotes, textsOf } from '#shared/lesson/markup/notes.ts'
import { InputField } from '../../../../components/input-field.tsx'

const t = texts.edit

const BotsRehearsal = lazyComponent(async () => (await import('./rehearsal.tsx')).BotsRehearsal)

interface StepProps {
  plan: LessonPlan
  step: LessonStep
  stepIndex: number
  onChange(step: LessonStep): void
}

/** Edits one step of a lesson plan: its kind, duration and guidance text. */
export function StepFields({ plan, step, stepIndex, onChange }: StepProps) {
  const builtIn = builtInGuidance(plan, { step: stepIndex, cue: 0 })
  const change = (patch: Partial<LessonStep>): void => onChange({ ...step, ...patch })
  return (
    <div class="plan-step">
      <div class="plan-row">
        <SelectField
          label={t.kind}
          value={step.kind}
          options={STEP_KINDS}
          nameOf={kind => texts.steps[kind]}
          onChange={kind => change({ kind })}
        />
        <MinutesField
          value={step.minutes}
          max={STEP_MINUTES_MAX}
          unit={STEP_MINUTES_UNIT}
          onChange={minutes => change({ minutes })}
        />
      </div>
      <InputField
        labelClass="plan-line"
        label={texts.guide.students}
        value={step.students ?? builtIn.students}
        maxLength={STEP_TEXT_LENGTH_MAX}
        onInput={students => change({ students })}
      />
      <InputField
        labelClass="plan-line"
        label={texts.guide.talkingPoint}
        value={step.say ?? builtIn.talkingPoints}
        maxLength={STEP_TEXT_LENGTH_MAX}
        onInput={talkingPoints => change({ say: talkingPoints })}
      />
    </div>
  )
}

/** Edits a cue that is no round. `missionId` is the mission of the round that it belongs to. */
export function CueFields({
  cue,
  missionId,
  onChange,
}: {
  cue: Cue
  missionId: string
  onChange(cue: Cue, maySplit?: boolean): void
}) {
  return (
    <div class="plan-row">
      {cue.kind === 'text' && <SlideFields slide={cue} onChange={onChange} />}
      {cue.kind === 'question' && cue.moment && <MomentLink moment={cue.moment} />}
      {cue.kind === 'question' && <QuestionEditor question={cue} onChange={onChange} />}
      {cue.kind === 'card' && (
        <SelectField
          label={t.card}
          value={cue.card}
          options={CONCEPT_CARD_IDS}
          nameOf={conceptCardName}
          onChange={card => onChange({ ...cue, card })}
        />
      )}
      {cue.kind === 'card' && isConceptCardId(cue.card) && getConceptCard(cue.card).vote !== null && (
        <Checkbox
          class="plan-check plan-vote"
          label={t.voted}
          checked={cue.isVoted === true}
          onChange={isVoted => onChange({ ...cue, isVoted })}
        />
      )}
      {cue.kind === 'sheet' && (
        <SelectField
          label={t.sheet}
          value={cue.sheet}
          options={SHEET_IDS}
          nameOf={sheetName}
          onChange={sheet => {
            const { question: _ofOtherSheet, ...rest } = cue
            onChange({ ...rest, sheet })
          }}
        />
      )}
      {cue.kind === 'puzzle' && <PuzzleField value={cue.puzzle} onChange={puzzle => onChange({ ...cue, puzzle })} />}
      {cue.kind === 'demo' && (
        <BotsFields setup={botSetupOf(cue, missionId)} onChange={bots => onChange({ ...cue, bots })} />
      )}
      {cue.kind === 'screens' && (
        <SelectField
          label={t.part}
          value={cue.part}
          options={SCREENS_PARTS}
          nameOf={part => texts.screens[part]}
          onChange={part => onChange({ ...cue, part })}
        />
      )}
      {cue.kind === 'result' && (
        <SelectField
          label={t.part}
          value={cue.part}
          options={RESULT_PARTS}
          nameOf={part => texts.results[part]}
          onChange={part => onChange({ ...cue, part })}
        />
      )}
      {cue.kind === 'sheet' && (
        <MinutesField value={cue.minutes} max={STEP_MINUTES_MAX} onChange={minutes => onChange({ ...cue, minutes })} />
      )}
      <LateField cue={cue} onChange={onChange} />
      {cue.kind === 'home' && !lacksMission(missionId) && (
        <HomeworkSheetsField
          missionId={missionId}
          sheets={cue.sheets}
          onChange={sheets => onChange({ ...cue, sheets })}
        />
      )}
    </div>
  )
}

/** Chooses what happens to a cue if time is short. */
export function LateField({ cue, onChange }: { cue: Cue; onChange(cue: Cue): void }) {
  const { late = 'keep', ...baseCue } = cue
  return (
    <SelectField
      label={texts.late.when}
      labelClass="plan-late"
      value={late}
      options={hasShortForm(cue) ? (['keep', 'skip', 'short'] as const) : (['keep', 'skip'] as const)}
      nameOf={lateMode => t.late[lateMode]}
      onChange={lateMode => onChange(lateMode === 'keep' ? baseCue : { ...baseCue, late: lateMode })}
    />
  )
}

function BotsFields({ setup, onChange }: { setup: BotSetup; onChange(setup: BotSetup): void }) {
  const [isRehearsing, setRehearsing] = useState(false)
  // While another mission loads, the lists stay, and so does the focus.
  const loaded = useRef<{ mission: Mission; setup: BotSetup } | null>(null)
  const mission = getMissionIfLoaded(setup.missionId)
  if (mission !== null) loaded.current = { mission, setup }
  if (loaded.current === null) return null
  return (
    <>
      <BotSetupFields {...loaded.current} onChange={onChange} />
      <Button icon="bot" opensDialog onClick={() => setRehearsing(true)}>
        {texts.rehearsal.open}
      </Button>
      {isRehearsing && mission && (
        <BotsRehearsal mission={mission} planned={setup} onClose={() => setRehearsing(false)} />
      )}
    </>
  )
}

function PuzzleField(props: { value: string; onChange(id: string): void }) {
  const registry = useLoaded(() => import('#shared/puzzles/registry.ts'), [])
  if (registry === null) return null
  const nameOf = (id: string): string => {
    const puzzle = registry.findPuzzle(id)
    return puzzle === undefined ? id : `${missionName(registry.topicIdOfPuzzle(id) ?? '')}: ${puzzle.text.title}`
  }
  return <SelectField {...props} label={t.puzzle} options={registry.puzzles.map(({ id }) => id)} nameOf={nameOf} />
}

interface HomeworkSheetsProps {
  missionId: string
  sheets: readonly string[]
  onChange(sheets: string[]): void
}

/** Offers the worksheets that the mission's homework can have, and any other that the lesson already names. */
function HomeworkSheetsField({ missionId, sheets, onChange }: HomeworkSheetsProps) {
  return (
    <div class="plan-home" role="group" aria-label={texts.cues.home}>
      <p>{t.homeworkHint}</p>
      {SHEET_IDS.filter(id => canPrefillFrom(id, missionId) || sheets.includes(id)).map(id => (
        <Checkbox
          key={id}
          class="plan-check"
          label={sheetName(id)}
          checked={sheets.includes(id)}
          disabled={!sheets.includes(id) && sheets.length >= EXERCISE_SHEETS_MAX}
          onChange={checked => onChange(checked ? [...sheets, id] : sheets.filter(other => other !== id))}
        />
      ))}
    </div>
  )
}

/** Below this scale, text is under 22 px on a projector that is 1,280 px wide. */
const READABLE_SCALE_MIN = 0.6

interface SlideFieldsProps {
  slide: TextSlide
  /** `maySplit` is true after a paste or a new line. Until then, three dashes may yet become the rule of a table. */
  onChange(slide: TextSlide, maySplit?: boolean): void
}

const countLines = (text: string): number => text.split('\n').length

/** Edits a slide beside its preview. */
function SlideFields({ slide, onChange }: SlideFieldsProps) {
  const [scale, setScale] = useState(1)
  // The field has no `maxLength`, which would silently drop the end of a pasted text.
  const isTooLong = slide.markdown.length > SLIDE_MARKDOWN_LENGTH_MAX
  const previewed = { ...slide, markdown: slide.markdown.slice(0, SLIDE_MARKDOWN_LENGTH_MAX) }
  const { hiddenCount } = withoutHiddenSlides(previewed)
  return (
    <div class="material">
      <div>
        <InputField
          labelClass="plan-line"
          label={t.slideTitle}
          value={slide.title}
          maxLength={SLIDE_TITLE_LENGTH_MAX}
          onInput={title => onChange({ ...slide, title })}
        />
        <label>
          <span>{t.markdown}</span>
          <MarkupField
            rows={10}
            value={slide.markdown}
            placeholder={t.markdownExample}
            onInput={({ inputType, currentTarget: { value } }) =>
              onChange(
                { ...slide, markdown: value },
                inputType === 'insertFromPaste' || countLines(value) > countLines(slide.markdown),
              )
            }
          />
        </label>
        <small class="quiet">{t.markdownRules}</small>
      </div>
      <div>
        <small class="quiet">{t.preview}</small>
        <SlideBox>
          <FittedTextSlide slide={slideWithoutNotes(previewed)} onFit={setScale} />
        </SlideBox>
        <b role="status">
          {isTooLong ? t.slideTooLong({ max: SLIDE_MARKDOWN_LENGTH_MAX }) : scale < READABLE_SCALE_MIN && t.smallText}
          {hiddenCount > 0 && ` ${t.hiddenLeftOut({ count: hiddenCount })}`}
        </b>
        <UnusableList sources={textsOf(previewed)} />
        <PrivateNotes sources={textsOf(previewed)} />
      </div>
    </div>
  )
}

// Form fields of the lesson plan editor.

interface MinutesFieldProps {
  value: number
  max: number
  /** Default: whole minutes. */
  unit?: number
  onChange(minutes: number): void
}

/** Number input that passes its value on unchecked. Plan validation reports any error. */
export function MinutesField({ value, max, unit = 1, onChange }: MinutesFieldProps) {
  return (
    <InputField
      label={texts.edit.minutes}
      labelClass="plan-minutes"
      type="number"
      min={1}
      max={max}
      step={unit}
      value={value === 0 ? '' : value}
      onInput={text => onChange(Number(text))}
    />
  )
}

interface OrderControlsProps {
  name: string
  onMove(direction: 1 | -1): void
  /** Null if the entry cannot be removed. */
  onRemove: (() => void) | null
}

/** Buttons that move or remove a step or cue. */
export function OrderControls({ name, onMove, onRemove }: OrderControlsProps) {
  return (
    <span class="plan-order">
      <Button kind="quiet" icon="down" label={texts.edit.up({ what: name })} onClick={() => onMove(-1)}>
        {texts.edit.upKey}
      </Button>
      <Button kind="quiet" icon="down" label={texts.edit.down({ what: name })} onClick={() => onMove(1)}>
        {texts.edit.downKey}
      </Button>
      {onRemove !== null && (
        <Button kind="quiet" label={texts.edit.remove({ what: name })} onClick={onRemove}>
          {texts.edit.removeKey}
        </Button>
      )}
    </span>
  )
}
