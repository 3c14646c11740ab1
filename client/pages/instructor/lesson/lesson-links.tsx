import { signal } from '@preact/signals'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { findDraft } from '../../../storage/lesson-drafts.ts'
import { texts } from '#text/lesson-plans'
import { encodeLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { texts as instructorTexts } from '#text/instructor'
import type { InstructorSession } from '../state/session.ts'
import { LinkButton } from '../../../components/index.ts'
import { planFileName, saveFile } from '../../../storage/save-file.ts'
import { planName } from './names.ts'
import { savedLessons, useSavedLessons } from './saved-lessons.ts'

/** The lesson that the dialog of lessons edits, or null while it lists them. */
export const editedLesson = signal<LessonPlan | null>(null)

/** Opens the editor on a lesson, or on its draft if it has one. */
export function openLessonEditor(session: InstructorSession, plan: LessonPlan): void {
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

/** Offers the lessons of a class that has ended, and so has no editor, for use in the next one. */
export function LessonExports({ session }: { session: InstructorSession }) {
  useSavedLessons(session)
  if (savedLessons.value.length === 0) return null
  return (
    <div class="instructor-row">
      {savedLessons.value.map(plan => (
        <LinkButton key={plan.title} onClick={() => exportLesson(plan)}>
          {texts.choose.export({ title: planName(plan) })}
        </LinkButton>
      ))}
    </div>
  )
}

export function PrintNotesLink({ plan }: { plan: LessonPlan }) {
  const print = (): void => void import('./lesson-notes.tsx').then(({ printLessonNotes }) => printLessonNotes(plan))
  return <LinkButton onClick={print}>{instructorTexts.activities.print}</LinkButton>
}
