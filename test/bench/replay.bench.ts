import { availableParallelism } from 'node:os'
import { launchBrowser } from './page/browser.ts'
import { measureDiagram } from './page/diagram.ts'
import type { GestureCost } from './page/diagram.ts'
import { measureFutures, measureLongRound } from './page/replaying.ts'
import { forkBenchProcess, serve, SERVE, nextMessage } from './server-process.ts'
import { measureReferenceMs, printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

/**
 * Benchmarks the replay page with software rendering: an hour of each mission, 100 futures of five minutes, and the
 * space-time diagram of more than 100,000 facts. A hash loop in this process is the reference.
 */

/** Limits on time, as multiples of the reference loop. */
const RATIOS_MAX = { opened: 55, seekP99: 1.8, hundred: 18, shape: 110 }
/** The limit on a frame rate, as a share of that of the page standing still. */
const FRAME_SHARE_MIN = 0.5
const LIMITS = { heapMb: 400, diagramFacts: 100_000 }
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
    const diagramCost = await measureDiagram(browser, url)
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
        diagram: diagramCost,
      },
      ['', 'metric', 'limit (of the ratio, if any)', 'ratio', ''],
      [
        ...longRounds.flatMap(({ missionId, facts, openedMs, seekMs, frames, heapMb }) => [
          timeRow(`${missionId}, an hour, ${facts} facts: opened, ms`, openedMs, RATIOS_MAX.opened),
          timeRow('  a seek, ms (p99 of 200)', seekMs.p99, RATIOS_MAX.seekP99),
          frameRow('  playing at 16x', frames, diagramCost.stillFrames),
          row('  heap, MB', heapMb, LIMITS.heapMb, heapMb <= LIMITS.heapMb),
        ]),
        ...futureCosts.flatMap(({ missionId, hundredMs, shapeMs, allPointsMs, wholeMs }) => [
          timeRow(
            `${missionId}, five minutes: a hundred futures from the start, ms`,
            hundredMs[0] ?? NaN,
            RATIOS_MAX.hundred,
          ),
          timeRow('  from the middle, ms', hundredMs[2] ?? NaN, RATIOS_MAX.hundred),
          timeRow('  the curve has its first shape, ms', shapeMs, RATIOS_MAX.shape),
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
        ).flatMap(([what, cost]) => gestureRows(what, cost, diagramCost.stillFrames)),
        [
          '  scrubbing with the view from above instead, frames a second',
          diagramCost.stageFrames.toFixed(0),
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

function frameRow(what: string, frames: number, stillFrames: number): string[] {
  const share = frames / stillFrames
  const verdict = share >= FRAME_SHARE_MIN ? 'holds' : 'FALLS SHORT'
  return [`${what}, frames a second`, frames.toFixed(0), String(FRAME_SHARE_MIN), share.toFixed(2), verdict]
}

function gestureRows(what: string, { frames, drawMs, messages }: GestureCost, stillFrames: number): string[][] {
  return [
    frameRow(`  ${what} (${messages} messages)`, frames, stillFrames),
    [
      '    one drawing, ms (median, longest)',
      drawMs.max === 0 ? 'nothing was drawn' : `${drawMs.p50.toFixed(1)}, ${drawMs.max.toFixed(1)}`,
      '',
      '',
      '',
    ],
  ]
}
