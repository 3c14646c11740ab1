// Zod schemas that reject invalid input as cheaply as they accept valid input. Zod's own records have no size limit,
// and its arrays produce an issue for every invalid item, although only the first is ever reported.

import { z } from 'zod'

type ErrorOptions = { error: string }

/** Returns a schema for a list of at most `max` items. It checks the length first and stops at the first bad item. */
export const boundedList = <T>(item: z.ZodType<T>, max: number, errorOptions: ErrorOptions): z.ZodType<T[]> =>
  z
    .array(z.unknown(), errorOptions)
    .max(max, errorOptions)
    .transform((values, context) => {
      const items: T[] = []
      for (const [index, value] of values.entries()) {
        const parsed = item.safeParse(value)
        if (!parsed.success) {
          for (const issue of parsed.error.issues.slice(0, 1))
            context.addIssue({ ...issue, path: [index, ...issue.path] })
          return z.NEVER
        }
        items.push(parsed.data)
      }
      return items
    })

/** Maximum number of keys in a record. No fault, action or mission needs as many. */
export const FIELDS_MAX = 16

/** Returns a schema that rejects objects with more than `FIELDS_MAX` keys. Pipe it into the record's schema. */
export const boundedKeyCount = (errorOptions: ErrorOptions): z.ZodUnknown =>
  z.unknown().refine(value => typeof value !== 'object' || Object.keys(value ?? {}).length <= FIELDS_MAX, errorOptions)
