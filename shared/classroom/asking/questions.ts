import { no, yes } from '../class-record.ts'
import type { Change, ClassRecord } from '../class-record.ts'
import { disclosureOf, DISCLOSURES } from './question.ts'
import type { Answer, Answers, Disclosure, Question, RightAnswer } from './question.ts'

/**
 * What the instructor asks the class, and what all may see of its score: changes of the class's record. The order of
 * vote, talk, second vote and answer is that of peer instruction (Crouch and Mazur 2001).
 */

/** Opens a question, in any phase of a class that has not ended. `n` counts the votes of the class. */
export function ask(record: ClassRecord, question: Pick<Question, 'n' | 'text' | 'options' | 'right'>): Change {
  if (record.phase === 'closed') return no('This class has ended.')
  if (record.question?.open === true) return no('A question is open already. Close it first.')
  if (new Set(question.options).size < question.options.length)
    return no('Two answers are the same. Make them different.')
  if (!isAmong(question.right, question.options)) return no('The right answer must be one of the answers.')
  return yes(opened(record, question))
}

const isAmong = (right: RightAnswer | undefined, options: readonly string[]): boolean =>
  right === undefined || right.option < options.length

const opened = (record: ClassRecord, question: Omit<Question, 'open'>): ClassRecord => ({
  ...record,
  questions: question.n,
  question: { ...question, open: true, ...(record.phase === 'round' ? {} : { answers: {} }) },
})

/** A student's answer outside of a round, which replaces the one before. */
export function answerAfter(record: ClassRecord, student: string, n: number, answer: Answer): Change {
  const { question } = record
  if (question?.answers === undefined || question.n !== n || !question.open) return no('This question is closed.')
  if (question.options[answer.option] === undefined) return no('There is no such answer.')
  return yes({ ...record, question: { ...question, answers: { ...question.answers, [student]: answer } } })
}

/** No more answers, and the class is shown so much. What it was shown already is not taken back. */
export function closeQuestion(record: ClassRecord, shows: Disclosure = 'votes'): Change {
  const { question } = record
  if (question === undefined) return no('No question is open.')
  if (shows === 'answer' && question.right === undefined) return no('Mark the right answer first.')
  if (!question.open && DISCLOSURES.indexOf(shows) <= DISCLOSURES.indexOf(disclosureOf(question))) return yes(record)
  return yes({ ...record, question: { ...question, open: false, shows } })
}

/** Opens the same question for a second vote. `inRound`: the first vote, where the recordings have it. */
export function voteAgain(record: ClassRecord, inRound: Answers): Change {
  if (record.question === undefined) return no('No question is open.')
  if (record.question.first !== undefined) return no('The class has voted twice. Ask a new question.')
  if (disclosureOf(record.question) === 'answer') return no('The class has seen the answer. Ask a new question.')
  const { shows: _shown, answers = inRound, ...question } = record.question
  return yes(opened(record, { ...question, n: question.n + 1, first: answers }))
}

/**
 * Marks the right answer, before the vote or after it; null: none is right. Only a class that is shown the answer
 * already sees the change.
 */
export function markAnswer(record: ClassRecord, right: RightAnswer | null): Change {
  if (record.question === undefined) return no('No question is open.')
  const { right: _before, ...question } = record.question
  if (right === null)
    return yes({ ...record, question: question.shows === 'answer' ? { ...question, shows: 'votes' } : question })
  if (!isAmong(right, question.options)) return no('The right answer must be one of the answers.')
  return yes({ ...record, question: { ...question, right } })
}

/** Takes the question off all screens; nothing changes where there is none. */
export function dismissQuestion(record: ClassRecord): Change {
  if (record.question === undefined) return yes(record)
  const { question: _gone, ...rest } = record
  return yes(rest)
}

/**
 * Whether students and the wall see safety and p99 while they play. A live score tells a node what it cannot know, so
 * it is the instructor's choice.
 */
export function showScores(record: ClassRecord, live: boolean): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, scoresLive: live })
}
