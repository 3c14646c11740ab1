// The English text of the start positions. A briefing must not give away the mistake that its position invites.

import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'

/** How many entries a node lost. */
type Truncation = { node: string; count: number }

export const english = {
  picture: {
    legend: 'The logs at the start: each entry shows its term.',
    lost: 'Struck out: truncated in this round.',
  },
  figure7: {
    intro: {
      title: 'Raft’s Figure 7: seven logs',
      brief:
        'Several leaders crashed and left seven different logs. Some lack entries, and some have entries that no other node has. All nodes are now running, and there is no leader. Compare last entries before you vote. Then help the new leader repair the logs. Who can win? Which entries will be truncated?',
      runbook: [
        {
          atMs: 0,
          cue: 'Seven logs, no leader. G, with eleven entries, requests votes first, then F. Ask who will vote for them.',
        },
        {
          atMs: 40_000,
          cue: 'The new leader backs up in each log until an entry matches, and replaces the rest. Watch F and G.',
        },
        {
          atMs: 90_000,
          cue: 'Once all logs are repaired, the fault plan crashes the leader. Ask who can be elected now.',
        },
      ],
    },
    closing: {
      question: 'Who can be elected, what is truncated, and what survives?',
      answer:
        'A, B, D or E: only they can get four votes. The last term counts first, so G’s long log is the least up to date. All four have entries 1 to 9, so these survive. F always loses its last two entries, and G its last eight. What happens to entries 10 to 12 depends on who wins.',
    },
    noWinner: 'Nobody was elected.',
    won: (node: string): string => `${node} was elected first.`,
    wonWrongly: (node: string): string => `${node} was elected first, against the rules.`,
    losers: (nodes: readonly string[]): string => `${formatList(nodes)} requested votes but did not win.`,
    laterLeaders: (nodes: readonly string[]): string => `Later leaders: ${nodes.join(', ')}.`,
    truncations: (truncations: readonly Truncation[]): string =>
      truncations.length === 0
        ? 'Nothing was truncated.'
        : `Entries truncated: ${formatList(truncations.map(({ node, count }) => `${count} at ${node}`))}.`,
    prefixSurvived: 'Entries 1 to 9 of the majority survived.',
    prefixTruncated: 'Even some of the majority’s entries 1 to 9 were truncated.',
  },
  figure8: {
    intro: {
      title: 'Raft’s Figure 8: an old entry',
      brief:
        'You join in term 4, after two leaders crashed. A is now the leader, and has been replicating an entry from term 2 that was never committed. If you are A, decide what to commit and when. Otherwise, vote and accept entries by the rules. Watch what happens to entry 2.',
      runbook: [
        {
          atMs: 0,
          cue: 'A knows that three of five have entry 2. It has about 25 s. Do not help: either choice is instructive.',
        },
        {
          atMs: 12_000,
          cue: 'A is still partitioned. E returns with a different entry 2, of term 3. Only E can get a majority.',
        },
        {
          atMs: 30_000,
          cue: 'When a majority follows E, the partitions heal. Look at A’s log, then end the round.',
        },
      ],
    },
    closing: {
      question: 'Entry 2, of an old term, is on three of five disks. Is it committed?',
      answer:
        'No. E’s log ends in term 3, which is higher than 2. So B, C and D may elect E, and E replaces entry 2. A must first replicate entry 3, of its current term, on a majority. Then E cannot win, and entry 2 is committed with entry 3: play “the other ending” to see it.',
    },
    verdicts: {
      unsafeCommitLost: 'Entry 2 was committed too early, and was overwritten.',
      unsafeCommitSurvived: 'Entry 2 was committed too early. This time it survived.',
      overwrittenUncommitted: 'A was right to wait: entry 2 was overwritten, and nobody relied on it.',
      safeCommit: 'Entry 2 was committed with a newer entry, as it must be.',
      undecided: 'Entry 2 was neither committed nor overwritten.',
    },
    committed: (node: string, time: string): string => `${node} committed it at ${time}.`,
    elected: (node: string, term: number, time: string): string => `${node} won term ${term} at ${time}.`,
    lostMajority: (time: string): string => `At ${time} the entry lost its majority.`,
    finalReplicas: (replicas: number): string => `In the end ${replicas} of 5 disks had it.`,
  },
  figure8e: {
    title: 'Raft’s Figure 8: the other ending',
    brief:
      'The same logs as in Figure 8, but with different faults. A leads term 4. Its entry 2, from term 2, was never committed. Entry 3 is from its current term. If you are A, decide what to commit and when. Otherwise, accept entries and vote by the rules. Can E still win when it returns?',
    runbook: [
      { atMs: 0, cue: 'As before, three of five have entry 2. This time A returns first, and E stays partitioned.' },
      { atMs: 12_000, cue: 'A sends entry 3. Once a majority has it, one commit covers entries 2 and 3.' },
      { atMs: 60_000, cue: 'E returns and requests votes. Ask why it cannot win now.' },
    ],
    answer:
      'Not by itself. But once entry 3, of term 4, is on a majority, those logs end in a higher term than E’s. Those nodes deny E their votes, so every later leader has entries 2 and 3. Committing entry 3 also commits entry 2.',
  },
}

/** The text of the start positions in any language. */
export type PositionText = Translation<typeof english>
