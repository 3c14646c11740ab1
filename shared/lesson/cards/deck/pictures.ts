import { texts } from '#text/lesson/cards'
import type { CardsText } from '#text/lesson/cards'
import type { ConceptCardPictures } from '../card.ts'
import type { ConceptCardId } from '../ids.ts'
import type { ConceptCardShape } from '../picture.ts'
import { pictures as basics } from './basics/pictures.ts'
import { pictures as compared } from './compared/pictures.ts'
import { pictures as consistency } from './consistency/pictures.ts'
import { pictures as coordination } from './coordination/pictures.ts'
import { pictures as failure } from './failure/pictures.ts'
import { pictures as further } from './further/pictures.ts'
import { pictures as observability } from './observability/pictures.ts'
import { pictures as replication } from './replication/pictures.ts'
import { pictures as time } from './time/pictures.ts'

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
