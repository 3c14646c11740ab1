// The notes of a lesson plan on one sheet of paper: when each step starts, what happens in it, and what to say. The
// instructor's own slides and questions follow on further sheets.

import { render } from 'preact'
import { outageIdOf } from '#shared/chaos/fault-choice.ts'
import type { QuestionCue, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { describeOutage } from '#shared/describe/outage.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import { missionIdOfRound, missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { lacksMission } from '#shared/lesson/topics.ts'
import { getMissionIfLoaded, waitForMission } from '../../../loader/missions.ts'
import { StoredLevelNotice } from '../../../components/class/stored-level-notice.tsx'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as puzzleTexts } from '#text/puzzle-step'
import { texts } from '#text/lesson-plans'
import { cueName, currentGuidance, describeLateChanges, missionName, planNameAndLength, stepName } from './names.ts'
import { pausedVoteOf } from './votes.ts'
import { InlineMarkdown, loadFormulaRenderer, Markdown } from '../../../components/slides/markdown.tsx'
import { texts as voteTexts } from '#text/vote'
import { texts as controlTexts } from '#text/lesson-controls'
import {
  cuesOf,
  cuePositionsOf,
  isResultWithoutRound,
  ownMaterialOf,
  resolveCue,
  roundCueAt,
} from '#shared/lesson/plans/cues.ts'
import { notesIn, slideWithoutNotes, textsOf } from '#shared/lesson/markup/notes.ts'
import { FORMULA } from '#shared/lesson/markup/formulas.ts'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { nameOfChoice } from '../../../model/faults/chosen-faults.ts'
import { voteKeysOf } from '../../../model/vote-keys.ts'
import { hasMarkup } from '../../../components/slides/instructor-text.tsx'
import { OutageNote } from '../../../components/outage/outage-note.tsx'
import { TableHead } from '../../../components/index.ts'
import './notes/lesson-notes.css'

/** Opens the browser's print dialog with the plan's notes in place of the page. */
export async function printLessonNotes(plan: LessonPlan): Promise<void> {
  await Promise.all(missionIdsOf(plan).flatMap(id => waitForMission(id) ?? []))
  const written = [
    ...ownMaterialOf(plan).flatMap(textsOf),
    ...plan.steps.flatMap(({ say = '', students = '' }) => [say, students]),
  ]
  if (written.some(text => FORMULA.test(text))) await loadFormulaRenderer()
  const container = document.querySelector('.lesson-notes') ?? document.createElement('article')
  container.className = 'lesson-notes'
  document.body.append(container)
  render(<LessonNotes plan={plan} />, container)
  addEventListener('afterprint', () => container.remove(), { once: true })
  print()
}

function LessonNotes({ plan }: { plan: LessonPlan }) {
  const missionIds = missionIdsOf(plan).filter(id => !lacksMission(id))
  const lateChanges = describeLateChanges(plan, cuePositionsOf(plan))
  return (
    <>
      <h1>{planNameAndLength(plan)}</h1>
      {missionIds.map(id => (
        <p key={id}>
          <b>{missionName(id)}:</b> {getMissionIfLoaded(id)?.lesson.brief}
        </p>
      ))}
      <StoredLevelNotice level={plan.mission.level} />
      <table>
        <TableHead titles={Object.values(texts.notes.columns)} />
        {plan.steps.map((_, step) => (
          <StepRows key={step} plan={plan} step={step} />
        ))}
      </table>
      {missionIds.map(id => (
        <PausedVote key={id} plan={plan} missionId={id} />
      ))}
      {outageIdsOf(plan).map(id => (
        <div key={id}>
          <p>
            <b>{describeOutage(id).title}</b>
          </p>
          <OutageNote id={id} />
        </div>
      ))}
      {lateChanges !== '' && (
        <p>
          <b>{texts.late.when}:</b> {lateChanges}.
        </p>
      )}
      <p>{texts.notes.keys}</p>
      {ownMaterialOf(plan).map((cue, index) => (
        <Material key={index} cue={cue} />
      ))}
    </>
  )
}

