import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { Arena } from './arena.ts'
import { foiled } from './attack.ts'
import type { Attack } from './attack.ts'
import { attacks } from './index.ts'

/** The rows of `npm run attack`, but for those that take long. */
const FRAMES = 6_000

let arena: Arena
beforeAll(async () => {
  arena = await Arena.open()
})
afterAll(() => arena.close())

describe('no way in', () => {
  for (const [name, attack] of Object.entries(attacks)) {
    if (attack.long !== true)
      test.skipIf(attack.browser === true && needs('chromium'))(`${name}: ${attack.tried}`, async () => {
        const { held, happened } = await arena.face(attack, FRAMES)
        expect({ held, happened }).toEqual({ held: true, happened })
      })
  }
})

test('an attack that gets through is told from one that does not', async () => {
  const planted = (run: Attack['run']): Attack => ({ tried: 'planted', run })
  const open = planted(async ({ victim: { url } }) => {
    foiled((await fetch(`${url}/healthz`)).status === 404, 'the door is open')
    return 'the door is shut'
  })
  expect(await arena.face(open, 1)).toMatchObject({ held: false, happened: 'the door is open' })
  expect(
    await arena.face(
      planted(async () => 'nothing'),
      1,
    ),
  ).toMatchObject({ held: true, happened: 'nothing', others: { lost: 0 } })
})
