import { useId, useState } from 'preact/hooks'
import { courseEntries, getCourseEntryText } from '../../../localized/course.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import { texts as courseTexts } from '../../../texts/course.ts'
import { texts } from '../../../texts/instructor.ts'
import type { InstructorSession } from '../state/session.ts'
import { CourseSheet } from './course-sheet.tsx'

/** Selects the mission of the next round, from a list or from the course map. */
export function MissionField({
  session,
  current,
  onChoose,
}: {
  session: InstructorSession
  current: string
  /** `position` is the id of one of the mission's start positions. */
  onChoose: (id: string, position?: string) => void
}) {
  const [showsMap, setShowsMap] = useState(false)
  const listId = useId()
  // Choosing a mission applies its defaults immediately, so start loading all missions in the background.
  const isLoading = courseEntries.map(({ id }) => getMissionIfLoaded(id)).includes(null)
  return (
    <div class="setup-field">
      <span class="setup-mission">
        <label for={listId}>{texts.setup.mission}</label>
        <button
          type="button"
          class="link"
          aria-haspopup="dialog"
          disabled={isLoading}
          onClick={() => setShowsMap(true)}
        >
          {courseTexts.title}
        </button>
      </span>
      <select
        id={listId}
        class="field"
        disabled={isLoading}
        value={current}
        onChange={({ currentTarget: list }) => {
          const [id = current, position] = list.value.split('/')
          // This field shows only the mission. The start position has its own field.
          list.value = id
          onChoose(id, position)
        }}
      >
        {courseEntries.map(entry => (
          <option key={entry.id} value={entry.id}>
            {`${getCourseEntryText(entry).name}: ${getCourseEntryText(entry).question}`}
          </option>
        ))}
        <optgroup label={texts.setup.positions}>
          {courseEntries.flatMap(entry =>
            Object.entries(getMissionIfLoaded(entry.id)?.setup.positions ?? {}).map(([id, { title }]) => (
              <option key={`${entry.id}/${id}`} value={`${entry.id}/${id}`}>
                {`${getCourseEntryText(entry).name}: ${title}`}
              </option>
            )),
          )}
        </optgroup>
      </select>
      {showsMap && (
        <CourseSheet
          session={session}
          currentMissionId={current}
          onConfirm={id => onChoose(id)}
          onClose={() => setShowsMap(false)}
        />
      )}
    </div>
  )
}
