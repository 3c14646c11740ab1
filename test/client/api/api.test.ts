import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { fetchClassSummary, createClass } from '#client/api/classes.ts'
import { fetchJson } from '#client/api/http.ts'
import { fetchRounds, isClassDeleted } from '#client/api/rounds.ts'
import { createPieceWriter, gradeSubmission, retryWithBackoff } from '#client/api/work.ts'
import { connectProjector } from '#client/room/projector-connection.ts'
import { seatUrl, playUrl } from '#client/navigation/seat-urls.ts'
import {
  parseCodeFromUrl,
  deleteSeat,
  saveSeat,
  saveTheme,
  loadSeat,
  loadTheme,
  parseSeatHash,
} from '#client/storage/seats.ts'
import { isClassCode } from '#shared/classroom/class-code.ts'
import { errorResponse, stubApi, stubPage, stubStorage } from '../fake-browser.ts'

describe('class code in the URL', () => {
  const codeFor = (search: string, hash = '', pathname = '/'): string => parseCodeFromUrl({ search, hash, pathname })
  test.each([
    ['?code=ABC234', '', '/', 'ABC234'],
    ['?code=abc234', '', '/', 'ABC234'],
    ['', '#ABC234', '/', 'ABC234'],
    ['', '', '/abc234', 'ABC234'],
    ['', '', '/ABC234/', 'ABC234'],
    ['', '', '/', ''],
    ['', '', '/index.html', ''],
    ['?code=', '', '/ABC234', 'ABC234'],
    ['?code=%3Cscript%3E', '', '/', 'SCRPT'],
  ])('parses %s %s %s as %s', (search, hash, pathname, code) => {
    expect(codeFor(search, hash, pathname)).toBe(code)
  })

  test('accepts only six characters from the unambiguous alphabet', () => {
    expect(['ABC234', 'ABC23', 'ABC2345', 'ABC230', 'ABC23O', 'abc234'].map(isClassCode)).toEqual([
      true,
      false,
      false,
      false,
      false,
      false,
    ])
  })
})

describe('stored seat', () => {
  beforeEach(stubStorage)
  afterEach(() => vi.unstubAllGlobals())

  test('is stored per class and can be deleted', () => {
    saveSeat('ABC234', { name: 'Ann', token: 't' })
    expect([loadSeat('ABC234'), loadSeat('XYZ789')]).toEqual([{ name: 'Ann', token: 't' }, null])
    deleteSeat('ABC234')
    expect(loadSeat('ABC234')).toBeNull()
  })

  test('is null when the stored value is invalid', () => {
    for (const value of ['', '{', 'null', '[]', '{"name":7}', '"x"']) {
      localStorage.setItem('netsplit-seat-ABC234', value)
      expect(loadSeat('ABC234')).toBeNull()
    }
  })

  test('tolerates a browser that forbids storage', () => {
    const deny = (): never => {
      throw new Error('denied')
    }
    vi.stubGlobal('localStorage', { getItem: deny, setItem: deny, removeItem: deny })
    expect(saveSeat('ABC234', { name: 'Ann', token: null })).toBe(false)
    expect([loadSeat('ABC234'), loadTheme()]).toEqual([null, 'dark'])
    deleteSeat('ABC234')
  })

  test('passes any name in the URL when storage is unavailable', () => {
    expect(playUrl('ABC234', 'Ann', true)).toBe('/play?code=ABC234')
    for (const name of ['Ann', 'a&b=c #d', '<b>', 'Zo\u00eb'])
      expect(parseSeatHash(new URL(playUrl('ABC234', name, false), 'http://here').hash)).toEqual({
        name,
        token: null,
      })
    expect([parseSeatHash(''), parseSeatHash('#ABC234'), parseSeatHash('#name='), parseSeatHash('#seat=t')]).toEqual([
      null,
      null,
      null,
      null,
    ])
  })

  test('round-trips through the seat URL, with the token only in the hash', () => {
    for (const name of ['Ann', 'a&b=c #d+e', '<b>', 'Zo\u00eb']) {
      const address = new URL(seatUrl('ABC234', { name, token: '01ab.x-_Y' }), 'http://here')
      expect(parseSeatHash(address.hash)).toEqual({ name, token: '01ab.x-_Y' })
      expect(address.pathname + address.search).toBe('/play?code=ABC234')
    }
    expect(seatUrl('ABC234', { name: 'Ann', token: null })).toBe('/play?code=ABC234')
  })

  test('defaults to the dark theme when none or an invalid one is stored', () => {
    expect(loadTheme()).toBe('dark')
    saveTheme('light')
    expect(loadTheme()).toBe('light')
    localStorage.setItem('netsplit-theme', 'javascript:')
    expect(loadTheme()).toBe('dark')
  })
})

