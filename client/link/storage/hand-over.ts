import { keepInTab, keptInTab } from './tab.ts'

/** A recording that a page of this tab hands to the replay page. */

export const HANDED_OVER = '?handed'

/** False when the browser keeps nothing of this size. */
export const handOver = (text: string): boolean => keepInTab('recording', text)

/** What was handed over, for as long as the tab lives; null for nothing. */
export const handedOver = (): string | null => keptInTab('recording')
