import { useEffect, useState } from 'preact/hooks'
import { SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import type { StudentSurveyView } from '#shared/wire/survey.ts'
import { texts as surveyText } from '#text/lesson/survey'
import { Button } from '../../../components/controls.tsx'
import { Icon } from '../../../components/icon.tsx'
import { Dialog } from '../../../components/dialog.tsx'
import { setTabItem, getTabItem } from '../../../link/storage/tab-storage.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { texts as all } from '#text/survey'
import { isSurveyOnScreen } from './on-screen.ts'
import { SurveyForm } from './survey-form.tsx'
import './survey.css'

const texts = all.student

/**
 * Shows the pre- or post-course survey over the page. Once dismissed, it can be reopened with a button above the page.
 * A student who has answered is not asked again.
 */
export function Survey({ game, survey }: { game: StudentSession; survey: StudentSurveyView }) {
  const occasion = `${game.student.studentId.value} ${survey.stage === 'open' ? survey.time : survey.stage}`
  return <SurveyDialog key={occasion} game={game} survey={survey} occasion={occasion} />
}

/** `occasion` identifies both the student and the survey stage, since two students may share a laptop. */
function SurveyDialog({
  game,
  survey,
  occasion,
}: {
  game: StudentSession
  survey: StudentSurveyView
  occasion: string
}) {
  const isDone = survey.stage === 'open' && survey.hasAnswered
  const [isOpen, setIsOpen] = useState(() => !isDone && getTabItem('survey-put-away') !== occasion)
  useEffect(() => {
    isSurveyOnScreen.value = isOpen
    return () => {
      isSurveyOnScreen.value = false
    }
  }, [isOpen])
  const title =
    survey.stage === 'open'
      ? `${all.times[survey.time]}: ${texts.title({ count: SURVEY_QUESTIONS.length })}`
      : texts.solved
  const dismiss = (): void => {
    setTabItem('survey-put-away', occasion)
    setIsOpen(false)
  }
  if (!isOpen)
    return isDone ? null : (
      <aside class="survey-key" aria-label={title}>
        <Button
          kind={survey.stage === 'open' ? 'primary' : 'plain'}
          icon="help"
          opensDialog
          onClick={() => setIsOpen(true)}
        >
          {title}
        </Button>
      </aside>
    )
  return (
    <Dialog name="survey" title={title} closeLabel={all.close} onClose={dismiss}>
      {survey.stage === 'solved' ? (
        <Solutions correctOptions={survey.right} />
      ) : isDone ? (
        <SubmittedNotice onClose={dismiss} />
      ) : (
        <SurveyForm game={game} time={survey.time} occasion={occasion} onLater={dismiss} />
      )}
    </Dialog>
  )
}

function SubmittedNotice({ onClose }: { onClose: () => void }) {
  return (
    <div class="survey" role="status">
      <h3>{texts.counted}</h3>
      <p>{texts.solution}</p>
      <p>
        <Button kind="primary" onClick={onClose}>
          {all.close}
        </Button>
      </p>
    </div>
  )
}

function Solutions({ correctOptions }: { correctOptions: readonly number[] }) {
  return (
    <ol class="survey-solved">
      {SURVEY_QUESTIONS.map((id, index) => (
        <li key={id}>
          {surveyText[id].question}
          <b>
            <Icon name="check" /> {surveyText[id].options[correctOptions[index] ?? -1]}
          </b>
        </li>
      ))}
    </ol>
  )
}
