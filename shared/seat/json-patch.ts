import type { Operation } from 'fast-json-patch'
import type { Json } from '../sim/model/json.ts'

type Keyed = { readonly [key: string]: Json | undefined }
const isKeyed = (value: Json | undefined): value is Json & object => typeof value === 'object' && value !== null
/** A key as a part of a JSON Pointer (RFC 6901). */
const escaped = (key: string): string =>
  key.includes('~') || key.includes('/') ? key.replaceAll('~', '~0').replaceAll('/', '~1') : key

/**
 * What turns `before` into `after`, both plain JSON, as a JSON Patch (RFC 6902). It shares values with `after`: nobody
 * may change them. What is the very same object in both is not looked into, nor is its path written: a server does this
 * with every step of every node, and most of what a node knows stays as it was.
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
