// Measures the pages in a browser, with the server in a separate process, and exits with status 1 if a limit is missed.
// Name parts to run only those. `memory` runs only if it is named, and plays 20 simulated minutes at four times
// normal speed.

import { parseArgs } from 'node:util'
import type { Browser } from 'playwright-core'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { measureReferenceMs, printReport } from './measure.ts'
import { launchBrowser } from './page/browser.ts'
import { measureDemo } from './page/demo.ts'
import { measureLoadTimes } from './page/loading.ts'
import { measureHeapGrowth, measureRoundFrameRates } from './page/playing.ts'
import { measurePuzzleEdits } from './page/puzzles.ts'
import { CPU_SLOWDOWN, measureClassDebrief, measureSoloResponses } from './page/responding.ts'
import { measureStages } from './page/stage.ts'
import { CHART_MS, measureStory } from './page/story.ts'
import { measureScriptWeights, measureWeight } from './page/weight.ts'
import { forkBenchProcess, nextMessage, serve, SERVE } from './server-process.ts'

/** Limits on time, as multiples of the reference loop. */
const RATIOS_MAX = { interactive: 55, press: 3.7, debrief: 37, demoViolation: 2_200 }
/** The limit on a frame rate, as a share of an empty page's. */
const FRAME_SHARE_MIN = 0.5
const LIMITS = { joinKb: 100, roundKb: 420, scriptKb: 350, growthMb: 5, storyMs: 2_000, editMs: 100 }
const MEMORY_MINUTES = 20

/** A measured value. One without `min` and `max` has no limit. */
interface Result {
  metric: string
  value: number
  /** If present, the limit applies to the ratio of `value` to this. */
  reference?: number
  min?: number
  max?: number
}

interface Setup {
  referenceMs: number
  browser: Browser
  url: string
  selected: readonly Mission[]
}

async function* load({ referenceMs, browser, url }: Setup): AsyncGenerator<Result> {
  const { interactiveMs, worstMs, paintedMs } = await measureLoadTimes(browser, url)
  yield {
    metric: 'join page accepts input, median ms',
    value: interactiveMs,
    reference: referenceMs,
    max: RATIOS_MAX.interactive,
  }
  yield {
    metric: 'join page accepts input, worst ms',
    value: worstMs,
    reference: referenceMs,
    max: RATIOS_MAX.interactive,
  }
  yield { metric: 'join page first paint, median ms', value: paintedMs }
}

async function* weight({ browser, url, selected }: Setup): AsyncGenerator<Result> {
  for (const [index, { id }] of selected.entries()) {
    const { joinKb, roundKb } = await measureWeight(browser, url, id)
    if (index === 0) yield { metric: 'join page, KB', value: joinKb, max: LIMITS.joinKb }
    yield { metric: `${id}: coach, round and debrief, KB`, value: roundKb, max: LIMITS.roundKb }
  }
  for (const mission of selected)
    for (const [page, { ownKb, phaserKb }] of Object.entries(await measureScriptWeights(browser, url, mission))) {
      yield { metric: `${mission.id}: /${page}, KB of script without Phaser`, value: ownKb, max: LIMITS.scriptKb }
      if (phaserKb > 0) yield { metric: `${mission.id}: /${page}, KB with Phaser`, value: ownKb + phaserKb }
    }
}

async function* response({ referenceMs, browser, url, selected }: Setup): AsyncGenerator<Result> {
  for (const mission of selected) {
    const { pressMs, worstPressMs, debriefMs } = await measureSoloResponses(browser, url, mission)
    yield { metric: `${mission.id}: press, median ms`, value: pressMs, reference: referenceMs, max: RATIOS_MAX.press }
    yield { metric: `${mission.id}: press, worst ms`, value: worstPressMs }
    yield { metric: `${mission.id}: debrief, ms`, value: debriefMs, reference: referenceMs, max: RATIOS_MAX.debrief }
  }
  // This takes over a minute, and differs from solo play only in that the page fetches the recording.
  for (const { id } of selected.slice(0, 1)) {
    const value = await measureClassDebrief(browser, url, id)
    yield { metric: `${id}: debrief in a class, ms`, value, reference: referenceMs, max: RATIOS_MAX.debrief }
  }
}

async function* story({ browser, url, selected }: Setup): AsyncGenerator<Result> {
  const max = LIMITS.storyMs
  for (const mission of selected) {
    const { readyMs, pressMs, otherClusterMs, replayMs } = await measureStory(browser, url, mission)
    const name = `${mission.id}: story`
    yield { metric: `${name} on the projector, ms from the end of the round`, value: readyMs }
    yield { metric: `${name} on the projector, ms from a press ${CHART_MS / 1_000} s later`, value: pressMs, max }
    yield { metric: `${name} of another cluster, ms from the press`, value: otherClusterMs, max }
    yield { metric: `${name} on the replay page, ms from the navigation`, value: replayMs, max }
  }
}

