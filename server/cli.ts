// The entry point of the `netsplit` command. Writes the command's output and sets the exit status.

import { runCommandLine } from './cli/command.ts'
import { describeFileError } from './cli/files.ts'

for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // A reader such as `head` may close the pipe early, which is not a failure.
    if (error.code === 'EPIPE') return
    process.exitCode = 2
    if (stream === process.stdout)
      process.stderr.write(`netsplit: Cannot write the output: ${describeFileError(error)}.\n`)
  })
}
const outcome = await runCommandLine(process.argv.slice(2))
if (outcome !== null) {
  process.exitCode = outcome.status
  if (outcome.err !== '') process.stderr.write(outcome.err)
  for (const part of outcome.out) {
    // Waits for each write, in case the reader is slow. The error handler above deals with a closed pipe or a full
    // disk.
    const error = await new Promise<Error | null | undefined>(resolve => {
      process.stdout.write(part, resolve)
    })
    if (error instanceof Error) break
  }
}
