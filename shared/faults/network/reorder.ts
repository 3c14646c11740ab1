import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, names, ppm, formatLinks, whole } from '../common.ts'

/** Reordering: some messages are held at the receiving end until later messages on the link have overtaken them. */
export const reorder = {
  title: 'Reorder messages',
  sentence: params =>
    `Of the messages ${formatLinks(params)}, ${whole(params, 'share')}% arrive only after the next ${whole(params, 'gap') === 1 ? 'one' : `${whole(params, 'gap')} that are sent`}.`,
  fields: {
    ...between,
    share: integerField('Share overtaken', '%', 1, 100, 25),
    gap: integerField('By the next', 'messages', 1, 10, 1),
  },
  presets: [
    { title: 'Swap neighbours', params: { ...everyLink, share: 25, gap: 1 } },
    { title: 'Far behind', params: { ...everyLink, share: 20, gap: 3 } },
  ],
  ...lasting,
  compositionHelp:
    'On arrival, after a cut and a hold. Nobody waits longer than 20 s to be overtaken. Latency that varies reorders messages too.',
  link: (params, from, to) =>
    names(params, from, to) ? { reorder: { ppm: ppm(params, 'share'), gap: whole(params, 'gap') } } : null,
} as const satisfies Fault
