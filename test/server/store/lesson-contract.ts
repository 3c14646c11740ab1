import { expect } from 'vitest'
import type { Store } from '#server/store/types.ts'
import { aClass } from './samples.ts'

/** Declares the contract tests for saved lessons. `getStore` returns the current test's store. */
export function lessonContract(
  contractTest: (title: string, check: () => Promise<void>) => void,
  getStore: () => Store,
): void {
  const save = (classId: string, title: string, body = title) => getStore().saveLessons(classId, [{ title, body }], 2)

  /** Creates the classes C and D, each full with the lessons a and b. */
  async function withLessons(): Promise<Store> {
    for (const classId of ['C', 'D']) {
      await getStore().createClass(aClass(classId))
      for (const title of ['a', 'b']) await save(classId, title)
    }
    return getStore()
  }

  contractTest('replaces a lesson of a full class and lists it first, but adds none', async () => {
    const store = await withLessons()
    expect([await save('C', 'a', 'edited'), await save('C', 'c')]).toEqual([true, false])
    expect(await store.listLessons('C')).toEqual(['edited', 'b'])
  })

  contractTest('stores several lessons in order, or none of them', async () => {
    const store = await withLessons()
    const lessons = ['c', 'd'].map(title => ({ title, body: title }))
    expect([await store.saveLessons('C', lessons, 3), await store.saveLessons('D', lessons, 4)]).toEqual([false, true])
    expect(await store.listLessons('C')).toEqual(['b', 'a'])
    expect(await store.listLessons('D')).toEqual(['d', 'c', 'b', 'a'])
  })

  contractTest('removes a lesson from one class only', async () => {
    const store = await withLessons()
    await store.removeLesson('C', 'a')
    expect([await store.listLessons('C'), await store.listLessons('D')]).toEqual([['b'], ['b', 'a']])
  })

  contractTest('holds no lessons for a class whose body was erased', async () => {
    const store = await withLessons()
    await store.rewrite('C', 1, null, [])
    await expect(save('C', 'a')).rejects.toMatchObject({ code: 'unknown-class' })
    expect(await store.listLessons('C')).toEqual([])
  })
}
