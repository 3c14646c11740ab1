import { setTabItem, getTabItem } from './tab.ts'

/** Passes a recording from one page to the replay page through session storage. */

export const HANDED_OVER = '?handed'

/** Stores a recording's text. Returns false if storage is blocked or the text is too large. */
export const handOver = (text: string): boolean => setTabItem('recording', text)

/** Returns the recording that was stored in this tab, or null. */
export const handedOver = (): string | null => getTabItem('recording')
