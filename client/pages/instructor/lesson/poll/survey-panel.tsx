import { useState } from 'preact/hooks'
import { SURVEY_TIMES } from '#shared/classroom/questions/surveys.ts'
import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import { Button } from '../../../../components/index.ts'
import { describeSurveyStatus } from '../../../../localized/survey-status.ts'
import { texts as all } from '#text/survey'
import type { InstructorSession } from '../../state/session.ts'
import { gradesPath } from '../../../../components/class/grades-link.tsx'

const texts = all.instructor

/** Opens and closes the pre- and post-course surveys, and shows how many students have answered. */
export function SurveyPanel({ session }: { session: InstructorSession }) {
  return (
    <div class="ask-sheet">
      <p class="quiet">{texts.description}</p>
      {SURVEY_TIMES.map(time => (
        <SurveyRow key={time} session={session} time={time} />
      ))}
      <a class="link" href={gradesPath(session.code, session.secret, 'survey')} target="_blank" rel="noopener">
        {texts.results}
      </a>
    </div>
  )
}

function SurveyRow({ session, time }: { session: InstructorSession; time: SurveyTime }) {
  const { before, after } = session.surveys.value
  const survey = session.surveys.value[time]
  const [pendingAction, setPendingAction] = useState<'close' | 'discard' | null>(null)
  const setOpen = (open: boolean): void => {
    setPendingAction(null)
    void session.command({ kind: 'survey', time, open })
  }
  const discard = (): void => {
    setPendingAction(null)
    void session.command({ kind: 'discard-survey', time })
  }
  const isOpen = survey?.open === true
  const isClosing = isOpen && pendingAction === 'close'
  const isDiscarding = survey !== null && pendingAction === 'discard'
  const mayOpen = after === null && before?.open !== true && (survey?.counts ?? null) === null
  // The first survey cannot be opened again once the second has begun.
  const discardQuestion = time === 'before' && after !== null ? texts.discardForGood : texts.discardAndRestart
  return (
    <section class="ask-sitting" aria-label={all.times[time]}>
      <div>
        <h3>{all.times[time]}</h3>
        <p role="status">
          {isDiscarding ? discardQuestion : isClosing ? texts.sure[time] : describeSurveyStatus(survey)}
        </p>
      </div>
      {isDiscarding && (
        <Button kind="halt" onClick={discard}>
          {texts.confirmDiscard}
        </Button>
      )}
      {survey !== null && !isClosing && (
        <Button
          key="discard"
          kind={isDiscarding ? 'plain' : 'quiet'}
          onClick={() => setPendingAction(isDiscarding ? null : 'discard')}
        >
          {isDiscarding ? texts.cancelDiscard : texts.discard}
        </Button>
      )}
      {isClosing && (
        <Button kind="primary" onClick={() => setOpen(false)}>
          {texts.yes}
        </Button>
      )}
      {(isOpen || mayOpen) && !isDiscarding && (
        <Button key="open" onClick={() => (isOpen ? setPendingAction(isClosing ? null : 'close') : setOpen(true))}>
          {isClosing ? texts.no : isOpen ? texts.end : survey === null ? texts.start : texts.reopen}
        </Button>
      )}
    </section>
  )
}
