import { pictureOf } from '#shared/lesson/cards/deck/pictures.ts'
import type { CardId } from '#shared/lesson/cards/ids.ts'
import { CANVAS } from '#shared/lesson/cards/picture.ts'
import { TABLE } from '#shared/lesson/cards/table.ts'
import { getCard, deck } from '../../localized/cards.ts'
import { ComparisonTable } from './card-table.tsx'
import { PictureShape } from './picture-mark.tsx'
import './concept-card.css'

/**
 * A concept card: one idea, one picture and one question. It fills its container's width at 16:9 and inherits the
 * theme. Wrap it in `data-theme="light"` to match the projector view.
 */
export function ConceptCard({ id }: { id: CardId }) {
  const { idea, question, summary, table } = getCard(id)
  return (
    <div class={table === undefined ? 'concept-card' : 'concept-card has-table'} data-card={id}>
      <h2 class="concept-idea">
        <span>{idea[0]}</span> <span>{idea[1]}</span>
      </h2>
      <svg
        key={id}
        class="concept-picture"
        viewBox={`0 0 ${CANVAS.width} ${table === undefined ? CANVAS.height : TABLE.headHeight}`}
        role="img"
        aria-label={summary}
      >
        {pictureOf(id, deck).map(mark => (
          <PictureShape mark={mark} />
        ))}
      </svg>
      {table !== undefined && <ComparisonTable {...table} />}
      <p class="concept-ask">{question}</p>
    </div>
  )
}
