// Passes a recording to the replay or worksheet page. A new tab usually inherits its opener's session storage. If the
// opener is a frame in another site, its storage is partitioned or blocked, so the tab reads the opener's memory.

import { tryOr } from './safe-storage.ts'
import { setTabItem, getTabItem } from './tab-storage.ts'

declare global {
  /** The text of the recording for the tabs that this page opens. */
  var handedOverRecording: string | undefined
}

/**
 * Offers a recording's text to the tabs that this page opens. Returns whether the next page in this tab can read it
 * too, which needs enough session storage.
 */
export function handOverRecording(text: string): boolean {
  globalThis.handedOverRecording = text
  // If the text does not fit, a new tab must not inherit an earlier round.
  setTabItem('recording', null)
  return setTabItem('recording', text)
}

/** Returns the recording that was handed to this tab, or null. Stores it, so that a reload does not need the opener. */
export function loadHandedOverRecording(): string | null {
  const opener = window.opener as typeof globalThis | null
  // Reading from an opener of another origin throws.
  const text = getTabItem('recording') ?? tryOr(() => opener?.handedOverRecording ?? null, null)
  setTabItem('recording', text)
  return text
}
