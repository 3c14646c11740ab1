import { useLayoutEffect, useEffect, useRef, useState } from 'preact/hooks'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { CONCEPT_CARD_IDS, isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { Button, ShortcutButton } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { texts } from '#text/cards'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { topics } from '#shared/lesson/topics.ts'
import { buildGlossary, searchGlossary } from '#shared/lesson/reading/glossary.ts'
import { readings } from '#shared/lesson/reading/list.ts'
import { texts as readingText } from '#text/lesson/reading'
import { ConceptCardNotes } from '../../components/cards/card-notes.tsx'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { Citation } from '../../components/cards/citation.tsx'
import { printConceptCards, urlFragment, areNotesVisible, toggleNotes, navigateToConceptCard } from './state.ts'
import { ConceptCardLinks } from '../../components/cards/card-links.tsx'
import { loadMissions, missionIds } from '../../loader/missions.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { readKey } from '../../model/read-key.ts'
import { CourseLink } from '../../components/course/course-link.tsx'
import { LanguageButtons } from '../../components/index.ts'
import { theme, toggleTheme } from '../../model/theme.ts'

/** Maximum number of characters of an unknown card id to quote in the error. */
const QUOTED_LENGTH_MAX = 40

/** Maximum number of the four grid columns that a topic's cards occupy. Its reading list takes the rest. */
const CARD_COLUMNS_MAX = 3

/**
 * Shows all cards, grouped by topic. When printed, they are the slides. `unknownId` is a URL fragment that
 * matched no card.
 */
function AllCards({ unknownId }: { unknownId: string | null }) {
  return (
    <main class="cards-all">
      <div class="cards-head">
        <div>
          <h1>{texts.title}</h1>
          <p class="quiet">{texts.lead}</p>
          {unknownId !== null && <p role="alert">{texts.unknown({ query: unknownId.slice(0, QUOTED_LENGTH_MAX) })}</p>}
        </div>
        <div class="cards-print">
          <Button icon="save" onClick={() => printConceptCards('slides')}>
            {texts.print.slides}
          </Button>
          <Button onClick={() => printConceptCards('notes')}>{texts.print.withNotes}</Button>
          <small>{texts.print.how}</small>
        </div>
      </div>
      {topics.map(({ id: topicId, cards }) => (
        <section class="cards-topic" key={topicId} style={{ '--across': Math.min(CARD_COLUMNS_MAX, cards.length) }}>
          <h2>{topicHeading(topicId).name}</h2>
          <ul class="cards-grid">
            {cards.map(id => (
              <CardThumbnail key={id} id={id} />
            ))}
          </ul>
          <aside aria-label={texts.reading.ofTopic({ topic: topicHeading(topicId).name })}>
            <h3>{texts.views.reading}</h3>
            <TopicReadings topicId={topicId} />
          </aside>
        </section>
      ))}
    </main>
  )
}

function CardThumbnail({ id }: { id: ConceptCardId }) {
  const { title, minutes } = getConceptCard(id)
  return (
    <li class="cards-slide">
      <div class="cards-face" aria-hidden="true">
        <ConceptCard id={id} />
      </div>
      <p class="cards-name">
        <a href={`#${id}`}>
          {CONCEPT_CARD_IDS.indexOf(id) + 1}. {title}
        </a>{' '}
        <small>{texts.minutes({ minutes })}</small>
      </p>
      <ConceptCardNotes id={id} />
    </li>
  )
}

const VIEWS = ['all', 'reading', 'terms'] as const

/**
 * Removes focus from a button clicked with the mouse, so that Space advances the card instead of pressing the button
 * again.
 */
function blurClickedButton({ detail }: MouseEvent): void {
  if (detail > 0 && document.activeElement instanceof HTMLButtonElement) document.activeElement.blur()
}

/** `/cards`: all cards, one of them (`#ID`), the reading list (`#reading`) or the glossary (`#terms`). */
export function ConceptCardsPage() {
  const fragment = urlFragment.value
  const card = isConceptCardId(fragment) ? fragment : null
  const view = card === null ? (VIEWS.find(viewId => viewId === fragment) ?? 'all') : null
  useLayoutEffect(() => {
    document.title = card === null ? texts.pageTitle : getConceptCard(card).title
    scrollTo(0, 0)
  }, [card, view])
  return (
    <div
      class={card === null ? 'cards-page' : 'cards-page is-one'}
      onClick={card === null ? undefined : blurClickedButton}
    >
      <header class="topbar topbar-tall">
        <a class="cards-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <nav class="topbar-left" aria-label={texts.viewsLabel}>
          {VIEWS.map(viewId => (
            <a href={`#${viewId}`} aria-current={viewId === view ? 'page' : undefined}>
              {texts.views[viewId]}
            </a>
          ))}
        </nav>
        <div class="topbar-right">
          <CourseLink topicId={topics.find(({ cards }) => cards.some(id => id === card))?.id} />
          <LanguageButtons />
          <Button onClick={toggleTheme}>{texts.themes[theme.value === 'dark' ? 'light' : 'dark']}</Button>
        </div>
      </header>
      {card !== null && <SingleConceptCard id={card} />}
      {view === 'all' && <AllCards unknownId={fragment === '' || fragment === 'all' ? null : fragment} />}
      {view === 'reading' && <ReadingList />}
      {view === 'terms' && <Glossary />}
    </div>
  )
}

type MissionGlossaries = Parameters<typeof buildGlossary>[0]

const missionNames = (ids: readonly string[]): string[] =>
  ids.map(id => texts.notes.quoted({ remark: topicHeading(id).name }))

/** Searchable glossary of the lesson's and all missions' terms. Loads the missions on mount. */
function Glossary() {
  const [query, setQuery] = useState('')
  const [missionGlossaries, setMissionGlossaries] = useState<MissionGlossaries | 'loading' | 'failed'>('loading')
  const searchInput = useRef<HTMLInputElement>(null)
  useEffect(() => {
    searchInput.current?.focus()
    loadMissions(missionIds).then(
      all =>
        setMissionGlossaries(Object.fromEntries(Object.entries(all).map(([id, { lesson }]) => [id, lesson.glossary]))),
      () => setMissionGlossaries('failed'),
    )
  }, [])
  const matches = searchGlossary(buildGlossary(typeof missionGlossaries === 'string' ? {} : missionGlossaries), query)
  return (
    <main class="cards-text">
      <h1>{texts.views.terms}</h1>
      <label class="terms-search">
        <b>{texts.terms.search}</b>
        <input
          ref={searchInput}
          class="field"
          type="search"
          value={query}
          onInput={event => setQuery(event.currentTarget.value)}
        />
      </label>
      <p class="quiet" role="status">
        {typeof missionGlossaries === 'string'
          ? texts.terms[missionGlossaries]
          : matches.length === 0
            ? texts.terms.none({ query })
            : texts.terms.resultCount({ count: matches.length })}
      </p>
      <dl class="terms">
        {matches.map(({ term, meanings, cards }) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>
              {meanings.map(({ text, missions }) => (
                <p key={text}>
                  {text}{' '}
                  {missions.length > 0 && <small>{texts.terms.inMissions({ names: missionNames(missions) })}</small>}
                </p>
              ))}
              <ConceptCardLinks ids={cards} isOnCardsPage />
            </dd>
          </div>
        ))}
      </dl>
    </main>
  )
}

