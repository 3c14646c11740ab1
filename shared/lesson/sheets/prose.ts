/** What can be counted in a text that somebody wrote. */

const hasLetter = /[\p{L}\p{N}]/u

/** Whether a field holds more than blanks and signs. */
export const isWritten = (text: string): boolean => hasLetter.test(text)

/** Words as a word processor counts them, between blanks; a dash that stands alone is none. */
export const wordCount = (text: string): number => text.split(/\s+/).filter(isWritten).length
