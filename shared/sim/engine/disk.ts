import { cloneJson } from '../model/json.ts'
import type { Json } from '../model/types.ts'

/** What a node has on disk: a few named parts. */
export type Disk = { readonly [part: string]: Json | undefined }

/**
 * What a write changed. `set`: parts that are new as a whole. `lists`: in that list, from `at` on, `now` came in place
 * of `gone` entries: a log that grows is known by what was added. Parts that are not named stayed as they were.
 */
export interface DiskChange {
  readonly set: { readonly [part: string]: Json }
  readonly lists: { readonly [part: string]: { at: number; gone: number; now: readonly Json[] } }
}

/** Whether two values are the same, as JSON has them. */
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

/** Where two lists differ: so many entries are the same at the beginning, and so many at the end. */
function ends(before: readonly unknown[], now: readonly unknown[]): { head: number; tail: number } {
  const least = Math.min(before.length, now.length)
  let head = 0
  let tail = 0
  while (head < least && isSame(before[head], now[head])) head++
  while (tail < least - head && isSame(before[before.length - 1 - tail], now[now.length - 1 - tail])) tail++
  return { head, tail }
}

/**
 * A copy of a list that holds the very same entries: the earlier one where it has them all. Neither may be changed
 * after.
 */
export const copyList = <T>(list: readonly T[], earlier: T[] | undefined): T[] =>
  earlier?.length === list.length && earlier.every((entry, at) => entry === list[at]) ? earlier : [...list]

/**
 * A copy of a disk that shares with an earlier copy what is the same in both. Neither may be changed after. `settled`:
 * lists whose entries never change, which the copy shares with the disk itself.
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

/** What a write changed on a disk whose parts stay the same. `before` may lack parts: then those are new. */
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

/** The disk after a write, from the one before it and what the write changed. What stayed is shared. */
export function changedDisk(before: Disk, { set, lists }: DiskChange): Disk {
  const after: { [part: string]: Json | undefined } = { ...before, ...set }
  for (const [part, { at, gone, now }] of Object.entries(lists))
    after[part] = (before[part] as readonly Json[]).toSpliced(at, gone, ...now)
  return after
}
