import { expect, onTestFinished, test, vi } from 'vitest'
import { distinctName } from '#shared/classroom/distinct-name.ts'

test('computes a few skeletons for a new name, however many on the roster look like it', () => {
  // Each of these characters expands to 18.
  const ligatures = '\ufdfa'.repeat(19)
  const taken: string[] = []
  for (let n = 0; n < 84; n++) taken.push(distinctName(`a${ligatures}`, taken))
  expect(new Set(taken).size).toBe(84)
  // The skeletons of one name take five normalisations.
  const normalize = vi.spyOn(String.prototype, 'normalize')
  onTestFinished(() => normalize.mockRestore())
  expect(distinctName(`A${ligatures}`, taken)).toMatch(/ 85$/)
  expect(normalize.mock.calls.length).toBeGreaterThan(0)
  expect(normalize.mock.calls.length).toBeLessThanOrEqual(25)
})
