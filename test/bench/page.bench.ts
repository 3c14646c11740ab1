import { ensureBuilt } from '#server/tools/build.mjs'
import { launchBrowser } from './page/browser.ts'
import { measureLoadTimes } from './page/loading.ts'
import { measureHeapGrowth, measureRoundFrameRates } from './page/playing.ts'
import type { HeapSamples } from './page/playing.ts'
import { measureStages } from './page/stage.ts'
import { forkBenchProcess, serve, SERVE, nextMessage } from './server-process.ts'
import { printReport } from './measure.ts'

/**
 * Measures page performance: time until the join page accepts input on a slow laptop, frame rates, and memory over a
 * long round. The server runs in a separate process. `--memory 60` plays 60 simulated minutes at four times normal
 * speed.
 */

const LIMITS = { interactiveMs: 1_500, frames: 30, growthMb: 5 }
const USAGE = 'Usage: npm run bench -- page [--json] [--memory MINUTES]\n'

if (process.argv.includes(SERVE)) await serve()
else await measure(process.argv.slice(2))

function parseMemoryMinutes(args: readonly string[]): number | null {
  const index = args.indexOf('--memory')
  if (index < 0) return null
  const minutes = Number(args[index + 1])
  if (Number.isInteger(minutes) && minutes >= 20 && minutes <= 60 && minutes % 10 === 0) return minutes
  process.stderr.write(`${USAGE}MINUTES is 20, 30, 40, 50 or 60.\n`)
  process.exit(2)
}

async function measure(args: readonly string[]): Promise<void> {
  const minutes = parseMemoryMinutes(args)
  const rest = args.filter((arg, index) => arg !== '--json' && arg !== '--memory' && args[index - 1] !== '--memory')
  if (rest.length > 0) {
    process.stderr.write(USAGE)
    process.exit(2)
  }
  ensureBuilt()
  const child = forkBenchProcess(import.meta.url)
  const browser = await launchBrowser()
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(child)}`
    const join = await measureLoadTimes(browser, url)
    const stageResults = await measureStages(browser)
    const played = await measureRoundFrameRates(browser, url)
    const heapSamples = minutes === null ? null : await measureHeapGrowth(browser, url, minutes)
    const row = (what: string, value: number, digits: number, limit: string, isMet: boolean): string[] => [
      what,
      value.toFixed(digits),
      limit,
      isMet ? 'holds' : 'FALLS SHORT',
    ]
    printReport(
      args.includes('--json'),
      { bench: 'page', limits: LIMITS, join, stages: stageResults, played, memory: heapSamples },
      ['', 'metric', 'limit', ''],
      [
        row(
          'join page, ms until a letter shows (median)',
          join.interactiveMs,
          0,
          `${LIMITS.interactiveMs}`,
          join.interactiveMs <= LIMITS.interactiveMs,
        ),
        row('  the slowest of 7', join.worstMs, 0, `${LIMITS.interactiveMs}`, join.worstMs <= LIMITS.interactiveMs),
        ['  first picture, ms', join.paintedMs.toFixed(0), '', ''],
        ['empty page, frames a second', stageResults.empty.toFixed(1), 'reference', ''],
        ...stageResults.stages
          .filter(result => result.renderer === 'canvas')
          .map(result =>
            row(
              `stage ${result.viewport}, canvas, frames a second`,
              result.perSecond,
              1,
              `${LIMITS.frames}`,
              result.perSecond >= LIMITS.frames,
            ),
          ),
        ...stageResults.stages
          .filter(result => result.renderer === 'webgl')
          .map(result => [
            `stage ${result.viewport}, WebGL without hardware`,
            result.perSecond.toFixed(1),
            'not chosen',
            '',
          ]),
        row(
          'student page in a round, frames a second',
          played.student.perSecond,
          1,
          `${LIMITS.frames}`,
          played.student.perSecond >= LIMITS.frames,
        ),
        row(
          `instructor view of ${played.clusters} clusters, frames a second`,
          played.instructorView.perSecond,
          1,
          `${LIMITS.frames}`,
          played.instructorView.perSecond >= LIMITS.frames,
        ),
        ...(heapSamples === null ? [] : growthRows(heapSamples)),
      ],
      [
        '',
        "Join page: 4 times slower processor, 10 Mbit/s, 40 ms there and back, nothing cached. Stage: 7 nodes, 60 packets, 1366x768. No hardware draws here: WebGL is SwiftShader's, and pages choose Canvas then.",
        ...(heapSamples === null
          ? []
          : [
              `Heap in MB at the start, every ten minutes, and a minute before the last: student ${formatList(heapSamples.student)}; instructor view ${formatList(heapSamples.instructorView)}.`,
            ]),
      ],
    )
  } finally {
    await browser.close()
    child.send('stop')
  }
}

function formatList(values: readonly number[]): string {
  return values.map(value => value.toFixed(1)).join(', ')
}

/**
 * Caches fill during the first ten minutes. After that nothing may grow, except the round's facts in the instructor
 * view.
 */
function growthRows(heapSamples: HeapSamples): string[][] {
  const growth = (values: readonly number[]): number => (values.at(-1) ?? NaN) - (values[1] ?? NaN)
  return [
    [
      'student page, MB more from minute 10 on',
      growth(heapSamples.student).toFixed(1),
      `${LIMITS.growthMb}`,
      growth(heapSamples.student) <= LIMITS.growthMb ? 'holds' : 'FALLS SHORT',
    ],
    ['instructor view, MB more from minute 10 on', growth(heapSamples.instructorView).toFixed(1), 'facts', ''],
  ]
}
