import { availableParallelism } from 'node:os'
import { ensureBuilt } from '#server/tools/build.mjs'
import { missions } from '#shared/missions/index.ts'
import { launchBrowser } from './page/browser.ts'
import { measureDiagram } from './page/diagram.ts'
import type { GestureCost } from './page/diagram.ts'
import { measureFutures, measureLongRound } from './page/replaying.ts'
import { forkBenchProcess, serve, SERVE, nextMessage } from './server-process.ts'
import { hashLoop, parseJsonFlag, printReport, timed } from './measure.ts'

/**
 * Benchmarks the replay page with software rendering: an hour of each mission, 100 futures of five minutes, and the
 * space-time diagram of more than 100,000 facts. A hash loop in this process is the reference.
 */

const LIMITS = {
  openedMs: 1_500,
  seekP99Ms: 50,
  frames: 30,
  heapMb: 400,
  hundredMs: 500,
  shapeMs: 3_000,
  diagramFacts: 100_000,
}
const HASH_ITERATIONS = 20_000_000
/** A misconception for each mission, so that some futures have violations. */
const RULES: { readonly [id: string]: string } = {
  heartbeat: 'impatient',
  'logical-clocks': 'no-max',
  'quorum-store': 'no-overlap',
  election: 'double-voter',
}

if (process.argv.includes(SERVE)) await serve()
else await measure(parseJsonFlag(process.argv.slice(2)))

async function measure(json: boolean): Promise<void> {
  ensureBuilt()
  const child = forkBenchProcess(import.meta.url)
  const browser = await launchBrowser()
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const reference = timed(() => hashLoop(HASH_ITERATIONS)).ms
    const longRounds = []
    const futureCosts = []
    for (const id of Object.keys(missions)) {
      longRounds.push(await measureLongRound(browser, url, id))
      futureCosts.push(await measureFutures(browser, url, id, RULES[id] ?? 'good'))
    }
    const diagramCost = await measureDiagram(browser, url)
    const row = (what: string, value: number, limit: number, isMet: boolean): string[] => [
      what,
      value.toFixed(value < 10 ? 1 : 0),
      String(limit),
      (value / reference).toFixed(2),
      isMet ? 'holds' : 'FALLS SHORT',
    ]
    printReport(
      json,
      { bench: 'replay', limits: LIMITS, referenceMs: reference, longRounds, futureCosts, diagram: diagramCost },
      ['', 'metric', 'limit', 'to reference', ''],
      [
        ...longRounds.flatMap(({ missionId, facts, openedMs, seekMs, frames, heapMb }) => [
          row(
            `${missionId}, an hour, ${facts} facts: opened, ms`,
            openedMs,
            LIMITS.openedMs,
            openedMs <= LIMITS.openedMs,
          ),
          row('  a seek, ms (p99 of 200)', seekMs.p99, LIMITS.seekP99Ms, seekMs.p99 <= LIMITS.seekP99Ms),
          row('  playing at 16x, frames a second', frames, LIMITS.frames, frames >= LIMITS.frames),
          row('  heap, MB', heapMb, LIMITS.heapMb, heapMb <= LIMITS.heapMb),
        ]),
        ...futureCosts.flatMap(({ missionId, hundredMs, shapeMs, allPointsMs, wholeMs }) => [
          row(
            `${missionId}, five minutes: a hundred futures from the start, ms`,
            hundredMs[0] ?? NaN,
            LIMITS.hundredMs,
            (hundredMs[0] ?? NaN) <= LIMITS.hundredMs,
          ),
          row(
            '  from the middle, ms',
            hundredMs[2] ?? NaN,
            LIMITS.hundredMs,
            (hundredMs[2] ?? NaN) <= LIMITS.hundredMs,
          ),
          row('  the curve has its first shape, ms', shapeMs, LIMITS.shapeMs, shapeMs <= LIMITS.shapeMs),
          [
            '  every fork time has its first futures, ms',
            allPointsMs.toFixed(0),
            '',
            (allPointsMs / reference).toFixed(2),
            '',
          ],
          ['  the whole curve, ms', wholeMs.toFixed(0), '', (wholeMs / reference).toFixed(2), ''],
        ]),
        row(
          'space-time diagram, facts',
          diagramCost.facts,
          LIMITS.diagramFacts,
          diagramCost.facts >= LIMITS.diagramFacts,
        ),
        ['  opened, ms', diagramCost.openedMs.toFixed(0), '', (diagramCost.openedMs / reference).toFixed(2), ''],
        ['  standing still, frames a second', diagramCost.stillFrames.toFixed(0), '', '', 'reference'],
        ...(
          [
            ['a page', diagramCost.pagePan],
            ['as many as are drawn', diagramCost.fullPan],
            ['the whole round', diagramCost.wholePan],
            ['scrubbing', diagramCost.scrub],
          ] as const
        ).flatMap(([what, cost]) => gestureRows(what, cost)),
        [
          '  scrubbing with the view from above instead, frames a second',
          diagramCost.stageFrames.toFixed(0),
          '',
          '',
          'reference',
        ],
        [
          `  ${diagramCost.referenceLines} bare lines on a canvas of its size, read back, ms`,
          diagramCost.referenceMs.toFixed(1),
          '',
          '',
          'reference',
        ],
      ],
      [
        '',
        `Chromium on ${availableParallelism()} cores, 1366x768, stage on Canvas. A press to the next frame that shows it; futures from the press into the curve, the standing still included.`,
      ],
    )
  } finally {
    await browser.close()
    child.send('stop')
  }
}

function gestureRows(what: string, { frames, drawMs, messages }: GestureCost): string[][] {
  return [
    [
      `  ${what} (${messages} messages), frames a second`,
      frames.toFixed(0),
      String(LIMITS.frames),
      '',
      frames >= LIMITS.frames ? 'holds' : 'FALLS SHORT',
    ],
    [
      '    one drawing, ms (median, longest)',
      drawMs.max === 0 ? 'nothing was drawn' : `${drawMs.p50.toFixed(1)}, ${drawMs.max.toFixed(1)}`,
      '',
      '',
      '',
    ],
  ]
}
