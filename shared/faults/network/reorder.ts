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

/** Reordering: some messages are held at the receiving end until later messages on the link have overtaken them. */
export const reorder = {
  title: 'Reorder messages',
  sentence: params =>
    `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}% arrive only after the next ${intParam(params, 'gap') === 1 ? 'one' : `${intParam(params, 'gap')} that are sent`}.`,
  fields: {
    ...linkFields,
    share: integerField('Share reordered', '%', 1, 100, 25),
    gap: integerField('Overtaken by', 'messages', 1, 10, 1),
  },
  presets: [
    { title: 'Swap neighbours', params: { ...ALL_LINKS, share: 25, gap: 1 } },
    { title: 'Far behind', params: { ...ALL_LINKS, share: 20, gap: 3 } },
  ],
  ...standardDuration,
  compositionHelp:
    'Applies on arrival, after partitions and holds. No message waits longer than 20 s to be overtaken. Variable latency reorders messages too.',
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? { reorder: { ppm: percentParamAsPpm(params, 'share'), gap: intParam(params, 'gap') } }
      : null,
} as const satisfies Fault
