import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import {
  linkFields,
  ALL_LINKS,
  standardDuration,
  LEADER_LINKS,
  selectsLink,
  percentParamAsPpm,
  formatLinks,
  intParam,
} from '../common.ts'

/** Message loss with a fixed probability, independently for each message. */
export const loss = {
  title: 'Lossy links',
  sentence: params => `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}% are lost.`,
  fields: { ...linkFields, share: integerField('Share lost', '%', 1, 100, 20) },
  presets: [
    { title: '10% everywhere', params: { ...ALL_LINKS, share: 10 } },
    { title: 'The leader loses half', leaderlessTitle: 'One node loses half', params: { ...LEADER_LINKS, share: 50 } },
  ],
  ...standardDuration,
  compositionHelp: 'Loss faults are independent: with 20% and 50%, 60% are lost.',
  link: (params, from, to) => (selectsLink(params, from, to) ? { lossPpm: percentParamAsPpm(params, 'share') } : null),
} as const satisfies Fault
