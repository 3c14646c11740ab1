import type { ConceptCardId } from '../cards/ids.ts'
import { SURVEY_QUESTIONS } from './questions.ts'
import type { PerOption, SurveyQuestion } from './questions.ts'

/** Each option is either correct or reveals a misconception, which a concept card addresses. */
export const surveyAnswerKey = {
  silence: [
    { misconceptionId: 'silence-is-death', card: 'silence' },
    { misconceptionId: 'network-delivers', card: 'silence' },
    'right',
    { misconceptionId: 'failures-announce', card: 'failures' },
  ],
  cap: [
    { misconceptionId: 'cap-always', card: 'cap' },
    'right',
    { misconceptionId: 'cap-menu', card: 'cap' },
    { misconceptionId: 'all-three', card: 'cap' },
  ],
  copies: [
    { misconceptionId: 'copy-is-split', card: 'replication-sharding' },
    { misconceptionId: 'copies-share-writes', card: 'copy-or-split' },
    { misconceptionId: 'copy-is-backup', card: 'replication-sharding' },
    'right',
  ],
  lamport: [
    { misconceptionId: 'lower-is-cause', card: 'lamport' },
    'right',
    { misconceptionId: 'counters-measure-time', card: 'lamport' },
    { misconceptionId: 'counters-say-nothing', card: 'lamport' },
  ],
  stamps: [
    { misconceptionId: 'stamps-are-true', card: 'clocks' },
    { misconceptionId: 'clocks-equal', card: 'clocks' },
    'right',
    { misconceptionId: 'losses-noticed', card: 'vectors' },
  ],
  payment: [
    'right',
    { misconceptionId: 'silence-is-not-done', card: 'idempotency' },
    { misconceptionId: 'sent-is-done', card: 'idempotency' },
    { misconceptionId: 'retry-is-harmless', card: 'idempotency' },
  ],
  lock: [
    { misconceptionId: 'lock-stops-holder', card: 'fencing' },
    { misconceptionId: 'checked-is-safe', card: 'fencing' },
    { misconceptionId: 'pause-is-felt', card: 'lease' },
    'right',
  ],
  tail: [
    { misconceptionId: 'page-as-one-server', card: 'tail' },
    'right',
    { misconceptionId: 'chances-add', card: 'tail' },
    { misconceptionId: 'average-decides', card: 'tail' },
  ],
} as const satisfies { [Id in SurveyQuestion]: PerOption<'right' | { misconceptionId: string; card: ConceptCardId }> }

export type SurveyMisconception = Exclude<(typeof surveyAnswerKey)[SurveyQuestion][number], 'right'>['misconceptionId']

/** The correct option of each question, in question order. */
export const CORRECT_OPTIONS: readonly number[] = SURVEY_QUESTIONS.map(id =>
  surveyAnswerKey[id].findIndex(meaning => meaning === 'right'),
)
