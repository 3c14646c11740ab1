// The store itself refuses new classes, students, rounds and work at the limit on total storage. This module warns
// before that happens, and ends the rounds that still grow beyond the limit, since the store refuses none of their
// inputs.

import type { ServerReason } from '#shared/wire/errors.ts'
import { WARNING_SHARE } from '../class/resources/disk-quota.ts'
import type { Clock } from '../infra/clock.ts'
import { logger } from '../infra/logger.ts'
import { storageGauge, storageLimitGauge } from '../infra/metrics.ts'
import type { Page } from '../round/page.ts'
import { MB } from '../store/limits.ts'
import type { StorageUsage, Store } from '../store/types.ts'
import type { ClassRegistry } from './class-registry.ts'
import { createPoll } from './store-watch.ts'

export const STORAGE_CHECK_INTERVAL_MS = 5_000
/** Multiple of the limit at which rounds are ended. Up to it, a round that began in time can finish. */
const END_ROUNDS_SHARE = 1.1

function warningFor({ bytes, bytesMax }: StorageUsage): ServerReason | null {
  if (bytes >= bytesMax) return { code: 'storage-limit-reached' }
  return bytes >= WARNING_SHARE * bytesMax ? { code: 'storage-limit-near' } : null
}

/** Checks the total storage now, and then periodically. Returns a function that stops it. */
export function watchStorage(classes: ClassRegistry, store: Store, clock: Clock): () => void {
  /** The last warning that each instructor's page has received. */
  const warnings = new WeakMap<Page, ServerReason['code']>()
  let lastLogged: string | null = null

  function report(usage: StorageUsage): void {
    const { bytes, bytesMax } = usage
    storageGauge.set(bytes)
    storageLimitGauge.set(bytesMax)
    const reason = warningFor(usage)
    // The log gets a line for each further twentieth of the limit.
    const level = reason && String(Math.floor((20 * bytes) / bytesMax))
    if (level !== null && level !== lastLogged)
      logger.warn(
        {},
        `The classes use ${Math.floor(bytes / MB)} of the ${Math.floor(bytesMax / MB)} MB allowed. At the limit, new classes, students, rounds and work are refused. Delete old classes (see "netsplit classes"), or raise STORAGE_MAX_MB.`,
      )
    lastLogged = level
    if (reason === null) return
    for (const session of classes.sessions) {
      if (bytes >= END_ROUNDS_SHARE * bytesMax) session.rounds.endEarly(reason)
      for (const page of session.connections.instructors.values()) {
        if (warnings.get(page) !== reason.code) page.send('notice', { reason, kind: 'warning' })
        warnings.set(page, reason.code)
      }
    }
  }

  const check = createPoll(() => store.readUsage().then(report))

  check()
  return clock.every(STORAGE_CHECK_INTERVAL_MS, check)
}
