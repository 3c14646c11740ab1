import { formatServerReason, isServerReason } from '#shared/wire/error-text.ts'
import { texts } from '#text/errors'

/**
 * Formats an error or notice from the server in the page's language. Code that the join page or the game page loads
 * must use `describeReason` instead, which keeps the text out of their initial download.
 */
export function formatReason(reason: { code: string }): string {
  return isServerReason(reason) ? formatServerReason(reason) : texts.unknown(reason)
}
