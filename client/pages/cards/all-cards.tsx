import { CARD_IDS } from '#shared/lesson/cards/ids.ts'
import type { CardId } from '#shared/lesson/cards/ids.ts'
import { CARD_PARTS, cardsOfPart } from '#shared/lesson/cards/registry.ts'
import { CardNotes } from '../../components/cards/card-notes.tsx'
import { ConceptCard } from '../../components/cards/concept-card.tsx'
import { Button } from '../../components/controls.tsx'
import { getCard } from '../../localized/cards.ts'
import { texts } from '../../texts/cards.ts'
import { partName, Readings } from './reading.tsx'
import { printCards } from './state.ts'

/** Maximum number of characters of an unknown card id to quote in the error. */
const QUOTED_LENGTH_MAX = 40

/** Maximum number of the four grid columns that a part's cards occupy. Its reading list takes the rest. */
const CARD_COLUMNS_MAX = 3

/**
 * Shows all cards, grouped by lesson part. When printed, they are the slides. `unknownId` is a URL fragment that
 * matched no card.
 */
export function AllCards({ unknownId }: { unknownId: string | null }) {
  return (
    <main class="cards-all">
      <div class="cards-head">
        <div>
          <h1>{texts.title}</h1>
          <p class="quiet">{texts.lead}</p>
          {unknownId !== null && <p role="alert">{texts.unknown(unknownId.slice(0, QUOTED_LENGTH_MAX))}</p>}
        </div>
        <div class="cards-print">
          <Button icon="save" onClick={() => printCards('slides')}>
            {texts.print.slides}
          </Button>
          <Button onClick={() => printCards('notes')}>{texts.print.withNotes}</Button>
          <small>{texts.print.how}</small>
        </div>
      </div>
      {CARD_PARTS.map(part => (
        <section
          class="cards-part"
          key={part}
          style={{ '--across': Math.min(CARD_COLUMNS_MAX, cardsOfPart(part).length) }}
        >
          <h2>{partName(part)}</h2>
          <ul class="cards-grid">
            {cardsOfPart(part).map(id => (
              <CardThumbnail key={id} id={id} />
            ))}
          </ul>
          <aside aria-label={texts.reading.ofPart(partName(part))}>
            <h3>{texts.views.reading}</h3>
            <Readings part={part} />
          </aside>
        </section>
      ))}
    </main>
  )
}

function CardThumbnail({ id }: { id: CardId }) {
  const { title, minutes } = getCard(id)
  return (
    <li class="cards-slide">
      <div class="cards-face" aria-hidden="true">
        <ConceptCard id={id} />
      </div>
      <p class="cards-name">
        <a href={`#${id}`}>
          {CARD_IDS.indexOf(id) + 1}. {title}
        </a>{' '}
        <small>{texts.minutes(minutes)}</small>
      </p>
      <CardNotes id={id} />
    </li>
  )
}
