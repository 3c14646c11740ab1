// Constructors for the mission's messages and replies, so that a history in a test is easy to read.

export const requestVote = (term: number): { kind: string; term: number } => ({ kind: 'request-vote', term })
export const vote = (term: number, granted = true): { kind: string; term: number; granted: boolean } => ({
  kind: 'vote',
  term,
  granted,
})
export const heartbeat = (term: number, seq = 1): { kind: string; term: number; seq: number } => ({
  kind: 'heartbeat',
  term,
  seq,
})
export const ack = (term: number, seq = 1): { kind: string; term: number; seq: number } => ({
  kind: 'heartbeat-ack',
  term,
  seq,
})
export const reply = (term: number): { kind: string; id: number; term: number } => ({
  kind: 'served',
  id: 1,
  term,
})
