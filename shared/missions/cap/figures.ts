import type { Metric } from '../../sim/model/metric.ts'
import { recovery } from '../recovery.ts'
import { summed } from '../summed.ts'
import { isSure } from './claims/fresh-or-marked.ts'
import type { Operation, Reply } from './types.ts'
import { english } from './words/en.ts'

interface Share {
  /** What each customer wants now. */
  wishes: { [client: string]: Operation['kind'] }
  ended: number
  counted: number
}

/** Of the customers with one wish whom a node took up, the share whose answer counts; null is no answer. */
const shareOf = (
  title: string,
  wish: Operation['kind'],
  counts: (reply: Reply | null) => boolean,
  objective: Metric['objective'],
): Metric => ({
  title,
  unit: 'percent',
  init: (): Share => ({ wishes: {}, ended: 0, counted: 0 }),
  fold(raw, fact) {
    const state = raw as Share
    if (fact.kind === 'requested') state.wishes[fact.customer] = (fact.operation as Operation).kind
    if (fact.kind !== 'replied' && fact.kind !== 'expired') return
    if (state.wishes[fact.customer] === wish) {
      state.ended++
      if (counts(fact.kind === 'replied' ? (fact.reply as Reply) : null)) state.counted++
    }
    delete state.wishes[fact.customer]
  },
  ...summed(
    ({ ended, counted }: Share) => ({ ended, counted }),
    ({ ended, counted }) => (ended === 0 ? null : Math.round((100 * counted) / ended)),
  ),
  objective,
})

export const metrics = {
  unpaid: shareOf(english.metrics.unpaid, 'withdraw', reply => reply?.kind !== 'paid', { atMost: 60 }),
  marked: shareOf(english.metrics.marked, 'balance', reply => reply?.kind === 'balance' && !reply.isSure, null),
  posted: shareOf(english.metrics.posted, 'post', reply => reply?.kind === 'posted', { atLeast: 90 }),
  // Without a cut there is nothing to choose: a balance is answered, and it is sure.
  recovery: recovery(english.metrics.recovery, reply => isSure(reply as Reply), [
    { percent: 90, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ]),
} as const satisfies { [id: string]: Metric }
