import { useState } from 'preact/hooks'
import { SURVEY_TIMES } from '#shared/classroom/asking/sittings.ts'
import type { SurveyTime } from '#shared/classroom/asking/sittings.ts'
import { Button } from '../../../../components/index.ts'
import { describeSurveyStatus } from '../../../../localized/sitting-words.ts'
import { pathTo } from '../../../../link/page/paths.ts'
import { texts as all } from '../../../../texts/survey.ts'
import type { Session } from '../../state/session.ts'

const texts = all.instructor

/** Opens and closes the pre- and post-course surveys, and shows how many students have answered. */
export function SurveyPanel({ session }: { session: Session }) {
  return (
    <div class="ask-sheet">
      <p class="quiet">{texts.description}</p>
      {SURVEY_TIMES.map(time => (
        <Sitting key={time} session={session} time={time} />
      ))}
      <a
        class="link"
        href={pathTo(`/marks?class=${session.code}&tab=survey#${session.secret}`)}
        target="_blank"
        rel="noopener"
      >
        {texts.results}
      </a>
    </div>
  )
}

function Sitting({ session, time }: { session: Session; time: SurveyTime }) {
  const { before, after } = session.sittings.value
  const sitting = session.sittings.value[time]
  const [isClosing, setIsClosing] = useState(false)
  const setOpen = (open: boolean): void => {
    setIsClosing(false)
    void session.command({ kind: 'survey', time, open })
  }
  const isOpen = sitting?.open === true
  const asksFirst = isOpen && isClosing
  const mayOpen = after === null && before?.open !== true && (sitting?.counts ?? null) === null
  return (
    <section class="ask-sitting" aria-label={all.times[time]}>
      <div>
        <h3>{all.times[time]}</h3>
        <p role="status">{asksFirst ? texts.sure[time] : describeSurveyStatus(sitting)}</p>
      </div>
      {asksFirst && (
        <Button kind="primary" onClick={() => setOpen(false)}>
          {texts.yes}
        </Button>
      )}
      {(isOpen || mayOpen) && (
        <Button key="open" onClick={() => (isOpen ? setIsClosing(!isClosing) : setOpen(true))}>
          {asksFirst ? texts.no : isOpen ? texts.end : sitting === null ? texts.start : texts.reopen}
        </Button>
      )}
    </section>
  )
}
