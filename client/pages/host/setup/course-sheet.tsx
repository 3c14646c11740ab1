import { useEffect, useState } from 'preact/hooks'
import { MissionCards } from '../../../components/cards/card-links.tsx'
import type { SessionPlan } from '#shared/classroom/session/plan.ts'
import { coursePlans } from '#shared/lesson/sessions/ready.ts'
import { ChosenLine, CourseMap } from '../../../components/course/course-map.tsx'
import { follow, followed } from '../../../components/course/followed.ts'
import { ReadyCourses } from '../../../components/course/ready-courses.tsx'
import { Button, Sheet } from '../../../components/index.ts'
import { fetchRounds } from '../../../link/api/rounds.ts'
import { stopOf, courseStops } from '../../../localized/course.ts'
import { classMinutes, nextStop } from '../../../model/course/ready-courses.ts'
import { texts } from '../../../texts/course.ts'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts as sessionTexts } from '../../../texts/session.ts'
import type { Session } from '../state/session.ts'
import './course-sheet.css'

interface CourseSheetProps {
  session: Session
  current: string
  onTake: (id: string) => void
  onClose: () => void
}

/**
 * Shows the course map in a dialog and suggests the class's next mission. Nothing changes until the instructor
 * confirms.
 */
export function CourseSheet({ session, current, onTake, onClose }: CourseSheetProps) {
  const [played, setPlayed] = useState<readonly string[] | 'unknown'>([])
  const [picked, setPicked] = useState<string | null>(null)
  useEffect(() => {
    void fetchRounds(session.code, session.secret).then(rounds =>
      setPlayed(typeof rounds === 'string' ? 'unknown' : rounds.map(round => round.mission)),
    )
  }, [session])
  const progress = { course: followed.value, played: new Set(played === 'unknown' ? [] : played) }
  const chosen = stopOf(picked ?? nextStop(courseStops, progress)?.id ?? current)
  if (chosen === undefined) return null
  const plan = coursePlans.find(({ mission }) => mission.scenario === chosen.id)
  const run = (wanted: SessionPlan): void => {
    onClose()
    void session.command({ kind: 'session', plan: wanted })
  }
  return (
    <Sheet title={texts.title} closeLabel={directTexts.close} onClose={onClose}>
      {/* Submitting a `dialog` form closes the dialog and restores the focus. Enter on a mission also submits it. */}
      <form class="course-sheet" method="dialog" onSubmit={() => onTake(chosen.id)}>
        <CourseMap
          progress={progress}
          chosen={chosen.id}
          minutesOf={classMinutes}
          onChoose={({ id }) => setPicked(id)}
        />
        <ReadyCourses
          progress={progress}
          onFollow={course => {
            follow(course)
            setPicked(null)
          }}
        />
        <div class="course-dock">
          <ChosenLine stop={chosen} progress={progress} />
          <p class="quiet">
            {texts.plans[chosen.plan](classMinutes(chosen))} {texts.anyTime}{' '}
            {plan !== undefined && (
              <button type="button" class="link" onClick={() => run(plan)}>
                {sessionTexts.choose.ofStop(courseStops.indexOf(chosen) + 1)}
              </button>
            )}
          </p>
          <MissionCards mission={chosen.id} />
        </div>
        <p class="course-count" role="status">
          {played === 'unknown'
            ? texts.unknown
            : texts.playedOf(courseStops.filter(({ id }) => progress.played.has(id)).length, courseStops.length)}
        </p>
        <Button kind="primary" type="submit" iconAfter="right">
          {texts.take}
        </Button>
      </form>
    </Sheet>
  )
}
