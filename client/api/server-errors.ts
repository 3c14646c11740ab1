// Lazily loads the localised messages for the server's error codes, because they do not fit the download budget of the
// join page. A connected page imports them in the background, and an error that arrives earlier waits for them.

import { texts } from '#text/errors'
import { preload } from '../loader/lazy-import.ts'

/** Longest time that an error waits for its text. */
const TEXT_TIMEOUT_MS = 3_000

let format: ((reason: { code: string }) => string) | undefined
let loading: Promise<void> | undefined

/** Loads the text unless it is loaded or loading. Never rejects; after a failure, the next call tries again. */
export function loadErrorText(): Promise<void> {
  return (loading ??= preload(async () => {
    format = (await import('./format-reason.ts')).formatReason
  }).then(() => {
    if (format === undefined) loading = undefined
  }))
}

/**
 * Formats an error from the server in the page's language. If the text cannot be loaded in time, resolves to a generic
 * sentence with the code. Never rejects.
 */
export async function describeReason(reason: { code: string }): Promise<string> {
  if (format === undefined)
    await new Promise(resolve => {
      setTimeout(resolve, TEXT_TIMEOUT_MS)
      void loadErrorText().then(resolve)
    })
  return formatIfLoaded(reason)
}

/** Like `describeReason`, but waits for a slow download of the text, because no request is waiting for a notice. */
export async function describeNotice(reason: { code: string }): Promise<string> {
  await loadErrorText()
  return formatIfLoaded(reason)
}

function formatIfLoaded(reason: { code: string }): string {
  return format?.(reason) ?? texts.unknown({ code: reason.code })
}
