import { glossaryOf } from '#shared/lesson/reading/glossary.ts'
import { missionNow } from '../../localized/missions.ts'
import { readingWords } from '../../localized/reading.ts'
import { language } from '../../texts/language.ts'
import { texts } from '../../texts/slides.ts'

/** The missions whose glossaries have those key terms that the lesson's own has not. */
const MISSIONS = ['quorum-store', 'election']

/** The terms that classes ask for most, from the glossary. */
export function KeyTerms() {
  const ofMissions = Object.fromEntries(MISSIONS.map(id => [id, missionNow(id)?.lesson.glossary ?? {}]))
  const glossary = glossaryOf(readingWords.terms, ofMissions, language)
  const entries = texts.terms.key.flatMap(wanted => glossary.find(({ term }) => term === wanted) ?? [])
  return (
    <div class="slide">
      <h2>{texts.terms.title}</h2>
      <dl class="slide-terms">
        {entries.map(({ term, meanings }) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>{meanings[0]?.text}</dd>
          </div>
        ))}
      </dl>
      <p class="slide-foot">{texts.terms.more}</p>
    </div>
  )
}
