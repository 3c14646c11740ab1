import type { SourceId } from '../reading/sources.ts'
import type { CardId } from './ids.ts'
import type { CardMark } from './picture.ts'
import type { CardTable } from './table.ts'

/** What the last row of a lecture hall can read on a wall, in characters: a line of the idea, and the question. */
export const IDEA_LENGTH_MAX = 48
export const ASK_LENGTH_MAX = 72

/** A card's question as one that the class can vote on. */
interface Vote {
  /** Two to four. */
  options: readonly string[]
  /** The place of the right one among them; null where each can be defended. */
  right: number | null
}

/** All that a card says, in one language. Only `idea`, `ask`, `labels` and `table` stand on the wall. */
export interface CardWords {
  idea: readonly [first: string, second: string]
  /** What the lecturer says to it. */
  say: string
  ask: string
  answer: string
  /** Null for a question that is better left open. */
  vote: Vote | null
  /** What classes say, and what the lecturer can reply. */
  heard: readonly { said: string; reply: string }[]
  /** Each with the place in it, or with what it is cited for; '' for the whole. */
  sources: { readonly [Id in SourceId]?: string }
  /** All that the picture shows, for whoever cannot see it. Like the picture, it does not answer the question. */
  summary: string
  /** The words in the picture. */
  labels: { readonly [name: string]: string }
  /** Of a card that compares. */
  table?: CardTable
}

/** The words of the cards of one part. */
export type PartWords = { readonly [Id in CardId]?: CardWords }

/** For each card of a catalogue, what draws its picture with the labels of any language. */
export type Pictures<Catalogue extends PartWords> = {
  readonly [Id in keyof Catalogue]: (say: Catalogue[Id] extends { labels: infer Labels } ? Labels : never) => CardMark[]
}
