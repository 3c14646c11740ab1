import { expect, test, vi } from 'vitest'
import { distinctName } from '#shared/classroom/distinct-name.ts'

const calls = vi.hoisted(() => ({ count: 0 }))
vi.mock('unhomoglyph', async importOriginal => {
  const original = await importOriginal<{ default: (text: string) => string }>()
  return {
    default(text: string): string {
      calls.count++
      return original.default(text)
    },
  }
})

test('computes a few skeletons for a new name, however many on the roster look like it', () => {
  // Each of these characters expands to 18.
  const ligatures = '\ufdfa'.repeat(19)
  const taken: string[] = []
  for (let n = 0; n < 84; n++) taken.push(distinctName(`a${ligatures}`, taken))
  expect(new Set(taken).size).toBe(84)
  calls.count = 0
  expect(distinctName(`A${ligatures}`, taken)).toMatch(/ 85$/)
  expect(calls.count).toBeLessThan(15)
})
