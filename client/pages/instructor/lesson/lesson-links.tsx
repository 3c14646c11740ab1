import { signal } from '@preact/signals'
import { useState } from 'preact/hooks'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { findDraft, lessonDrafts } from '../../../storage/lesson-drafts.ts'
import { texts } from '#text/lesson-plans'
import { texts as fileTexts } from '#text/lesson-files'
import { lessonsFileOf } from '#shared/lesson/plans/lessons-file.ts'
import { newLesson, OWN_LESSON } from '#shared/lesson/plans/own-lesson.ts'
import { encodeLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { withoutMoments } from '#shared/lesson/plans/without-moments.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts as instructorTexts } from '#text/instructor'
import type { InstructorSession } from '../state/session.ts'
import { Button, LinkButton, Notice } from '../../../components/index.ts'
import { planFileName, saveFile } from '../../../storage/save-file.ts'
import { classTitleOf } from '../class/class-actions.tsx'
import { planName } from './names.ts'
import { refreshLessons, savedLessons } from './saved-lessons.ts'

/** The lesson that the dialog of lessons edits, or null while it lists them. */
export const editedLesson = signal<LessonPlan | null>(null)

/** Opens the editor on a lesson, or on its draft if it has one. */
function openLessonEditor(session: InstructorSession, plan: LessonPlan): void {
  editedLesson.value = plan
  session.sheet.value = 'session'
}

interface EditLessonLinkProps {
  session: InstructorSession
  plan: LessonPlan
  label?: string
}

/** Opens a lesson in the editor. If the lesson has a draft, says that starting the lesson would not include it. */
export function EditLessonLink({ session, plan, label = texts.edit.open }: EditLessonLinkProps) {
  return (
    <LinkButton opensDialog onClick={() => openLessonEditor(session, plan)}>
      {findDraft(plan) === undefined ? label : texts.edit.openDraft}
    </LinkButton>
  )
}

/** Opens the list of lessons, which can also open a file. */
export function AllLessonsLink({ session }: { session: InstructorSession }) {
  return (
    <LinkButton opensDialog onClick={() => (session.sheet.value = 'session')}>
      {texts.label}
    </LinkButton>
  )
}

/** Downloads a lesson as a file, with its notes and right answers. */
export const exportLesson = (plan: LessonPlan): void =>
  saveFile(planFileName(planName(plan), 'lesson'), [encodeLessonPlan(plan)], 'application/json')

/** Opens the editor on a new lesson about a mission, or on the draft of one that was never saved. */
export function NewLessonLink({ session, missionId }: { session: InstructorSession; missionId: string }) {
  const draft = lessonDrafts.value.find(({ base }) => base.ready === OWN_LESSON && base.title === undefined)
  return (
    <LinkButton opensDialog onClick={() => openLessonEditor(session, draft?.base ?? newLesson(missionId))}>
      {draft === undefined ? texts.titles.own : texts.edit.resumeDraft({ title: planName(draft.plan) })}
    </LinkButton>
  )
}

/** Downloads all saved lessons as one file, if there are any. */
export function ExportLessonsButton({ session }: { session: InstructorSession }) {
  const [error, setError] = useState<string | null>(null)
  const [lacksPictures, setLacksPictures] = useState(false)
  const exportAll = async (): Promise<void> => {
    // Another page may have saved a lesson meanwhile.
    const refreshed = await refreshLessons(session)
    setError(refreshed.ok ? null : refreshed.reason)
    if (!refreshed.ok) return
    const text = `${JSON.stringify(lessonsFileOf(savedLessons.peek()), null, 2)}\n`
    saveFile(planFileName(classTitleOf(session), 'lessons'), [text], 'application/json')
    setLacksPictures(savedLessons.peek().some(plan => !sameJson(withoutMoments(plan), plan)))
  }
  if (savedLessons.value.length === 0) return null
  return (
    <>
      <Button icon="save" onClick={() => void exportAll()}>
        {fileTexts.export}
      </Button>
      {error !== null && <Notice kind="error">{error}</Notice>}
      {lacksPictures && <Notice kind="info">{fileTexts.withoutPictures}</Notice>}
    </>
  )
}

export function PrintNotesLink({ plan }: { plan: LessonPlan }) {
  const print = (): void => void import('./lesson-notes.tsx').then(({ printLessonNotes }) => printLessonNotes(plan))
  return <LinkButton onClick={print}>{instructorTexts.activities.print}</LinkButton>
}
