import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, ALL_LINKS, standardDuration, selectsLink, ppmParam, formatLinks, intParam } from '../common.ts'

const DETECTED = 'caught by a checksum'
const UNDETECTED = 'let through'

/**
 * Message corruption. Either a checksum detects the damage and the message is discarded, or, in missions that allow it,
 * the message is delivered with altered content.
 */
export const corrupt = {
  title: 'Corrupt messages',
  sentence: params =>
    `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}% are damaged. ${params['damage'] === UNDETECTED ? 'Nobody can tell which.' : 'A checksum shows it, and they are thrown away.'}`,
  fields: {
    ...linkFields,
    share: integerField('Share damaged', '%', 1, 100, 10),
    damage: { type: 'choice', options: [DETECTED, UNDETECTED], label: 'Damage is' },
  },
  presets: [
    { title: '10%, caught', params: { ...ALL_LINKS, share: 10, damage: DETECTED } },
    { title: '10%, let through', params: { ...ALL_LINKS, share: 10, damage: UNDETECTED } },
  ],
  ...standardDuration,
  compositionHelp:
    'After copies are made: each copy is damaged or not by itself, and once at most. It still takes its place in a rate limit, and its time.',
  needs: params => (params['damage'] === UNDETECTED ? 'lies' : null),
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? { corrupt: { ppm: ppmParam(params, 'share'), detected: params['damage'] !== UNDETECTED } }
      : null,
} as const satisfies Fault
