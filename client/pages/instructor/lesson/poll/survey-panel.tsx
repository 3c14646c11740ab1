import { useState } from 'preact/hooks'
import { SURVEY_TIMES } from '#shared/classroom/questions/surveys.ts'
import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import { Button } from '../../../../components/index.ts'
import { describeSurveyStatus } from '../../../../localized/survey-status.ts'
import { pathTo } from '../../../../link/page/paths.ts'
import { texts as all } from '../../../../texts/survey.ts'
import type { InstructorSession } from '../../state/session.ts'

const texts = all.instructor

/** Opens and closes the pre- and post-course surveys, and shows how many students have answered. */
export function SurveyPanel({ session }: { session: InstructorSession }) {
  return (
    <div class="ask-sheet">
      <p class="quiet">{texts.description}</p>
      {SURVEY_TIMES.map(time => (
        <SurveyRow key={time} session={session} time={time} />
      ))}
      <a
        class="link"
        href={pathTo(`/grades?class=${session.code}&tab=survey#${session.secret}`)}
        target="_blank"
        rel="noopener"
      >
        {texts.results}
      </a>
    </div>
  )
}

function SurveyRow({ session, time }: { session: InstructorSession; time: SurveyTime }) {
  const { before, after } = session.surveys.value
  const survey = session.surveys.value[time]
  const [isClosing, setIsClosing] = useState(false)
  const setOpen = (open: boolean): void => {
    setIsClosing(false)
    void session.command({ kind: 'survey', time, open })
  }
  const isOpen = survey?.open === true
  const isConfirming = isOpen && isClosing
  const mayOpen = after === null && before?.open !== true && (survey?.counts ?? null) === null
  return (
    <section class="ask-sitting" aria-label={all.times[time]}>
      <div>
        <h3>{all.times[time]}</h3>
        <p role="status">{isConfirming ? texts.sure[time] : describeSurveyStatus(survey)}</p>
      </div>
      {isConfirming && (
        <Button kind="primary" onClick={() => setOpen(false)}>
          {texts.yes}
        </Button>
      )}
      {(isOpen || mayOpen) && (
        <Button key="open" onClick={() => (isOpen ? setIsClosing(!isClosing) : setOpen(true))}>
          {isConfirming ? texts.no : isOpen ? texts.end : survey === null ? texts.start : texts.reopen}
        </Button>
      )}
    </section>
  )
}
