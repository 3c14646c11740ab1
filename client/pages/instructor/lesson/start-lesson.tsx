// Every control that starts a lesson goes through here, because a lesson that is replaced cannot be resumed.

import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts } from '#text/instructor-frame'
import { Button, Dialog } from '../../../components/index.ts'
import type { InstructorSession } from '../state/session.ts'
import { planName } from './names.ts'

interface Replacement {
  running: LessonPlan
  plan: LessonPlan
  answer(this: void, isConfirmed: boolean): void
}

const replacement = signal<Replacement | null>(null)

async function confirmReplacement(running: LessonPlan, plan: LessonPlan): Promise<boolean> {
  const isConfirmed = await new Promise<boolean>(answer => (replacement.value = { running, plan, answer }))
  replacement.value = null
  return isConfirmed
}

/**
 * Starts a lesson, after asking if another is running. The server refuses if yet another has begun meanwhile, as it may
 * on a page whose news has not arrived. A refusal is shown as a notice.
 */
export async function startLesson(
  session: InstructorSession,
  plan: LessonPlan,
): Promise<'started' | 'cancelled' | 'refused'> {
  const running = session.runningPlan.peek()
  if (running !== null && !(await confirmReplacement(running.plan, plan))) return 'cancelled'
  return (await session.command({ kind: 'session', plan, replaces: running?.beganMs ?? null })) ? 'started' : 'refused'
}

/** Asks the question of `startLesson`, above any other dialog. */
export function ReplaceLessonDialog() {
  // The question must not follow the page into another class.
  useEffect(() => () => replacement.peek()?.answer(false), [])
  if (replacement.value === null) return null
  const { running, plan, answer } = replacement.value
  const t = sameJson(running, plan) ? texts.restart : texts.replace
  const names = { running: planName(running), title: planName(plan) }
  return (
    <Dialog name="replace-lesson" title={t.title} onClose={() => answer(false)}>
      <p>{t.description(names)}</p>
      <div class="instructor-row">
        <Button kind="primary" onClick={() => answer(true)}>
          {t.label}
        </Button>
        <Button onClick={() => answer(false)}>{texts.end.cancel}</Button>
      </div>
    </Dialog>
  )
}
