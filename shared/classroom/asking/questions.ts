import { no, yes } from '../class-record.ts'
import type { Change, ClassRecord } from '../class-record.ts'
import { disclosureOf, DISCLOSURES } from './question.ts'
import type { Answer, Answers, Disclosure, Question, RightAnswer } from './question.ts'

/**
 * Updates to the class record for questions to the class and for the visibility of scores. The sequence of vote,
 * discussion, second vote and answer follows peer instruction (Crouch and Mazur 2001).
 */

/** Opens a question, in any phase until the class ends. `n` is the number of the new vote. */
export function openQuestion(
  record: ClassRecord,
  question: Pick<Question, 'n' | 'text' | 'options' | 'right'>,
): Change {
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

/** Records a student's answer outside a round, replacing any earlier one. */
export function answerAfter(record: ClassRecord, student: string, n: number, answer: Answer): Change {
  const { question } = record
  if (question?.answers === undefined || question.n !== n || !question.open) return no('This question is closed.')
  if (question.options[answer.option] === undefined) return no('There is no such answer.')
  return yes({ ...record, question: { ...question, answers: { ...question.answers, [student]: answer } } })
}

/** Closes the vote and discloses results up to `disclosure`. Never hides what has already been disclosed. */
export function closeQuestion(record: ClassRecord, shows: Disclosure = 'votes'): Change {
  const { question } = record
  if (question === undefined) return no('No question is open.')
  if (shows === 'answer' && question.right === undefined) return no('Mark the right answer first.')
  if (!question.open && DISCLOSURES.indexOf(shows) <= DISCLOSURES.indexOf(disclosureOf(question))) return yes(record)
  return yes({ ...record, question: { ...question, open: false, shows } })
}

/**
 * Reopens the question for a second vote. `roundAnswers` supplies the first vote's answers if they were recorded as
 * inputs of a round.
 */
export function voteAgain(record: ClassRecord, inRound: Answers): Change {
  if (record.question === undefined) return no('No question is open.')
  if (record.question.first !== undefined) return no('The class has voted twice. Ask a new question.')
  if (disclosureOf(record.question) === 'answer') return no('The class has seen the answer. Ask a new question.')
  const { shows: _shown, answers = inRound, ...question } = record.question
  return yes(opened(record, { ...question, n: question.n + 1, first: answers }))
}

/**
 * Sets the correct answer, before or after the vote. Null means that there is none. The class sees the change only if
 * the answer has already been disclosed.
 */
export function markAnswer(record: ClassRecord, right: RightAnswer | null): Change {
  if (record.question === undefined) return no('No question is open.')
  const { right: _before, ...question } = record.question
  if (right === null)
    return yes({ ...record, question: question.shows === 'answer' ? { ...question, shows: 'votes' } : question })
  if (!isAmong(right, question.options)) return no('The right answer must be one of the answers.')
  return yes({ ...record, question: { ...question, right } })
}

/** Removes the current question, if any, from all screens. */
export function dismissQuestion(record: ClassRecord): Change {
  if (record.question === undefined) return yes(record)
  const { question: _gone, ...rest } = record
  return yes(rest)
}

/**
 * Sets whether students and the projector view see safety and p99 during a round. This is the instructor's choice
 * because a live score reveals what a node could not know.
 */
export function showScores(record: ClassRecord, live: boolean): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, scoresLive: live })
}
