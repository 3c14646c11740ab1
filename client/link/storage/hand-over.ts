// Passes a recording to the replay or worksheet page through session storage.

import { setTabItem, getTabItem } from './tab-storage.ts'

/** The query string that tells the replay page to read its recording from session storage. */
export const HAND_OVER_QUERY = '?handed'

/** Stores a recording's text. Returns false if storage is blocked or the text is too large. */
export const handOverRecording = (text: string): boolean => setTabItem('recording', text)

/** Returns the recording that was stored in this tab, or null. */
export const loadHandedOverRecording = (): string | null => getTabItem('recording')
