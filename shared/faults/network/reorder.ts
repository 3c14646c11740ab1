import type { Fault } from '../../sim/model/fault.ts'
import { REORDER_WAIT_MS_MAX } from '../../sim/model/limits.ts'
import {
  ALL_LINKS,
  integerField,
  intParam,
  linkFields,
  percentParamAsPpm,
  selectsLink,
  standardDuration,
} from '../common.ts'

/** Reordering: some messages are held at the receiving end until later messages on the link have overtaken them. */
export const reorder = {
  fields: {
    ...linkFields,
    share: integerField('%', 1, 100, 25),
    gap: integerField('messages', 1, 10, 1),
  },
  sentenceValues: () => ({ waitMs: REORDER_WAIT_MS_MAX }),
  presets: [
    { id: 'swap', params: { ...ALL_LINKS, share: 50, gap: 1 } },
    { id: 'farBehind', params: { ...ALL_LINKS, share: 40, gap: 3 } },
  ],
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? { reorder: { ppm: percentParamAsPpm(params, 'share'), gap: intParam(params, 'gap') } }
      : null,
} as const satisfies Fault
