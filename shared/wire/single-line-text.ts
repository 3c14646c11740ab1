import { z } from 'zod'

/** Replaces control characters, line breaks and bidirectional controls with a space. */
export const replaceControls = (text: string): string =>
  text.replace(/[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ')

/**
 * Returns a schema for one line of text with `minLength` to `maxLength` characters. Before checking the length, it
 * applies `replaceControls` and trims the result.
 */
export const singleLineTextSchema = (maxLength: number, minLength = 1) =>
  z
    .string()
    .transform(text => replaceControls(text).trim())
    .pipe(z.string().min(minLength).max(maxLength))
