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

/** Duplication: some messages are delivered twice, each time with an independent latency. */
export const duplicate = {
  title: 'Duplicate messages',
  sentence: params => `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}% arrive twice.`,
  fields: { ...linkFields, share: integerField('Share duplicated', '%', 1, 100, 30) },
  presets: [{ title: 'A third, everywhere', params: { ...ALL_LINKS, share: 33 } }],
  ...standardDuration,
  compositionHelp:
    'Applies after loss: a lost message is not duplicated. Each fault adds one copy at most, and there are never more than four.',
  link: (params, from, to) =>
    selectsLink(params, from, to) ? { duplicatePpm: percentParamAsPpm(params, 'share') } : null,
} as const satisfies Fault
