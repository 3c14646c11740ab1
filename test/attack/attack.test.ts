import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { isMissing } from '../needs.ts'
import { AttackHarness } from './harness.ts'
import { assertBlocked } from './attack.ts'
import type { Attack } from './attack.ts'
import { attacks } from './index.ts'

/** Runs the attacks of `npm run attack`, except the long ones. This is the number of fuzzed frames. */
const FRAMES = 6_000

let harness: AttackHarness
beforeAll(async () => {
  harness = await AttackHarness.open()
})
afterAll(() => harness.close())

describe('the server blocks each attack', () => {
  for (const [name, attack] of Object.entries(attacks)) {
    if (attack.isSlow !== true)
      test.skipIf(attack.needsBrowser === true && isMissing('chromium'))(`${name}: ${attack.description}`, async () => {
        const { isBlocked, summary } = await harness.run(attack, FRAMES)
        expect({ held: isBlocked, happened: summary }).toEqual({ held: true, happened: summary })
      })
  }
})

test('the harness distinguishes a successful attack from a blocked one', async () => {
  const stubAttack = (run: Attack['run']): Attack => ({ description: 'planted', run })
  const successfulAttack = stubAttack(async ({ target: { url } }) => {
    assertBlocked((await fetch(`${url}/healthz`)).status === 404, 'the endpoint is exposed')
    return 'the endpoint is not exposed'
  })
  expect(await harness.run(successfulAttack, 1)).toMatchObject({ isBlocked: false, summary: 'the endpoint is exposed' })
  expect(
    await harness.run(
      stubAttack(async () => 'nothing'),
      1,
    ),
  ).toMatchObject({ isBlocked: true, summary: 'nothing', bystanders: { disconnected: 0 } })
})
