import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import {
  linkFields,
  ALL_LINKS,
  standardDuration,
  selectsLink,
  percentParamAsPpm,
  formatLinks,
  intParam,
} from '../common.ts'

/**
 * Burst loss. Each link is a Gilbert-Elliott channel with a good and a bad state (`sim/network/links.ts`); `p`, `r`,
 * `1-h` and `1-k` are as in `tc netem`. The state advances once per second rather than once per message, because human
 * players send too few messages to measure a burst in them.
 */
export const burstLoss = {
  title: 'Burst loss',
  sentence: params =>
    `Messages ${formatLinks(params)} suffer loss bursts of about ${Math.round(100 / intParam(params, 'r'))} s, in which ${intParam(params, 'lossBad')}% are lost; between them, ${intParam(params, 'lossGood')}%.`,
  fields: {
    ...linkFields,
    p: integerField('Starts (p), per second', '%', 1, 99, 5),
    r: integerField('Ends (r), per second', '%', 1, 99, 20),
    lossBad: integerField('Lost in bursts (1-h)', '%', 0, 100, 100),
    lossGood: integerField('Lost between (1-k)', '%', 0, 100, 0),
  },
  presets: [
    { title: 'Short bursts', params: { ...ALL_LINKS, p: 5, r: 20, lossBad: 100, lossGood: 0 } },
    { title: 'Long, partial bursts', params: { ...ALL_LINKS, p: 3, r: 6, lossBad: 70, lossGood: 2 } },
  ],
  ...standardDuration,
  compositionHelp: 'Applies after uniform loss. Bursts are independent for each link and each fault.',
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
