import { useLayoutEffect, useState } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { examOfRound } from '#shared/review/debrief/exam.ts'
import type { ShuffledExam } from '#shared/review/debrief/exam.ts'
import type { RoundStart } from '#shared/sim/model/types.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import { texts } from '#text/student-debrief'
import { DescriptionList } from '../../components/index.ts'

/** Asks the exam question. It is not scored, and any answer shows the reason. */
function ExamQuestion({ exam: { question, answers, rightIndex, reason } }: { exam: ShuffledExam }) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null)
  const isAnswered = chosenIndex !== null
  return (
    <section class="debrief-exam">
      <h3>{texts.closing.exam}</h3>
      <p>
        <Emphasis text={question} />
      </p>
      <div class="debrief-answers">
        {answers.map((answer, index) => (
          <button
            type="button"
            key={answer}
            class={isAnswered && index === rightIndex ? 'button is-right' : 'button'}
            aria-pressed={index === chosenIndex}
            aria-disabled={isAnswered || undefined}
            onClick={() => setChosenIndex(chosenIndex ?? index)}
          >
            {isAnswered && (index === rightIndex || index === chosenIndex) && (
              <Icon name={index === rightIndex ? 'check' : 'cross'} />
            )}
            <span>{answer}</span>
          </button>
        ))}
      </div>
      <p class="debrief-reason" role="status">
        {isAnswered && (
          <>
            <b>
              {chosenIndex === rightIndex
                ? texts.closing.right
                : texts.closing.wrong({ answer: answers[rightIndex] ?? '' })}
            </b>{' '}
            <Emphasis text={reason} />
          </>
        )}
      </p>
    </section>
  )
}

/** What the course knows about a student who learns alone. */
export interface CourseStanding {
  /** The sentence that the topic is finished, if it is. */
  topicEnd: string | null
  hasSeenTerms: boolean
  onTermsSeen: () => void
}

interface ClosingCardProps {
  mission: Mission
  round: RoundStart
  course: CourseStanding | undefined
}

/** The last screen of a mission: its source, five terms and an exam question. The course repeats only the last. */
export function ClosingCard({ mission, round, course }: ClosingCardProps) {
  const { algorithm, origin, terms, exams } = mission.play.closing
  useLayoutEffect(() => course?.onTermsSeen(), [])
  const isShort = course?.hasSeenTerms === true
  // The rounds of the course share no seed, so the challenge keeps one question to itself.
  const offered =
    course === undefined ? exams : round.settings.stage === 'challenge' ? exams.slice(-1) : exams.slice(0, -1)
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
    </div>
  )
}
