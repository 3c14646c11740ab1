import { z } from 'zod'

/**
 * Shapes that refuse as cheaply as they accept. Zod's records have no limit, and its lists describe every item that is
 * wrong, though only the first is ever told.
 */

type Says = { error: string }

/** A list of at most `most` items. It is counted first, and read no further than its first wrong item. */
export const boundedList = <T>(item: z.ZodType<T>, most: number, says: Says): z.ZodType<T[]> =>
  z
    .array(z.unknown(), says)
    .max(most, says)
    .transform((given, context) => {
      const items: T[] = []
      for (const [at, one] of given.entries()) {
        const read = item.safeParse(one)
        if (!read.success) {
          for (const issue of read.error.issues.slice(0, 1)) context.addIssue({ ...issue, path: [at, ...issue.path] })
          return z.NEVER
        }
        items.push(read.data)
      }
      return items
    })

/** Fields of an object whose names are free: more than any fault, action or mission has. */
export const FIELDS_MAX = 16

/** Lets no object with more than `FIELDS_MAX` fields through to the shape that it is piped into. */
export const fewFields = (says: Says): z.ZodUnknown =>
  z.unknown().refine(value => typeof value !== 'object' || Object.keys(value ?? {}).length <= FIELDS_MAX, says)
