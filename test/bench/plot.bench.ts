// Draws the plot of docs/performance.md from files with the JSON output of `room`, one for each number of students.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type uPlotClass from 'uplot'
import { z } from 'zod'
import { REPO_ROOT } from '../tools/repo-root.ts'
import { launchBrowser } from './page/browser.ts'

declare const uPlot: typeof uPlotClass

const UPLOT = join(REPO_ROOT, 'node_modules/uplot/dist')
const IMAGE = 'docs/images/server-cpu.png'
const RoomReport = z.object({ students: z.number(), cpuShare: z.number(), bareCpuShare: z.number() })

/** Runs in the page. */
function draw(reports: z.infer<typeof RoomReport>[]): void {
  const students = reports.map(report => report.students)
  const line = { width: 2, points: { size: 8 } }
  new uPlot(
    {
      width: 640,
      height: 320,
      legend: { live: false },
      scales: {
        x: { time: false, range: (_, __, max) => [0, max * 1.05] },
        y: { range: (_, __, max) => [0, max * 1.1] },
      },
      axes: [{ label: 'Students on one server', splits: students }, { label: 'CPU, % of one core' }],
      series: [
        {},
        { ...line, label: 'Netsplit (solid)', stroke: '#0b5cad' },
        { ...line, label: 'Bare ws (dashed)', stroke: '#555', dash: [8, 6] },
      ],
    },
    [students, reports.map(report => report.cpuShare * 100), reports.map(report => report.bareCpuShare * 100)],
    document.body,
  )
}

const files = process.argv.slice(2)
if (files.length < 2) {
  process.stderr.write('Usage: npm run bench -- plot FILE FILE...\nEach FILE holds the output of `room --json`.\n')
  process.exit(2)
}
const reports = files
  .map(file => RoomReport.parse(JSON.parse(readFileSync(file, 'utf8'))))
  .sort((a, b) => a.students - b.students)
const browser = await launchBrowser()
try {
  const page = await browser.newPage()
  await page.addStyleTag({ path: join(UPLOT, 'uPlot.min.css') })
  await page.addScriptTag({ path: join(UPLOT, 'uPlot.iife.min.js') })
  await page.evaluate(draw, reports)
  await page.locator('.uplot').screenshot({ path: join(REPO_ROOT, IMAGE) })
  process.stdout.write(`Wrote ${IMAGE}.\n`)
} finally {
  await browser.close()
}
