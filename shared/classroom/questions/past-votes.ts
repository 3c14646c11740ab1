// What a class remembers of its votes: how many chose each option, and never who did.

import type { ClassRecord } from '../class-record.ts'
import { roundNumberOf } from '../practice.ts'
import type { PastVote, Question } from './question.ts'

/** About a term's votes. They are part of the class record, which is rewritten on each change. */
const PAST_VOTES_MAX = 100

function topicOf({ story, puzzle, text, options }: Question): PastVote['topic'] {
  if (story !== undefined) return { kind: 'story', ...story }
  return puzzle === undefined ? { kind: 'text', text, options } : { kind: 'prediction', puzzle, options }
}

/**
 * Returns the past votes with the present result of a question, whose `answers` must include those from the seats of
 * a round. A vote that nobody answered leaves no trace.
 */
export function pastVotesOf(record: ClassRecord, question: Question, nowMs: number): ClassRecord['pastVotes'] {
  const { pastVotes = [] } = record
  const votes = [question.first, question.answers]
    .map(vote => Object.values(vote ?? {}))
    .filter(({ length }) => length > 0)
  if (votes.length === 0) return record.pastVotes
  const n = question.first === undefined ? question.n : question.n - 1
  const vote: PastVote = {
    n,
    atMs: nowMs,
    lessonMs: record.session?.beganMs ?? null,
    round: roundNumberOf(record, record.round),
    topic: topicOf(question),
    ...pastVotes.find(other => other.n === n),
    right: question.right?.option ?? null,
    counts: votes.map(cast => question.options.map((_, index) => cast.filter(({ option }) => option === index).length)),
  }
  return [...pastVotes.filter(other => other.n !== n), vote].slice(-PAST_VOTES_MAX)
}
