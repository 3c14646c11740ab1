import { formatClock } from '#shared/i18n/format.ts'
import { kindOfMistake } from '#shared/lesson/mistakes/kinds.ts'
import { isStudentViewer, visibleSeats } from '#shared/review/report/names.ts'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import { texts } from '#text/report'
import { pathTo } from '../../link/page/paths.ts'
import { NewTabLink } from '../../components/index.ts'
import type { LoadedReport } from './load-report.ts'

/** Lists the wrong answers of the seats that the reader may see, by kind, with the most frequent kind first. */
export function MistakeList({ loaded }: { loaded: LoadedReport }) {
  const { report, id } = loaded
  const t = texts.mistakes
  const mistakes = visibleSeats(loaded)
    .flatMap(({ seat: { node, wrongAnswers }, name }) =>
      wrongAnswers.map(answer => {
        const kind = kindOfMistake(report.missionId, answer.code)
        const who = name === null || answer.isByEarlierStudent ? node : t.who({ node, name })
        return { ...answer, who, title: kind === undefined ? answer.code : mistakeNames[kind] }
      }),
    )
    .toSorted((a, b) => a.fact - b.fact)
  const groups = [...new Set(mistakes.map(({ title }) => title))]
    .map(title => ({ title, answers: mistakes.filter(mistake => mistake.title === title) }))
    .toSorted((a, b) => b.answers.length - a.answers.length)
  if (groups.length === 0) return null
  return (
    <section class="report-mistakes">
      <h2>{isStudentViewer(loaded) ? t.ownTitle : t.title}</h2>
      {groups.map(({ title, answers }) => (
        <details key={title}>
          <summary>
            <b>{title}</b>{' '}
            {t.summary({ count: answers.length, who: [...new Set(answers.map(({ who }) => who))].toSorted() })}
          </summary>
          <ul>
            {answers.map(({ fact, atMs, incident, sentence, wasWithdrawn }) => (
              <li key={fact}>
                <span class="mono">{formatClock(atMs)}</span> {wasWithdrawn ? t.withdrawn({ sentence }) : sentence}{' '}
                {id !== null && (
                  <NewTabLink
                    class="no-print"
                    href={pathTo(`/replay/${id}#${incident === null ? `move=${atMs}` : `incident=${incident}`}`)}
                    aria-label={t.watch({ title, clock: formatClock(atMs) })}
                  >
                    {texts.watch}
                  </NewTabLink>
                )}
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  )
}
