import { useRef, useState } from 'preact/hooks'
import { missionHeading } from '#shared/lesson/mission-heading.ts'
import { MissionIcon } from '../../../components/course/mission-icon.tsx'
import { Icon } from '../../../components/index.ts'
import { courseEntries, findCourseEntry } from '../../../localized/course.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import { texts as courseTexts } from '#text/course'
import { texts } from '#text/instructor'
import type { InstructorSession } from '../state/session.ts'
import { CourseSheet } from './course-sheet.tsx'

/** The value of the option that opens the course map. */
const COURSE_MAP = 'course-map'

interface MissionFieldProps {
  session: InstructorSession
  current: string
  onChoose(id: string): void
}

/** Selects a mission, from a list or from the course map. The list lies invisibly over a picture of the choice. */
export function MissionField({ session, current, onChoose }: MissionFieldProps) {
  const [showsMap, setShowsMap] = useState(false)
  const isOpenedByPointer = useRef(false)
  // Choosing a mission applies its defaults immediately, so start loading all missions in the background.
  const isLoading = courseEntries.map(({ id }) => getMissionIfLoaded(id)).includes(null)
  const currentEntry = findCourseEntry(current)
  const choose = (list: HTMLSelectElement): void => {
    const id = list.value
    if (id === COURSE_MAP) list.value = current
    // A focused list would take the next Space.
    if (isOpenedByPointer.current) list.blur()
    if (id === COURSE_MAP) setShowsMap(true)
    else onChoose(id)
  }
  return (
    <div class="mission-field">
      <span class="frame-label" aria-hidden="true">
        {texts.setup.mission}
      </span>
      <div class="mission-choice">
        {currentEntry !== undefined && (
          <p aria-hidden="true">
            <MissionIcon entry={currentEntry} status="ahead" />
            <span>
              <b>{missionHeading(currentEntry.id).name}</b> {missionHeading(currentEntry.id).question}
            </span>
            <Icon name="down" />
          </p>
        )}
        <select
          aria-label={texts.setup.mission}
          disabled={isLoading}
          value={current}
          onPointerDown={() => (isOpenedByPointer.current = true)}
          onBlur={() => (isOpenedByPointer.current = false)}
          onChange={event => choose(event.currentTarget)}
        >
          <option value={COURSE_MAP}>{courseTexts.title}…</option>
          {courseEntries.map(entry => (
            <option key={entry.id} value={entry.id}>
              {`${missionHeading(entry.id).name}: ${missionHeading(entry.id).question}`}
            </option>
          ))}
        </select>
      </div>
      {showsMap && (
        <CourseSheet
          session={session}
          currentMissionId={current}
          onConfirm={onChoose}
          onClose={() => setShowsMap(false)}
        />
      )}
    </div>
  )
}
