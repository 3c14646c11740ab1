import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runCommandLine } from '#server/cli/command.ts'
import {
  expectedSuspicionRate,
  createGapGenerator,
  measureTimeouts,
  heartbeatTimelines,
  LESSON_LAB_SETTINGS,
  validateLabSettings,
} from '#shared/lesson/lab/heartbeat.ts'
import type { LabSettings } from '#shared/lesson/lab/heartbeat.ts'
import { propertyRuns } from '../../../helpers/sample-sizes.ts'

const suspicionRateAt = (timeoutS: number, seconds: number): number =>
  measureTimeouts({ ...LESSON_LAB_SETTINGS, timeoutS }, [timeoutS], 1, seconds)[0]?.suspectedShare ?? NaN

describe('the heartbeat experiment', () => {
  test.each([
    [0.8, 1 / 45],
    [0.6, 4 / 45],
    [0.5, 5 / 36],
  ])('analytically, a timeout of %f s gives a false suspicion rate of %f', (timeoutS, share) => {
    expect(expectedSuspicionRate({ ...LESSON_LAB_SETTINGS, timeoutS })).toBeCloseTo(share, 12)
  })

  test.each([
    [0.8, 1 / 45],
    [0.6, 4 / 45],
    [0.5, 5 / 36],
    [0.1, 2 / 3],
  ])(
    'simulated over 300,000 s, a timeout of %f s gives a rate within 0.001 of %f',
    { tags: 'slow' },
    (timeoutS, share) => {
      expect(Math.abs(suspicionRateAt(timeoutS, 300_000) - share)).toBeLessThan(0.001)
    },
  )

  test('counts the same suspicious polls as a naive poll-by-poll simulation', () => {
    const settings = { ...LESSON_LAB_SETTINGS, nodes: 1 }
    const gaps = createGapGenerator(settings, 7, 0)
    const heartbeats = [0]
    while ((heartbeats.at(-1) ?? 0) < 2_000_000_000) heartbeats.push((heartbeats.at(-1) ?? 0) + gaps())
    const end = heartbeats.at(-1) ?? 0
    const [point] = measureTimeouts(settings, [0.8], 1, 2_000, 7)
    let suspected = 0
    let last = 0
    // The poll phase is not exposed, so try a fine grid of phases. One of them must match exactly.
    const counts = new Set<string>()
    for (let phase = 0; phase < 200_000; phase += 100) {
      suspected = 0
      last = 0
      for (let at = phase === 0 ? 200_000 : phase; at <= end; at += 200_000) {
        while ((heartbeats[last + 1] ?? Infinity) < at) last++
        if (at - (heartbeats[last] ?? 0) > 800_000) suspected++
      }
      counts.add(`${suspected}`)
    }
    expect([...counts]).toContain(String(point?.suspectedPolls))
  })

  test('a longer timeout never raises the suspicion rate or lowers the detection time', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 1_000 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.double({ min: 0.05, max: 1, noNaN: true }),
        (seed, slowShare, intervalS) => {
          const settings: LabSettings = { ...LESSON_LAB_SETTINGS, slowShare, intervalS }
          const points = measureTimeouts(
            settings,
            Array.from({ length: 33 }, (_, at) => 0.3 + at * 0.025),
            3,
            60,
            seed,
          )
          points.forEach((point, at) => {
            const before = points[at - 1] ?? point
            expect(point.suspectedShare).toBeLessThanOrEqual(before.suspectedShare)
            expect(point.detectionS).toBeGreaterThanOrEqual(before.detectionS - 1e-9)
          })
        },
      ),
      propertyRuns({ test: 60, soak: 200 }),
    )
  })

  test("with the lesson's settings, the rate falls to 0 as the timeout grows from 0.3 to 1.1 s", () => {
    const shares = measureTimeouts(
      LESSON_LAB_SETTINGS,
      Array.from({ length: 17 }, (_, at) => Math.round((0.3 + at * 0.05) * 100) / 100),
      200,
      30,
    ).map(point => point.suspectedShare)
    expect(shares).toEqual(shares.toSorted((a, b) => b - a))
    expect(new Set(shares).size).toBeGreaterThan(14)
    expect(shares.at(-1)).toBe(0)
  })

  test("detection time is the timeout, minus the last heartbeat's age, plus the wait for a poll", () => {
    // No heartbeat is late, so the last one is 0.1 s old on average. The next poll comes 0.1 s later on average.
    const [point] = measureTimeouts({ ...LESSON_LAB_SETTINGS, slowShare: 0 }, [0.8], 4_000, 1)
    expect(point?.detectionS).toBeCloseTo(0.8, 2)
  })

  test('a strip shows suspicion from the timeout until the next heartbeat', () => {
    const strips = heartbeatTimelines(LESSON_LAB_SETTINGS, 3, 60)
    expect(strips).toHaveLength(3)
    for (const { heartbeatsS, suspectedS } of strips) {
      for (const { fromS, toS } of suspectedS) {
        const before = heartbeatsS.filter(at => at <= fromS).at(-1) ?? NaN
        expect(fromS - before).toBeCloseTo(0.8, 6)
        expect(heartbeatsS.some(at => at > before && at < toS)).toBe(false)
      }
    }
    expect(strips.flatMap(({ suspectedS }) => suspectedS).length).toBeGreaterThan(5)
  })

  test.each([
    [{ slowShare: 1.2 }, 'slowShare must be from 0 to 1, not 1.2.'],
    [{ timeoutS: NaN }, 'timeoutS must be from 0.01 to 120, not NaN.'],
    [{ extraS: [0.8, 0.2] as const }, 'extraS must be two times from 0 to 60, the lesser first, not 0.8 and 0.2.'],
    [{ nodes: 1.5 }, 'nodes must be a whole number, not 1.5.'],
  ])('reports invalid settings: %j', (change, errorText) =>
    expect(validateLabSettings({ ...LESSON_LAB_SETTINGS, ...change })).toBe(errorText),
  )
})

