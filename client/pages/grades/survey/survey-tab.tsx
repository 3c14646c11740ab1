import { SURVEY_TIMES } from '#shared/classroom/questions/surveys.ts'
import { computeSurveyResults } from '#shared/lesson/survey/results.ts'
import type { SurveyResults } from '#shared/lesson/survey/results.ts'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { Notice } from '../../../components/index.ts'
import { fetchSurveySummaries } from '../../../link/api/survey.ts'
import { describeSurveyStatus } from '../../../localized/survey-status.ts'
import { language } from '#language'
import { texts as all } from '#text/survey'
import type { GradesTabProps } from '../tab.ts'
import { MisconceptionsTable, percentOf, CorrectAnswersTable } from './tables.tsx'
import './survey.css'

const texts = all.results
const POLL_INTERVAL_MS = 3_000

/** Compares the pre- and post-course surveys: what the class has learnt, and which misconceptions remain. */
export function SurveyTab({ access }: GradesTabProps) {
  const { value: surveys, errorText } = usePolled(fetchSurveySummaries, access, POLL_INTERVAL_MS)
  if (surveys === null) return errorText === null ? null : <Notice kind="error">{errorText}</Notice>
  const results = computeSurveyResults(surveys)
  const { before, after } = surveys
  return (
    <div class="grades-plain grades-survey">
      <div class="survey-metrics">
        {SURVEY_TIMES.map(time => {
          const correctShare = results?.correct[time] ?? null
          return (
            <section key={time}>
              <h2>{all.times[time]}</h2>
              {correctShare !== null && <b>{texts.right({ percent: percentOf(correctShare) })}</b>}
              <p>{describeSurveyStatus(surveys[time])}</p>
            </section>
          )
        })}
        <LearningGain results={results} />
      </div>
      {before?.counts && after?.counts && before.responseCount !== after.responseCount && (
        <p>{texts.others({ before: before.responseCount, after: after.responseCount })}</p>
      )}
      {after?.open !== false && <p>{texts.start}</p>}
      {results === null ? (
        <p class="quiet">{all.instructor.description}</p>
      ) : (
        <>
          <MisconceptionsTable results={results} />
          <CorrectAnswersTable results={results} />
        </>
      )}
    </div>
  )
}

function LearningGain({ results }: { results: SurveyResults | null }) {
  const gain = results?.gain ?? null
  const hasBoth = results !== null && results.correct.before !== null && results.correct.after !== null
  return (
    <section>
      <h2>{texts.gain}</h2>
      {gain === null ? (
        <p>{hasBoth ? texts.noGain : texts.notYet}</p>
      ) : (
        <>
          <b>{gain.toLocaleString(language, { minimumFractionDigits: 2, maximumFractionDigits: 2 })}</b>
          <p>
            {texts.gainDescription} {texts.bands}
          </p>
        </>
      )}
    </section>
  )
}
