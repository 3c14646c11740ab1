// Adds a question or a round to one of a class's lessons, from a page that is not the class's own.

import type { CueOrigins, LessonPlan, QuestionCue, RoundCue } from '#shared/classroom/lesson/plan.ts'
import { cuesOf } from '#shared/lesson/plans/cues.ts'
import { appendQuestion, appendRound, emptyLesson } from '#shared/lesson/plans/own-lesson.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts } from '#text/add-to-lesson'
import { discardDraft, findDraft, followStoredDrafts, storeDraft } from '../../../storage/lesson-drafts.ts'
import type { DraftCue } from '../../../storage/lesson-drafts.ts'
import { formatLessonPlanError } from '../../instructor/lesson/plans/format-error.ts'
import { refreshLessons, savedLessons, saveLesson } from '../../instructor/lesson/saved-lessons.ts'
import type { InstructorSession } from '../../instructor/state/session.ts'

export type AddedCue = QuestionCue | RoundCue

export type LessonTarget = { kind: 'running' } | { kind: 'saved'; title: string } | { kind: 'new'; missionId: string }

/** The lesson with the cue, and the index of its step. `note` is a sentence that the instructor should read too. */
export interface AddedStep {
  plan: LessonPlan
  step: number
  isNew: boolean
  note: string | null
}

type AddResult = { ok: true; value: AddedStep } | { ok: false; reason: string }

const append = (plan: LessonPlan, cue: AddedCue): LessonPlan =>
  cue.kind === 'round' ? appendRound(plan, cue) : appendQuestion(plan, cue)

/** Relies on `append` leaving the other cues the same objects. */
function originsOf(before: LessonPlan, after: LessonPlan): CueOrigins {
  const earlier = cuesOf(before)
  return cuesOf(after).map(cue => (earlier.includes(cue) ? earlier.indexOf(cue) : null))
}

/** Gives the step to a lesson's unsaved edits too. They would otherwise belong to a lesson that no longer exists. */
function moveDraft(before: LessonPlan, after: LessonPlan, cue: AddedCue, origins: CueOrigins): void {
  followStoredDrafts()
  const draft = findDraft(before)
  if (draft === undefined) return
  const follow = (old: DraftCue): DraftCue =>
    old.origin === undefined ? old : { ...old, origin: origins.indexOf(old.origin) }
  const steps = draft.plan.steps.map(step => ({ ...step, cues: step.cues.map(follow) }))
  storeDraft({ ...draft, base: after, plan: append({ ...draft.plan, steps }, cue) })
  discardDraft(before)
}

/** Adds a cue to the lesson as it is now, which another page may have changed since it was chosen. Never rejects. */
export async function addStep(session: InstructorSession, target: LessonTarget, cue: AddedCue): Promise<AddResult> {
  const refreshed = await refreshLessons(session)
  if (!refreshed.ok) return refreshed
  const running = session.runningPlan.peek()
  const before =
    target.kind === 'saved'
      ? savedLessons.peek().find(({ title }) => title === target.title)
      : target.kind === 'running'
        ? running?.plan
        : emptyLesson(target.missionId)
  if (before === undefined) return { ok: false, reason: texts.gone }
  const changed = append(before, cue)
  const parsed = parseLessonPlan(JSON.stringify(changed))
  if (!parsed.ok) return { ok: false, reason: formatLessonPlanError(parsed.error) }
  const { plan } = parsed
  const step = changed.steps.findIndex(({ cues }) => cues.includes(cue))
  const origins = originsOf(before, changed)

  if (target.kind !== 'running' || running === null) {
    const saved = await saveLesson(session, plan, before)
    if (!saved.ok) return saved
    if (target.kind === 'saved') moveDraft(before, saved.value, cue, origins)
    return { ok: true, value: { plan: saved.value, step, isNew: target.kind === 'new', note: null } }
  }
  const isAccepted = await session.command({ kind: 'session-edit', plan, origins })
  if (!isAccepted) return { ok: false, reason: session.notice.peek() ?? texts.gone }
  moveDraft(before, plan, cue, origins)
  const isSaved = savedLessons.peek().some(saved => sameJson(saved, before))
  const saved = isSaved ? await saveLesson(session, plan, before) : null
  const passedNote = running.at.step >= step ? texts.passed : null
  return {
    ok: true,
    value: { plan, step, isNew: false, note: saved?.ok === false ? texts.notSaved({ why: saved.reason }) : passedNote },
  }
}
