import type { CardId } from '#shared/lesson/cards/ids.ts'
import { cardPlaces, cardsOfMission, cardsOfTerm } from '#shared/lesson/cards/registry.ts'
import { pathTo } from '../../link/page/paths.ts'
import { texts } from '../../texts/card-links.ts'
import { language } from '../../texts/language.ts'
import './card-links.css'

interface CardLinksProps {
  ids: readonly CardId[]
  /** On the page of the cards itself. Elsewhere a card opens in a new tab, so that a round or a class goes on. */
  isHere?: boolean
  hasGlossary?: boolean
}

/** A line of links to cards; nothing where there are none. It loads no card. */
export function CardLinks({ ids, isHere = false, hasGlossary = false }: CardLinksProps) {
  if (ids.length === 0) return null
  return (
    <p class="card-links">
      <span>{texts.cards(ids.length)}</span>
      {ids.map(id => (
        <a
          key={id}
          {...(isHere ? { href: `#${id}` } : { href: pathTo(`/cards#${id}`), target: '_blank', rel: 'noopener' })}
        >
          {cardPlaces[id][language].title}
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

/** The cards that are for a mission, by its id, and the glossary. */
export const MissionCards = ({ mission }: { mission: string }) => (
  <CardLinks ids={cardsOfMission(mission)} hasGlossary />
)

/** The cards that explain a term of a mission's glossary. */
export const TermCards = ({ term }: { term: string }) => <CardLinks ids={cardsOfTerm(term, language)} />