describe('netsplit lab', () => {
  const run = async (commandLine: string): Promise<{ status: number; out: string; err: string }> => {
    const outcome = await runCommandLine(commandLine.split(' '))
    return { status: outcome?.status ?? -1, out: [...(outcome?.out ?? [])].join(''), err: outcome?.err ?? '' }
  }

  test('prints the suspicion rate as JSON, deterministically', { tags: 'slow' }, async () => {
    const commandLine = 'lab heartbeat --interval 0.2 --timeout 0.8 --slow 0.2 --extra 0.2..0.8 --seconds 200000 --json'
    const first = await run(commandLine)
    const report = JSON.parse(first.out) as {
      suspectedShare: number
      expectedShare: number
      curve: { suspectedShare: number }[]
    }
    expect(first.status).toBe(0)
    expect(Math.abs(report.suspectedShare - 1 / 45)).toBeLessThan(0.001)
    expect(report.expectedShare).toBeCloseTo(1 / 45, 12)
    expect(report.curve).toHaveLength(17)
    expect((await run(commandLine)).out).toBe(first.out)
  })

  test('prints a table by default', async () =>
    expect((await run('lab heartbeat --seconds 1000')).out).toMatch(/the analytical value is 2\.22%/))

  test.each([
    ['lab', "netsplit: Missing required argument 'experiment'. Usage: netsplit lab heartbeat [options]\n"],
    [
      'lab clocks',
      "netsplit: Command-argument value 'clocks' is invalid for argument 'experiment'. Allowed choices are heartbeat.\n",
    ],
    ['lab heartbeat --extra 0.2', 'netsplit: --extra must be two times such as 0.2..0.8, not "0.2".\n'],
    ['lab heartbeat --slow often', 'netsplit: --slow must be a number such as 0.2, not "often".\n'],
    ['lab heartbeat --slow 2', 'netsplit: slowShare must be from 0 to 1, not 2.\n'],
    ['lab heartbeat --seconds 0', 'netsplit: --seconds must be a whole number from 1 to 100000000, not "0".\n'],
  ])('%s fails with a usage error', async (commandLine, err) =>
    expect(await run(commandLine)).toEqual({ status: 2, out: '', err }),
  )
})
