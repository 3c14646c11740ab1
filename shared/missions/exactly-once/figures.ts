import { medianWait } from '../usual/median-wait.ts'
import { recovery } from '../recovery.ts'
import { summed } from '../summed.ts'
import type { Metric } from '../../sim/model/metric.ts'
import { behindDesk, lineFolds, newLine } from './claims/short-line.ts'
import type { Line } from './claims/short-line.ts'
import { PLACES } from './state.ts'
import { english } from './words/en.ts'

type Counts = { charges: number; paid: number }

/** What retries cost the bank: charges sent for each customer who was told “paid”. */
const charges: Metric = {
  title: english.metrics.charges,
  unit: 'count',
  init: (): Counts => ({ charges: 0, paid: 0 }),
  fold(state: Counts, fact) {
    if (fact.kind === 'sent' && fact.body.kind === 'charge') state.charges++
    if (fact.kind === 'replied' && fact.reply.kind === 'paid') state.paid++
  },
  ...summed(
    (state: Counts) => ({ ...state }),
    ({ charges: sent, paid }) => (paid === 0 ? null : Math.round((sent * 10) / paid) / 10),
  ),
  objective: { atMost: 2.5 },
}

type Longest = Line & { most: number }

const longestLine: Metric = {
  title: english.metrics['longest-line'],
  unit: 'count',
  init: (): Longest => ({ ...newLine(), most: 0 }),
  fold(state: Longest, fact) {
    if (fact.kind === 'acted') lineFolds.acted(state, fact)
    if (fact.kind === 'crashed') lineFolds.crashed(state, fact)
    state.most = Math.max(state.most, behindDesk(state))
  },
  value: ({ bank, most: max }: Longest) => (bank === null ? null : max),
  objective: { atMost: PLACES },
}

export const metrics = {
  charges,
  'pay-time': medianWait(english.metrics['pay-time'], 'paid', 25_000),
  'longest-line': longestLine,
  recovery: recovery(english.metrics.recovery, ({ kind }) => kind === 'paid', [
    { percent: 90, atMost: 40_000 },
    { percent: 100, atMost: 120_000 },
  ]),
} as const satisfies { [id: string]: Metric }
