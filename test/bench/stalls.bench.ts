// Stops the server's process twice during a round, as a busy laptop or a long garbage collection would, and counts the
// messages that look late or early. It needs SIGSTOP, which Windows lacks.

import { integerOption } from '#server/cli/options.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { benchCommand, report } from './command.ts'
import { forkBenchProcess, serve, SERVE, sleep } from './server-process.ts'

const STOP_COUNT = 2
const STOP_MS = 600
const SECONDS = 45
const LATE_PERCENT_MAX = 5

if (process.argv.includes(SERVE)) await serve()
else await measure()

async function measure(): Promise<void> {
  const command = benchCommand('stalls')
    .addOption(integerOption('--students <n>', 'the size of the class', 5, STUDENTS_MAX).default(40))
    .parse()
  // The server's process runs this file too, and must not start the load generator's timer.
  const { measureClass, NOTICEABLE_MS } = await import('./hall/measure-class.ts')
  const server = forkBenchProcess(import.meta.url)
  async function disturb(): Promise<void> {
    for (let count = 0; count < STOP_COUNT; count++) {
      await sleep((SECONDS * 1_000) / (STOP_COUNT + 1))
      server.kill('SIGSTOP')
      await sleep(STOP_MS)
      server.kill('SIGCONT')
    }
  }
  const play = { seconds: SECONDS, mistakes: 10, browsers: false, disturb }
  const measured = await measureClass(server, command.opts().students, play)
  const tolerance = { absolute: 3 }
  report(command, {
    data: measured,
    notes: [`${measured.deliveryCount} messages in ${SECONDS} s, with ${STOP_COUNT} stops of ${STOP_MS} ms.`],
    metrics: [
      { name: `over ${NOTICEABLE_MS} ms late, %`, value: measured.latePercent, tolerance, goal: LATE_PERCENT_MAX },
      { name: `over ${NOTICEABLE_MS} ms early, %`, value: measured.earlyPercent, tolerance },
    ],
  })
}
