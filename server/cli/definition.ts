import type { Command } from '@commander-js/extra-typings'
import type { SwarmStatus } from './swarm/swarm.ts'

export type ExitStatus = SwarmStatus | 2 | 3

/**
 * A command's result. `lines` are sanitised before printing. `parts` are chunks of a file and are printed as they are,
 * so they must contain no control characters other than line breaks. `notes` go to stderr.
 */
export type CommandResult = ({ lines: string[] } | { parts: Iterable<string> }) & {
  notes?: string[]
  status: ExitStatus
}

/**
 * Gives a command its arguments, options, help and action. The action passes its result to `finish`, unless the command
 * keeps running.
 */
export type CommandDefinition = (command: Command, finish: (result: CommandResult) => void) => void
