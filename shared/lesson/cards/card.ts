import { texts as cardIndex } from '#text/lesson/card-index'
import { texts } from '#text/lesson/cards'
import type { CardsText } from '#text/lesson/cards'
import type { SourceId } from '../reading/sources.ts'
import type { ConceptCardId } from './ids.ts'
import type { ConceptCardShape } from './picture.ts'
import type { ConceptCardTable } from './table.ts'
import { comparisonTable } from './table.ts'

/** The multiple-choice form of a card's question. */
interface Vote {
  /** Two to four options. */
  options: readonly string[]
  /** Index of the correct option, or null if every option is defensible. */
  correctOption: number | null
}

/** A concept card with its text. Only `idea`, `question`, `labels` and `table` are projected. */
interface ConceptCardContent {
  id: ConceptCardId
  title: string
  minutes: number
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
  table: ConceptCardTable | undefined
}

/** For each of the given cards, a function that draws its picture with the labels of any language. */
export type ConceptCardPictures<Ids extends ConceptCardId> = {
  readonly [Id in Ids]: (labels: CardsText[Id]['labels']) => ConceptCardShape[]
}

/** Null if a card has no options, or every option is defensible. */
const CORRECT_OPTIONS: { readonly [Id in ConceptCardId]: number | null } = {
  definition: 1,
  illusions: 2,
  silence: 2,
  'slow-or-dead': 2,
  failures: 2,
  byzantine: 2,
  'replication-sharding': 1,
  'copy-or-split': 0,
  cap: null,
  degrade: 2,
  clocks: 1,
  lamport: 2,
  vectors: 2,
  ladder: 2,
  quorum: 1,
  lease: 2,
  fencing: 0,
  paxos: 2,
  raft: 2,
  compared: 0,
  'two-phase-commit': 2,
  idempotency: 0,
  backpressure: 1,
  'circuit-breaker': null,
  tail: 2,
  'measure-first': 2,
  loop: 0,
  truetime: 1,
  snapshots: 2,
  crdt: 2,
  'or-set': 1,
  kafka: 0,
  dynamo: null,
}

const MINUTES_DEFAULT = 3

/** The cards that need more or less time in class, including their question. */
const MINUTES: { readonly [Id in ConceptCardId]?: number } = {
  illusions: 2,
  silence: 2,
  cap: 4,
  paxos: 4,
  raft: 4,
  compared: 5,
  backpressure: 2,
  'circuit-breaker': 2,
  'measure-first': 2,
  loop: 2,
}

/** Returns a card with the text of `deck`. Student pages load this module with `import()`: the deck is large. */
export function getConceptCard(id: ConceptCardId, deck = texts): ConceptCardContent {
  const text = deck[id]
  return {
    ...text,
    id,
    title: cardIndex[id].title,
    minutes: MINUTES[id] ?? MINUTES_DEFAULT,
    vote: 'options' in text ? { options: text.options, correctOption: CORRECT_OPTIONS[id] } : null,
    table: 'table' in text ? comparisonTable(text) : undefined,
  }
}
