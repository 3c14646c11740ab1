// Compares a full lecture hall with a class of 40. All students come from one address, download the page's files and
// answer their cards at a human pace. The instructor view, the projector view and one student run in Chromium, unless
// `--no-browsers` is given, and one cluster is projected. The added delay is the time between two students' frames
// minus the latency that the simulation drew. Its 99th percentile is only printed, because one garbage collection
// decides it.

import { integerOption } from '#server/cli/options.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import type { ClassReport } from './hall/measure-class.ts'
import { NOISE } from './baseline.ts'
import type { Metric } from './baseline.ts'
import { benchCommand, report } from './command.ts'
import { forkBenchProcess, serve, SERVE } from './server-process.ts'

const REFERENCE_SIZE = 40
const RATIOS_MAX = { median: 2, p95: 4, liveHeap: 2.7, debrief: 3 }
const JOIN_MS_MAX = 30_000
/** The longest time leaves room for the screenshots in a round of five minutes. */
const SECONDS = { min: 10, max: 280 }

type Measured = Exclude<keyof ClassReport, 'errors'>

const ROWS: { key: Measured; title: string }[] = [
  { key: 'joinMs', title: 'until all have joined, ms' },
  { key: 'refusedCount', title: 'students refused' },
  { key: 'failureCount', title: 'lost connections, failed downloads, page errors' },
  { key: 'pressCount', title: 'presses' },
  { key: 'deliveryCount', title: 'deliveries between two students' },
  { key: 'addedP50Ms', title: 'added to a delivery, ms, half of them' },
  { key: 'addedP95Ms', title: 'added to a delivery, ms, 95%' },
  { key: 'addedP99Ms', title: 'added to a delivery, ms, 99%' },
  { key: 'uncertaintyP99Ms', title: "the scripted students' own delay, ms, 99%" },
  { key: 'latePercent', title: 'deliveries over 100 ms late, %' },
  { key: 'earlyPercent', title: 'deliveries over 100 ms early, %' },
  { key: 'startWaitMs', title: 'longest wait for the server as the round starts, ms' },
  { key: 'chartMs', title: 'end of the round to the chart, ms' },
  { key: 'causeMs', title: 'to the vote on the projector, ms' },
  { key: 'studentMs', title: "to one student's debrief, ms" },
  { key: 'downloadsMs', title: "to the last student's download, ms" },
  { key: 'debriefCpuMs', title: 'server, CPU time from the end until it is idle, ms' },
  { key: 'voteMs', title: "start of the vote to the last student's message, ms" },
  { key: 'votePageMs', title: "to one student's screen, ms" },
  { key: 'voteKb', title: 'messages of the vote, KB per student' },
  { key: 'voteCpuMs', title: 'server, CPU time until all have voted, ms' },
  { key: 'serverCpuPercent', title: 'server, % of one core' },
  { key: 'serverRssMb', title: 'server, memory, MB' },
  { key: 'serverHeapMb', title: 'server, live heap, MB' },
  { key: 'viewsCpuPercent', title: 'instructor view and projector, % of one core' },
  { key: 'pausedViewsCpuPercent', title: 'the same while paused' },
  { key: 'studentCpuPercent', title: "one student's page, % of one core" },
  { key: 'instructorHeapMb', title: 'instructor view, heap, MB' },
]

if (process.argv.includes(SERVE)) await serve()
else await measure()

async function measure(): Promise<void> {
  const command = benchCommand('hall')
    .addOption(
      integerOption('--seconds <n>', 'how long each class plays', SECONDS.min, SECONDS.max).default(SECONDS.max),
    )
    .addOption(integerOption('--mistakes <percent>', 'how many answers are careless', 0, 100).default(10))
    .option('--no-browsers', 'open no real pages')
    .parse()
  const { seconds, browsers } = command.opts()
  // The server's process runs this file too, and must not start the load generator's timer.
  const { ARRIVALS_MS, measureClass } = await import('./hall/measure-class.ts')
  const { SHOTS_FOLDER } = await import('./hall/class-pages.ts')
  const reference = await measureClass(forkBenchProcess(import.meta.url), REFERENCE_SIZE, command.opts())
  const hall = await measureClass(forkBenchProcess(import.meta.url), STUDENTS_MAX, command.opts())
  const format = (value = NaN): string => String(Number(value.toFixed(value < 100 ? 1 : 0)))
  const ratio = (name: string, key: Measured, tolerance: Required<Metric>['tolerance'], goal?: number): Metric => ({
    name: `${name}, to a class of ${REFERENCE_SIZE}`,
    value: (hall[key] ?? NaN) / (reference[key] ?? NaN),
    tolerance,
    goal,
  })
  const pageMetrics = [
    ratio('time to the chart', 'chartMs', NOISE.tail, RATIOS_MAX.debrief),
    ratio('time to the cause', 'causeMs', NOISE.tail, RATIOS_MAX.debrief),
    ratio("time to a student's debrief", 'studentMs', NOISE.tail, RATIOS_MAX.debrief),
    ratio("the two views' CPU time", 'viewsCpuPercent', NOISE.resources),
  ]
  report(command, {
    data: { reference, hall },
    table: [
      ['students', String(REFERENCE_SIZE), String(STUDENTS_MAX)],
      ...ROWS.filter(({ key }) => key in hall).map(({ key, title }) => [
        title,
        format(reference[key]),
        format(hall[key]),
      ]),
    ],
    notes: [
      `Students arrived over ${ARRIVALS_MS / 1_000} s and played for ${seconds} s.`,
      ...(browsers ? [`Screenshots are in ${SHOTS_FOLDER}.`] : []),
      'The scripted students share one process, whose own delays are in the metrics.',
      ...hall.errors,
    ],
    metrics: [
      {
        name: 'until all have joined, ms',
        value: hall.joinMs,
        reference: reference.joinMs,
        tolerance: NOISE.wallClock,
        goal: JOIN_MS_MAX,
      },
      { name: 'refusals and failures', value: hall.refusedCount + hall.failureCount, goal: 0 },
      ratio('median added delay', 'addedP50Ms', NOISE.tail, browsers ? undefined : RATIOS_MAX.median),
      ratio('added delay at p95', 'addedP95Ms', NOISE.tail, browsers ? undefined : RATIOS_MAX.p95),
      ratio('longest wait as the round starts', 'startWaitMs', NOISE.tail),
      ratio("the server's CPU time", 'serverCpuPercent', NOISE.resources),
      ratio("the server's memory", 'serverRssMb', NOISE.resources),
      ratio("the server's live heap", 'serverHeapMb', NOISE.resources, RATIOS_MAX.liveHeap),
      ...(browsers ? pageMetrics : []),
    ],
  })
}
