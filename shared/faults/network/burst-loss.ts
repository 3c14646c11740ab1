import type { Fault } from '../../sim/model/fault.ts'
import { integerField, intParam, linkFields, percentParamAsPpm, selectsLink, standardDuration } from '../common.ts'

/**
 * Burst loss. Each link is a Gilbert-Elliott channel with a good and a bad state (`sim/network/links.ts`); `p`, `r`,
 * `1-h` and `1-k` are as in `tc netem`. The state advances once per second rather than once per message, because human
 * players send too few messages to measure a burst in them.
 */
export const burstLoss = {
  fields: {
    ...linkFields,
    p: integerField('%', 1, 99, 5),
    r: integerField('%', 1, 99, 20),
    lossBad: integerField('%', 0, 100, 100),
    lossGood: integerField('%', 0, 100, 0),
  },
  sentenceValues: params => ({ burstSeconds: Math.round(100 / intParam(params, 'r')) }),
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? {
          burst: {
            pPpm: percentParamAsPpm(params, 'p'),
            rPpm: percentParamAsPpm(params, 'r'),
            lossBadPpm: percentParamAsPpm(params, 'lossBad'),
            lossGoodPpm: percentParamAsPpm(params, 'lossGood'),
          },
        }
      : null,
} as const satisfies Fault
