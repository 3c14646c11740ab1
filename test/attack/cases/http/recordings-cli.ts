import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { hostileRecordings } from '../../hostile-recordings.ts'
import { BUILT_PROGRAM } from '../../../helpers/built-program.ts'
import { deleteFolder } from '../../../helpers/cleanup.ts'

/** Limits on heap and CPU time for one recording. Wall-clock time is unreliable on a busy machine. */
const HEAP_MB = 1_500
const CPU_S_MAX = 90
const TIMEOUT_MS = 600_000
const REPORT_CPU_MODULE = `data:text/javascript,${encodeURIComponent('process.on("exit", () => process.stderr.write(`cpu ${process.cpuUsage().user}\\n`))')}`

export const recordingsCli: Attack = {
  description: 'huge and hostile recordings, for the command line',
  isSlow: true,
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'netsplit-hostile-'))
    const file = join(folder, 'round.jsonl.gz')
    const cpuTimesS: number[] = []
    try {
      for (const [description, bytes] of hostileRecordings()) {
        writeFileSync(file, bytes)
        const child = spawn(
          process.execPath,
          [`--max-old-space-size=${HEAP_MB}`, '--import', REPORT_CPU_MODULE, BUILT_PROGRAM, 'replay', file],
          { stdio: ['ignore', 'ignore', 'pipe'], timeout: TIMEOUT_MS },
        )
        let stderr = ''
        child.stderr.setEncoding('utf8').on('data', (chunk: string) => {
          stderr = (stderr + chunk).slice(-20_000)
        })
        const [status] = (await once(child, 'close')) as [number | null]
        const cpuS = Number(/cpu (\d+)/.exec(stderr)?.[1]) / 1e6
        assertBlocked(
          status !== null && status <= 2,
          `${description}: the program ${stderr.includes('heap out of memory') ? 'ran out of memory' : 'came to no end'}`,
        )
        assertBlocked(cpuS < CPU_S_MAX, `${description}: it took ${cpuS.toFixed(0)} s of processor time`)
        cpuTimesS.push(cpuS)
      }
      return `${cpuTimesS.length} were read or refused, each in ${HEAP_MB} MB and at most ${Math.max(...cpuTimesS).toFixed(0)} s`
    } finally {
      deleteFolder(folder)
    }
  },
}
