import { signal } from '@preact/signals'
import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { findDraft } from '../../../link/storage/lesson-drafts.ts'
import { texts } from '#text/session'
import type { InstructorSession } from '../state/session.ts'
import { LinkButton } from '../../../components/index.ts'

/** The lesson that the dialog of lessons edits, or null while it lists them. */
export const editedLesson = signal<SessionPlan | null>(null)

interface EditLessonLinkProps {
  session: InstructorSession
  plan: SessionPlan
  label?: string
}

/** Opens a lesson in the editor. If the lesson has a draft, says that starting the lesson would not include it. */
export function EditLessonLink({ session, plan, label = texts.edit.open }: EditLessonLinkProps) {
  const open = (): void => {
    editedLesson.value = plan
    session.sheet.value = 'session'
  }
  return (
    <LinkButton opensDialog onClick={open}>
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
