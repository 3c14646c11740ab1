import { refusals } from './refusals.ts'
import type { ClassRow, Keeping, KeepingStore, SeenDates, StoredRecord } from './types.ts'
import type { WorkRow } from './work/types.ts'

export interface HeldClass {
  row: ClassRow
  ownerEpoch: number
  serverId: string | null
  keeping: Keeping
  readonly records: StoredRecord[]
  readonly inputs: Set<string>
  work: readonly WorkRow[]
}

export const copyOf = <T>(value: T): T => structuredClone(value)

interface Parts {
  readonly classes: ReadonlyMap<string, HeldClass>
  answer<T>(work: () => T): Promise<T>
  heldClass(classId: string): HeldClass
}

/** What the store in memory knows of how long a class is kept, of the bin, and of the dates that were seen. */
export function keepingOver({ classes, answer, heldClass }: Parts): KeepingStore {
  let dates: SeenDates | null = null

  /** One that is in the bin and that nobody deletes yet. */
  function binnedClass(classId: string): HeldClass | null {
    const held = classes.get(classId)
    return held === undefined || held.keeping.binnedAtMs === null || held.keeping.usedAtMs === 0 ? null : held
  }

  /** Of those that are `wanted` the one that was used first. */
  const firstUsed = (wanted: (held: HeldClass) => boolean): HeldClass | undefined =>
    [...classes.values()]
      .filter(wanted)
      .toSorted(
        (a, b) => (a.keeping.usedAtMs ?? 0) - (b.keeping.usedAtMs ?? 0) || (a.row.classId < b.row.classId ? -1 : 1),
      )[0]

  return {
    readKeeping: classId => answer(() => copyOf(classes.get(classId)?.keeping ?? null)),
    keepClass: (classId, keepUntilMs) =>
      answer(() => {
        const held = heldClass(classId)
        held.keeping = { ...held.keeping, keepUntilMs }
      }),
    binUnused: ({ nowMs, closedBeforeMs, openBeforeMs, withWorkLongerMs = 0 }) =>
      answer(() => {
        for (const held of classes.values())
          if (held.keeping.usedAtMs === null) held.keeping = { ...held.keeping, usedAtMs: nowMs }
        const oldest = firstUsed(
          ({ row, work, keeping: { usedAtMs, keepUntilMs, binnedAtMs } }) =>
            binnedAtMs === null &&
            usedAtMs !== 0 &&
            (keepUntilMs ?? -Infinity) < nowMs &&
            (usedAtMs ?? nowMs) + (work.some(({ handedIn }) => handedIn > 0) ? withWorkLongerMs : 0) <
              (row.open ? openBeforeMs : closedBeforeMs),
        )
        if (oldest === undefined) return null
        oldest.row = { ...oldest.row, open: false, closedAtMs: oldest.row.closedAtMs ?? nowMs }
        oldest.keeping = { ...oldest.keeping, binnedAtMs: nowMs }
        oldest.ownerEpoch++
        return oldest.row.classId
      }),
    readBinned: classId => answer(() => copyOf(binnedClass(classId)?.row ?? null)),
    unbin: (classId, nowMs) =>
      answer(() => {
        const held = binnedClass(classId)
        if (held === null) throw refusals.unknownClass(classId)
        held.keeping = { ...held.keeping, usedAtMs: nowMs, binnedAtMs: null }
      }),
    takeBinned: ({ nowMs, binnedBeforeMs }) =>
      answer(() => {
        const oldest = firstUsed(
          ({ keeping: { usedAtMs, binnedAtMs } }) =>
            usedAtMs === 0 || (binnedAtMs !== null && binnedAtMs <= binnedBeforeMs),
        )
        if (oldest === undefined) return null
        oldest.row = {
          ...oldest.row,
          body: null,
          hostSecretHash: '',
          open: false,
          closedAtMs: oldest.row.closedAtMs ?? nowMs,
        }
        oldest.keeping = { ...oldest.keeping, usedAtMs: 0 }
        return { classId: oldest.row.classId, ownerEpoch: ++oldest.ownerEpoch }
      }),
    readDates: () => answer(() => copyOf(dates)),
    noteDates: seen =>
      answer(() => {
        dates = copyOf(seen)
      }),
    mendDates: nowMs =>
      answer(() => {
        const back: string[] = []
        for (const [classId, held] of classes) {
          const { usedAtMs, binnedAtMs } = held.keeping
          const isAhead = binnedAtMs !== null && binnedAtMs > nowMs && usedAtMs !== 0
          if (isAhead) back.push(classId)
          held.keeping = {
            ...held.keeping,
            usedAtMs: usedAtMs === null ? null : Math.min(usedAtMs, nowMs),
            binnedAtMs: isAhead ? null : binnedAtMs,
          }
        }
        return back.toSorted()
      }),
  }
}
