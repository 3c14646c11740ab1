import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { probeConnection } from '#client/pages/preflight/probes.ts'
import {
  assessClock,
  assessMeasurements,
  assessConnection,
  remainingWatchMs,
  INITIAL_MEASUREMENTS,
  overallVerdict,
  assessRendering,
  formatPreflightReport,
} from '#client/pages/preflight/findings.ts'
import type {
  ClockMeasurement,
  JoinMeasurement,
  ConnectionMeasurement,
  RenderingMeasurement,
  RouteState,
} from '#client/pages/preflight/findings.ts'
import { decodeProbeNumber, encodeProbe } from '#shared/wire/preflight.ts'

const connection: ConnectionMeasurement = {
  state: 'open',
  roundTripsMs: [12, 9, 40],
  oldestPendingMs: 0,
  openMs: 45_000,
  droppedAfterMs: null,
}
const join: JoinMeasurement = { state: 'joined', errorText: '', missingFeatures: [], isStorageBlocked: false }
const rendering: RenderingMeasurement = { renderer: 'webgl', framesPerSecond: 60, failed: false }
const clock: ClockMeasurement = { clockOffsetMs: 400, jumpedMs: 3, longestStallMs: 20, wasHidden: false }

describe('preflight findings', () => {
  test.each<[string, Partial<ConnectionMeasurement>, string, RegExp]>([
    ['fine', {}, 'good', /stayed open/],
    ['no server', { state: 'silent', roundTripsMs: [] }, 'bad', /does not answer/],
    ['blocked', { state: 'shut', roundTripsMs: [] }, 'bad', /blocks the WebSocket/],
    ['never opened', { state: 'opening', roundTripsMs: [] }, 'bad', /blocks the WebSocket/],
    ['cut off', { state: 'cut', openMs: 30_400 }, 'bad', /closed after 30 s/],
    ['nothing comes back', { roundTripsMs: [], oldestPendingMs: 9_000 }, 'bad', /nothing comes back/],
    ['stands still', { oldestPendingMs: 5_200 }, 'fair', /up to 5 s/],
    ['slow', { roundTripsMs: [500, 510, 20] }, 'fair', /slow/],
    ['full', { state: 'busy', roundTripsMs: [] }, 'untested', /Too many/],
    ['lost once', { droppedAfterMs: 12_000 }, 'fair', /lost once, after 12 s, and came back: the server restarted/],
    ['cut twice', { state: 'cut', droppedAfterMs: 30_400, openMs: 30_100 }, 'bad', /closed after 30 s/],
    ['back, but mute', { droppedAfterMs: 12_000, oldestPendingMs: 9_000 }, 'fair', /stalled/],
    ['cut and never back', { state: 'opening', droppedAfterMs: 12_000, openMs: 0 }, 'bad', /closed after 12 s/],
  ])('connection: %s', (_what, change, verdict, expectedText) => {
    const finding = assessConnection({ ...connection, ...change }, 'school:2567', true)
    expect(finding).toMatchObject({ verdict, summary: expect.stringMatching(expectedText) })
    expect(finding.advice === null).toBe(verdict === 'good')
    // The administrator needs to know which address to allow.
    expect(finding.advice?.includes('school:2567') ?? false).toBe(verdict === 'bad')
  })

  test.each<[string, Partial<RenderingMeasurement>, string]>([
    ['fine', {}, 'good'],
    ['jerks', { framesPerSecond: 8 }, 'fair'],
    ['still loading', { renderer: null, framesPerSecond: null }, 'untested'],
    ['not drawn', { failed: true }, 'bad'],
  ])('rendering: %s', (_what, change, verdict) =>
    expect(assessRendering({ ...rendering, ...change }, true).verdict).toBe(verdict),
  )

  test.each<[string, Partial<ClockMeasurement>, RegExp]>([
    ['fine', {}, /right/],
    ['an hour behind', { clockOffsetMs: -3_600_000 }, /is wrong/],
    ['slept', { jumpedMs: 20_000, longestStallMs: 20_000 }, /jumped by 20 s/],
    ['throttled', { longestStallMs: 4_000 }, /stalled this page for 4 s/],
    ['looked away', { wasHidden: true, longestStallMs: 4_000 }, /not in front/],
  ])('clock: %s', (_what, change, expectedText) =>
    expect(assessClock({ ...clock, ...change }, true).summary).toMatch(expectedText),
  )

  test('reports a bad verdict at once and a good one only at the end', () => {
    expect(overallVerdict(assessMeasurements(INITIAL_MEASUREMENTS, 'h', false))).toBeNull()
    expect(
      overallVerdict(assessMeasurements({ line: connection, join, picture: rendering, clock }, 'h', false)),
    ).toBeNull()
    expect(
      overallVerdict(
        assessMeasurements({ line: { ...connection, state: 'shut' }, join, picture: rendering, clock }, 'h', false),
      ),
    ).toBe('bad')
    expect(overallVerdict(assessMeasurements({ line: connection, join, picture: rendering, clock }, 'h', true))).toBe(
      'good',
    )
    expect(
      overallVerdict(
        assessMeasurements(
          { line: { ...connection, state: 'busy', roundTripsMs: [] }, join, picture: rendering, clock },
          'h',
          true,
        ),
      ),
    ).toBe('untested')
  })

  describe('on a stalled connection', () => {
    const sentProbes: number[] = []
    class StalledWebSocket {
      binaryType = ''
      onopen: (() => void) | null = null
      onmessage: ((event: { data: ArrayBuffer }) => void) | null = null
      constructor() {
        queueMicrotask(() => this.onopen?.())
        opened.push(this)
      }
      send(probe: Uint8Array<ArrayBuffer>): void {
        sentProbes.push(decodeProbeNumber(probe.buffer))
      }
      close(): void {}
    }
    const opened: StalledWebSocket[] = []
    beforeEach(() => {
      vi.useFakeTimers()
      vi.stubGlobal('location', { origin: 'http://school' })
      vi.stubGlobal('fetch', () => Promise.resolve(Response.json({})))
      vi.stubGlobal('WebSocket', StalledWebSocket)
    })
    afterEach(() => {
      vi.useRealTimers()
      vi.unstubAllGlobals()
    })

    test('limits outstanding probes, and resumes when they are answered', async () => {
      const probe = new AbortController()
      const measure = probeConnection(probe.signal)
      await vi.advanceTimersByTimeAsync(8_000)
      expect(sentProbes.length).toBe(10)
      expect(assessConnection(measure(), 'h', true).summary).toMatch(/nothing comes back/)
      for (const n of [...sentProbes]) opened[0]?.onmessage?.({ data: encodeProbe(n).buffer })
      await vi.advanceTimersByTimeAsync(1_000)
      expect(sentProbes.length).toBe(15)
      expect(assessConnection(measure(), 'h', true).summary).toMatch(/stalled for up to 8 s/)
      probe.abort()
    })
  })

  test('watches a second connection for longer than the first one lasted', () => {
    expect(remainingWatchMs(connection)).toBe(0)
    expect(remainingWatchMs({ ...connection, droppedAfterMs: 30_000, openMs: 29_000 })).toBeGreaterThan(1_000)
    expect(remainingWatchMs({ ...connection, droppedAfterMs: 30_000, openMs: 40_000 })).toBeLessThanOrEqual(0)
    expect(remainingWatchMs({ ...connection, state: 'cut', droppedAfterMs: 30_000, openMs: 0 })).toBe(0)
  })

  test('formats a full text report with the server and the browser', () => {
    expect(
      formatPreflightReport(
        assessMeasurements(
          { line: { ...connection, state: 'shut', roundTripsMs: [] }, join, picture: rendering, clock },
          'school:2567',
          true,
        ),
        'school:2567',
        'Browser 1',
        new Date(0),
      ),
    ).toBe(
      [
        'Netsplit, test of a laptop: school:2567, 1970-01-01 00:00 UTC',
        'The game does not work here yet.',
        '',
        'Connection: does not work. Pages arrive, but this network blocks the WebSocket connection that the game needs.',
        "  Ask your network's administrator to allow WebSocket connections to school:2567. If this laptop uses a VPN, switch it off first.",
        'Joining: good. This browser can join a class.',
        'Graphics: good. The animation is smooth. (60 frames a second, by the graphics card (WebGL))',
        "Clock: good. The clock is right and runs evenly. (0 s from the server's clock)",
        '',
        'Browser: Browser 1',
      ].join('\n'),
    )
  })
})

