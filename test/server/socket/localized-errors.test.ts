import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { formatByCode } from '#shared/i18n/message.ts'
import { isServerReason } from '#shared/wire/error-text.ts'
import type { ServerReason } from '#shared/wire/errors.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { textsIn as errorsIn } from '#text/errors'
import { textsIn as serverErrorsIn } from '#text/server-errors'
import { createTestClass, startTestServer, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'

/** Node loads shared/ once, for the server too. Only the page's imports are replaced, so the server stays English. */
const SPANISH_MODULES = {
  '#text/errors': { texts: errorsIn('es') },
  '#shared/wire/error-text.ts': {
    isServerReason,
    formatServerReason: (reason: never) => formatByCode(serverErrorsIn('es'), reason),
  },
}
const TEXT_MODULE = '#client/api/format-reason.ts'
let server: TestServer

beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterAll(() => server.stop())
beforeEach(() => {
  // Every test starts like a new page, which has not loaded the text yet.
  vi.resetModules()
  for (const [name, module] of Object.entries(SPANISH_MODULES)) vi.doMock(name, () => module)
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.doUnmock(TEXT_MODULE)
  for (const name of Object.keys(SPANISH_MODULES)) vi.doUnmock(name)
  vi.resetModules()
})

async function connectPage(code: string, options: JoinOptions) {
  const { connectToRoom } = await import('#client/room/connection.ts')
  const { createDialer } = await import('#client/room/join-room.ts')
  return connectToRoom(
    code,
    () => options,
    {},
    createDialer(() => server.url),
  )
}

describe('a Spanish page', () => {
  test('shows a rejected command in Spanish, with its parameters', async () => {
    const { opened } = await createTestClass(server.url, 0)
    const page = await connectPage(opened.code, { role: 'instructor', secret: opened.secret, device: 'b' })
    const command = { kind: 'set-up', missionId: 'byzantine', level: 'L2', clusterSize: 3 } as const
    expect(await page.request('command', { command })).toEqual({
      ok: false,
      reason: 'Un clúster de esta misión tiene de 4 a 7 nodos.',
    })
    page.close()
  })

  test('shows a refused join in Spanish', async () => {
    const { opened } = await createTestClass(server.url, 0)
    const page = await connectPage(opened.code, { role: 'instructor', secret: 'wrong' })
    expect(await until('the refusal', () => page.refusal.value)).toBe('Esta no es la clave de docente de esta clase.')
    page.close()
  })

  test('shows an HTTP error in Spanish', async () => {
    const realFetch = fetch
    vi.stubGlobal('fetch', (path: string, init: RequestInit) => realFetch(new URL(path, server.url), init))
    const { createClass } = await import('#client/api/classes.ts')
    await expect(createClass(' ', false)).rejects.toThrow('Un título necesita al menos una letra.')
  })

  test.each(['from-a-newer-server', 'constructor'])('shows a generic sentence for the unknown code %s', async code => {
    const { describeReason } = await import('#client/api/server-errors.ts')
    expect(await describeReason({ code })).toBe(`El servidor informó de un problema (${code}).`)
  })

  test('shows a generic sentence while the text fails to load, and tries again for the next error', async () => {
    vi.doMock(TEXT_MODULE, () => Promise.reject(new Error('offline')))
    const { describeReason } = await import('#client/api/server-errors.ts')
    expect(await describeReason({ code: 'round-over' })).toBe('El servidor informó de un problema (round-over).')
    vi.doUnmock(TEXT_MODULE)
    expect(await describeReason({ code: 'round-over' })).toBe('La ronda ha terminado.')
  })

  test('lets a notice wait for text that takes too long for an error', async () => {
    let finishDownload = (): void => {}
    const download = new Promise<void>(resolve => {
      finishDownload = resolve
    })
    vi.doMock(TEXT_MODULE, importOriginal => download.then(() => importOriginal<object>()))
    const { describeNotice, describeReason } = await import('#client/api/server-errors.ts')
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    const notice = describeNotice({ code: 'round-over' })
    const error = describeReason({ code: 'round-over' })
    vi.advanceTimersByTime(3_000).useRealTimers()
    expect(await error).toBe('El servidor informó de un problema (round-over).')
    finishDownload()
    expect(await notice).toBe('La ronda ha terminado.')
  })
})

test('no code of the server is also the code of a rejection', () => {
  expectTypeOf<ServerReason['code'] & Rejection['code']>().toBeNever()
})
