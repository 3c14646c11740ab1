import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Json } from '../../../sim/model/types.ts'
import { invariants } from '../claims.ts'
import type { InvariantId } from '../claims.ts'
import type { Command } from '../types.ts'
import { command } from './names-en.ts'

/** Two reads of one key look alike: their customers tell them apart. */
function told(value: Json | undefined, rival: Json | undefined): string {
  const one = value as Command
  if (one === null) return command(one)
  const whose = command(one) === command(rival as Command) ? ` (request ${one.number} of client ${one.customer})` : ''
  return `“${command(one)}”${whose}`
}

/** The shared claims in their own words, but for commands, which are told as the screen tells them. */
export const english: { readonly [C in InvariantId]: InvariantText } = {
  ...invariants,
  'log-matching': {
    ...invariants['log-matching'],
    sentence: v =>
      v['firstBefore'] === v['secondBefore']
        ? `Entry ${v['index']} of term ${v['term']} was ${told(v['firstCommand'], v['secondCommand'])} at ${v['first']}, and ${told(v['secondCommand'], v['firstCommand'])} at ${v['second']}.`
        : invariants['log-matching'].sentence(v),
  },
  'no-lost-commit': {
    ...invariants['no-lost-commit'],
    // “A committed entry 7” would read as if A were an article.
    sentence: v => `Node ${invariants['no-lost-commit'].sentence(v)}`,
  },
  'state-machine-safety': {
    ...invariants['state-machine-safety'],
    sentence: v =>
      `As entry ${v['index']}, ${v['first']} applied ${told(v['firstCommand'], v['secondCommand'])}, and later ${v['second']} applied ${told(v['secondCommand'], v['firstCommand'])}.`,
  },
}
