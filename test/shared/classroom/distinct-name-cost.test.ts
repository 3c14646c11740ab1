import { expect, onTestFinished, test, vi } from 'vitest'
import { distinctName, findLookAlikes, nameFields } from '#shared/classroom/distinct-name.ts'
import { cleanListedName } from '#shared/classroom/names.ts'

test('computes a few skeletons for a new name, however many on the roster look like it', () => {
  // Each of these characters expands to 18.
  const ligatures = '\ufdfa'.repeat(19)
  const taken: ReturnType<typeof nameFields>[] = []
  for (let n = 0; n < 84; n++) taken.push(nameFields(distinctName(`a${ligatures}`, taken)))
  expect(new Set(taken.map(({ name }) => name)).size).toBe(84)
  // The skeletons of one name take five normalisations.
  const normalize = vi.spyOn(String.prototype, 'normalize')
  onTestFinished(() => normalize.mockRestore())
  expect(distinctName(`A${ligatures}`, taken)).toMatch(/ 85$/)
  expect(normalize.mock.calls.length).toBeGreaterThan(0)
  expect(normalize.mock.calls.length).toBeLessThanOrEqual(25)
})

test('computes a few skeletons for a look-alike of a name that the roster has with 1,100 numbers', () => {
  const taken = Array.from({ length: 1_100 }, (_, n) => nameFields(n === 0 ? 'Ana' : `Ana ${n + 1}`))
  const normalize = vi.spyOn(String.prototype, 'normalize')
  onTestFinished(() => normalize.mockRestore())
  const name = distinctName('An\u0430', taken)
  expect(normalize.mock.calls.length).toBeLessThanOrEqual(100)
  expect(findLookAlikes(name, taken)).toEqual([])
})

test('refuses a name that is too long after normalisation', () => {
  expect(cleanListedName('\ufdfa'.repeat(112))).toMatchObject({ reason: { code: 'name-too-long' } })
})

test('compares names that were stored without hashes or a limit after normalisation', () => {
  expect(findLookAlikes('lan', [{ name: '\ufdfa'.repeat(112) }, { name: 'Ian' }])).toEqual([{ name: 'Ian' }])
})

test('computes the hashes that stored classes already hold', () => {
  expect(nameFields('Ian Ñ').skeletonHashes).toMatchInlineSnapshot(`
    [
      791663758,
      2074285575,
    ]
  `)
})
