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

const DETECTED = 'caught by a checksum'
const UNDETECTED = 'let through'

/**
 * Message corruption. Either a checksum detects the damage and the message is discarded, or, in missions that allow it,
 * the message is delivered with altered content.
 */
export const corrupt = {
  title: 'Corrupt messages',
  sentence: params =>
    `Of the messages ${formatLinks(params)}, ${intParam(params, 'share')}% are corrupted. ${params['damage'] === UNDETECTED ? 'The corruption is not detected.' : 'A checksum detects it, and they are discarded.'}`,
  fields: {
    ...linkFields,
    share: integerField('Share corrupted', '%', 1, 100, 10),
    damage: { type: 'choice', options: [DETECTED, UNDETECTED], label: 'Corruption is' },
  },
  presets: [
    { title: '10%, caught', params: { ...ALL_LINKS, share: 10, damage: DETECTED } },
    { title: '10%, undetected', params: { ...ALL_LINKS, share: 10, damage: UNDETECTED } },
  ],
  ...standardDuration,
  compositionHelp:
    'Applies after duplication: each copy is corrupted independently, at most once. It still counts towards a rate limit and has the usual latency.',
  needs: params => (params['damage'] === UNDETECTED ? 'lies' : null),
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? { corrupt: { ppm: percentParamAsPpm(params, 'share'), detected: params['damage'] !== UNDETECTED } }
      : null,
} as const satisfies Fault
