import { describe, expect, test, vi } from 'vitest'
import { storeErrors } from '#server/store/errors.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

test('the right key for opening a class is refused after 60 wrong ones, which do not affect class codes', async () => {
  const { url } = await startHeldServer({ openClassKey: 'right' })
  const open = async (key: string) =>
    (await httpRequest(url, '/api/classes', { method: 'POST', body: { title: 'Class', key } })).status
  await Promise.all(Array.from({ length: 59 }, () => open('wrong')))
  expect([await open(' right '), await open('wrong'), await open('right')]).toEqual([201, 401, 429])
  expect((await httpRequest(url, '/api/classes/222222')).status).toBe(404)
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
