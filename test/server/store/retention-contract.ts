import { expect } from 'vitest'
import type { Store } from '#server/store/types.ts'
import { aClass, aShare, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

/**
 * Declares the contract tests for retention, the bin and the clock history. `getStore` returns the current test's
 * store.
 */
export function retentionContract(
  contractTest: (title: string, check: () => Promise<void>) => void,
  getStore: () => Store,
): void {
  contractTest(
    'moves unused classes to the bin one at a time, oldest first, and retains open classes longer than closed ones',
    async () => {
      const store = getStore()
      const cutoffs = { nowMs: 10_000, closedBeforeMs: 5_000, openBeforeMs: 2_000 }
      for (const [id, usedAtMs] of [
        ['AGED', 3_000],
        ['OLDER', 1_000],
        ['YOUNG', 5_000],
        ['OPEN', 2_000],
        ['LEFT', 1_500],
      ] as const) {
        await store.createClass(aClass(id))
        await store.updateBody(id, 1, {}, usedAtMs)
        if (id !== 'OPEN' && id !== 'LEFT') await store.closeClass(id, 1, 9_000)
        // A write without a time does not count as a use.
        await store.updateBody(id, 1, {})
      }
      expect(await store.readRetention('AGED')).toEqual({ usedAtMs: 3_000, keepUntilMs: null, binnedAtMs: null })
      expect([
        await store.binUnused(cutoffs),
        await store.binUnused(cutoffs),
        await store.binUnused(cutoffs),
        await store.binUnused(cutoffs),
      ]).toEqual(['OLDER', 'LEFT', 'AGED', null])
      expect(await store.readRetention('AGED')).toEqual({ usedAtMs: 3_000, keepUntilMs: null, binnedAtMs: 10_000 })
      // The previous owner's epoch is now stale.
      await expectRefusal(store.updateBody('LEFT', 1, {}, 9_999), 'stale-owner')
      for (const id of ['YOUNG', 'OPEN'])
        expect(await store.readClass(id)).toMatchObject({ instructorSecretHash: 'hash', body: {} })
    },
  )

  contractTest('hides a binned class with its recordings and links, and restores its data unchanged', async () => {
    const store = getStore()
    for (const id of ['C', 'D']) {
      await store.createClass(aClass(id), 'first')
      await store.createRecording({ recordingId: `R-${id}`, classId: id, round: 1, cluster: 0, header: {} }, 1)
      await store.updateBody(id, 1, { names: ['Ada'] }, 1_000)
    }
    const cutoffs = { nowMs: 10_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 }
    await store.createShare(aShare('S-C', 99_000, 'R-C'))
    await store.updateBody('D', 1, { names: ['Ada'] }, 9_000)
    expect(await store.binUnused(cutoffs)).toBe('C')
    expect([
      await store.readClass('C'),
      await store.readRecording('R-C'),
      await store.findOwner('C'),
      (await store.openClasses()).map(({ classId }) => classId),
      (await store.listOwned('first')).map(({ classId }) => classId),
      await store.readBinned('D'),
    ]).toEqual([null, null, null, ['D'], ['D'], null])
    await expectRefusal(store.createClass(aClass('C')), 'class-taken')
    const asItWas = { ...aClass('C'), open: false, closedAtMs: 10_000 }
    expect(await store.readBinned('C')).toEqual(asItWas)
    await expectRefusal(store.unbin('D', 11_000), 'unknown-class')
    await store.unbin('C', 11_000)
    expect([await store.readClass('C'), await store.readBinned('C')]).toEqual([asItWas, null])
    expect(await store.readRetention('C')).toEqual({ usedAtMs: 11_000, keepUntilMs: null, binnedAtMs: null })
    expect([(await store.readRecording('R-C'))?.classId, await store.readShare('S-C')]).toEqual([
      'C',
      aShare('S-C', 99_000, 'R-C'),
    ])
    await expectRefusal(store.unbin('C', 11_000), 'unknown-class')
  })

  contractTest(
    'acquires an expired binned class for deletion, erases its names and keys, and returns it again until it is deleted',
    async () => {
      const store = getStore()
      const cutoffs = { nowMs: 20_000, binnedBeforeMs: 10_000 }
      for (const [id, nowMs] of [
        ['OLD', 10_000],
        ['NEW', 10_001],
      ] as const) {
        await store.createClass(aClass(id))
        await store.updateBody(id, 1, {}, 1_000)
        expect(await store.binUnused({ nowMs, closedBeforeMs: 5_000, openBeforeMs: 5_000 })).toBe(id)
      }
      expect(await store.takeBinned(cutoffs)).toEqual({ classId: 'OLD', ownerEpoch: 3 })
      expect([await store.readClass('OLD'), await store.readBinned('OLD')]).toEqual([null, null])
      await expectRefusal(store.unbin('OLD', 20_000), 'unknown-class')
      await expectRefusal(store.trimClass('OLD', 2), 'stale-owner')
      // The caller may have crashed midway, so the next call takes the class again, regardless of the time.
      expect(await store.takeBinned({ nowMs: 1, binnedBeforeMs: 0 })).toEqual({ classId: 'OLD', ownerEpoch: 4 })
      await expectRefusal(store.trimClass('OLD', 3), 'stale-owner')
      // The same holds for a deletion that the instructor began, regardless of the chosen retention.
      await store.createClass(aClass('MINE'))
      await store.setRetention('MINE', 99_000)
      await store.updateBody('MINE', 1, null, 0)
      expect(await store.takeBinned({ nowMs: 1, binnedBeforeMs: 0 })).toEqual({ classId: 'MINE', ownerEpoch: 2 })
    },
  )

  contractTest('returns the most recently written dates', async () => {
    const store = getStore()
    expect(await store.readDates()).toBeNull()
    const dates = { ranMs: 1_799_999_999_999, sureMs: 2, dayMs: 3, doubtedDays: 1 }
    await store.writeDates({ ...dates, ranMs: 7, doubtedDays: 0 })
    await store.writeDates(dates)
    expect(await store.readDates()).toEqual(dates)
  })

  contractTest('repairs last-use and bin timestamps in the future, and preserves user-chosen dates', async () => {
    const store = getStore()
    for (const [id, usedAtMs, keepUntilMs] of [
      ['BINNED', 1_000, null],
      ['AHEAD', 90_000, 99_000],
      ['RIGHT', 9_000, 20_000],
      ['EVER', 9_000, 8_640_000_000_000_000],
    ] as const) {
      await store.createClass(aClass(id))
      await store.createRecording({ recordingId: `R-${id}`, classId: id, round: 1, cluster: 0, header: {} }, 1)
      await store.updateBody(id, 1, {}, usedAtMs)
      await store.setRetention(id, keepUntilMs)
    }
    await store.createShare(aShare('long', 99_000, 'R-AHEAD'))
    await store.createShare(aShare('short', 15_000, 'R-AHEAD'))
    await store.binUnused({ nowMs: 80_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 })
    expect(await store.repairDates(10_000)).toEqual(['BINNED'])
    expect(await Promise.all(['BINNED', 'AHEAD', 'RIGHT', 'EVER'].map(id => store.readRetention(id)))).toEqual([
      { usedAtMs: 1_000, keepUntilMs: null, binnedAtMs: null },
      { usedAtMs: 10_000, keepUntilMs: 99_000, binnedAtMs: null },
      { usedAtMs: 9_000, keepUntilMs: 20_000, binnedAtMs: null },
      { usedAtMs: 9_000, keepUntilMs: 8_640_000_000_000_000, binnedAtMs: null },
    ])
    expect((await store.listShares('R-AHEAD')).map(({ untilMs }) => untilMs)).toEqual([15_000, 99_000])
    expect(await store.repairDates(10_000)).toEqual([])
  })

  contractTest(
    'retains a class until its chosen date, and applies the default retention once that date is cleared',
    async () => {
      const store = getStore()
      const cutoffsAt = (nowMs: number) => ({ nowMs, closedBeforeMs: nowMs - 1_000, openBeforeMs: nowMs - 2_000 })
      await store.createClass(aClass('C'))
      await store.updateBody('C', 1, {}, 1_000)
      await store.closeClass('C', 1, 1_000)
      await store.setRetention('C', 50_000)
      expect(await store.readRetention('C')).toEqual({ usedAtMs: 1_000, keepUntilMs: 50_000, binnedAtMs: null })
      expect(await store.binUnused(cutoffsAt(50_000))).toBeNull()
      await store.setRetention('C', 8_640_000_000_000_000)
      expect(await store.binUnused(cutoffsAt(1_799_999_999_999))).toBeNull()
      expect((await store.readRetention('C'))?.keepUntilMs).toBe(8_640_000_000_000_000)
      await store.setRetention('C', null)
      expect(await store.binUnused(cutoffsAt(2_000))).toBeNull()
      expect(await store.binUnused(cutoffsAt(2_001))).toBe('C')
      await expectRefusal(store.setRetention('X', 1), 'unknown-class')
      expect(await store.readRetention('X')).toBeNull()
    },
  )

  contractTest('a class without a last-use timestamp gets one at the first retention check', async () => {
    const store = getStore()
    await store.createClass(aClass('C'))
    await store.closeClass('C', 1, 5)
    expect(await store.readRetention('C')).toEqual({ usedAtMs: null, keepUntilMs: null, binnedAtMs: null })
    expect(await store.binUnused({ nowMs: 90_000, closedBeforeMs: 80_000, openBeforeMs: 70_000 })).toBeNull()
    expect(await store.readRetention('C')).toEqual({ usedAtMs: 90_000, keepUntilMs: null, binnedAtMs: null })
    expect(await store.binUnused({ nowMs: 190_000, closedBeforeMs: 90_001, openBeforeMs: 70_000 })).toBe('C')
  })

  contractTest('counts a read as a use, but not of a class whose deletion has begun', async () => {
    const store = getStore()
    for (const [id, usedAtMs] of [
      ['READ', 1_000],
      ['GOING', 0],
    ] as const) {
      await store.createClass(aClass(id))
      await store.updateBody(id, 1, {}, usedAtMs)
      await store.recordRead(id, 6_000)
    }
    expect((await store.readRetention('READ'))?.usedAtMs).toBe(6_000)
    expect((await store.readRetention('GOING'))?.usedAtMs).toBe(0)
  })

  contractTest(
    'lists expired classes with the bodies of those that have no rows, and bins only such a one',
    async () => {
      const store = getStore()
      const cutoffs = { nowMs: 10_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 }
      const ids = ['BARE', 'DRAFT', 'LESSON', 'ROUND']
      for (const id of [...ids, 'YOUNG']) {
        await store.createClass(aClass(id))
        await store.updateBody(id, 1, {}, id === 'YOUNG' ? 9_000 : 1_000)
      }
      await store.putWork('DRAFT', 1, aPiece('ada', { handedIn: 0 }), 1_000)
      await store.saveLessons('LESSON', [{ title: 'Tuesday', body: '{}' }], 1)
      await store.createRecording({ recordingId: 'R', classId: 'ROUND', round: 1, cluster: 0, header: {} }, 1)
      const listed = await store.listExpired(cutoffs)
      expect(listed.map(({ classId, bodyJson }) => [classId, bodyJson])).toEqual(
        ids.map(id => [id, id === 'BARE' ? '{}' : null]),
      )
      expect(await Promise.all(ids.map(id => store.binUnused(cutoffs, id)))).toEqual(['BARE', null, null, null])
    },
  )

  contractTest('opens a closed class again, but not from the bin', async () => {
    const store = getStore()
    await store.createClass(aClass('C'))
    await store.updateBody('C', 1, {}, 1_000)
    await store.closeClass('C', 1, 2_000)
    await store.reopenClass('C', 1)
    expect(await store.readClass('C')).toMatchObject({ open: true })
    await store.binUnused({ nowMs: 10_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 })
    await expectRefusal(store.reopenClass('C', 2), 'unknown-class')
  })
}
