import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { encodeSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { saveFile } from '../../../link/storage/save-file.ts'
import { planFileName } from '../../../model/faults/upcoming-steps.ts'
import { texts } from '#text/session'
import type { InstructorSession } from '../state/session.ts'
import { LinkButton } from '../../../components/index.ts'
import { planName } from './names.ts'
import { savedLessons, useSavedLessons } from './saved-lessons.ts'

/** Downloads a lesson as a file, with its notes and right answers. */
export const exportLesson = (plan: SessionPlan): void =>
  saveFile(planFileName(planName(plan), 'lesson'), [encodeSessionPlan(plan)], 'application/json')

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
