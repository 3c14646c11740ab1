import { z } from 'zod'

/**
 * One line of words: not empty, trimmed, without control characters, line ends, and what turns the direction of the
 * words beside it.
 */
export const line = (most: number, least = 1) =>
  z
    .string()
    .transform(text => text.replace(/[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim())
    .pipe(z.string().min(least).max(most))
