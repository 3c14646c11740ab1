import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { Arena } from './arena.ts'
import { foiled } from './attack.ts'
import type { Attack } from './attack.ts'
import { attacks } from './index.ts'

/** Runs the attacks of `npm run attack`, except the long ones. This is the number of fuzzed frames. */
const FRAMES = 6_000

let arena: Arena
beforeAll(async () => {
  arena = await Arena.open()
})
afterAll(() => arena.close())

describe('the server blocks each attack', () => {
  for (const [name, attack] of Object.entries(attacks)) {
    if (attack.long !== true)
      test.skipIf(attack.browser === true && needs('chromium'))(`${name}: ${attack.tried}`, async () => {
        const { held, happened } = await arena.face(attack, FRAMES)
        expect({ held, happened }).toEqual({ held: true, happened })
      })
  }
})

test('the harness distinguishes a successful attack from a blocked one', async () => {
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
