import { texts } from '#text/instructor'
import { setAutoRunPlan, shouldAutoRunPlan } from '../faults/plans.ts'
import { lessonInLobby, setLessonFaults } from '../lobby/activity.ts'
import type { SessionProps } from '../state/session.ts'

/** Turns off the planned faults of a lesson that is about to start, or of single rounds other than a challenge. */
export function OwnFaultsField({ session, lobby }: SessionProps) {
  const lesson = lessonInLobby({ session, lobby })
  if (lesson === null && (session.runningPlan.value !== null || lobby.stage === 'challenge')) return null
  const isOn = lesson === null ? !shouldAutoRunPlan.value : lesson.mission.faults === 'none'
  const toggle = (): void => {
    if (lesson === null) setAutoRunPlan(isOn)
    else setLessonFaults(session, isOn ? 'mission' : 'none')
  }
  return (
    <label class="own-faults" title={lesson === null ? texts.setup.ofNobody : texts.setup.inLesson.none}>
      <input type="checkbox" checked={isOn} onChange={toggle} />
      {texts.setup.ownFaults}
    </label>
  )
}
