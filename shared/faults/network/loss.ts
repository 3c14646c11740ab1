import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, LEADER_LINKS, names, ppm, formatLinks, whole } from '../common.ts'

/** Message loss with a fixed probability, independently for each message. */
export const loss = {
  title: 'Lossy links',
  sentence: params => `Of the messages ${formatLinks(params)}, ${whole(params, 'share')}% are lost.`,
  fields: { ...between, share: integerField('Share lost', '%', 1, 100, 20) },
  presets: [
    { title: '10% everywhere', params: { ...everyLink, share: 10 } },
    { title: 'The leader loses half', leaderlessTitle: 'One loses half', params: { ...LEADER_LINKS, share: 50 } },
  ],
  ...lasting,
  compositionHelp: 'Each lossy fault draws for itself: with 20% and 50%, 60% are lost.',
  link: (params, from, to) => (names(params, from, to) ? { lossPpm: ppm(params, 'share') } : null),
} as const satisfies Fault
