import { expect, test } from 'vitest'
import { assertBlocked } from './attack.ts'
import { testAttacks } from './suite.ts'

const harness = testAttacks('server')

test('the harness reports an attack that succeeds', async () => {
  const outcome = await harness.run({
    description: 'planted',
    async run({ target: { url } }) {
      assertBlocked((await fetch(`${url}/healthz`)).status === 404, 'the endpoint is exposed')
      return 'the endpoint is not exposed'
    },
  })
  expect(outcome).toMatchObject({ isBlocked: false, summary: 'the endpoint is exposed' })
})
