import { cloneJson } from '../model/json.ts'
import type { Json } from '../model/types.ts'

/** The contents of a node's disk: a few named parts. */
export type Disk = { readonly [part: string]: Json | undefined }

/**
 * The difference between two disks. `set` holds the parts that were added or replaced. `lists` holds one splice per
 * changed list: at index `start`, `items` replace `deleteCount` entries, so an append to a log records only the new
 * entries. Parts that are not mentioned are unchanged.
 */
export interface DiskChange {
  readonly set: { readonly [part: string]: Json }
  readonly lists: { readonly [part: string]: { at: number; gone: number; now: readonly Json[] } }
}

/** Returns whether two values are deeply equal as JSON. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  if (Array.isArray(one) || Array.isArray(other)) {
    return (
      Array.isArray(one) &&
      Array.isArray(other) &&
      one.length === other.length &&
      one.every((value, at) => isSame(value, other[at]))
    )
  }
  const [a, b] = [one as Disk, other as Disk]
  for (const key in a) if (!isSame(a[key], b[key])) return false
  for (const key in b) if (b[key] !== undefined && a[key] === undefined) return false
  return true
}

/** Returns the lengths of the common prefix and the common suffix of two lists. The two never overlap. */
function ends(before: readonly unknown[], now: readonly unknown[]): { head: number; tail: number } {
  const min = Math.min(before.length, now.length)
  let head = 0
  let tail = 0
  while (head < min && isSame(before[head], now[head])) head++
  while (tail < min - head && isSame(before[before.length - 1 - tail], now[now.length - 1 - tail])) tail++
  return { head, tail }
}

/**
 * Returns a shallow copy of `list`, or `earlier` if that has identical entries. Neither `earlier` nor the result may be
 * mutated afterwards.
 */
export const copyList = <T>(list: readonly T[], earlier: T[] | undefined): T[] =>
  earlier?.length === list.length && earlier.every((entry, at) => entry === list[at]) ? earlier : [...list]

/**
 * Returns a snapshot of `disk` that shares unchanged values with the snapshot `earlier`. Neither snapshot may be
 * mutated afterwards. `immutableLists` names the lists with immutable entries, which the snapshot shares with `disk`
 * itself.
 */
export function copyDisk(disk: Disk, earlier: Disk, settled: readonly string[] = []): Disk {
  const copy: { [part: string]: Json | undefined } = {}
  for (const part in disk) {
    const value = disk[part]
    const before = earlier[part]
    if (Array.isArray(value) && settled.includes(part))
      copy[part] = copyList(value as Json[], Array.isArray(before) ? (before as Json[]) : undefined)
    else if (isSame(before, value)) copy[part] = before
    else if (Array.isArray(before) && Array.isArray(value)) {
      const { head, tail } = ends(before, value)
      copy[part] = before.toSpliced(
        head,
        before.length - tail - head,
        ...cloneJson(value.slice(head, value.length - tail)),
      ) as Json
    } else copy[part] = cloneJson(value)
  }
  return copy
}

/** Returns the change from `before` to `now`. Parts may be added but not removed. */
export function diskChange(before: Disk, now: Disk): DiskChange {
  const set: { [part: string]: Json } = {}
  const lists: { [part: string]: DiskChange['lists'][string] } = {}
  for (const part in now) {
    const was = before[part]
    const is = now[part]
    if (is === undefined || isSame(was, is)) continue
    if (!Array.isArray(was) || !Array.isArray(is)) {
      set[part] = is
      continue
    }
    const { head, tail } = ends(was, is)
    lists[part] = { at: head, gone: was.length - tail - head, now: is.slice(head, is.length - tail) as Json[] }
  }
  return { set, lists }
}

/** Returns the result of applying a change to `before`, sharing the unchanged values. */
export function changedDisk(before: Disk, { set, lists }: DiskChange): Disk {
  const after: { [part: string]: Json | undefined } = { ...before, ...set }
  for (const [part, { at, gone, now }] of Object.entries(lists))
    after[part] = (before[part] as readonly Json[]).toSpliced(at, gone, ...now)
  return after
}
