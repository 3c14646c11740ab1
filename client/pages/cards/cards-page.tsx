import { useLayoutEffect } from 'preact/hooks'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { CONCEPT_CARD_IDS, isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { texts } from '#text/cards'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { topics } from '#shared/lesson/topics.ts'
import { ConceptCardNotes } from '../../components/cards/card-notes.tsx'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { ReadingList, TopicReadings } from './reading.tsx'
import { printConceptCards, urlFragment } from './state.ts'
import { Glossary } from './glossary.tsx'
import { SingleConceptCard } from './single-card.tsx'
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
