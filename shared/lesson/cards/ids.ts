/** Ids of the concept cards, in deck order. Importing this module does not load the cards. */
export const CONCEPT_CARD_IDS = [
  'definition',
  'illusions',
  'silence',
  'slow-or-dead',
  'failures',
  'byzantine',
  'replication-sharding',
  'copy-or-split',
  'cap',
  'degrade',
  'clocks',
  'lamport',
  'vectors',
  'ladder',
  'quorum',
  'lease',
  'fencing',
  'paxos',
  'raft',
  'compared',
  'idempotency',
  'backpressure',
  'circuit-breaker',
  'tail',
  'measure-first',
  'loop',
  'truetime',
  'snapshots',
  'crdt',
  'or-set',
  'kafka',
  'dynamo',
] as const
export type ConceptCardId = (typeof CONCEPT_CARD_IDS)[number]

/** Returns true if untrusted text, such as part of a URL, is a card id. */
export const isConceptCardId = (text: string): text is ConceptCardId => CONCEPT_CARD_IDS.some(id => id === text)
