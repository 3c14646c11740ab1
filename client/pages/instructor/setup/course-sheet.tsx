import { useEffect, useState } from 'preact/hooks'
import { MissionConceptCardLinks } from '../../../components/cards/card-links.tsx'
import { lessonOfClass } from '#shared/lesson/sessions/presets.ts'
import { SelectedMissionSummary, CourseMap } from '../../../components/course/course-map.tsx'
import { Button, Dialog } from '../../../components/index.ts'
import { fetchRounds } from '../../../link/api/rounds.ts'
import { findCourseEntry, courseEntries } from '../../../localized/course.ts'
import { classMinutes, nextMission } from '../../../model/course/progress.ts'
import { texts } from '#text/course'
import { texts as directTexts } from '#text/lesson-controls'
import { texts as sessionTexts } from '#text/session'
import type { InstructorSession } from '../state/session.ts'
import './course-sheet.css'

interface CourseSheetProps {
  session: InstructorSession
  currentMissionId: string
  onConfirm: (id: string) => void
  onClose: () => void
}

/**
 * Shows the course map in a dialog and suggests the class's next mission. Nothing changes until the instructor
 * confirms.
 */
export function CourseSheet({ session, currentMissionId, onConfirm, onClose }: CourseSheetProps) {
  const [played, setPlayed] = useState<readonly string[] | 'unknown'>([])
  const [pickedId, setPickedId] = useState<string | null>(null)
  useEffect(() => {
    void fetchRounds(session.code, session.secret).then(rounds =>
      setPlayed(typeof rounds === 'string' ? 'unknown' : rounds.map(round => round.mission)),
    )
  }, [session])
  const progress = { played: new Set(played === 'unknown' ? [] : played) }
  const selectedEntry = findCourseEntry(pickedId ?? nextMission(courseEntries, progress)?.id ?? currentMissionId)
  if (selectedEntry === undefined) return null
  const plan = lessonOfClass(selectedEntry)
  const run = (): void => {
    onClose()
    void session.command({ kind: 'session', plan })
  }
  return (
    <Dialog name="course" title={texts.title} closeLabel={directTexts.close} onClose={onClose}>
      {/* Submitting a `dialog` form closes the dialog and restores the focus. Enter on a mission also submits it. */}
      <form class="course-sheet" method="dialog" onSubmit={() => onConfirm(selectedEntry.id)}>
        <CourseMap
          progress={progress}
          selectedId={selectedEntry.id}
          minutesOf={classMinutes}
          onChoose={({ id }) => setPickedId(id)}
        />
        <div class="course-dock">
          <SelectedMissionSummary entry={selectedEntry} progress={progress} />
          <p class="quiet">
            {texts.lesson({ minutes: classMinutes(selectedEntry) })} {texts.anyTime}{' '}
            <button type="button" class="link" onClick={run}>
              {sessionTexts.choose.ofStop({ n: courseEntries.indexOf(selectedEntry) + 1 })}
            </button>
          </p>
          <MissionConceptCardLinks mission={selectedEntry.id} />
        </div>
        <p class="course-count" role="status">
          {played === 'unknown'
            ? texts.unknown
            : texts.playedOf({
                played: courseEntries.filter(({ id }) => progress.played.has(id)).length,
                all: courseEntries.length,
              })}
        </p>
        <Button kind="primary" type="submit" iconAfter="right">
          {texts.take}
        </Button>
      </form>
    </Dialog>
  )
}
