import type { Json } from '../../sim/model/json.ts'
import { compareJson, hashOf, identityOf, sameJson, valueText } from '../json.ts'
import type { Model, ModelKind } from '../model.ts'
import { otherF, saysNothing, takesNothing } from './refusals.ts'

/** Returns the elements of a state or a result. Null and undefined count as empty. */
export const elementsOf = (list: Json | undefined): readonly Json[] => (Array.isArray(list) ? list : [])

/** Cache of each list's element keys. A single result can be queried for thousands of elements. */
const identities = new WeakMap<readonly Json[], ReadonlySet<string | number>>()

function identitiesOf(list: Json | undefined): ReadonlySet<string | number> {
  const elements = elementsOf(list)
  let known = identities.get(elements)
  if (known === undefined) identities.set(elements, (known = new Set(elements.map(identityOf))))
  return known
}

/** Returns whether a state or result contains the element. Takes constant time after the first query on that list. */
export const has = (list: Json | undefined, element: Json): boolean => identitiesOf(list).has(identityOf(element))

/** Returns the number of distinct elements in a state or result. */
export const sizeOf = (list: Json | undefined): number => identitiesOf(list).size

const withElement = (elements: readonly Json[], element: Json): readonly Json[] =>
  elements.some(one => sameJson(one, element)) ? elements : [...elements, element].sort(compareJson)

/** The largest result whose elements are listed. A larger one is described by its size. */
const DESCRIBED_MAX = 10

/** Formats a result, such as `[1,2]` or `500 elements`. */
const formatElements = (list: Json | undefined): string =>
  sizeOf(list) > DESCRIBED_MAX ? `${sizeOf(list)} elements` : valueText(list)

/** The state is a sorted list without duplicates. */
const make: ModelKind['make'] = (init): Model<readonly Json[]> => ({
  init: [...new Map(elementsOf(init).map(one => [identityOf(one), one])).values()].sort(compareJson),
  step(elements, { f, arg, result }) {
    if (f === 'add') return withElement(elements, arg)
    if (result === undefined) return elements
    return elements.length === sizeOf(result) && elements.every(one => has(result, one)) ? elements : undefined
  },
  equal: sameJson,
  hash: hashOf,
  describe: ({ f, arg, result }) =>
    f === 'add' ? `add ${valueText(arg)}` : result === undefined ? 'read' : `read ${formatElements(result)}`,
  partition: ({ key }) => key ?? '',
  pure: ({ f }) => f === 'read',
  // A set only grows.
  hopeless: (elements, { result }) => elements.some(one => !has(result, one)),
})

const refuse: ModelKind['refuse'] = ({ f, arg, result }) => {
  if (f === 'add') return arg === null ? 'add needs an arg: the element, not null' : saysNothing('add', result)
  if (f !== 'read') return otherF('add', 'read')
  return result === undefined || Array.isArray(result)
    ? takesNothing('a read', arg)
    : 'the result of a read must be an array of all elements, or left out'
}

const refuseInit: ModelKind['refuseInit'] = init =>
  init === null || Array.isArray(init) ? null : 'init must be an array of the elements at the start'

/**
 * A grow-only set, like the `set` of Knossos. `add` inserts an element and `read` returns all elements. Order and
 * duplicates in a result are ignored.
 */
export const set: ModelKind = { title: 'Set', defaultInit: [], make, refuseInit, refuse }
