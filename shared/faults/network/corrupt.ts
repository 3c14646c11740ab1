import type { Fault } from '../../sim/model/fault.ts'
import { ALL_LINKS, integerField, linkFields, percentParamAsPpm, selectsLink, standardDuration } from '../common.ts'

const DETECTED = 'caught by a checksum'
const UNDETECTED = 'let through'

/**
 * Message corruption. Either a checksum detects the damage and the message is discarded, or, in missions that allow it,
 * the message is delivered with altered content.
 */
export const corrupt = {
  fields: {
    ...linkFields,
    share: integerField('%', 1, 100, 10),
    damage: { type: 'choice', options: [DETECTED, UNDETECTED] },
  },
  sentenceValues: params => ({ isDetected: params['damage'] !== UNDETECTED }),
  presets: [
    { id: 'detected', params: { ...ALL_LINKS, share: 10, damage: DETECTED } },
    { id: 'undetected', params: { ...ALL_LINKS, share: 10, damage: UNDETECTED } },
  ],
  ...standardDuration,
  needs: params => (params['damage'] === UNDETECTED ? 'lies' : null),
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? { corrupt: { ppm: percentParamAsPpm(params, 'share'), detected: params['damage'] !== UNDETECTED } }
      : null,
} as const satisfies Fault
