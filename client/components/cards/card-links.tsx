import type { CardId } from '#shared/lesson/cards/ids.ts'
import { cardRegistry, cardsOfMission, cardsOfTerm } from '#shared/lesson/cards/registry.ts'
import { pathTo } from '../../link/page/paths.ts'
import { texts } from '../../texts/card-links.ts'
import { language } from '../../texts/language.ts'
import './card-links.css'

interface CardLinksProps {
  ids: readonly CardId[]
  /** True on the cards page itself. Elsewhere a card opens in a new tab, so that the round or class continues. */
  isOnCardsPage?: boolean
  hasGlossary?: boolean
}

/** Renders a row of links to concept cards, or nothing if `ids` is empty. Does not load the cards. */
export function CardLinks({ ids, isOnCardsPage = false, hasGlossary = false }: CardLinksProps) {
  if (ids.length === 0) return null
  return (
    <p class="card-links">
      <span>{texts.cards(ids.length)}</span>
      {ids.map(id => (
        <a
          key={id}
          {...(isOnCardsPage
            ? { href: `#${id}` }
            : { href: pathTo(`/cards#${id}`), target: '_blank', rel: 'noopener' })}
        >
          {cardRegistry[id][language].title}
        </a>
      ))}
      {hasGlossary && (
        <a href={pathTo('/cards#terms')} target="_blank" rel="noopener">
          {texts.glossary}
        </a>
      )}
    </p>
  )
}

/** Links to a mission's concept cards and to the glossary. `mission` is the mission's id. */
export const MissionCardLinks = ({ mission }: { mission: string }) => (
  <CardLinks ids={cardsOfMission(mission)} hasGlossary />
)

/** Links to the concept cards that explain a glossary term. */
export const TermCardLinks = ({ term }: { term: string }) => <CardLinks ids={cardsOfTerm(term, language)} />
