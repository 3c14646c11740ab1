// Runs the failover drill with three servers, twelve classes and 300 students. The reference is the time in which
// Colyseus's health checks find a process dead, since timeouts and not computation decide how long a failover takes.

import { Deployment } from '../server/harness/deployment.ts'
import { findProblems, runDrill } from '../server/ownership/drill.ts'
import { checkRatio, parseJsonFlag, printReport } from './measure.ts'

const SIZE = { classes: 12, studentsPerClass: 25, actionIntervalMs: 3_000, redisOutageMs: 30_000 }
/** Two health checks of two seconds each. */
const DETECTION_MS = 4_000
/** 15 s. */
const DETECTIONS_MAX = 3.75

const json = parseJsonFlag(process.argv.slice(2))
const deployment = new Deployment()
try {
  await deployment.start()
  const results = await runDrill(deployment, SIZE)
  const problems = results.flatMap(findProblems)
  const slowestMs = Math.max(...results.map(({ backMs }) => backMs))
  const limit = checkRatio('Slowest failover', slowestMs, DETECTION_MS, DETECTIONS_MAX)
  const ok = problems.length === 0 && limit.ok
  printReport(
    json,
    { bench: 'failover', results, ok },
    ['', 'all back, s', 'acknowledged', 'lost', 'twice', 'second writes', 'bystanders', 'crashes', 'classes'],
    results.map(({ failure, backMs, acknowledged, lost, duplicated, secondWrites, bystanders, crashed, placement }) => [
      failure,
      backMs === 0 ? '-' : (backMs / 1_000).toFixed(1),
      ...[acknowledged, lost, duplicated, secondWrites, bystanders, crashed.length].map(String),
      placement.join('/'),
    ]),
    ['', 'Every round resumed by itself.', ...problems, limit.text],
  )
  process.exitCode = ok ? 0 : 1
} catch (error) {
  for (const { name, process: server } of deployment.servers) process.stderr.write(`Server ${name}:\n${server.err()}\n`)
  throw error
} finally {
  await deployment.remove()
}
