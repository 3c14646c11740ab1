// Opens, answers and closes the pre- and post-course surveys, and decides what students and instructors see of them.

import type { SurveyState, SurveyTime } from '../../classroom/questions/surveys.ts'
import { rejectChange, acceptChange } from '../../classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '../../classroom/class-record.ts'
import type { SurveySummaries, SurveySummary, StudentSurveyView } from '../../wire/survey.ts'
import { CORRECT_OPTIONS } from './answer-key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS, SURVEY_STUDENTS_MIN } from './questions.ts'

/** One student's answers, one option per question, with the receipt under which they were counted. */
export interface Ballot {
  readonly receipt: string
  readonly choices: readonly number[]
}

/** Returns whether instructors can see the counts of a survey. */
export const areCountsShown = ({ open, receipts }: SurveyState): boolean =>
  !open && receipts.length >= SURVEY_STUDENTS_MIN

const addChoices = (sums: SurveyState['sums'], choices: readonly number[], weight: 1 | -1): SurveyState['sums'] =>
  sums.map((row, index) => row.map((count, option) => count + (choices[index] === option ? weight : 0)))

const withSurveyState = (record: ClassRecord, time: SurveyTime, state: SurveyState): ClassChange =>
  acceptChange({ ...record, survey: { ...record.survey, [time]: state } })

/**
 * Opens a survey. One whose counts were shown cannot be reopened, because the difference would reveal the next
 * student's answers. The post-course survey may be opened without the pre-course one.
 */
export function openSurvey(record: ClassRecord, time: SurveyTime): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  const { before, after } = record.survey ?? {}
  const state = record.survey?.[time]
  if (state?.open === true) return acceptChange(record)
  if (time === 'after' && before?.open === true) return rejectChange({ code: 'first-survey-open' })
  if (after !== undefined || (state?.receipts.length ?? 0) >= SURVEY_STUDENTS_MIN)
    return rejectChange({ code: 'survey-finished' })
  const counts = SURVEY_QUESTIONS.map(() => Array.from({ length: DO_NOT_KNOW + 1 }, () => 0))
  return withSurveyState(record, time, { receipts: [], sums: counts, ...state, open: true })
}

/** Closes a survey. Closing the post-course survey shows students the correct answers. */
export function closeSurvey(record: ClassRecord, time: SurveyTime): ClassChange {
  const state = record.survey?.[time]
  if (state === undefined) return rejectChange({ code: 'survey-not-open' })
  return state.open ? withSurveyState(record, time, { ...state, open: false }) : acceptChange(record)
}

/**
 * Adds a student's answers, one option per question, to the counts. A repeated receipt succeeds without effect, even
 * after closing, because the page may have missed the acknowledgement.
 */
export function answerSurvey(
  record: ClassRecord,
  time: SurveyTime,
  receipt: string,
  choices: readonly number[],
): ClassChange {
  const state = record.survey?.[time]
  if (state?.receipts.includes(receipt) === true) return acceptChange(record)
  if (state?.open !== true) return rejectChange({ code: 'survey-not-open' })
  if (choices.length !== state.sums.length || choices.some(option => option > DO_NOT_KNOW))
    return rejectChange({ code: 'survey-incomplete' })
  return withSurveyState(record, time, {
    open: true,
    receipts: [...state.receipts, receipt].toSorted(),
    sums: addChoices(state.sums, choices, 1),
  })
}

/**
 * Takes a ballot out of the counts. Does nothing if it is not in them, or if they have been shown, because the
 * difference would reveal the ballot.
 */
export function withdrawBallot(record: ClassRecord, time: SurveyTime, { receipt, choices }: Ballot): ClassRecord {
  const state = record.survey?.[time]
  if (state === undefined || areCountsShown(state) || !state.receipts.includes(receipt)) return record
  const receipts = state.receipts.filter(other => other !== receipt)
  return {
    ...record,
    survey: { ...record.survey, [time]: { ...state, receipts, sums: addChoices(state.sums, choices, -1) } },
  }
}

/** Deletes all answers to a survey, open or closed. It is then as if it had never been opened. */
export function discardSurvey(record: ClassRecord, time: SurveyTime): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  const { [time]: discarded, ...survey } = record.survey ?? {}
  return acceptChange(discarded === undefined ? record : { ...record, survey })
}

/**
 * Returns a student's view, or null if there is nothing to answer or see. `receiptOf` returns their receipt for a
 * survey.
 */
export function studentSurveyView(
  { survey = {} }: ClassRecord,
  receiptOf: (time: SurveyTime) => string,
): StudentSurveyView | null {
  if (survey.after?.open === false) return { stage: 'solved', right: CORRECT_OPTIONS }
  const time = survey.after === undefined ? 'before' : 'after'
  const state = survey[time]
  return state?.open === true ? { stage: 'open', time, hasAnswered: state.receipts.includes(receiptOf(time)) } : null
}

/**
 * Returns the instructors' view: the number of responses and, once a survey is closed, its counts. Ending the class
 * closes both. `record` is null if the class's personal data was deleted.
 */
export function summarizeSurveys(record: ClassRecord | null): SurveySummaries {
  const summarize = (state: SurveyState | undefined): SurveySummary | null => {
    if (state === undefined) return null
    const open = state.open && record?.phase !== 'closed'
    const responseCount = state.receipts.length
    return { open, responseCount, counts: open || responseCount < SURVEY_STUDENTS_MIN ? null : state.sums }
  }
  return { before: summarize(record?.survey?.before), after: summarize(record?.survey?.after) }
}
