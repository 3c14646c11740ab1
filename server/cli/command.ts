import { VERSION } from '#shared/version.ts'
import type { SwarmStatus } from './swarm/swarm.ts'
import { UsageError } from './usage.ts'

const help = `netsplit [command] [options]

  serve    starts the server (the default)
  backup   writes all classes, work and recordings to a file, also while the server runs
  restore  restores a backup
  classes  lists the classes, deletes one, or issues a new instructor key
  sim      plays a mission with bots, for one seed or many, and lists the violations
  plan     validates a fault plan and prints it as a timeline, or generates a random one
  replay   runs a recording again, verifies its digests and lists its violations
  report   reports on a recorded round and on each of its nodes: text, JSON or a table
  check    checks histories against a consistency model and prints a minimal violation
  lab      runs the heartbeat experiment: false suspicions against detection time
  export   converts a recording for other tools: Jepsen, ShiViz, JSON, CSV
  strip    removes typed text, which may name a person, from a recording

Run netsplit COMMAND --help for details, and netsplit --version for the version.
Exit status: 0 success, 1 a violation, a digest mismatch or a damaged recording,
2 bad arguments or a file that cannot be read or written, 3 a verdict is unknown, 130 stopped by Ctrl-C.`

type Status = SwarmStatus | 2 | 3

/**
 * A command's result. `lines` are sanitised before printing. `parts` are chunks of a file and are printed as they are,
 * so they must contain no control characters other than line breaks. `notes` go to stderr.
 */
type CommandResult = ({ lines: string[] } | { parts: Iterable<string> }) & { notes?: string[]; status: Status }
/**
 * Commands are imported on demand. Loading all 240 modules takes half a second, and checking a history needs no
 * missions.
 */
const commands: { readonly [name: string]: (args: readonly string[]) => Promise<CommandResult | null> } = {
  serve: async args => (await import('./commands/serve.ts')).runServe(args),
  backup: async args => (await import('./commands/backup.ts')).runBackup(args),
  restore: async args => (await import('./commands/backup.ts')).runRestore(args),
  classes: async args => (await import('./commands/classes.ts')).runClasses(args),
  sim: async args => (await import('./commands/sim.ts')).runSim(args),
  plan: async args => (await import('./commands/plan.ts')).runPlan(args),
  replay: async args => (await import('./commands/replay.ts')).runReplay(args),
  report: async args => (await import('./commands/report.ts')).runReport(args),
  check: async args => (await import('./commands/check.ts')).runCheck(args),
  lab: async args => (await import('./commands/lab.ts')).runLab(args),
  export: async args => (await import('./commands/export.ts')).runExport(args),
  strip: async args => (await import('./commands/strip.ts')).runStrip(args),
}

/** A command's stdout (chunks that may be generated lazily), stderr and exit status. */
export interface CommandLineOutput {
  out: Iterable<string>
  err: string
  status: Status
}

async function run(args: readonly string[]): Promise<CommandResult | null> {
  const [name = 'serve', ...rest] = args
  if (name === 'help' || name === '--help' || name === '-h') return { lines: [help], status: 0 }
  if (name === '--version' || name === '-v') return { lines: [VERSION], status: 0 }
  if (name.startsWith('--')) return run(['serve', ...args])
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (command === undefined)
    throw new UsageError(
      `There is no command ${JSON.stringify(name)}; the commands are ${Object.keys(commands).join(', ')}.`,
    )
  return command(rest)
}

/**
 * Replaces control and bidirectional characters, so that text from an untrusted file cannot manipulate the terminal.
 */
const sanitize = (text: string): string =>
  text.replace(/[^\P{Cc}\n]|[\u200e\u200f\u061c\u202a-\u202e\u2066-\u2069]/gu, '?')

/**
 * Runs a command line. A `UsageError` becomes exit status 2. Returns null if the command keeps running, as `serve`
 * does.
 */
export async function runCommandLine(args: readonly string[]): Promise<CommandLineOutput | null> {
  try {
    const result = await run(args)
    if (result === null) return null
    const err = (result.notes ?? []).map(note => `netsplit: ${sanitize(note)}\n`).join('')
    return {
      out: 'parts' in result ? result.parts : result.lines.map(line => `${sanitize(line)}\n`),
      err,
      status: result.status,
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return { out: [], err: `netsplit: ${error.message}\n`, status: 2 }
  }
}
