import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, names, ppm, formatLinks, whole } from '../common.ts'

const CAUGHT = 'caught by a checksum'
const THROUGH = 'let through'

/**
 * Message corruption. Either a checksum detects the damage and the message is discarded, or, in missions that allow it,
 * the message is delivered with altered content.
 */
export const corrupt = {
  title: 'Corrupt messages',
  sentence: params =>
    `Of the messages ${formatLinks(params)}, ${whole(params, 'share')}% are damaged. ${params['damage'] === THROUGH ? 'Nobody can tell which.' : 'A checksum shows it, and they are thrown away.'}`,
  fields: {
    ...between,
    share: integerField('Share damaged', '%', 1, 100, 10),
    damage: { type: 'choice', options: [CAUGHT, THROUGH], label: 'Damage is' },
  },
  presets: [
    { title: '10%, caught', params: { ...everyLink, share: 10, damage: CAUGHT } },
    { title: '10%, let through', params: { ...everyLink, share: 10, damage: THROUGH } },
  ],
  ...lasting,
  compositionHelp:
    'After copies are made: each copy is damaged or not by itself, and once at most. It still takes its place in a rate limit, and its time.',
  needs: params => (params['damage'] === THROUGH ? 'lies' : null),
  link: (params, from, to) =>
    names(params, from, to) ? { corrupt: { ppm: ppm(params, 'share'), detected: params['damage'] !== THROUGH } } : null,
} as const satisfies Fault
