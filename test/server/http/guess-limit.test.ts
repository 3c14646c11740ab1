import { expect, test } from 'vitest'
import { GuessLimit } from '#server/http/guess-limit.ts'
import type { Verdict } from '#server/http/guess-limit.ts'

const request = { ip: '198.51.100.7', headers: {} }

test('a right code does not overtake earlier guesses, and a valid key does not wait for them', async () => {
  const guesses = new GuessLimit()
  let finishLookup: (verdict: Verdict) => void = () => {}
  const lookup = new Promise<Verdict>(resolve => {
    finishLookup = resolve
  })
  const wrong = Array.from({ length: 60 }, () => guesses.admits(request, lookup))
  const rightCode = guesses.admits(request, { wrongGuesses: 0, isExempt: false })
  expect(await guesses.admits(request, { wrongGuesses: 0, isExempt: true })).toBe(true)
  finishLookup({ wrongGuesses: 1, isExempt: false })
  expect(await Promise.all(wrong)).not.toContain(false)
  expect(await rightCode).toBe(false)
})

test('a failed lookup fails only its own request', async () => {
  const guesses = new GuessLimit()
  await expect(guesses.admits(request, Promise.reject(new Error('store failed')))).rejects.toThrow('store failed')
  expect(await guesses.admits(request, { wrongGuesses: 0, isExempt: false })).toBe(true)
})
