import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, names, ppm, formatLinks, whole } from '../common.ts'

/** Duplication: some messages are delivered twice, each time with an independent latency. */
export const duplicate = {
  title: 'Duplicate messages',
  sentence: params => `Of the messages ${formatLinks(params)}, ${whole(params, 'share')}% arrive twice.`,
  fields: { ...between, share: integerField('Share doubled', '%', 1, 100, 30) },
  presets: [{ title: 'A third, everywhere', params: { ...everyLink, share: 33 } }],
  ...lasting,
  compositionHelp:
    'After loss: a lost message has no copy. Each fault adds one copy at most, and there are never more than four.',
  link: (params, from, to) => (names(params, from, to) ? { duplicatePpm: ppm(params, 'share') } : null),
} as const satisfies Fault
