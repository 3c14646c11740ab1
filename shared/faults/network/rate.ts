import { integerField } from '../../sim/model/fields.ts'
import type { Fault } from '../../sim/model/fault.ts'
import { between, everyLink, lasting, LEADER_LINKS, names, formatLinks, whole } from '../common.ts'
import { inSeconds } from '../../i18n/format.ts'

const MINUTE_MS = 60_000
const DROPS = ['newest', 'oldest'] as const
const intervalMs = (perMinute: number): number => Math.round(MINUTE_MS / perMinute)

/**
 * A rate limit with a bounded queue per link. When the queue is full, the newest or the oldest message is dropped. The
 * rate is in messages per minute, because human players send so few.
 */
export const rate = {
  title: 'Narrow links',
  sentence: params =>
    `Each link ${formatLinks(params)} lets one message pass every ${inSeconds(intervalMs(whole(params, 'perMinute')))} s; ${whole(params, 'queue')} may wait, then the ${String(params['drop'])} is dropped.`,
  fields: {
    ...between,
    perMinute: integerField('Messages a minute', '', 1, 6_000, 12),
    queue: integerField('May wait', 'messages', 0, 100, 4),
    drop: { type: 'choice', options: DROPS, label: 'Full: drop the' },
  },
  presets: [
    { title: 'One every 5 s', params: { ...everyLink, perMinute: 12, queue: 4, drop: 'newest' } },
    {
      title: 'The leader is throttled',
      leaderlessTitle: 'One is throttled',
      params: { ...LEADER_LINKS, perMinute: 6, queue: 2, drop: 'oldest' },
    },
  ],
  ...lasting,
  compositionHelp:
    'After loss, copies and corruption: only what is under way takes a place. Travel time begins when a message leaves the queue. Of two limits on a link the slower one holds. When it ends, all that waits leaves at once.',
  link: (params, from, to) =>
    names(params, from, to)
      ? {
          rate: {
            intervalMs: intervalMs(whole(params, 'perMinute')),
            queueMax: whole(params, 'queue'),
            drop: params['drop'] === 'oldest' ? 'oldest' : 'newest',
          },
        }
      : null,
} as const satisfies Fault
