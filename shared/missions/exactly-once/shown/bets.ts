import { yesIf } from '../../from-above.ts'
import type { Bet } from '../../../sim/model/view/screen.ts'
import { isBank, purchaseOf, unanswered } from '../state.ts'
import type { ExactlyOnce } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { fateOf, lineOf, unheard } from './truth.ts'
import type { Fate } from './truth.ts'

/** In the order of the answers. */
const FATES: readonly Fate[] = ['nowhere', 'inLine', 'booked']
const purchaseIn = ([client = 0, number = 0]: readonly number[]): string => purchaseOf({ customer: client, number })
/** The place of a count among the answers none, one or two, more. */
const placeOf = (count: number): number => (count === 0 ? 0 : count <= 2 ? 1 : 2)

/** What a student may bet on while nothing waits: two questions for a till, two for the bank. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<ExactlyOnce> } => ({
  story: {
    values(self) {
      const operation = unanswered(self)[0]?.request.operation
      return operation === undefined ? null : [operation.customer, operation.number]
    },
    question: values => bets.story(purchaseIn(values)),
    answers: FATES.map(fate => bets.fates[fate]),
    settle(truth, _self, values) {
      const fate = fateOf(truth, purchaseIn(values))
      return { answerIndex: FATES.indexOf(fate), actual: was.fate[fate] }
    },
  },
  line: {
    values: self => (isBank(self) ? null : []),
    question: () => bets.line,
    answers: bets.howMany,
    settle: truth => ({ answerIndex: placeOf(lineOf(truth).length), actual: was.messages(lineOf(truth).length) }),
  },
  unheard: {
    values: self => (isBank(self) && self.disk.book.length > 0 ? [] : null),
    question: () => bets.unheard,
    answers: bets.noYes,
    settle(truth) {
      const [first] = unheard(truth)
      return yesIf(first !== undefined, first === undefined ? was.allHeard : was.unheard(first.till))
    },
  },
  customers: {
    values: self => (isBank(self) ? [] : null),
    question: () => bets.clients,
    answers: bets.howMany,
    settle({ nodes }) {
      const count = nodes.flatMap(({ self, state }) => (state === 'crashed' ? [] : self.requests)).length
      return { answerIndex: placeOf(count), actual: was.clients(count) }
    },
  },
})
