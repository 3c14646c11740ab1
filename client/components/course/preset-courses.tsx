import { courseEntries } from '../../localized/course.ts'
import { COURSES, missionsInCourse } from '../../model/course/progress.ts'
import type { Course, CourseProgress } from '../../model/course/progress.ts'
import { texts } from '#text/course'
import { getMissionStatus, MissionIcon } from './mission-icon.tsx'

/** Lists the preset courses with their missions, and the map's legend. */
export function PresetCourses({
  progress,
  onSelect,
}: {
  progress: CourseProgress
  onSelect: (course: Course) => void
}) {
  return (
    <div class="course-ready">
      <fieldset>
        <legend>{texts.ready}</legend>
        {COURSES.map(course => (
          <label key={course} class={course === progress.course ? 'is-chosen' : undefined}>
            <input type="radio" name="course" checked={course === progress.course} onChange={() => onSelect(course)} />
            <b>{texts.courses[course].name}</b>{' '}
            <small>{texts.missions({ count: missionsInCourse(courseEntries, course).length })}</small>{' '}
            <span class="course-about">{texts.courses[course].about}</span>
            <span class="course-strip">
              {missionsInCourse(courseEntries, course).map(entry => (
                <MissionIcon key={entry.id} entry={entry} status={getMissionStatus(entry, progress)} />
              ))}
            </span>
          </label>
        ))}
      </fieldset>
      <ul class="course-legend" aria-hidden="true">
        {(['played', 'next', 'ahead'] as const).map(status => (
          <li key={status}>
            <MissionIcon status={status} /> {texts.legend[status]}
          </li>
        ))}
      </ul>
    </div>
  )
}