/** Presentation remotes send Page Up and Page Down. */
const STEP_BY_KEY: { readonly [key: string]: number } = {
  ' ': 1,
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
}

/** Shows the answer to a card's question on demand, for self-study. */
function Answer({ id }: { id: ConceptCardId }) {
  const [isVisible, setVisible] = useState(false)
  useShortcutKeys(event => {
    if (readKey(event).toLowerCase() === 'a') setVisible(!isVisible)
  })
  return (
    <div class="cards-answer">
      <Button kind={isVisible ? 'plain' : 'primary'} onClick={() => setVisible(!isVisible)}>
        {isVisible ? texts.one.hideAnswer : texts.one.showAnswer}
      </Button>
      <p role="status">{isVisible && getConceptCard(id).answer}</p>
    </div>
  )
}

/** Shows one card as large as the window allows, optionally with the instructor's notes. */
function SingleConceptCard({ id }: { id: ConceptCardId }) {
  const topicId = topics.find(({ cards }) => cards.includes(id))?.id ?? ''
  const index = CONCEPT_CARD_IDS.indexOf(id)
  const { title, minutes } = getConceptCard(id)
  const previous = CONCEPT_CARD_IDS[index - 1]
  const next = CONCEPT_CARD_IDS[index + 1]
  const screen = useRef<HTMLDivElement>(null)
  const toggleFullscreen = (): void => {
    if (document.fullscreenElement !== null) void document.exitFullscreen()
    else if (document.fullscreenEnabled) void screen.current?.requestFullscreen()
  }
  useShortcutKeys(event => {
    const { target } = event
    const key = readKey(event)
    // Leave Space to a focused button.
    if (key === ' ' && document.fullscreenElement === null && target instanceof HTMLButtonElement) return
    const step = STEP_BY_KEY[key]
    if (step !== undefined) {
      event.preventDefault()
      navigateToConceptCard(CONCEPT_CARD_IDS[index + step] ?? id)
    } else if (key.toLowerCase() === 'n') toggleNotes()
    else if (key.toLowerCase() === 'f') toggleFullscreen()
  })
  return (
    <main class={areNotesVisible.value ? 'cards-one has-notes' : 'cards-one'}>
      <div class="cards-screen" ref={screen} aria-live="polite">
        <div class="cards-face">
          <ConceptCard id={id} />
        </div>
      </div>
      {areNotesVisible.value && (
        <aside key={id} aria-label={texts.notes.title} tabIndex={0}>
          <ConceptCardNotes id={id} />
          <h3>{texts.views.reading}</h3>
          <TopicReadings topicId={topicId} />
        </aside>
      )}
      {!areNotesVisible.value && <Answer key={id} id={id} />}
      <div class="cards-dock">
        <div>
          <h1>{title}</h1>
          <small>
            {texts.one.place({ number: index + 1, all: CONCEPT_CARD_IDS.length })}, {texts.minutes({ minutes })}.{' '}
            {texts.one.keys}
          </small>
        </div>
        <Button icon="book" pressed={areNotesVisible.value} onClick={toggleNotes}>
          {texts.one.notes}
        </Button>
        {document.fullscreenEnabled && (
          <Button icon="expand" onClick={toggleFullscreen}>
            {texts.one.fill}
          </Button>
        )}
        <Button icon="left" onClick={() => navigateToConceptCard(previous ?? 'all')}>
          {texts.one.before}
        </Button>
        <ShortcutButton
          shortcut={next === undefined ? null : texts.one.space}
          label={next === undefined ? texts.one.last : texts.one.next}
          consequence={next === undefined ? texts.one.isLast : getConceptCard(next).title}
          state="rest"
          onPress={() => navigateToConceptCard(next ?? 'all')}
        />
      </div>
    </main>
  )
}

/** Lists the readings for one topic, each with its reading time and the question it answers. */
function TopicReadings({ topicId }: { topicId: string }) {
  return (
    <ul class="readings">
      {readings
        .filter(reading => reading.topicId === topicId)
        .map(({ id, source, minutes, url }) => (
          <li key={id}>
            <span class="readings-minutes">{texts.minutes({ minutes })}</span>
            <span class="readings-source">
              <Citation id={source} where={readingText[id].where} url={url} />
            </span>
            <p>{readingText[id].question}</p>
          </li>
        ))}
    </ul>
  )
}

/** Shows the full reading list, grouped by topic. */
function ReadingList() {
  return (
    <main class="cards-text">
      <h1>{texts.views.reading}</h1>
      <p class="quiet">{texts.reading.lead}</p>
      {topics.map(({ id, cards }) => (
        <section key={id}>
          <h2>{topicHeading(id).name}</h2>
          <TopicReadings topicId={id} />
          <ConceptCardLinks ids={cards} isOnCardsPage />
        </section>
      ))}
    </main>
  )
}
