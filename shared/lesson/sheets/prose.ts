/** Simple measures of a student's free text. */

const ALPHANUMERIC = /[\p{L}\p{N}]/u

/** Returns true if the text contains a letter or digit. */
export const hasContent = (text: string): boolean => ALPHANUMERIC.test(text)

/** Counts whitespace-separated words, ignoring those that are only punctuation. */
export const wordCount = (text: string): number => text.split(/\s+/).filter(hasContent).length
