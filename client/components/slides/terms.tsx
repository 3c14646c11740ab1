import { buildGlossary } from '#shared/lesson/reading/glossary.ts'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { readingText } from '../../localized/reading.ts'
import { language } from '../../texts/language.ts'
import { texts } from '../../texts/slides.ts'

/** The missions whose glossaries define the key terms that the lesson's glossary lacks. */
const GLOSSARY_MISSIONS = ['quorum-store', 'election']

/** A slide with the glossary terms that classes ask about most. */
export function KeyTerms() {
  const missionGlossaries = Object.fromEntries(
    GLOSSARY_MISSIONS.map(id => [id, getMissionIfLoaded(id)?.lesson.glossary ?? {}]),
  )
  const glossary = buildGlossary(readingText.terms, missionGlossaries, language)
  const entries = texts.terms.key.flatMap(keyTerm => glossary.find(({ term }) => term === keyTerm) ?? [])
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
