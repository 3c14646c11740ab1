import type { HeldClass } from '../memory-keeping.ts'
import { refusals } from '../refusals.ts'
import type { WorkRow, WorkStore } from './types.ts'

interface Parts {
  readonly classes: ReadonlyMap<string, HeldClass>
  answer<T>(work: () => T): Promise<T>
  heldClass(classId: string): HeldClass
  ownedClass(classId: string, ownerEpoch: number): HeldClass
}

const byBytes = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Students' work in the store that is in memory. */
export function workOver({ classes, answer, heldClass, ownedClass }: Parts): WorkStore {
  const rowsOf = (classId: string): readonly WorkRow[] => classes.get(classId)?.work ?? []
  const rowOf = (classId: string, student: string, item: string): WorkRow | undefined =>
    rowsOf(classId).find(row => row.student === student && row.item === item)

  return {
    putWork: (classId, ownerEpoch, row, usedAtMs) =>
      answer(() => {
        const held = heldClass(classId)
        if (held.row.body === null || held.keeping.binnedAtMs !== null) throw refusals.unknownClass(classId)
        if (ownerEpoch === null ? held.row.open : ownerEpoch !== held.ownerEpoch)
          throw refusals.staleOwner(classId, ownerEpoch ?? 0, held.ownerEpoch)
        const before = rowOf(classId, row.student, row.item)
        if (row.version !== (before?.version ?? 0) + 1) throw refusals.workChanged(classId)
        held.work = [...held.work.filter(one => one !== before), { ...row }]
        held.keeping = { ...held.keeping, usedAtMs }
      }),
    readWork: (classId, student, item) => answer(() => structuredClone(rowOf(classId, student, item) ?? null)),
    listWork: (classId, student) =>
      answer(() =>
        rowsOf(classId)
          .filter(row => student === null || row.student === student)
          .map(({ draft: _draft, content: _content, ...head }) => head)
          .toSorted((a, b) => byBytes(a.student, b.student) || byBytes(a.item, b.item)),
      ),
    sizeOfWork: classId =>
      answer(() => ({
        bytes: rowsOf(classId).reduce((sum, { bytes }) => sum + bytes, 0),
        handedIn: rowsOf(classId).filter(({ handedIn }) => handedIn > 0).length,
      })),
    trimWork: (classId, ownerEpoch, kept) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch),
          gone = held.work.find(({ student }) => !kept.includes(student))?.student
        held.work = held.work.filter(({ student }) => student !== gone)
        return gone !== undefined
      }),
  }
}
