import type { Metric } from '../../sim/model/metric.ts'
import { addTime, newSteps, percentileMs } from '../percentiles.ts'
import type { Steps } from '../percentiles.ts'
import { summed } from '../summed.ts'

/** The median time from a customer's asking to a reply of this kind. `atMostMs`: its objective. */
export const medianWait = (title: string, reply: string, atMostMs: number): Metric => ({
  title,
  unit: 'ms',
  init: newSteps,
  fold(took: Steps, fact) {
    if (fact.kind === 'replied' && fact.reply.kind === reply) addTime(took, fact.tookMs)
  },
  ...summed(
    ({ count, of }: Steps) => ({ ...of, count }),
    ({ count, ...of }) => percentileMs({ count, of }, 50),
  ),
  objective: { atMost: atMostMs },
})
