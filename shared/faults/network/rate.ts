import type { Fault } from '../../sim/model/fault.ts'
import { integerField, intParam, linkFields, selectsLink, standardDuration } from '../common.ts'

const MINUTE_MS = 60_000
const DROPS = ['newest', 'oldest'] as const
const intervalMs = (perMinute: number): number => Math.round(MINUTE_MS / perMinute)

/**
 * A rate limit with a bounded queue per link. When the queue is full, the newest or the oldest message is dropped. The
 * rate is in messages per minute, because human players send so few.
 */
export const rate = {
  fields: {
    ...linkFields,
    perMinute: integerField('', 1, 6_000, 12),
    queue: integerField('messages', 0, 100, 4),
    drop: { type: 'choice', options: DROPS },
  },
  sentenceValues: params => ({ intervalMs: intervalMs(intParam(params, 'perMinute')) }),
  ...standardDuration,
  link: (params, from, to) =>
    selectsLink(params, from, to)
      ? {
          rate: {
            intervalMs: intervalMs(intParam(params, 'perMinute')),
            queueMax: intParam(params, 'queue'),
            drop: params['drop'] === 'oldest' ? 'oldest' : 'newest',
          },
        }
      : null,
} as const satisfies Fault
