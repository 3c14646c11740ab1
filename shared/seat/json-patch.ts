import type { Operation } from 'fast-json-patch'
import type { Json } from '../util/json.ts'

type JsonObject = { readonly [key: string]: Json | undefined }
const isContainer = (value: Json | undefined): value is Json & object => typeof value === 'object' && value !== null
/** Escapes a key for use in a JSON Pointer (RFC 6901). */
const escapePointer = (key: string): string =>
  key.includes('~') || key.includes('/') ? key.replaceAll('~', '~0').replaceAll('/', '~1') : key

/**
 * Returns the JSON Patch (RFC 6902) that turns `before` into `after`, both plain JSON. The patch shares values with
 * `after`, so they must not be mutated. Subtrees with the same object identity are skipped without building their
 * paths, because the server diffs every step of every node and most of the state is unchanged.
 */
export function diffJson<T extends object>(before: T, after: T): Operation[] {
  const patch: Operation[] = []
  compare(before as Json, after as Json, '', patch)
  return patch
}

function compare(before: Json, after: Json, path: string, patch: Operation[]): void {
  if (before === after) return
  if (!isContainer(before) || !isContainer(after) || Array.isArray(before) !== Array.isArray(after))
    return void patch.push({ op: 'replace', path, value: after })
  if (Array.isArray(before)) return compareLists(before as readonly Json[], after as readonly Json[], path, patch)
  const oldObject = before as JsonObject
  const newObject = after as JsonObject
  for (const key of Object.keys(oldObject))
    if (oldObject[key] !== undefined && !hasValue(newObject, key))
      patch.push({ op: 'remove', path: `${path}/${escapePointer(key)}` })
  for (const key of Object.keys(newObject)) {
    const value = newObject[key]
    if (value === undefined || value === oldObject[key]) continue
    if (hasValue(oldObject, key)) compare(oldObject[key] as Json, value, `${path}/${escapePointer(key)}`, patch)
    else patch.push({ op: 'add', path: `${path}/${escapePointer(key)}`, value })
  }
}

const hasValue = (object: JsonObject, key: string): boolean => Object.hasOwn(object, key) && object[key] !== undefined

function compareLists(before: readonly Json[], after: readonly Json[], path: string, patch: Operation[]): void {
  for (let index = before.length - 1; index >= after.length; index--)
    patch.push({ op: 'remove', path: `${path}/${index}` })
  for (let index = 0; index < after.length; index++) {
    const value = after[index] as Json
    if (index >= before.length) patch.push({ op: 'add', path: `${path}/${index}`, value })
    else if (before[index] !== value) compare(before[index] as Json, value, `${path}/${index}`, patch)
  }
}
