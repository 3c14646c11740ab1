import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { texts } from '#text/instructor'
import { LinkButton } from '../../../../components/index.ts'

export function PrintNotesLink({ plan }: { plan: SessionPlan }) {
  const print = (): void => void import('./lesson-notes.tsx').then(({ printLessonNotes }) => printLessonNotes(plan))
  return <LinkButton onClick={print}>{texts.activities.print}</LinkButton>
}
