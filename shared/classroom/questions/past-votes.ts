// What a class remembers of its votes: how many chose each option, and never who did.

import { questionWithoutNotes } from '../../lesson/markup/notes.ts'
import type { ClassRecord } from '../class-record.ts'
import { roundNumberOf } from '../practice.ts'
import type { Answers, Question, ShownAttack, VotedStory } from './question.ts'

/** About a term's votes. They are part of the class record, which is rewritten on each change. */
const PAST_VOTES_MAX = 100

/** A story and a prediction are stored as codes, and any other question in the words in which it was asked. */
type VoteTopic =
  | ({ kind: 'story' } & VotedStory)
  | { kind: 'prediction'; puzzle: ShownAttack; options: readonly string[] }
  | { kind: 'text'; text: string; options: readonly string[] }

export interface PastVote {
  /** The number of the question's first vote. */
  n: number
  /** Unix ms. */
  atMs: number
  /** The `beganMs` of the lesson in which it was asked, if any. */
  lessonMs: number | null
  /** The number in the term of the class's latest round at the time. */
  round: number
  topic: VoteTopic
  /** The index of the right option, if there is one. */
  right: number | null
  /** The votes for each option, in the first vote and in any second one. */
  counts: readonly (readonly number[])[]
}

function topicOf(question: Question): VoteTopic {
  const { story, puzzle } = question
  if (story !== undefined) return { kind: 'story', ...story }
  const { text, options } = questionWithoutNotes(question)
  return puzzle === undefined ? { kind: 'text', text, options } : { kind: 'prediction', puzzle, options }
}

/**
 * Returns the past votes with the present result of the record's question, whose latest vote has `answers`. A vote that
 * nobody answered leaves no trace.
 */
export function pastVotesOf(record: ClassRecord, answers: Answers, nowMs: number): ClassRecord['pastVotes'] {
  const { question, pastVotes = [] } = record
  const votes = [question?.first ?? {}, answers].map(vote => Object.values(vote)).filter(({ length }) => length > 0)
  if (question === undefined || votes.length === 0) return record.pastVotes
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
