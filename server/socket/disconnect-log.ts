import { TokenBucket } from '../infra/rate-limits.ts'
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

/** Burst size and rate for logging these disconnects, so that an attacker cannot fill the disk with log lines. */
const LOG_BURST = 20
const LOGS_PER_SECOND = 0.2
const logLimiter = new TokenBucket(LOG_BURST, LOGS_PER_SECOND, performance.now())

/** Counts a connection that the server closed, and logs it subject to the rate limit. */
export function recordDisconnect(reason: DisconnectReason, fields: LogFields = {}): void {
  disconnectsCounter.inc({ reason })
  if (logLimiter.take(performance.now())) logger.info(fields, `Closed a connection: ${REASONS[reason]}.`)
}