/** Returns the outages that a lesson's rounds and bots play. */
function outageIdsOf(plan: LessonPlan): string[] {
  const choices = cuesOf(plan).map(cue =>
    cue.kind === 'round' ? cue.faults : cue.kind === 'demo' ? cue.bots?.faults : undefined,
  )
  return [...new Set(choices.flatMap(choice => outageIdOf(choice) ?? []))]
}

/** The question and answer of a mission's vote, if one of its rounds pauses for that. */
function PausedVote({ plan, missionId }: { plan: LessonPlan; missionId: string }) {
  const mission = getMissionIfLoaded(missionId)
  const hasVote = cuePositionsOf(plan).some(position => {
    const round = roundCueAt(plan, position)
    return round?.isVoted === true && missionIdOfRound(plan, round) === missionId
  })
  const vote = hasVote && mission !== null ? pausedVoteOf(mission) : undefined
  if (vote === undefined) return null
  return (
    <p>
      <b>{texts.notes.pausedVote}:</b> {vote.question} {vote.answer}
    </p>
  )
}

/** Like `InstructorText`, but complete at its first rendering, which is what gets printed. */
function PrintedText({ text }: { text: string }) {
  return hasMarkup(text) ? <InlineMarkdown source={text} /> : <>{text}</>
}

function Material({ cue }: { cue: TextSlide | QuestionCue }) {
  const notes = notesIn(textsOf(cue))
  return (
    <section>
      <h2>
        <PrintedText text={cue.kind === 'text' ? cue.title || texts.cues.text : cue.text} />
      </h2>
      {cue.kind === 'text' ? <Markdown source={slideWithoutNotes(cue).markdown} /> : <Answers {...cue} />}
      {notes !== '' && <Markdown source={`**${controlTexts.material.notes}**\n\n${notes}`} />}
    </section>
  )
}

function Answers({ options, right }: QuestionCue) {
  return (
    <div class="markdown">
      <ol>
        {options.map((option, index) => (
          <li key={option} style={{ listStyleType: `'${voteKeysOf(options)[index]}. '` }}>
            <PrintedText text={option} />
          </li>
        ))}
      </ol>
      {right !== undefined && (
        <p>
          <b>{voteTexts.right}:</b> <PrintedText text={options[right.option] ?? ''} />. <PrintedText text={right.why} />
        </p>
      )}
    </div>
  )
}

function StepRows({ plan, step }: { plan: LessonPlan; step: number }) {
  const cues = (plan.steps[step]?.cues ?? [])
    .map((cue, index) => ({ cue: resolveCue(plan, cue), at: { step, cue: index } }))
    .filter(({ at }) => !isResultWithoutRound(plan, at))
  return (
    <tbody>
      {cues.map(({ cue, at }, index) => {
        const { students, talkingPoints } = currentGuidance({ plan, shortened: [], at })
        const puzzle = cue.kind === 'puzzle' ? findPuzzle(cue.puzzle) : undefined
        return (
          <tr key={index}>
            {index === 0 && (
              <>
                <td rowSpan={cues.length}>{Math.floor(plannedMinutes({ steps: plan.steps.slice(0, step) }))}</td>
                <th rowSpan={cues.length} scope="rowgroup">
                  {stepName(plan, step)}
                </th>
              </>
            )}
            <td>
              <b>
                <PrintedText text={puzzle ? puzzleTexts.title({ title: puzzle.text.title }) : cueName(plan, cue)} />
              </b>
              {cue.kind === 'round' && cue.isPractice !== true && (
                <small>
                  {texts.edit.faults}: {nameOfChoice(cue.faults ?? 'mission')}
                </small>
              )}
              {cue.kind !== 'card' && cue.kind !== 'text' && (
                <small>
                  <PrintedText text={students} />
                </small>
              )}
            </td>
            <td>
              <PrintedText text={frameTexts.quote({ sentence: talkingPoints })} />
            </td>
          </tr>
        )
      })}
    </tbody>
  )
}