async function* puzzles({ referenceMs, browser, url }: Setup): AsyncGenerator<Result> {
  for await (const { id, medianMs, worstMs } of measurePuzzleEdits(browser, url)) {
    yield { metric: `${id}: edit redrawn, median ms`, value: medianMs, max: LIMITS.editMs }
    yield { metric: `${id}: edit redrawn, worst ms`, value: worstMs, reference: referenceMs }
  }
}

async function* frames({ browser, url }: Setup): AsyncGenerator<Result> {
  const { empty, stages } = await measureStages(browser)
  const limit = { reference: empty, min: FRAME_SHARE_MIN }
  yield { metric: 'empty page, frames a second', value: empty }
  // Pages choose Canvas where WebGL has no hardware, so only Canvas has a limit.
  for (const { renderer, perSecond } of stages)
    yield {
      metric: `stage, ${renderer}, frames a second`,
      value: perSecond,
      ...(renderer === 'canvas' && limit),
    }
  const { student, instructorView, clusters } = await measureRoundFrameRates(browser, url)
  yield { metric: 'student page, frames a second', value: student.perSecond, ...limit }
  yield {
    metric: `instructor view of ${clusters} clusters, frames a second`,
    value: instructorView.perSecond,
    ...limit,
  }
}

async function* demo({ referenceMs, browser, url }: Setup): AsyncGenerator<Result> {
  const { requestMs, violationMs, kb } = await measureDemo(browser, url)
  yield { metric: 'demo class: from the click to the first request, ms', value: requestMs }
  yield {
    metric: 'demo class: from the click to the first violation, ms',
    value: violationMs,
    reference: referenceMs,
    max: RATIOS_MAX.demoViolation,
  }
  yield { metric: 'demo class, KB without its worker', value: kb }
}

/** Caches fill during the first ten minutes. After that, only the round's facts in the instructor view may grow. */
async function* memory({ browser, url }: Setup): AsyncGenerator<Result> {
  const growth = (samplesMb: readonly number[]): number => (samplesMb.at(-1) ?? NaN) - (samplesMb[1] ?? NaN)
  const { student, instructorView } = await measureHeapGrowth(browser, url, MEMORY_MINUTES)
  yield { metric: 'student page, MB of growth after minute 10', value: growth(student), max: LIMITS.growthMb }
  yield { metric: 'instructor view, MB of growth after minute 10', value: growth(instructorView) }
}

const PARTS: { [name: string]: (setup: Setup) => AsyncGenerator<Result> } = {
  load,
  weight,
  response,
  story,
  puzzles,
  frames,
  demo,
  memory,
}

function parseOptions() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        json: { type: 'boolean', default: false },
        mission: { type: 'string', multiple: true, default: Object.keys(missions) },
      },
    })
    const isValid =
      positionals.every(name => Object.hasOwn(PARTS, name)) && values.mission.every(id => Object.hasOwn(missions, id))
    const parts = positionals.length > 0 ? positionals : Object.keys(PARTS).filter(name => name !== 'memory')
    if (isValid) return { ...values, parts }
  } catch {
    // The usage follows.
  }
  process.stderr.write(`Usage: npm run bench -- page [${Object.keys(PARTS).join('|')}]... [--mission ID]... [--json]\n`)
  process.exit(2)
}

const isMet = ({ value, reference = 1, min = -Infinity, max = Infinity }: Result): boolean =>
  value / reference >= min && value / reference <= max

function toRow(result: Result): string[] {
  const limit = result.min ?? result.max
  const verdict = isMet(result) ? 'ok' : 'MISSED'
  const ratio = result.reference === undefined ? '' : (result.value / result.reference).toFixed(2)
  return [result.metric, result.value.toFixed(1), ratio, ...(limit === undefined ? ['', ''] : [String(limit), verdict])]
}

async function measure(): Promise<void> {
  const { json, parts, mission } = parseOptions()
  const referenceMs = measureReferenceMs()
  const server = forkBenchProcess(import.meta.url)
  const browser = await launchBrowser()
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(server)}`
    const setup = { referenceMs, browser, url, selected: mission.map(id => missions[id]!) }
    const results: Result[] = []
    for (const part of parts) for await (const result of PARTS[part]!(setup)) results.push(result)
    const ok = results.every(isMet)
    printReport(json, { bench: 'page', results, ok }, ['metric', 'value', 'ratio', 'limit', ''], results.map(toRow), [
      '',
      `A limit applies to the ratio, if there is one: to the reference loop of ${referenceMs.toFixed(0)} ms, or to an empty page.`,
      `Times are with the CPU ${CPU_SLOWDOWN} times slower. The join page loads uncached, at 10 Mbit/s and a 40 ms round trip.`,
    ])
    process.exitCode = ok ? 0 : 1
  } finally {
    await browser.close()
    server.send('stop')
  }
}

await (process.argv.includes(SERVE) ? serve() : measure())
