// A leader that commits alone, and voters that ignore the candidate's log (Ongaro and Ousterhout, "In Search of an
// Understandable Consensus Algorithm", 2014, sections 5.3 and 5.4.1).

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
  hasWrite,
  sendTimer,
  startWithLeader,
  write,
} from './replicated-log.ts'

const t = texts.earlyAck
const { send, follow, elect } = texts.rules

/** A partition that stops x=1 also stops the next heartbeat, and ends before B asks for votes. */
const PARTITION_MS = 13_000

/** A confirmed a write that neither B nor its voter had by the election. */
function explainEarlyAck(win: Evidence<ReplicatedLogTypes>): Explanation | undefined {
  const [at, vote] = [win.replyTo(0), findVoteAgainstWrite(win)]
  if (at === undefined || vote?.node !== 'C' || vote.n < at.n || hasWrite(win.stateBefore(vote))) return undefined
  return { at, flaw: t.rules.commitAlone, text: t.earlyAck }
}

/** A node that had the write elected B. */
function explainUncleanElection(win: Evidence<ReplicatedLogTypes>): Explanation | undefined {
  const at = findVoteAgainstWrite(win)
  if (at === undefined || !hasWrite(win.stateBefore(at))) return undefined
  return { at, flaw: t.rules.electAnyLog, text: t.uncleanElection }
}

export const earlyAck = defineSeries<ReplicatedLogTypes>({
  missionId: 'replicated-log',
  setup: {
    durationMs: 28_500,
    timings: { heartbeatIntervalMs: 10_000, timeoutMinMs: 18_000 },
    replaces: () => NO_VOTE_RETRY,
    prepareNode: startWithLeader(3_000),
    requests: [{ atMs: 2_000, node: 'A', operation: write(1, 1) }],
    tools: { partition: PARTITION_MS },
    stepMs: 2_000,
    conditions: confirmedThenDeleted,
    invariant: 'no-lost-commit',
    rules: [t.rules.commitAlone, send, follow, elect],
    legend: texts.legend,
    timers: [sendTimer('A'), electionTimer],
    labels: createLabels({ showsTerms: false }),
  },
  puzzles: [
    // Its voters compare logs. Otherwise the attack on the sequel would win here too, without using the early OK.
    {
      id: 'early-ack',
      misconceptions: ['commits-alone'],
      attack: ['partition A 2400'],
      explain: explainEarlyAck,
      text: t.earlyAck,
    },
    {
      id: 'unclean-election',
      misconceptions: ['any-log'],
      tools: { partition: PARTITION_MS, drop: 0 },
      rules: [t.rules.commit, send, follow, t.rules.electAnyLog],
      attack: ['partition B 2400'],
      explain: explainUncleanElection,
      text: t.uncleanElection,
    },
  ],
  fix: { rules: [t.rules.commit, send, follow, elect] },
  ending: t.ending,
  source: {
    title: 'Apache Kafka: KIP-106, on unclean leader election',
    url: 'https://cwiki.apache.org/confluence/display/KAFKA/KIP-106+-+Change+Default+unclean.leader.election.enabled+from+True+to+False',
    isRelated: true,
  },
})
