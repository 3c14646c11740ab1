/** The concept cards, in the order of the deck. For whoever has to name a card without loading any. */
export const CARD_IDS = [
  'definition',
  'illusions',
  'silence',
  'slow-or-dead',
  'failures',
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
  'compared',
  'idempotency',
  'backpressure',
  'circuit-breaker',
  'tail',
  'measure-first',
  'loop',
  'truetime',
  'crdt',
  'kafka',
  'dynamo',
] as const
export type CardId = (typeof CARD_IDS)[number]

/** Whether a text from outside, such as a part of an address, names a card. */
export const isCardId = (text: string): text is CardId => CARD_IDS.some(id => id === text)
