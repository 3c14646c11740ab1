import type { ComponentChildren } from 'preact'
import { SURVEY_TIMES } from '#shared/classroom/questions/surveys.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { fractionOf, HELD_ONE_IN } from '#shared/lesson/survey/results.ts'
import type { Share, SurveyResults } from '#shared/lesson/survey/results.ts'
import { texts as cardIndex } from '#text/lesson/card-index'
import { texts as surveyText } from '#text/lesson/survey'
import { texts as misconceptionNames } from '#text/lesson/survey-misconceptions'
import { pathTo } from '../../../link/page/paths.ts'
import { texts as all } from '#text/survey'

const texts = all.results

export const percentOf = (share: Share): number => Math.round(100 * fractionOf(share))

/** Lists each misconception with the share of students who chose it, most pressing first. */
export function MisconceptionsTable({ results: { misconceptions } }: { results: SurveyResults }) {
  const hasTrends = misconceptions.some(({ trend }) => trend !== null)
  return (
    <section>
      <h2>{texts.misconceptions}</h2>
      {hasTrends && <p class="quiet">{texts.fateDescription({ oneIn: HELD_ONE_IN })}</p>}
      <table>
        <thead>
          <tr>
            <th scope="col">{texts.idea}</th>
            <th scope="col">{texts.before}</th>
            <th scope="col">{texts.after}</th>
            {hasTrends && <th scope="col">{texts.fate}</th>}
            <th scope="col">{texts.card}</th>
          </tr>
        </thead>
        <tbody>
          {misconceptions.map(({ misconceptionId, question, option, card, chosen, trend }) => (
            <tr key={misconceptionId}>
              <th scope="row">
                <b>{misconceptionNames[misconceptionId]}</b>
                <small>
                  {surveyText[question].question} <i>{surveyText[question].options[option]}</i>
                </small>
              </th>
              {SURVEY_TIMES.map(time => (
                <ShareCell key={time} share={chosen[time]} />
              ))}
              {trend !== null && <td class={`fate-${trend}`}>{texts.fates[trend]}</td>}
              <td>
                <a class="link" href={pathTo(`/cards#${card}`)} target="_blank" rel="noopener">
                  {cardIndex[card].title}
                </a>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Lists each question with the share of correct answers and the number of "don't know" answers. */
export function CorrectAnswersTable({ results: { questions } }: { results: SurveyResults }) {
  return (
    <section>
      <h2>{texts.questions}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{texts.question}</th>
            <th scope="col">{texts.before}</th>
            <th scope="col">{texts.after}</th>
          </tr>
        </thead>
        <tbody>
          {questions.map(({ id, correct, unknown }, index) => (
            <tr key={id}>
              <th scope="row">
                {surveyText[id].question} <b>{surveyText[id].options[CORRECT_OPTIONS[index] ?? -1]}</b>
              </th>
              {SURVEY_TIMES.map(time => (
                <ShareCell key={time} share={correct[time]}>
                  <small>{texts.unknown({ count: unknown[time]?.count ?? 0 })}</small>
                </ShareCell>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function ShareCell({ share, children }: { share: Share | null; children?: ComponentChildren }) {
  if (share === null) return <td class="survey-share quiet">{texts.hidden}</td>
  return (
    <td class="survey-share">
      <b>{texts.percent({ percent: percentOf(share) })}</b>{' '}
      <span class="quiet">{texts.share({ count: share.count, of: share.total })}</span>
      <span class="survey-bar" aria-hidden="true">
        <i style={{ width: `${percentOf(share)}%` }} />
      </span>
      {children}
    </td>
  )
}
