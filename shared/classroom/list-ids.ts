// The ids that lists give a person. Exports differ in their columns, so a student on the class list collects the ids
// of every row that has been recognised as theirs.

/**
 * What a column holds. `student-number` is the institution's id, and `platform` the learning platform's own. `name` is
 * the key of a list that has only names. `unknown` is a key whose column is not known.
 */
export const LIST_ID_KINDS = ['email', 'username', 'student-number', 'platform', 'name', 'unknown'] as const

export interface ListId {
  kind: (typeof LIST_ID_KINDS)[number]
  /** As `normalizeKey` returns it. */
  value: string
}

/** Maximum number of ids that are stored for one student. */
export const LIST_IDS_MAX = 8

/** Maximum length of a stored id, in UTF-16 code units. A longer one can still be a student's key. */
export const LIST_ID_LENGTH_MAX = 80

/** Removes Brightspace's `#` and the apostrophe with which spreadsheets protect leading zeros. */
export const cleanKey = (cell: string): string => cell.replace(/^[#']/, '').trim()

/** Returns the form in which keys and ids are compared. */
export const normalizeKey = (key: string): string => cleanKey(key).normalize('NFC').toLowerCase()

/** Returns a student's ids, with their key. Up to version 2.0 only the key was stored, so its kind may be unknown. */
export function listIdsOf({ listKey, listIds = [] }: { listKey?: string; listIds?: readonly ListId[] }): ListId[] {
  const key = normalizeKey(listKey ?? '')
  const isIncluded = key === '' || listIds.some(({ value }) => value === key)
  return isIncluded ? [...listIds] : [...listIds, { kind: key.includes('@') ? 'email' : 'unknown', value: key }]
}

/** Returns the ids to store, without repeats or overlong ones. If there are too many, the last stay. */
export function limitListIds(ids: readonly ListId[]): ListId[] {
  const distinct = new Map(ids.toReversed().map(id => [`${id.kind} ${id.value}`, id]))
  return [...distinct.values()]
    .filter(({ value }) => value.length <= LIST_ID_LENGTH_MAX)
    .slice(0, LIST_IDS_MAX)
    .toReversed()
}
