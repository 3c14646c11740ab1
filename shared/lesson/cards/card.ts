import type { SourceId } from '../reading/sources.ts'
import type { ConceptCardId } from './ids.ts'
import type { ConceptCardShape } from './picture.ts'
import type { ConceptCardTable } from './table.ts'

/**
 * Maximum characters in a line of a card's main idea, and in its question, so that the back row can read them when
 * projected.
 */
export const IDEA_LENGTH_MAX = 48
export const CONCEPT_CARD_QUESTION_LENGTH_MAX = 72

/** The multiple-choice form of a card's question. */
interface Vote {
  /** Two to four options. */
  options: readonly string[]
  /** Index of the correct option, or null if every option is defensible. */
  correctOption: number | null
}

/** The text of a concept card in one language. Only `idea`, `question`, `labels` and `table` are projected. */
export interface ConceptCardText {
  idea: readonly [first: string, second: string]
  speakerNotes: string
  question: string
  answer: string
  /** Null for an open-ended question. */
  vote: Vote | null
  /** Typical student responses, each with a suggested reply. */
  commonResponses: readonly { response: string; reply: string }[]
  /** The location cited in each source, or what it is cited for. '' cites the whole work. */
  sources: { readonly [Id in SourceId]?: string }
  /** Alternative text for the picture. Like the picture, it does not give away the answer. */
  summary: string
  /** The labels in the picture. */
  labels: { readonly [name: string]: string }
  /** Present on comparison cards. */
  table?: ConceptCardTable
}

/** The text of the cards in one part of the deck. */
export type DeckPartText = { readonly [Id in ConceptCardId]?: ConceptCardText }

/** For each card in a catalogue, a function that draws its picture with the labels of any language. */
export type ConceptCardPictures<Catalogue extends DeckPartText> = {
  readonly [Id in keyof Catalogue]: (
    labels: Catalogue[Id] extends { labels: infer Labels } ? Labels : never,
  ) => ConceptCardShape[]
}
