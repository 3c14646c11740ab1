import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { conceptCardsOfTerm } from '#shared/lesson/cards/terms.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { texts as cardIndex } from '#text/lesson/card-index'
import { pathTo } from '../../navigation/paths.ts'
import { texts } from '#text/card-links'
import { NewTabLink } from '../controls.tsx'
import './card-links.css'

interface ConceptCardLinksProps {
  ids: readonly ConceptCardId[]
  /** True on the cards page itself. Elsewhere a card opens in a new tab, so that the round or class continues. */
  isOnCardsPage?: boolean
  hasGlossary?: boolean
}

/** Renders a row of links to concept cards, or nothing if `ids` is empty. Does not load the cards. */
export function ConceptCardLinks({ ids, isOnCardsPage = false, hasGlossary = false }: ConceptCardLinksProps) {
  if (ids.length === 0) return null
  return (
    <p class="card-links">
      <span>{texts.cards({ count: ids.length })}</span>
      {ids.map(id => (
        <a
          key={id}
          {...(isOnCardsPage
            ? { href: `#${id}` }
            : { href: pathTo(`/cards#${id}`), target: '_blank', rel: 'noopener' })}
        >
          {cardIndex[id].title}
        </a>
      ))}
      {hasGlossary && <NewTabLink href={pathTo('/cards#terms')}>{texts.glossary}</NewTabLink>}
    </p>
  )
}

/** Links to a mission's concept cards and to the glossary. `mission` is the mission's id. */
export const MissionConceptCardLinks = ({ mission }: { mission: string }) => (
  <ConceptCardLinks ids={findTopic(mission)?.cards ?? []} hasGlossary />
)

/** Links to the concept cards that explain a glossary term. */
export const TermConceptCardLinks = ({ term }: { term: string }) => <ConceptCardLinks ids={conceptCardsOfTerm(term)} />
