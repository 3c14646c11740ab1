import type { Fault } from '../../sim/model/fault.ts'
import { integerField, linkFields, percentParamAsPpm, selectsLink, standardDuration } from '../common.ts'

const DETECTED = 'caught by a checksum'

/** Message corruption. A checksum detects the damage on arrival, and the message is discarded. */
export const corrupt = {
  fields: {
    ...linkFields,
    share: integerField('%', 1, 100, 10),
    // Recordings and plans contain this parameter, and digests cover it.
    damage: { type: 'choice', options: [DETECTED] },
  },
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to) ? { corruptionPpm: percentParamAsPpm(params, 'share') } : null,
} as const satisfies Fault