test.each([
  [{ missingFeatures: ['Worker'] }, 'bad', 'lacks what Netsplit needs: Worker'],
  [{ state: 'failed', errorText: 'Intl.Segmenter is not a constructor' }, 'bad', 'Intl.Segmenter'],
  [{ state: 'proxy', errorText: 'A proxy changes the address' }, 'bad', 'A proxy changes the address'],
  [{ state: 'unreachable' }, 'bad', 'joining fails'],
  [{ state: 'joining' }, 'untested', 'Test again'],
  [{ isStorageBlocked: true }, 'fair', 'cannot store data'],
] as const)('a good connection is not enough when the join is %j', (overrides, verdict, expectedText) => {
  const findings = assessMeasurements(
    { line: connection, join: { ...join, ...overrides }, picture: rendering, clock },
    'school.example',
    true,
  )
  expect(overallVerdict(findings)).toBe(verdict)
  expect(formatPreflightReport(findings, 'school.example', '', new Date(0))).toContain(expectedText)
})

describe('the routes of a cluster', () => {
  const assess = (line: ConnectionMeasurement, ...states: RouteState[]) => {
    const routes = states.map((state, index) => ({ name: `s${index}`, state }))
    return assessMeasurements({ ...INITIAL_MEASUREMENTS, line, routes }, 'h', true)
  }
  const open: ConnectionMeasurement = { ...INITIAL_MEASUREMENTS.line, state: 'open', roundTripsMs: [5] }
  const shut: ConnectionMeasurement = { ...INITIAL_MEASUREMENTS.line, state: 'shut' }

  test.each([
    ['good', 'good', /every running server: s0 and s1/],
    ['waiting', 'measuring', /being tried/],
    ['silent', 'bad', /“s1” runs, but does not answer at \/servers\/s1\//],
    ['problem', 'fair', /“s1” has a problem/],
  ] as const)('of which one is %s are %s', (state, verdict, summary) => {
    expect(assess(open, 'good', state).routes).toMatchObject({ verdict, summary: expect.stringMatching(summary) })
  })

  test('are not blamed if no WebSocket opens at all', () => {
    expect(assess(shut, 'shut', 'shut')).toMatchObject({ line: { verdict: 'bad' }, routes: { verdict: 'untested' } })
  })

  test('show that the network is not to blame if only their WebSockets open', () => {
    expect(assess(shut, 'good', 'good').line.summary).toContain('only below /servers/')
  })
})
