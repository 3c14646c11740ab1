import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, ALL_LINKS, standardDuration, selectsLink, ppmParam, formatLinks, intParam } from '../common.ts'

/**
 * Burst loss. Each link is a Gilbert-Elliott channel with a good and a bad state (`sim/network/links.ts`); `p`, `r`,
 * `1-h` and `1-k` are as in `tc netem`. The state advances once per second rather than once per message, because human
 * players send too few messages to measure a burst in them.
 */
export const burstLoss = {
  title: 'Loss in spells',
  sentence: params =>
    `Messages ${formatLinks(params)} meet bad spells of about ${Math.round(100 / intParam(params, 'r'))} s, in which ${intParam(params, 'lossBad')}% are lost; between them, ${intParam(params, 'lossGood')}%.`,
  fields: {
    ...linkFields,
    p: integerField('Begins (p), each second', '%', 1, 99, 5),
    r: integerField('Ends (r), each second', '%', 1, 99, 20),
    lossBad: integerField('Lost in spells (1-h)', '%', 0, 100, 100),
    lossGood: integerField('Lost between (1-k)', '%', 0, 100, 0),
  },
  presets: [
    { title: 'Short spells', params: { ...ALL_LINKS, p: 5, r: 20, lossBad: 100, lossGood: 0 } },
    { title: 'Long, leaky spells', params: { ...ALL_LINKS, p: 3, r: 6, lossBad: 70, lossGood: 2 } },
  ],
  ...standardDuration,
  compositionHelp: 'After even loss. Every link has spells of its own; each such fault draws for itself.',
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? {
          burst: {
            pPpm: ppmParam(params, 'p'),
            rPpm: ppmParam(params, 'r'),
            lossBadPpm: ppmParam(params, 'lossBad'),
            lossGoodPpm: ppmParam(params, 'lossGood'),
          },
        }
      : null,
} as const satisfies Fault
