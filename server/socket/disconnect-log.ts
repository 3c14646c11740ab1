import { RateLimiter } from '../infra/rate-limiter.ts'
import { logger } from '../infra/logger.ts'
import type { LogFields } from '../infra/logger.ts'
import { disconnectsCounter } from '../infra/metrics.ts'

/** The reasons for which the server closes a connection. Each key is a metric label, and its value is the log text. */
const REASONS = {
  'ping-timeout': 'it did not answer pings',
  'heartbeat-flood': 'it sent too many pings or unsolicited pongs',
  malformed: 'it sent a malformed message',
  flood: 'it sent too many messages',
  'slow-consumer': 'its send buffer is full',
  'join-timeout': 'it did not acknowledge the join',
} as const
export type DisconnectReason = keyof typeof REASONS

/** Limits the logging of these disconnects, so that an attacker cannot fill the disk with log lines. */
const logLimiter = new RateLimiter({ points: 20, windowS: 100 })

/** Counts a connection that the server closed, and logs it subject to the rate limit. */
export function recordDisconnect(reason: DisconnectReason, fields: LogFields = {}): void {
  disconnectsCounter.inc({ reason })
  void logLimiter.consume('log').then(isAllowed => {
    if (isAllowed) logger.info(fields, `Closed a connection: ${REASONS[reason]}.`)
  })
}
