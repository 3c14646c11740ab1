import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { texts } from '#text/instructor'

export function PrintNotesLink({ plan }: { plan: SessionPlan }) {
  const print = (): void => void import('./lesson-notes.tsx').then(({ printLessonNotes }) => printLessonNotes(plan))
  return (
    <button type="button" class="link" onClick={print}>
      {texts.activities.print}
    </button>
  )
}
