import { texts as cardIndex } from '#text/lesson/card-index'
import type { LessonPart } from '../../missions/meta.ts'
import { CONCEPT_CARD_IDS } from './ids.ts'
import type { ConceptCardId } from './ids.ts'

/** The parts of the deck: those that have missions, plus an introduction and further topics. */
export type ConceptCardPart = 'basics' | LessonPart | 'further'

/** The metadata that a page needs to list a card or link to it without loading the deck. */
export interface ConceptCardInfo {
  part: ConceptCardPart
  /** Time needed in class, including the question. */
  minutes: number
  /** Ids of the missions that it supports. */
  missions: readonly string[] | 'all'
}

/** All cards. Their text is in the catalogues `lesson/card-index` and `lesson/cards`, their pictures in `deck/`. */
export const conceptCardRegistry: { readonly [Id in ConceptCardId]: ConceptCardInfo } = {
  definition: { part: 'basics', minutes: 3, missions: ['heartbeat'] },
  illusions: { part: 'basics', minutes: 2, missions: 'all' },
  silence: { part: 'failure', minutes: 2, missions: ['heartbeat', 'election'] },
  'slow-or-dead': { part: 'failure', minutes: 3, missions: ['heartbeat'] },
  failures: { part: 'failure', minutes: 3, missions: ['heartbeat', 'byzantine'] },
  byzantine: { part: 'failure', minutes: 3, missions: ['byzantine'] },
  'replication-sharding': { part: 'replication', minutes: 3, missions: ['quorum-store', 'sharding'] },
  'copy-or-split': { part: 'replication', minutes: 3, missions: ['sharding', 'quorum-store'] },
  cap: { part: 'consistency', minutes: 4, missions: ['cap', 'quorum-store'] },
  degrade: { part: 'consistency', minutes: 3, missions: ['cap'] },
  clocks: { part: 'time', minutes: 3, missions: ['logical-clocks', 'quorum-store', 'truetime'] },
  lamport: { part: 'time', minutes: 3, missions: ['logical-clocks'] },
  vectors: { part: 'time', minutes: 3, missions: ['logical-clocks'] },
  ladder: { part: 'coordination', minutes: 3, missions: ['election', 'paxos', 'replicated-log'] },
  quorum: { part: 'coordination', minutes: 3, missions: ['quorum-store', 'election', 'paxos', 'replicated-log'] },
  lease: { part: 'coordination', minutes: 3, missions: ['lease', 'election'] },
  fencing: { part: 'coordination', minutes: 3, missions: ['lease'] },
  paxos: { part: 'coordination', minutes: 4, missions: ['paxos'] },
  raft: { part: 'coordination', minutes: 4, missions: ['replicated-log', 'election'] },
  compared: {
    part: 'coordination',
    minutes: 5,
    missions: ['quorum-store', 'paxos', 'replicated-log', 'election', 'lease'],
  },
  idempotency: { part: 'coordination', minutes: 3, missions: ['exactly-once', 'replicated-log'] },
  backpressure: { part: 'coordination', minutes: 2, missions: ['exactly-once', 'latency-budget'] },
  'circuit-breaker': { part: 'coordination', minutes: 2, missions: ['latency-budget'] },
  tail: { part: 'observability', minutes: 3, missions: ['latency-budget', 'quorum-store'] },
  'measure-first': { part: 'observability', minutes: 2, missions: ['heartbeat'] },
  loop: { part: 'observability', minutes: 2, missions: ['election'] },
  truetime: { part: 'further', minutes: 3, missions: ['truetime', 'logical-clocks'] },
  snapshots: { part: 'further', minutes: 3, missions: ['truetime'] },
  crdt: { part: 'further', minutes: 3, missions: ['crdt', 'cap'] },
  'or-set': { part: 'further', minutes: 3, missions: ['crdt'] },
  kafka: { part: 'further', minutes: 3, missions: ['exactly-once'] },
  dynamo: { part: 'further', minutes: 3, missions: ['quorum-store'] },
}

/** The parts, in deck order. */
export const CONCEPT_CARD_PARTS: readonly ConceptCardPart[] = [
  ...new Set(CONCEPT_CARD_IDS.map(id => conceptCardRegistry[id].part)),
]

/** Returns the cards of a part, in deck order. */
export const conceptCardsOfPart = (part: ConceptCardPart): ConceptCardId[] =>
  CONCEPT_CARD_IDS.filter(id => conceptCardRegistry[id].part === part)

/** Returns the cards for a mission: its own first, then those for all missions. */
export const conceptCardsOfMission = (mission: string): ConceptCardId[] => [
  ...CONCEPT_CARD_IDS.filter(id => {
    const { missions } = conceptCardRegistry[id]
    return missions !== 'all' && missions.includes(mission)
  }),
  ...CONCEPT_CARD_IDS.filter(id => conceptCardRegistry[id].missions === 'all'),
]

/** Returns the cards that explain a glossary term. */
export const conceptCardsOfTerm = (term: string, index = cardIndex): ConceptCardId[] =>
  CONCEPT_CARD_IDS.filter(id => index[id].terms.split(', ').includes(term))
