import type { CardId } from '../cards/ids.ts'
import { SURVEY_QUESTIONS } from './questions.ts'
import type { Four, SurveyQuestion } from './questions.ts'

/** Each option is either correct or reveals a misconception, which a concept card addresses. */
export const surveyKey = {
  silence: [
    { idea: 'silence-is-death', card: 'silence' },
    { idea: 'network-delivers', card: 'silence' },
    'right',
    { idea: 'failures-announce', card: 'failures' },
  ],
  cap: [
    { idea: 'cap-always', card: 'cap' },
    'right',
    { idea: 'cap-menu', card: 'cap' },
    { idea: 'all-three', card: 'cap' },
  ],
  copies: [
    { idea: 'copy-is-split', card: 'replication-sharding' },
    { idea: 'copies-share-writes', card: 'copy-or-split' },
    { idea: 'copy-is-backup', card: 'replication-sharding' },
    'right',
  ],
  lamport: [
    { idea: 'lower-is-cause', card: 'lamport' },
    'right',
    { idea: 'counters-measure-time', card: 'lamport' },
    { idea: 'counters-say-nothing', card: 'lamport' },
  ],
  stamps: [
    { idea: 'stamps-are-true', card: 'clocks' },
    { idea: 'clocks-equal', card: 'clocks' },
    'right',
    { idea: 'losses-noticed', card: 'vectors' },
  ],
  payment: [
    'right',
    { idea: 'silence-is-not-done', card: 'idempotency' },
    { idea: 'sent-is-done', card: 'idempotency' },
    { idea: 'retry-is-harmless', card: 'idempotency' },
  ],
  lock: [
    { idea: 'lock-stops-holder', card: 'fencing' },
    { idea: 'checked-is-safe', card: 'fencing' },
    { idea: 'pause-is-felt', card: 'lease' },
    'right',
  ],
  tail: [
    { idea: 'page-as-one-server', card: 'tail' },
    'right',
    { idea: 'chances-add', card: 'tail' },
    { idea: 'average-decides', card: 'tail' },
  ],
} as const satisfies { [Id in SurveyQuestion]: Four<'right' | { idea: string; card: CardId }> }

export type Misconception = Exclude<(typeof surveyKey)[SurveyQuestion][number], 'right'>['idea']

/** The correct option of each question, in question order. */
export const RIGHT_OPTIONS: readonly number[] = SURVEY_QUESTIONS.map(id =>
  surveyKey[id].findIndex(meaning => meaning === 'right'),
)
