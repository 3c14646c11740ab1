// Constructors for the mission's messages and replies, so that a history in a test is easy to read.

export const requestVote = (term: number): { kind: string; term: number } => ({ kind: 'ask-vote', term })
export const vote = (term: number, granted = true): { kind: string; term: number; granted: boolean } => ({
  kind: 'vote',
  term,
  granted,
})
export const heartbeat = (term: number, seq = 1): { kind: string; term: number; beat: number } => ({
  kind: 'beat',
  term,
  beat: seq,
})
export const ack = (term: number, seq = 1): { kind: string; term: number; beat: number } => ({
  kind: 'beat-ack',
  term,
  beat: seq,
})
export const reply = (term: number): { kind: string; parcel: number; term: number } => ({
  kind: 'stamped',
  parcel: 1,
  term,
})
