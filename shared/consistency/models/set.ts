import { getOrInsert } from '../../util/collections.ts'
import type { Json } from '../../util/json.ts'
import { compareJson, jsonKey, formatJson } from '../json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoResult, validateNoArg } from './validation.ts'

/** Returns the elements of a state or a result. Null and undefined count as empty. */
export const elementsOf = (list: Json | undefined): readonly Json[] => (Array.isArray(list) ? list : [])

/** Cache of each list's element keys. A single result can be queried for thousands of elements. */
const keyCache = new WeakMap<readonly Json[], ReadonlySet<string | number>>()

function elementKeys(list: Json | undefined): ReadonlySet<string | number> {
  const elements = elementsOf(list)
  return getOrInsert(keyCache, elements, () => new Set(elements.map(jsonKey)))
}

/** Returns whether a state or result contains the element. Takes constant time after the first query on that list. */
export const hasElement = (list: Json | undefined, element: Json): boolean => elementKeys(list).has(jsonKey(element))

/** Returns the number of distinct elements in a state or result. */
export const distinctCount = (list: Json | undefined): number => elementKeys(list).size

const withElement = (elements: readonly Json[], element: Json): readonly Json[] =>
  elements.some(item => sameJson(item, element)) ? elements : [...elements, element].sort(compareJson)

/** The largest result whose elements are listed. A larger one is described by its size. */
const DESCRIBED_MAX = 10

/** Formats a result, such as `[1,2]` or `500 elements`. */
const formatElements = (list: Json | undefined): string =>
  distinctCount(list) > DESCRIBED_MAX ? `${distinctCount(list)} elements` : formatJson(list)

/** The state is a sorted list without duplicates. */
const create: ModelKind['create'] = (init): Model<readonly Json[]> => ({
  ...jsonStatePerKey,
  init: [...new Map(elementsOf(init).map(item => [jsonKey(item), item])).values()].sort(compareJson),
  step(elements, { f, arg, result }) {
    if (f === 'add') return withElement(elements, arg)
    if (result === undefined) return elements
    return elements.length === distinctCount(result) && elements.every(item => hasElement(result, item))
      ? elements
      : undefined
  },
  describe: ({ f, arg, result }) =>
    f === 'add' ? `add ${formatJson(arg)}` : result === undefined ? 'read' : `read ${formatElements(result)}`,
  isReadOnly: ({ f }) => f === 'read',
  // A set only grows.
  cannotSatisfy: (elements, { result }) => elements.some(item => !hasElement(result, item)),
})

const validate: ModelKind['validate'] = ({ f, arg, result }) => {
  if (f === 'add') return arg === null ? 'add needs an arg: the element, not null' : validateNoResult('add', result)
  if (f !== 'read') return unknownOperationError('add', 'read')
  return result === undefined || Array.isArray(result)
    ? validateNoArg('a read', arg)
    : 'the result of a read must be an array of all elements, or left out'
}

const validateInit: ModelKind['validateInit'] = init =>
  init === null || Array.isArray(init) ? null : 'init must be an array of the elements at the start'

/**
 * A grow-only set, like the `set` of Knossos. `add` inserts an element and `read` returns all elements. Order and
 * duplicates in a result are ignored.
 */
export const set: ModelKind = { defaultInit: [], create, validateInit, validate }
