import { pictureOf } from '../../../shared/lesson/cards/deck/pictures.ts'
import type { CardId } from '../../../shared/lesson/cards/ids.ts'
import { CANVAS } from '../../../shared/lesson/cards/picture.ts'
import { deck } from '../../localized/cards.ts'
import { PictureMark } from './picture-mark.tsx'
import './concept-card.css'

/**
 * One idea, one picture, one question. It is as wide as its box and 16:9, in the theme that holds where it stands;
 * `data-theme="light"` round it shows it as the wall does.
 */
export function ConceptCard({ id }: { id: CardId }) {
  const { idea, ask, summary } = deck[id]
  return (
    <div class="concept-card" data-card={id}>
      <h2 class="concept-idea">
        <span>{idea[0]}</span> <span>{idea[1]}</span>
      </h2>
      <svg
        key={id}
        class="concept-picture"
        viewBox={`0 0 ${CANVAS.width} ${CANVAS.height}`}
        role="img"
        aria-label={summary}
      >
        {pictureOf(id, deck).map(mark => (
          <PictureMark mark={mark} />
        ))}
      </svg>
      <p class="concept-ask">{ask}</p>
    </div>
  )
}
