// Decides when a screen reader hears a text again. A text that counts seconds changes faster than it can be spoken.

/** Matches `15 s`, `2,5 s` and `12 of 30 s`, in any language. */
const DURATION = /(?:\d+ \p{L}+ )?\d+(?:[.,]\d+)?\ss(?!\p{L})/gu

/** Returns a key that stays the same while only the durations in a text change. A new `revision` changes it too. */
export const announcementKey = (text: string, revision = ''): string =>
  `${revision}\n${text.replaceAll('**', '').replaceAll(DURATION, '')}`

/** Ends a text with a full stop if it has no mark, so that a screen reader pauses after it. */
export const asSentence = (text: string): string => (/[.?!:…]["”»*)]*$/.test(text) ? text : `${text}.`)

/** Splits a text into sentences, without the marks for bold text. */
export const sentencesOf = (text: string): string[] => text.replaceAll('**', '').split(/(?<=[.?!]) +/)
