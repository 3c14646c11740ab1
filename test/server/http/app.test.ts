import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { storeErrors } from '#server/store/errors.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const range = (length: number): undefined[] => Array.from({ length })

const GENERATED_KEY = '5f0c9e71b3a84d26e19c07ab'

describe('the key for opening a class', () => {
  async function serveWith(openClassKey: string) {
    const { url } = await startHeldServer({ openClassKey })
    const open = async (key: string) =>
      (await httpRequest(url, '/api/classes', { method: 'POST', body: { title: 'Class', key } })).status
    return { url, open, repeat: (count: number, key: string) => Promise.all(range(count).map(() => open(key))) }
  }

  test('is refused after 60 wrong ones if a person chose it, which does not affect class codes', async () => {
    const { url, open, repeat } = await serveWith('right')
    await repeat(59, 'wrong')
    expect([await open(' right '), await open('wrong'), await open('right')]).toEqual([201, 401, 429])
    expect((await httpRequest(url, '/api/classes/222222')).status).toBe(404)
  })

  test('still works after 60 wrong ones if it was generated', async () => {
    const { open, repeat } = await serveWith(GENERATED_KEY)
    await repeat(60, 'wrong')
    expect([await open('wrong'), await open(GENERATED_KEY)]).toEqual([429, 201])
  })

  test('is needed to use up the limit on new classes', async () => {
    const { open, repeat } = await serveWith('right')
    await repeat(61, '')
    expect(await open('right')).toBe(201)
  })
})

test.for([
  ['a chosen', 'staff-room', 429],
  ['a generated', GENERATED_KEY, 200],
] as const)('after 60 wrong guesses, %s metrics token (%s) gets status %i', async ([, token, status]) => {
  vi.stubEnv('METRICS_TOKEN', token)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { url } = await startHeldServer()
  await Promise.all(range(60).map(() => httpRequest(url, '/metrics', { keys: ['wrong'] })))
  expect((await httpRequest(url, '/metrics', { keys: [token] })).status).toBe(status)
})

describe('a server', () => {
  test('is live but not ready while its store fails', async () => {
    const store = memoryStore()
    vi.spyOn(store, 'ping').mockRejectedValue(storeErrors.overloaded())
    const { url } = await startHeldServer({ store })
    const responses = await Promise.all(['/healthz', '/readyz'].map(path => httpRequest(url, path)))
    expect(responses.map(({ status }) => status)).toEqual([200, 503])
  })

  test('without a metrics token serves no metrics', async () => {
    const { url } = await startHeldServer()
    expect((await httpRequest(url, '/metrics')).body.reason).toEqual({ code: 'metrics-disabled' })
  })
})
