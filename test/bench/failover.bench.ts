// Runs the failover drill with three servers, twelve classes and 300 students. The reference is the time in which
// Colyseus's health checks find a process dead, since timeouts and not computation decide how long a failover takes.

import { Deployment } from '../server/harness/deployment.ts'
import { findProblems, runDrill } from '../server/ownership/drill.ts'
import { NOISE } from './baseline.ts'
import { benchCommand, report } from './command.ts'

const SIZE = { classes: 12, studentsPerClass: 25, actionIntervalMs: 3_000, redisOutageMs: 30_000 }
/** Two health checks of two seconds each. */
const DETECTION_MS = 4_000
const FAILOVER_MS_MAX = 15_000

const command = benchCommand('failover').parse()
const deployment = new Deployment()
try {
  await deployment.start()
  const results = await runDrill(deployment, SIZE)
  const problems = results.flatMap(findProblems)
  const slowestMs = Math.max(...results.map(({ backMs }) => backMs))
  report(command, {
    data: { results },
    table: [
      ['', 'all back, s', 'acknowledged', 'lost', 'twice', 'second writes', 'bystanders', 'crashes', 'classes'],
      ...results.map(
        ({ failure, backMs, acknowledged, lost, duplicated, secondWrites, bystanders, crashed, placement }) => [
          failure,
          backMs === 0 ? '-' : (backMs / 1_000).toFixed(1),
          ...[acknowledged, lost, duplicated, secondWrites, bystanders, crashed.length].map(String),
          placement.join('/'),
        ],
      ),
    ],
    notes: ['Every round resumed by itself.', ...problems],
    metrics: [
      {
        name: 'slowest failover, ms',
        value: slowestMs,
        reference: DETECTION_MS,
        tolerance: NOISE.wallClock,
        goal: FAILOVER_MS_MAX,
      },
      { name: 'problems', value: problems.length, goal: 0 },
    ],
  })
} catch (error) {
  for (const { name, process: server } of deployment.servers) process.stderr.write(`Server ${name}:\n${server.err()}\n`)
  throw error
} finally {
  await deployment.remove()
}
