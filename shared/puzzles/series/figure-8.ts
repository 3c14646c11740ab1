// A leader that commits an entry of an earlier term by counting its replicas: Figure 8 of Ongaro and Ousterhout, "In
// Search of an Understandable Consensus Algorithm", 2014, reduced to three nodes. The run begins at its step (c).

import { texts } from '#text/puzzles/replicated-log'
import type { ReplicatedLogTypes } from '../../missions/replicated-log/state.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation } from '../puzzle.ts'
import {
  NO_VOTE_RETRY,
  confirmedThenDeleted,
  createLabels,
  electionTimer,
  findVoteAgainstWrite,
  sendTimer,
  startWithLeader,
  write,
} from './replicated-log.ts'

const t = texts.figure8
const otherRules = [t.rules.send, texts.rules.follow, t.rules.elect]

/** A counted C's replica of x=1, and C's log still ended with that entry when it elected B. */
function explain(win: Evidence<ReplicatedLogTypes>): Explanation | undefined {
  const [at, vote] = [win.replyTo(0), findVoteAgainstWrite(win)]
  if (at === undefined || vote?.node !== 'C' || win.stateAt('A', at.atMs).memory.matchIndex['C'] !== 1) return undefined
  if (win.stateBefore(vote).disk.log.at(-1)?.term !== 1) return undefined
  return { at, flaw: t.rules.commitAnyTerm, text: t.figure8 }
}

export const figure8 = defineSeries<ReplicatedLogTypes>({
  missionId: 'replicated-log',
  setup: {
    durationMs: 26_900,
    timings: { heartbeatIntervalMs: 8_000, timeoutMinMs: 13_000 },
    replaces: () => NO_VOTE_RETRY,
    // A led term 1 and B term 2, and neither replicated its entry. The client of x=1 still waits.
    prepareNode: startWithLeader(2_000, 3, {
      A: [
        { term: 1, command: write(1, 1) },
        { term: 3, command: null },
      ],
      B: [{ term: 2, command: write(2, 2) }],
    }),
    requests: [{ atMs: 0, node: 'A', operation: write(1, 1) }],
    tools: { drop: 0 },
    conditions: confirmedThenDeleted,
    invariant: 'no-lost-commit',
    rules: [t.rules.commitAnyTerm, ...otherRules],
    legend: t.legend,
    timers: [sendTimer('A'), electionTimer],
    labels: createLabels({ showsTerms: true }),
  },
  puzzles: [
    {
      id: 'figure-8',
      misconceptions: ['counts-old-terms'],
      attack: ['drop A>B append 3.0+1 #1', 'drop A>C append 3.1+1 #1', 'drop A>B append 3.1+1 #1'],
      explain,
      text: t.figure8,
    },
  ],
  fix: { rules: [t.rules.commitOwnTerm, ...otherRules] },
  ending: t.ending,
  source: {
    title: 'Ongaro and Ousterhout: In Search of an Understandable Consensus Algorithm',
    url: 'https://raft.github.io/raft.pdf',
  },
})
