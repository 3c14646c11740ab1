import { availableParallelism } from 'node:os'
import { launchBrowser } from './page/browser.ts'
import { measureFutures, measureLongRound } from './page/replaying.ts'
import { forkBenchProcess, serve, SERVE, nextMessage } from './server-process.ts'
import { measureReferenceMs, printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

/**
 * Benchmarks the replay page with software rendering: an hour of each mission, and a what-if with its futures.
 * A hash loop in this process is the reference.
 */

/** Limits on time, as multiples of the reference loop. */
const RATIOS_MAX = { opened: 55, seekP99: 1.8, hundred: 18 }
/** The limit on a frame rate, as a share of that of the page standing still. */
const FRAME_SHARE_MIN = 0.5
const LIMITS = { heapMb: 400 }
/** A misconception for each mission, so that some futures have violations. */
const RULES: { readonly [id: string]: string } = {
  heartbeat: 'impatient',
  'logical-clocks': 'no-max',
  'quorum-store': 'no-overlap',
  election: 'double-voter',
}

if (process.argv.includes(SERVE)) await serve()
else await measure()

async function measure(): Promise<void> {
  const { json, missions } = parseMissionArgs()
  const child = forkBenchProcess(import.meta.url)
  const browser = await launchBrowser()
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const reference = measureReferenceMs()
    const longRounds = []
    const futureCosts = []
    for (const { id } of missions) {
      longRounds.push(await measureLongRound(browser, url, id))
      futureCosts.push(await measureFutures(browser, url, id, RULES[id] ?? 'good'))
    }
    const row = (what: string, value: number, limit: number, isMet: boolean): string[] => [
      what,
      value.toFixed(value < 10 ? 1 : 0),
      String(limit),
      '',
      isMet ? 'holds' : 'FALLS SHORT',
    ]
    const timeRow = (what: string, ms: number, ratioMax: number): string[] =>
      row(what, ms, ratioMax, ms / reference <= ratioMax).with(3, (ms / reference).toFixed(2))
    printReport(
      json,
      {
        bench: 'replay',
        limits: { ...LIMITS, ...RATIOS_MAX },
        referenceMs: reference,
        longRounds,
        futureCosts,
      },
      ['', 'metric', 'limit (of the ratio, if any)', 'ratio', ''],
      [
        ...longRounds.flatMap(({ missionId, facts, openedMs, seekMs, frames, stillFrames, heapMb }) => [
          timeRow(`${missionId}, an hour, ${facts} facts: opened, ms`, openedMs, RATIOS_MAX.opened),
          timeRow('  a seek, ms (p99 of 200)', seekMs.p99, RATIOS_MAX.seekP99),
          frameRow('  playing at 16x', frames, stillFrames),
          row('  heap, MB', heapMb, LIMITS.heapMb, heapMb <= LIMITS.heapMb),
        ]),
        ...futureCosts.map(({ missionId, hundredMs }) =>
          timeRow(`${missionId}: a what-if with a hundred futures, ms`, hundredMs, RATIOS_MAX.hundred),
        ),
      ],
      [
        '',
        `Chromium on ${availableParallelism()} cores, 1366x768, stage on Canvas. A press to the next frame that shows it.`,
      ],
    )
  } finally {
    await browser.close()
    child.send('stop')
  }
}

function frameRow(what: string, frames: number, stillFrames: number): string[] {
  const share = frames / stillFrames
  const verdict = share >= FRAME_SHARE_MIN ? 'holds' : 'FALLS SHORT'
  return [`${what}, frames a second`, frames.toFixed(0), String(FRAME_SHARE_MIN), share.toFixed(2), verdict]
}