describe('HTTP API', () => {
  afterEach(() => vi.unstubAllGlobals())
  const respondWith = (status: number, body: unknown): void => {
    vi.stubGlobal('fetch', () =>
      Promise.resolve(typeof body === 'string' ? new Response(body, { status }) : Response.json(body, { status })),
    )
  }
  const classSummary = { code: 'ABC234', title: 'Day 1', connectedCount: 2, seats: 84, phase: 'lobby' }

  test('distinguishes a class, a missing class and an invalid response', async () => {
    respondWith(200, classSummary)
    expect(await fetchClassSummary('ABC234')).toEqual(classSummary)
    respondWith(404, { code: 404, error: 'no' })
    expect(await fetchClassSummary('ABC234')).toBeNull()
    for (const [status, body, expectedError] of [
      [500, classSummary, 'does not answer'],
      [200, '<html>', 'A proxy'],
      [404, '<html>', 'A proxy'],
      // Typical refusals from gateways and login proxies.
      [404, { message: 'no Route matched with those values' }, 'A proxy'],
      [404, { status: 404, error: 'Not Found' }, 'A proxy'],
      [401, {}, 'A proxy'],
      [200, { ...classSummary, phase: 'dinner' }, 'does not answer'],
      [429, { code: 429, error: 'Ignored.', reason: { code: 'too-many-attempts' } }, 'wait five minutes.'],
    ] as const) {
      respondWith(status, body)
      await expect(fetchClassSummary('ABC234')).rejects.toThrow(expectedError)
    }
  })

  test.each([
    ['401', () => errorResponse(401), { needsKey: true }],
    ['403', () => errorResponse(403), {}],
    ['404', () => errorResponse(404), { isNotFound: true }],
    ['429', () => errorResponse(429), { isTransient: true, isRateLimited: true }],
    ['500', () => errorResponse(500), { isTransient: true }],
    ['erased names', () => errorResponse(410, 'names-erased'), { isErased: true }],
    ['a merged seat', () => errorResponse(403, 'seat-merged'), { needsLink: true }],
    ["a proxy's 404", () => Response.json({}, { status: 404 }), { isTransient: true }],
  ])('classifies the failure for %s', async (_what, respond, flags) => {
    stubApi(respond)
    const failure = { ok: false, reason: expect.any(String) as string, isNotFound: false, ...flags }
    expect(await fetchJson('/api', { timeoutMs: 1_000 })).toEqual(failure)
  })

  test.each([
    [404, true, 'deleted'],
    [403, false, 'refused'],
    [503, false, 'silent'],
  ])('after a %i considers a class deleted: %s', async (status, isDeleted, rounds) => {
    stubApi(() => errorResponse(status))
    expect([await isClassDeleted('ABC234'), await fetchRounds('ABC234', 'key')]).toEqual([isDeleted, rounds])
  })

  test('returns the code and secret of a new class, or rejects with the reason', async () => {
    respondWith(201, { code: 'ABC234', secret: 's' })
    expect(await createClass('Day 1', false)).toEqual({ code: 'ABC234', secret: 's' })
    respondWith(429, { code: 429, error: 'Ignored.', reason: { code: 'too-many-classes' } })
    await expect(createClass('Day 1', false)).rejects.toThrow('Too many classes were opened')
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('failed')))
    await expect(createClass('Day 1', false)).rejects.toThrow('The server does not answer.')
  })
})

describe('repeated requests', () => {
  const access = { code: 'ABC234', key: 'token' }
  const item = { kind: 'sheet', name: 'explain', occasion: 'r1' } as const
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
  afterEach(() => void vi.useRealTimers())

  test('back off to four seconds, and end after a minute', async () => {
    const timesMs: number[] = []
    void retryWithBackoff(async () => {
      timesMs.push(performance.now())
      return { ok: false, reason: '', isNotFound: false, isTransient: true }
    })
    await vi.advanceTimersByTimeAsync(120_000)
    const gapsMs = timesMs.slice(1).map((atMs, index) => atMs - timesMs[index]!)
    expect(Math.min(...gapsMs.slice(4))).toBeGreaterThanOrEqual(2_000)
    expect(Math.max(...gapsMs)).toBeLessThanOrEqual(4_000)
    expect(Math.abs(timesMs.at(-1)! - timesMs[0]! - 58_000)).toBeLessThanOrEqual(2_000)
  })

  test('deliver a grade after an outage, but do not repeat one that is refused', async () => {
    const statuses = [503, 403]
    const requests = stubApi(() => errorResponse(statuses.shift() ?? 500))
    void gradeSubmission(access, { student: 'ana', item }, { of: 1, level: 'target', line: '' })
    await vi.advanceTimersByTimeAsync(60_000)
    expect(requests).toHaveLength(2)
  })

  test('resend a submission unchanged before the next write, and never resend a draft', async () => {
    const responses = [errorResponse(503), { outcome: 'kept', piece: { revision: 4 } }]
    const requests = stubApi(() => responses.shift() ?? errorResponse(503))
    const writer = createPieceWriter(access, item, 3)
    void writer.submit('final')
    void writer.save('later')
    await vi.advanceTimersByTimeAsync(60_000)
    const submission = { content: 'final', submit: true, baseRevision: 3, count: 1 }
    expect(requests.map(({ body }) => body)).toMatchObject([
      submission,
      submission,
      { content: 'later', baseRevision: 4, count: 2 },
    ])
  })

  test.each([
    ['stop after a wrong key', [403], 'wrong', false],
    ['stop once the class is deleted', [404, 401, 404], 'deleted', false],
    ['go on while the class is only closed', [404, 401], 'gone', true],
    ['go on through an outage', [503], 'lost', true],
  ])('of the projector %s, and leave its last view', async (_what, statuses, state, isPolling) => {
    stubPage()
    const responses = [{ title: 'Day 1' }, ...statuses.map(status => errorResponse(status))]
    stubApi(() => responses.shift() ?? errorResponse(statuses.at(-1)!))
    const projector = connectProjector(access)
    await vi.advanceTimersByTimeAsync(10_000)
    expect([projector.state.value, projector.view.value, vi.getTimerCount() > 0]).toEqual([
      state,
      { title: 'Day 1' },
      isPolling,
    ])
    projector.close()
  })
})
