import { courseStops } from '../../localized/course.ts'
import { COURSES, stopsIn } from '../../model/course/ready-courses.ts'
import type { Course, Progress } from '../../model/course/ready-courses.ts'
import { texts } from '../../texts/course.ts'
import { lightOf, MissionMark } from './mission-mark.tsx'

/** Lists the preset courses with their missions, and the map's legend. */
export function ReadyCourses({ progress, onFollow }: { progress: Progress; onFollow: (course: Course) => void }) {
  return (
    <div class="course-ready">
      <fieldset>
        <legend>{texts.ready}</legend>
        {COURSES.map(course => (
          <label key={course} class={course === progress.course ? 'is-chosen' : undefined}>
            <input type="radio" name="course" checked={course === progress.course} onChange={() => onFollow(course)} />
            <b>{texts.courses[course].name}</b> <small>{texts.missions(stopsIn(courseStops, course).length)}</small>{' '}
            <span class="course-about">{texts.courses[course].about}</span>
            <span class="course-strip">
              {stopsIn(courseStops, course).map(stop => (
                <MissionMark key={stop.id} stop={stop} light={lightOf(stop, progress)} />
              ))}
            </span>
          </label>
        ))}
      </fieldset>
      <ul class="course-legend" aria-hidden="true">
        {(['played', 'next', 'ahead'] as const).map(light => (
          <li key={light}>
            <MissionMark light={light} /> {texts.legend[light]}
          </li>
        ))}
      </ul>
    </div>
  )
}
