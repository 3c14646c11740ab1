import type { Operation } from 'fast-json-patch'
import type { Json } from '../sim/model/json.ts'

type Keyed = { readonly [key: string]: Json | undefined }
const isKeyed = (value: Json | undefined): value is Json & object => typeof value === 'object' && value !== null
/** Escapes a key for use in a JSON Pointer (RFC 6901). */
const escaped = (key: string): string =>
  key.includes('~') || key.includes('/') ? key.replaceAll('~', '~0').replaceAll('/', '~1') : key

/**
 * Returns the JSON Patch (RFC 6902) that turns `before` into `after`, both plain JSON. The patch shares values with
 * `after`, so they must not be mutated. Subtrees with the same object identity are skipped without building their
 * paths, because the server diffs every step of every node and most of the state is unchanged.
 */
export function patchBetween<T extends object>(before: T, after: T): Operation[] {
  const found: Operation[] = []
  compare(before as Json, after as Json, '', found)
  return found
}

function compare(before: Json, after: Json, path: string, found: Operation[]): void {
  if (before === after) return
  if (!isKeyed(before) || !isKeyed(after) || Array.isArray(before) !== Array.isArray(after))
    return void found.push({ op: 'replace', path, value: after })
  if (Array.isArray(before)) return compareLists(before as readonly Json[], after as readonly Json[], path, found)
  const was = before as Keyed
  const is = after as Keyed
  for (const key of Object.keys(was))
    if (was[key] !== undefined && !holds(is, key)) found.push({ op: 'remove', path: `${path}/${escaped(key)}` })
  for (const key of Object.keys(is)) {
    const value = is[key]
    if (value === undefined || value === was[key]) continue
    if (holds(was, key)) compare(was[key] as Json, value, `${path}/${escaped(key)}`, found)
    else found.push({ op: 'add', path: `${path}/${escaped(key)}`, value })
  }
}

const holds = (object: Keyed, key: string): boolean => Object.hasOwn(object, key) && object[key] !== undefined

function compareLists(before: readonly Json[], after: readonly Json[], path: string, found: Operation[]): void {
  for (let at = before.length - 1; at >= after.length; at--) found.push({ op: 'remove', path: `${path}/${at}` })
  for (let at = 0; at < after.length; at++) {
    const value = after[at] as Json
    if (at >= before.length) found.push({ op: 'add', path: `${path}/${at}`, value })
    else if (before[at] !== value) compare(before[at] as Json, value, `${path}/${at}`, found)
  }
}
