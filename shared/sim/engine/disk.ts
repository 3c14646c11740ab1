import { cloneChanges, cloneJson, sameJson } from '../../util/json.ts'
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
  readonly lists: { readonly [part: string]: { start: number; deleteCount: number; items: readonly Json[] } }
}

/** Returns the lengths of the common prefix and the common suffix of two lists. The two never overlap. */
function commonEnds(before: readonly unknown[], after: readonly unknown[]): { head: number; tail: number } {
  const min = Math.min(before.length, after.length)
  let head = 0
  let tail = 0
  while (head < min && sameJson(before[head], after[head])) head++
  while (tail < min - head && sameJson(before[before.length - 1 - tail], after[after.length - 1 - tail])) tail++
  return { head, tail }
}

/**
 * Returns a shallow copy of `list`, or `earlier` if that has identical entries. Neither `earlier` nor the result may be
 * mutated afterwards.
 */
export const copyListIfChanged = <T>(list: readonly T[], earlier: T[] | undefined): T[] =>
  earlier?.length === list.length && earlier.every((entry, index) => entry === list[index]) ? earlier : [...list]

/**
 * Returns a snapshot of `disk` that shares unchanged values with the snapshot `earlier`. Neither snapshot may be
 * mutated afterwards. `immutableLists` names the lists with immutable entries, which the snapshot shares with `disk`
 * itself.
 */
export function snapshotDisk(disk: Disk, earlier: Disk, immutableLists: readonly string[] = []): Disk {
  const copy: { [part: string]: Json | undefined } = {}
  for (const part in disk) {
    const value = disk[part]
    const before = earlier[part]
    if (Array.isArray(value) && immutableLists.includes(part))
      copy[part] = copyListIfChanged(value as Json[], Array.isArray(before) ? (before as Json[]) : undefined)
    else if (sameJson(before, value)) copy[part] = before
    else if (Array.isArray(before) && Array.isArray(value)) {
      const { head, tail } = commonEnds(before, value)
      copy[part] = before.toSpliced(
        head,
        before.length - tail - head,
        ...cloneJson(value.slice(head, value.length - tail)),
      ) as Json
    } else copy[part] = cloneChanges(value, before)
  }
  return copy
}

/** Returns the change from `before` to `now`. Parts may be added but not removed. */
export function diffDisk(before: Disk, now: Disk): DiskChange {
  const set: { [part: string]: Json } = {}
  const lists: { [part: string]: DiskChange['lists'][string] } = {}
  for (const part in now) {
    const oldValue = before[part]
    const newValue = now[part]
    if (newValue === undefined || sameJson(oldValue, newValue)) continue
    if (!Array.isArray(oldValue) || !Array.isArray(newValue)) {
      set[part] = newValue
      continue
    }
    const { head, tail } = commonEnds(oldValue, newValue)
    lists[part] = {
      start: head,
      deleteCount: oldValue.length - tail - head,
      items: newValue.slice(head, newValue.length - tail) as Json[],
    }
  }
  return { set, lists }
}

/** Returns the result of applying a change to `before`, sharing the unchanged values. */
export function applyDiskChange(before: Disk, { set, lists }: DiskChange): Disk {
  const after: { [part: string]: Json | undefined } = { ...before, ...set }
  for (const [part, { start, deleteCount, items }] of Object.entries(lists))
    after[part] = (before[part] as readonly Json[]).toSpliced(start, deleteCount, ...items)
  return after
}
