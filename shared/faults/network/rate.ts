import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { linkFields, ALL_LINKS, standardDuration, LEADER_LINKS, selectsLink, formatLinks, intParam } from '../common.ts'
import { formatSeconds } from '../../i18n/format.ts'

const MINUTE_MS = 60_000
const DROPS = ['newest', 'oldest'] as const
const intervalMs = (perMinute: number): number => Math.round(MINUTE_MS / perMinute)

/**
 * A rate limit with a bounded queue per link. When the queue is full, the newest or the oldest message is dropped. The
 * rate is in messages per minute, because human players send so few.
 */
export const rate = {
  title: 'Rate limit',
  sentence: params =>
    `Each link ${formatLinks(params)} lets one message pass every ${formatSeconds(intervalMs(intParam(params, 'perMinute')))} s; ${intParam(params, 'queue')} may wait, then the ${String(params['drop'])} is dropped.`,
  fields: {
    ...linkFields,
    perMinute: integerField('Messages per minute', '', 1, 6_000, 12),
    queue: integerField('Queue length', 'messages', 0, 100, 4),
    drop: { type: 'choice', options: DROPS, label: 'When full, drop the' },
  },
  presets: [
    { title: 'One every 5 s', params: { ...ALL_LINKS, perMinute: 12, queue: 4, drop: 'newest' } },
    {
      title: 'The leader is throttled',
      leaderlessTitle: 'One node is throttled',
      params: { ...LEADER_LINKS, perMinute: 6, queue: 2, drop: 'oldest' },
    },
  ],
  ...standardDuration,
  compositionHelp:
    'Applies after loss, duplication and corruption: lost messages do not count. Latency starts when a message leaves the queue. Of two limits on a link, the lower applies. When the fault ends, all queued messages leave at once.',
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
