import { formatSeconds } from '../../../invariants/common/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'

export type InvariantsWords = {
  readonly [C in 'no-lost-update' | 'fencing-monotonic' | 'one-holder' | 'lease-kept' | 'writes-apart']: InvariantText
}

export const english: InvariantsWords = {
  'no-lost-update': {
    statement: 'No two clients are told the same count.',
    prevention: 'The file refuses every token below the highest that it has seen, in a read or in a write.',
    sentence: v =>
      `${v['first']} told a client the count ${v['count']} at ${formatSeconds(v['firstMs'])}. ${v['second']} told another the same at ${formatSeconds(v['atMs'])}: one add is lost.`,
  },
  'fencing-monotonic': {
    statement: 'The file accepts no token below the highest that it has seen.',
    prevention:
      'Keep the highest token on disk. Compare every write with it, and refuse what is lower. That needs no clock, and no longer lease can replace it.',
    sentence: v =>
      `${v['store']} accepted a write with token ${v['token']} at ${formatSeconds(v['atMs'])}. It had seen token ${v['highest']} at ${formatSeconds(v['seenMs'])}.`,
  },
  'one-holder': {
    statement: 'No two workers have a lease at once.',
    prevention: 'Grant the lock only when it was given back, or when its lease is over. Silence is not enough.',
    sentence: v =>
      `${v['lock']} granted the lock to ${v['second']} at ${formatSeconds(v['secondMs'])}. The lease of ${v['first']} ran until ${formatSeconds(v['untilMs'])}.`,
  },
  'lease-kept': {
    statement: 'No worker writes after the end of its lease.',
    prevention:
      'Count from your ask: the lock begins later, so you stop first. But even a write that leaves in time can arrive late. Only the token stops it.',
    sentence: v =>
      `${v['node']} wrote with token ${v['token']} at ${formatSeconds(v['atMs'])}. That lease had ended at ${formatSeconds(v['endsMs'])}.`,
  },
  'writes-apart': {
    statement: 'No write lands between two writes of another lease.',
    prevention: 'Once the file has seen a higher token, it refuses the lower one for ever.',
    sentence: v =>
      `${v['resource']} stored writes with token ${v['outerGrant']} at ${formatSeconds(v['firstMs'])} and at ${formatSeconds(v['againMs'])}. Between them it stored one of ${v['inner']}, with token ${v['innerGrant']}.`,
  },
}
