import { beforeEach, describe, expect, test } from 'vitest'
import type { Store } from '#server/store/types.ts'
import { fillClass } from './isolation-contract.ts'
import { aClass, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

/** Declares the contract tests for an operator's calls. `getStore` returns the current test's store. */
export function operatorContract(getStore: () => Store): void {
  describe('for an operator', () => {
    let store: Store
    beforeEach(async () => {
      store = getStore()
      await fillClass(store, 'C')
    })

    test('lists open, closed and binned classes, oldest first, with their submissions but not their drafts', async () => {
      await store.putWork('C', 1, aPiece('ben', { handedIn: 0 }), 1_000)
      await store.createClass(aClass('OLD', 1))
      await store.createClass(aClass('NEW', 2_000))
      await store.closeClass('OLD', 1, 5)
      expect(await store.countClasses()).toBe(3)
      await store.binUnused({ nowMs: 9_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 })
      expect(await store.listClasses()).toMatchObject([
        { classId: 'OLD', closedAtMs: 5, submissions: 0 },
        { classId: 'C', binnedAtMs: 9_000, submissions: 1 },
        { classId: 'NEW' },
      ])
    })

    test('replaces the keys, keeps the rest of the body, and fences the owner', async () => {
      await store.replaceKeys('C', 'new', { projectorHash: 'p' })
      expect(await store.readClass('C')).toMatchObject({
        instructorSecretHash: 'new',
        body: { keys: { projectorHash: 'p' }, students: [{}, {}] },
      })
      await expectRefusal(store.updateBody('C', 1, {}), 'stale-owner')
    })

    test('leaves an erased body erased when it replaces the keys', async () => {
      await store.rewrite('C', 1, null, [])
      await store.replaceKeys('C', 'new', {})
      expect(await store.readClass('C')).toMatchObject({ instructorSecretHash: 'new', body: null })
    })

    test('revokes only personal links, and fences the owner', async () => {
      await store.revokePersonalLinks('C', 'unused')
      expect((await store.readClass('C'))?.body).toMatchObject({
        students: [{ tokenHash: 'unused' }, { tokenHash: 'typed' }],
      })
      await expectRefusal(store.updateBody('C', 1, {}), 'stale-owner')
    })

    test('removes the share links of a class', async () => {
      await store.removeSharesOfClass('C')
      expect(await store.readShare('C')).toBeNull()
    })

    test('takes a class for deletion, which erases and closes it at once', async () => {
      expect([await store.takeForDeletion('C', 7), await store.takeForDeletion('NONE', 7)]).toEqual([
        { ownerEpoch: 2 },
        null,
      ])
      expect(await store.readClass('C')).toMatchObject({ body: null, instructorSecretHash: '', closedAtMs: 7 })
    })

    test('neither lists, changes nor bins a class whose deletion has begun', async () => {
      await store.takeForDeletion('C', 7)
      expect([await store.listClasses(), await store.countClasses()]).toEqual([[], 0])
      await expectRefusal(store.replaceKeys('C', 'new', {}), 'unknown-class')
      expect(await store.binUnused({ nowMs: 9, closedBeforeMs: 9, openBeforeMs: 9 })).toBeNull()
    })
  })
}
