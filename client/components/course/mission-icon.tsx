import type { CourseEntry } from '#shared/missions/meta.ts'
import { courseEntries } from '../../localized/course.ts'
import { nextMission } from '../../model/course/progress.ts'
import type { CourseProgress } from '../../model/course/progress.ts'
import './mission-icon.css'

/** A mission's place in the student's progress, which sets the colour of its icon. */
export type MissionStatus = 'played' | 'next' | 'ahead'

export const getMissionStatus = (entry: CourseEntry, progress: CourseProgress): MissionStatus =>
  progress.played.has(entry.id) ? 'played' : entry === nextMission(courseEntries, progress) ? 'next' : 'ahead'

/** A mission's icon on a tile. */
export function MissionIcon({ entry, status }: { entry: CourseEntry; status: MissionStatus }) {
  return (
    <svg class={`mission-mark is-${status}`} viewBox="-23 -23 46 46" aria-hidden="true">
      <path d={entry.icon.line} fill="none" stroke="currentColor" stroke-width="2.6" />
      <path d={entry.icon.solid} fill="currentColor" />
    </svg>
  )
}
