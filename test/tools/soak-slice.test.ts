import { describe, expect, test } from 'vitest'
import { filesOfSlice, casesOfSlice, SEARCHES } from './soak-slice.ts'

const others = Array.from({ length: 107 }, (_, index) => `test/${index}.soak.ts`)
const files = [...others, ...SEARCHES]
const missions = Array.from({ length: 14 }, (_, index) => `mission-${index}`)
const slices = Array.from({ length: SEARCHES.length * missions.length }, (_, index) => 1_000 + index)

describe('slices of the soak', () => {
  test('cover every file in turn', () =>
    expect(new Set(slices.flatMap(slice => filesOfSlice(files, slice)))).toEqual(new Set(files)))

  test('run every search with every mission in turn', () => {
    const pairs = slices.map(slice => `${filesOfSlice(files, slice)[0]} ${casesOfSlice(missions, slice).join()}`)
    expect(pairs.toSorted()).toEqual(SEARCHES.flatMap(file => missions.map(id => `${file} ${id}`)).toSorted())
  })

  test('are not applied without a number', () =>
    expect([filesOfSlice(files, null), casesOfSlice(missions, null)]).toEqual([files, missions]))

  test('report a search that was renamed', () => expect(() => filesOfSlice(others, 1)).toThrow('update SEARCHES'))
})
