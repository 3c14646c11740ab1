import type { ComponentChildren } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { examOfRound } from '#shared/review/debrief/exam.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Exam } from '#shared/sim/model/view/play.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { ExamQuestion } from '../../components/exam-question.tsx'
import { Icon } from '../../components/icon.tsx'
import { texts } from '#text/student-debrief'
import { DescriptionList } from '../../components/index.ts'

/** What the course knows about a student who learns alone. */
export interface CourseStanding {
  /** The sentence that the topic is finished, if it is. */
  topicEnd: string | null
  hasSeenTerms: boolean
  onTermsSeen: () => void
}

interface ClosingCardProps {
  mission: Mission
  round: RecordingHeader
  course: CourseStanding | undefined
  /** Further links and lists. */
  extras: ComponentChildren
}

/** The rounds of the course share no seed, so a topic's final round has the last question to itself. */
export function examsInCourse({ id, play }: Mission, position: string | undefined): readonly Exam[] {
  const { exams } = play.closing
  const finalPosition = findTopic(id)?.finalPosition
  if (finalPosition === undefined) return exams
  return position === finalPosition ? exams.slice(-1) : exams.slice(0, -1)
}

/** The last screen of a mission: its source, five terms and an exam question. The course repeats only the last. */
export function ClosingCard({ mission, round, course, extras }: ClosingCardProps) {
  const { algorithm, origin, terms, exams } = mission.play.closing
  useLayoutEffect(() => course?.onTermsSeen(), [])
  const isShort = course?.hasSeenTerms === true
  const offered = course === undefined ? exams : examsInCourse(mission, round.settings.position)
  return (
    <div class={isShort ? 'debrief-closing is-short' : 'debrief-closing'}>
      <section>
        <h2>
          <em>{topicHeading(mission.id).name}</em>
        </h2>
        {course?.topicEnd && (
          <p class="debrief-topic-end">
            <Icon name="check" /> {course.topicEnd}
          </p>
        )}
        {!isShort && (
          <>
            <p class="debrief-origin">
              {texts.closing.inTextbooks({ algorithm })} <Emphasis text={origin} />
            </p>
            <DescriptionList
              class="debrief-terms"
              items={terms.map(({ term, definition }) => [term, <Emphasis text={definition} />])}
            />
          </>
        )}
      </section>
      <ExamQuestion exam={examOfRound(offered, round.seed, round.settings.stage)} />
      <div class="debrief-extras">{extras}</div>
    </div>
  )
}
