import { EXERCISE_SHEETS_MAX } from '#shared/classroom/exercises.ts'
import { ROUND_MINUTES_MAX } from '#shared/classroom/limits.ts'
import { roundMinutesOf } from '#shared/classroom/round-length.ts'
import { STEP_KINDS, STEP_MINUTES_MAX, STEP_TEXT_LENGTH_MAX } from '#shared/classroom/session/plan.ts'
import type { Cue, SessionPlan, SessionStep } from '#shared/classroom/session/plan.ts'
import { RESULT_PARTS } from '#shared/classroom/session/slides.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { CONCEPT_CARD_IDS, isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { hasShortForm, isChallengeCue, stageOfCue } from '#shared/lesson/sessions/cues.ts'
import { canPrefillFrom, SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { lacksMission } from '#shared/lesson/topics.ts'
import { useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { PositionField } from '../../../../components/position/position-field.tsx'
import { getMissionIfLoaded } from '../../../../localized/missions.ts'
import { texts as instructorTexts } from '#text/instructor'
import { texts } from '#text/session'
import { builtInGuidance, conceptCardName, missionName, sheetName } from '../names.ts'
import { QuestionEditor } from '../../lesson/material/question-editor.tsx'
import { withStartPosition } from './edits.ts'
import { TextField, MinutesField } from './fields.tsx'
import { SlideFields } from './slide-fields.tsx'
import { STAGES } from '#shared/sim/model/types.ts'
import { texts as stageTexts } from '#text/stages'
import { Checkbox, SelectField } from '../../../../components/index.ts'

const t = texts.edit

interface StepProps {
  plan: SessionPlan
  step: SessionStep
  stepIndex: number
  onChange(step: SessionStep): void
}

/** Edits one step of a session plan: its kind, duration and guidance text. */
export function StepFields({ plan, step, stepIndex, onChange }: StepProps) {
  const builtIn = builtInGuidance(plan, { step: stepIndex, cue: 0 })
  const change = (patch: Partial<SessionStep>): void => onChange({ ...step, ...patch })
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
        <MinutesField value={step.minutes} max={STEP_MINUTES_MAX} onChange={minutes => change({ minutes })} />
      </div>
      <TextField
        label={texts.guide.students}
        value={step.students ?? builtIn.students}
        max={STEP_TEXT_LENGTH_MAX}
        onChange={students => change({ students })}
      />
      <TextField
        label={texts.guide.talkingPoint}
        value={step.say ?? builtIn.talkingPoints}
        max={STEP_TEXT_LENGTH_MAX}
        onChange={talkingPoints => change({ say: talkingPoints })}
      />
    </div>
  )
}

/** Edits one cue of a plan for the mission `missionId`. */
export function CueFields({
  cue,
  missionId,
  onChange,
}: {
  cue: Cue
  missionId: string
  onChange(cue: Cue, maySplit?: boolean): void
}) {
  const { late = 'keep', ...baseCue } = cue
  return (
    <div class="plan-row">
      {cue.kind === 'text' && <SlideFields slide={cue} onChange={onChange} />}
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
      {cue.kind === 'result' && (
        <SelectField
          label={t.part}
          value={cue.part}
          options={RESULT_PARTS}
          nameOf={part => texts.results[part]}
          onChange={part => onChange({ ...cue, part })}
        />
      )}
      {cue.kind === 'round' && cue.isPractice !== true && (
        <SelectField
          label={stageTexts.label}
          value={stageOfCue(cue)}
          options={STAGES}
          nameOf={stage => stageTexts.names[stage]}
          onChange={stage => onChange({ ...cue, stage })}
        />
      )}
      {cue.kind === 'sheet' && (
        <MinutesField value={cue.minutes} max={STEP_MINUTES_MAX} onChange={minutes => onChange({ ...cue, minutes })} />
      )}
      {cue.kind === 'round' && !isChallengeCue(cue) && (
        <>
          <MinutesField
            value={roundMinutesOf(cue)}
            max={ROUND_MINUTES_MAX}
            onChange={minutes => onChange({ ...cue, minutes: roundMinutesOf({ minutes }) })}
          />
          {cue.minutes > ROUND_MINUTES_MAX && (
            <small>{t.shortenedRound({ minutes: cue.minutes, max: ROUND_MINUTES_MAX })}</small>
          )}
          <PositionField
            mission={getMissionIfLoaded(missionId) ?? { setup: {} }}
            value={cue.position}
            labels={instructorTexts.setup.position}
            onChange={id => onChange(withStartPosition(cue, id))}
          />
          <Checkbox
            class="plan-check plan-vote"
            label={t.practice}
            checked={cue.isPractice === true}
            onChange={isPractice => onChange({ ...cue, isPractice })}
          />
          <Checkbox
            class="plan-check plan-vote"
            label={t.pausedVote}
            checked={cue.isVoted === true}
            onChange={isVoted => onChange({ ...cue, isVoted })}
          />
        </>
      )}
      <SelectField
        label={texts.late.when}
        value={late}
        options={hasShortForm(cue) ? (['keep', 'skip', 'short'] as const) : (['keep', 'skip'] as const)}
        nameOf={lateMode => t.late[lateMode]}
        onChange={lateMode => onChange(lateMode === 'keep' ? baseCue : { ...baseCue, late: lateMode })}
      />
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
