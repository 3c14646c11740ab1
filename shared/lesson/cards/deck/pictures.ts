import { texts } from '#text/lesson/cards'
import type { CardsText } from '#text/lesson/cards'
import type { ConceptCardPictures } from '../card.ts'
import type { ConceptCardId } from '../ids.ts'
import type { ConceptCardShape } from '../picture.ts'
import { pictures as basics } from './basics.ts'
import { pictures as compared } from './compared.ts'
import { pictures as consistency } from './consistency.ts'
import { pictures as coordination } from './coordination.ts'
import { pictures as failure } from './failure.ts'
import { pictures as further } from './further.ts'
import { pictures as observability } from './observability.ts'
import { pictures as replication } from './replication.ts'
import { pictures as time } from './time.ts'

const pictures: ConceptCardPictures<ConceptCardId> = {
  ...basics,
  ...failure,
  ...replication,
  ...consistency,
  ...time,
  ...coordination,
  ...compared,
  ...observability,
  ...further,
}

/** Returns the shapes of a card's picture in drawing order, with the labels of `deck`. */
export function pictureOf(id: ConceptCardId, deck = texts): ConceptCardShape[] {
  // The picture and the labels belong to the same card, which the compiler cannot infer from a union of ids.
  const draw = pictures[id] as (labels: CardsText[ConceptCardId]['labels']) => ConceptCardShape[]
  return draw(deck[id].labels)
}
