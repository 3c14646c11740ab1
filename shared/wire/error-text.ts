// Formats the server's errors and notices. The join page and the game page load this module lazily.

import { texts } from '#text/server-errors'
import { formatByCode } from '../i18n/message.ts'
import type { ServerReason } from './errors.ts'

/** Formats a reason. The code must be one that this version knows. A code without a message is a compile error. */
export function formatServerReason(reason: ServerReason): string {
  if (reason.code === 'position-not-found') return texts[reason.code]({ ...reason, count: reason.known.length })
  return formatByCode(texts, reason)
}

/** Returns whether the catalogue has this code. It lacks those of a `Rejection`, and those of a newer server. */
export function isServerReason(reason: { code: string }): reason is ServerReason {
  return Object.hasOwn(texts, reason.code)
}
