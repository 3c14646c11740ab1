import { useLayoutEffect } from 'preact/hooks'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { getCard } from '../../localized/cards.ts'
import { texts } from '../../texts/cards.ts'
import { chooseLanguage, language, LANGUAGES } from '../../texts/language.ts'
import { AllCards } from './all-cards.tsx'
import { Glossary } from './glossary.tsx'
import { SingleCard } from './one-card.tsx'
import { ReadingList } from './reading.tsx'
import { urlFragment, theme, toggleTheme } from './state.ts'

const VIEWS = ['all', 'reading', 'terms'] as const

/**
 * Removes focus from a button clicked with the mouse, so that Space advances the card instead of pressing the button
 * again.
 */
function blurClickedButton({ detail }: MouseEvent): void {
  if (detail > 0 && document.activeElement instanceof HTMLButtonElement) document.activeElement.blur()
}

/** `/cards`: all cards, one of them (`#ID`), the reading list (`#reading`) or the glossary (`#terms`). */
export function CardsPage() {
  const fragment = urlFragment.value
  const card = isCardId(fragment) ? fragment : null
  const view = card === null ? (VIEWS.find(viewId => viewId === fragment) ?? 'all') : null
  const otherLanguage = language === 'en' ? 'es' : 'en'
  useLayoutEffect(() => {
    document.title = card === null ? texts.pageTitle : getCard(card).title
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
          <button type="button" class="link" lang={otherLanguage} onClick={() => chooseLanguage(otherLanguage)}>
            {LANGUAGES[otherLanguage]}
          </button>
          <Button onClick={toggleTheme}>{texts.themes[theme.value === 'dark' ? 'light' : 'dark']}</Button>
        </div>
      </header>
      {card !== null && <SingleCard id={card} />}
      {view === 'all' && <AllCards unknownId={fragment === '' || fragment === 'all' ? null : fragment} />}
      {view === 'reading' && <ReadingList />}
      {view === 'terms' && <Glossary />}
    </div>
  )
}
