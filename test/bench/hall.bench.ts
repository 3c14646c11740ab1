// Compares a full lecture hall with a class of 40. All students come from one address, download the page's files and
// answer their cards at a human pace. The instructor view, the projector view and one student run in Chromium. The
// added delay is the time between two students' frames minus the latency that the simulation drew.

import { parseArgs } from 'node:util'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import type { ClassReport } from './hall/measure-class.ts'
import { printReport } from './measure.ts'
import { forkBenchProcess, serve, SERVE } from './server-process.ts'

const REFERENCE_SIZE = 40
const RATIO_MAX = 3
const JOIN_MS_MAX = 30_000
/** The longest time leaves room for the screenshots in a round of five minutes. */
const SECONDS = { min: 10, max: 280 }

/** `max` limits the hall's value, and `ratioMax` its ratio to the reference. */
const ROWS: { key: Exclude<keyof ClassReport, 'errors'>; title: string; max?: number; ratioMax?: number }[] = [
  { key: 'joinMs', title: 'until all have joined, ms', max: JOIN_MS_MAX },
  { key: 'refusedCount', title: 'students refused', max: 0 },
  { key: 'failureCount', title: 'lost connections, failed downloads, page errors', max: 0 },
  { key: 'pressCount', title: 'presses' },
  { key: 'deliveryCount', title: 'deliveries between two students' },
  { key: 'addedP50Ms', title: 'added to a delivery, ms, half of them' },
  { key: 'addedP95Ms', title: 'added to a delivery, ms, 95%' },
  { key: 'addedP99Ms', title: 'added to a delivery, ms, 99%', ratioMax: RATIO_MAX },
  { key: 'uncertaintyP99Ms', title: "the scripted students' own delay, ms, 99%" },
  { key: 'chartMs', title: 'end of the round to the chart, ms', ratioMax: RATIO_MAX },
  { key: 'causeMs', title: 'to the slide about the cause, ms', ratioMax: RATIO_MAX },
  { key: 'studentMs', title: "to one student's debrief, ms", ratioMax: RATIO_MAX },
  { key: 'downloadsMs', title: "to the last student's download, ms" },
  { key: 'serverCpuPercent', title: 'server, % of one core' },
  { key: 'serverRssMb', title: 'server, memory, MB' },
  { key: 'instructorFps', title: 'instructor view, frames a second' },
  { key: 'instructorHeapMb', title: 'instructor view, heap, MB' },
]

if (process.argv.includes(SERVE)) await serve()
else await measure()

function parseOptions(): { json: boolean; seconds: number } {
  try {
    const { values } = parseArgs({ options: { json: { type: 'boolean' }, seconds: { type: 'string' } } })
    const seconds = Number(values.seconds ?? SECONDS.max)
    if (seconds >= SECONDS.min && seconds <= SECONDS.max) return { json: values.json === true, seconds }
  } catch {
    // An unknown option gets the same message as a wrong value.
  }
  process.stderr.write(
    `Usage: npm run bench -- hall [--seconds S] [--json]\nS is from ${SECONDS.min} to ${SECONDS.max} (the default).\n`,
  )
  process.exit(2)
}

async function measure(): Promise<void> {
  const { json, seconds } = parseOptions()
  // The server's process runs this file too, and must not start the load generator's timer.
  const { ARRIVALS_MS, measureClass, SHOTS_FOLDER } = await import('./hall/measure-class.ts')
  const reference = await measureClass(forkBenchProcess(import.meta.url), REFERENCE_SIZE, seconds)
  const hall = await measureClass(forkBenchProcess(import.meta.url), STUDENTS_MAX, seconds)
  const format = (value: number): string => String(Number(value.toFixed(value < 100 ? 1 : 0)))
  const rows = ROWS.map(({ key, title, max, ratioMax }) => {
    const ratio = hall[key] / reference[key]
    const limit = max ?? ratioMax
    const ok = limit === undefined || (max === undefined ? ratio : hall[key]) <= limit
    const values = [format(reference[key]), format(hall[key]), max === undefined ? ratio.toFixed(2) : '']
    const verdict = limit === undefined ? ['', ''] : [String(limit), ok ? 'holds' : 'FALLS SHORT']
    return { ok, cells: [title, ...values, ...verdict] }
  })
  const ok = rows.every(row => row.ok)
  printReport(
    json,
    { bench: 'hall', seconds, ok, reference, hall },
    ['students', String(REFERENCE_SIZE), String(STUDENTS_MAX), 'ratio', 'limit', ''],
    rows.map(({ cells }) => cells),
    [
      '',
      `Students arrived over ${ARRIVALS_MS / 1_000} s and played for ${seconds} s. Screenshots are in ${SHOTS_FOLDER}.`,
      'The scripted students share one process, whose own delays are in the metrics.',
      ...hall.errors,
    ],
  )
  process.exitCode = ok ? 0 : 1
}
