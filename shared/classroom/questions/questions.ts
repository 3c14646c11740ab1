// Updates to the class record for questions to the class. The sequence of vote, discussion, second vote and answer
// follows peer instruction (Crouch and Mazur 2001).

import { rejectChange, acceptChange } from '../class-record.ts'
import type { ClassChange, ClassRecord } from '../class-record.ts'
import { disclosureOf, DISCLOSURES } from './question.ts'
import type { Answer, Answers, Disclosure, Question, CorrectAnswer } from './question.ts'

/** Opens a question, in any phase until the class ends. `n` is the number of the new vote. */
export function openQuestion(
  record: ClassRecord,
  question: Pick<Question, 'n' | 'text' | 'options' | 'right' | 'puzzle' | 'story'>,
): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  if (record.question?.open === true) return rejectChange({ code: 'question-already-open' })
  if (new Set(question.options).size < question.options.length) return rejectChange({ code: 'duplicate-answers' })
  if (!isValidOption(question.right, question.options)) return rejectChange({ code: 'invalid-correct-answer' })
  return acceptChange(withOpenQuestion(record, question))
}

const isValidOption = (correctAnswer: CorrectAnswer | undefined, options: readonly string[]): boolean =>
  correctAnswer === undefined || correctAnswer.option < options.length

const withOpenQuestion = (record: ClassRecord, question: Omit<Question, 'open'>): ClassRecord => ({
  ...record,
  questions: question.n,
  question: { ...question, open: true, answers: {} },
})

/** Records the answer of a student who is not playing a round, replacing any earlier one. */
export function answerWithoutSeat(record: ClassRecord, student: string, n: number, answer: Answer): ClassChange {
  const { question } = record
  if (question === undefined || question.n !== n || !question.open) return rejectChange({ code: 'question-closed' })
  if (question.options[answer.option] === undefined) return rejectChange({ code: 'answer-not-found' })
  if (!record.students.some(({ id }) => id === student)) return rejectChange({ code: 'student-not-found' })
  return acceptChange({ ...record, question: { ...question, answers: { ...question.answers, [student]: answer } } })
}

/**
 * Returns `record` without the answers, in either vote, of students who were on the roster `before` and no longer are.
 * Answers from the seats of a round need no such care, because they count once per seat.
 */
export function withoutRemovedVoters(before: ClassRecord, record: ClassRecord): ClassRecord {
  const { question, students } = record
  if (question === undefined || students === before.students) return record
  const rosterIds = new Set(students.map(({ id }) => id))
  const removedIds = before.students.map(({ id }) => id).filter(id => !rosterIds.has(id))
  const filter = (answers: Answers): Answers =>
    Object.fromEntries(Object.entries(answers).filter(([voter]) => !removedIds.includes(voter)))
  const { answers, first } = question
  return {
    ...record,
    question: { ...question, ...(answers && { answers: filter(answers) }), ...(first && { first: filter(first) }) },
  }
}

/** Closes the vote and discloses results up to `disclosure`. Never hides what has already been disclosed. */
export function closeQuestion(record: ClassRecord, disclosure: Disclosure = 'votes'): ClassChange {
  const { question } = record
  if (question === undefined) return rejectChange({ code: 'no-open-question' })
  if (disclosure === 'answer' && question.right === undefined) return rejectChange({ code: 'correct-answer-required' })
  if (!question.open && DISCLOSURES.indexOf(disclosure) <= DISCLOSURES.indexOf(disclosureOf(question)))
    return acceptChange(record)
  return acceptChange({ ...record, question: { ...question, open: false, shows: disclosure } })
}

/**
 * Reopens the question for a second vote. `roundAnswers` supplies the first vote's answers that were recorded as
 * inputs of a round.
 */
export function voteAgain(record: ClassRecord, roundAnswers: Answers): ClassChange {
  if (record.question === undefined) return rejectChange({ code: 'no-open-question' })
  if (record.question.first !== undefined) return rejectChange({ code: 'already-voted-twice' })
  if (disclosureOf(record.question) === 'answer') return rejectChange({ code: 'answer-already-shown' })
  const { shows: _disclosure, answers, ...question } = record.question
  return acceptChange(
    withOpenQuestion(record, { ...question, n: question.n + 1, first: { ...roundAnswers, ...answers } }),
  )
}

/**
 * Sets the correct answer, before or after the vote. Null means that there is none. The class sees the change only if
 * the answer has already been disclosed.
 */
export function setCorrectAnswer(record: ClassRecord, correctAnswer: CorrectAnswer | null): ClassChange {
  if (record.question === undefined) return rejectChange({ code: 'no-open-question' })
  const { right: _before, ...question } = record.question
  if (correctAnswer === null)
    return acceptChange({
      ...record,
      question: question.shows === 'answer' ? { ...question, shows: 'votes' } : question,
    })
  if (!isValidOption(correctAnswer, question.options)) return rejectChange({ code: 'invalid-correct-answer' })
  return acceptChange({ ...record, question: { ...question, right: correctAnswer } })
}

/** Removes the current question, if any, from all screens. */
export function dismissQuestion(record: ClassRecord): ClassChange {
  if (record.question === undefined) return acceptChange(record)
  const { question: _gone, ...rest } = record
  return acceptChange(rest)
}
