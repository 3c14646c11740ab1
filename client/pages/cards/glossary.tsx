import { useEffect, useRef, useState } from 'preact/hooks'
import { formatList } from '#shared/i18n/format.ts'
import { buildGlossary, searchGlossary } from '#shared/lesson/reading/glossary.ts'
import { CardLinks } from '../../components/cards/card-links.tsx'
import { courseStops, getCourseEntryText } from '../../localized/course.ts'
import { loadAll } from '../../localized/missions.ts'
import { readingText } from '../../localized/reading.ts'
import { texts } from '../../texts/cards.ts'
import { language } from '../../texts/language.ts'

type OfMissions = Parameters<typeof buildGlossary>[1]

const missionNames = (ids: readonly string[]): string =>
  formatList(
    courseStops.filter(({ id }) => ids.includes(id)).map(stop => texts.notes.quoted(getCourseEntryText(stop).name)),
    language === 'es' ? 'y' : 'and',
  )

/** Searchable glossary of the lesson's and all missions' terms. Loads the missions on mount. */
export function Glossary() {
  const [typed, setTyped] = useState('')
  const [ofMissions, setOfMissions] = useState<OfMissions | 'loading' | 'failed'>('loading')
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    field.current?.focus()
    loadAll().then(
      all => setOfMissions(Object.fromEntries(Object.entries(all).map(([id, { lesson }]) => [id, lesson.glossary]))),
      () => setOfMissions('failed'),
    )
  }, [])
  const found = searchGlossary(
    buildGlossary(readingText.terms, typeof ofMissions === 'string' ? {} : ofMissions, language),
    typed,
    language,
  )
  return (
    <main class="cards-text">
      <h1>{texts.views.terms}</h1>
      <label class="terms-search">
        <b>{texts.terms.search}</b>
        <input
          ref={field}
          class="field"
          type="search"
          value={typed}
          onInput={event => setTyped(event.currentTarget.value)}
        />
      </label>
      <p class="quiet" role="status">
        {typeof ofMissions === 'string'
          ? texts.terms[ofMissions]
          : found.length === 0
            ? texts.terms.none(typed)
            : texts.terms.found(found.length)}
      </p>
      <dl class="terms">
        {found.map(({ term, meanings, cards }) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>
              {meanings.map(({ text, missions }) => (
                <p key={text}>
                  {text} {missions.length > 0 && <small>{texts.terms.inMissions(missionNames(missions))}</small>}
                </p>
              ))}
              <CardLinks ids={cards} isHere />
            </dd>
          </div>
        ))}
      </dl>
    </main>
  )
}
