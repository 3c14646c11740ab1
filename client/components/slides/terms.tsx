import { buildGlossary } from '#shared/lesson/reading/glossary.ts'
import { missionNow } from '../../localized/missions.ts'
import { readingText } from '../../localized/reading.ts'
import { language } from '../../texts/language.ts'
import { texts } from '../../texts/slides.ts'

/** The missions whose glossaries define the key terms that the lesson's glossary lacks. */
const MISSIONS = ['quorum-store', 'election']

/** A slide with the glossary terms that classes ask about most. */
export function KeyTerms() {
  const ofMissions = Object.fromEntries(MISSIONS.map(id => [id, missionNow(id)?.lesson.glossary ?? {}]))
  const glossary = buildGlossary(readingText.terms, ofMissions, language)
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
