import { useLayoutEffect } from 'preact/hooks'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { Button } from '../../components/controls.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { cardOf } from '../../localized/cards.ts'
import { texts } from '../../texts/cards.ts'
import { chooseLanguage, language, LANGUAGES } from '../../texts/language.ts'
import { AllCards } from './all-cards.tsx'
import { Glossary } from './glossary.tsx'
import { OneCard } from './one-card.tsx'
import { ReadingList } from './reading.tsx'
import { urlFragment, theme, toggleTheme } from './state.ts'

const VIEWS = ['all', 'reading', 'terms'] as const

/**
 * Removes focus from a button clicked with the mouse, so that Space advances the card instead of pressing the button
 * again.
 */
function letGo({ detail }: MouseEvent): void {
  if (detail > 0 && document.activeElement instanceof HTMLButtonElement) document.activeElement.blur()
}

/** `/cards`: all cards, one of them (`#ID`), the reading list (`#reading`) or the glossary (`#terms`). */
export function CardsPage() {
  const fragment = urlFragment.value
  const card = isCardId(fragment) ? fragment : null
  const view = card === null ? (VIEWS.find(one => one === fragment) ?? 'all') : null
  const other = language === 'en' ? 'es' : 'en'
  useLayoutEffect(() => {
    document.title = card === null ? texts.pageTitle : cardOf(card).title
    scrollTo(0, 0)
  }, [card, view])
  return (
    <div class={card === null ? 'cards-page' : 'cards-page is-one'} onClick={card === null ? undefined : letGo}>
      <header class="topbar topbar-tall">
        <a class="cards-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <nav class="topbar-left" aria-label={texts.viewsLabel}>
          {VIEWS.map(one => (
            <a href={`#${one}`} aria-current={one === view ? 'page' : undefined}>
              {texts.views[one]}
            </a>
          ))}
        </nav>
        <div class="topbar-right">
          <button type="button" class="link" lang={other} onClick={() => chooseLanguage(other)}>
            {LANGUAGES[other]}
          </button>
          <Button onClick={toggleTheme}>{texts.themes[theme.value === 'dark' ? 'light' : 'dark']}</Button>
        </div>
      </header>
      {card !== null && <OneCard id={card} />}
      {view === 'all' && <AllCards unknown={fragment === '' || fragment === 'all' ? null : fragment} />}
      {view === 'reading' && <ReadingList />}
      {view === 'terms' && <Glossary />}
    </div>
  )
}
