// Two leaders in one term, because a node votes twice (Ongaro and Ousterhout, "In Search of an Understandable Consensus
// Algorithm", 2014, section 5.2).

import { texts } from '#text/puzzles/election'
import type { ElectionTypes } from '../../missions/election/state.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleText, StateCondition } from '../puzzle.ts'
import { describeRole, electionTimer, labels } from './election.ts'

const t = texts.doubleVote
const FIRST_TIMEOUTS_MS: { readonly [node: NodeId]: number } = { A: 1_000, B: 18_000, C: 11_000 }
const LATER_TIMEOUT_MS = 18_000

/** `describeVote` words the bar of a follower that has voted. */
function withVoting(
  rule: PuzzleText,
  describeVote: (vote: { term: number; node: NodeId; isOnDisk: boolean }) => string,
) {
  const voteLabels: PuzzleLabels<ElectionTypes> = {
    ...labels,
    state(self, syncedDisk) {
      const { term, votedFor: node } = self.disk
      if (self.memory.role !== 'follower') return describeRole(self)
      if (node === null) return { label: t.noVote({ term }), tone: 'idle' }
      const isOnDisk = syncedDisk.term === term && syncedDisk.votedFor === node
      return { label: describeVote({ term, node, isOnDisk }), tone: node === 'A' ? 'active' : 'rival' }
    },
  }
  return { labels: voteLabels, rules: [t.rules.election, rule, t.rules.lead, t.rules.follow] }
}

const leadsFirstTerm = (node: NodeId): StateCondition<ElectionTypes> => ({
  text: t.condition({ node }),
  node,
  label: texts.labels.roles.leader({ term: 1 }),
  isReached: ({ disk, memory }) => memory.role === 'leader' && disk.term === 1,
  needsTimer: { timer: electionTimer(node), miss: texts.noElection },
})

/** Returns the two votes that first made a node the leader. It cast its own when it asked for the other. */
function votesFor(win: Evidence<ElectionTypes>, candidate: NodeId) {
  const elected = win.facts('acted', candidate).find(({ action }) => action.kind === 'become-leader')
  const isEarlier = ({ n }: { n: number }): boolean => n < (elected?.n ?? 0)
  const counted = win.delivered('vote', candidate).findLast(isEarlier)
  return [
    win.sent('request-vote', candidate).findLast(isEarlier),
    win.sent('vote').find(({ message }) => message === counted?.message),
  ].flatMap(vote => (vote?.body.term === 1 ? { ...vote, candidate } : []))
}

/** One node is in both majorities. `hasForgotten` says whether it lost its power between its two votes. */
const explainWith =
  (text: Explanation['text'], flaw: PuzzleText, { hasForgotten }: { hasForgotten: boolean }) =>
  (win: Evidence<ElectionTypes>): Explanation | undefined => {
    const votes = [...votesFor(win, 'A'), ...votesFor(win, 'C')].toSorted((a, b) => a.n - b.n)
    const at = votes.find(vote => votes.some(({ node, n }) => node === vote.node && n < vote.n))
    const first = votes.find(({ node }) => node === at?.node)
    if (at === undefined || first === undefined) return undefined
    if (win.facts('crashed', at.node).some(({ n }) => first.n < n && n < at.n) !== hasForgotten) return undefined
    const nameOf = ({ candidate }: typeof at): string => (candidate === at.node ? t.itself : candidate)
    return { at, flaw, text, values: { first: nameOf(first), second: nameOf(at) } }
  }

export const doubleVote = defineSeries<ElectionTypes>({
  missionId: 'election',
  setup: {
    ...withVoting(t.rules.voteAlways, t.vote),
    durationMs: 17_000,
    misconceptions: ['double-voter'],
    timings: {
      // The second heartbeat comes after the diagram. Without it, the followers of a healthy leader would time out.
      heartbeatIntervalMs: 14_000,
      voteDelayMs: 0,
      voteRetryMs: NEVER_MS,
      timeoutMinMs: LATER_TIMEOUT_MS,
      timeoutMaxMs: LATER_TIMEOUT_MS,
    },
    prepareNode({ id, memory }, restarted) {
      if (!restarted) memory.firstTimeoutMs = FIRST_TIMEOUTS_MS[id] ?? null
    },
    requests: [],
    tools: { drop: 0 },
    stepMs: 2_000,
    conditions: [leadsFirstTerm('A'), leadsFirstTerm('C')],
    invariant: 'election-safety',
    legend: t.legend,
    timers: ['A', 'B', 'C'].map(electionTimer),
  },
  puzzles: [
    {
      id: 'double-vote',
      attack: ['drop A>C ask-vote 1 #1', 'drop A>C heartbeat 1.1 #1'],
      explain: explainWith(t.doubleVote, t.rules.voteAlways, { hasForgotten: false }),
      text: t.doubleVote,
    },
    {
      id: 'forgotten-vote',
      ...withVoting(t.rules.voteInMemory, t.storedVote),
      misconceptions: ['forgetful-voter'],
      tools: { drop: 0, 'power-cut': 1_000 },
      attack: ['drop A>C ask-vote 1 #1', 'drop A>C heartbeat 1.1 #1', 'power-cut B 10400'],
      explain: explainWith(t.forgottenVote, t.rules.voteInMemory, { hasForgotten: true }),
      text: t.forgottenVote,
    },
  ],
  fix: withVoting(t.rules.voteOnDisk, t.storedVote),
  ending: t.ending,
  source: {
    title: 'Zeebe issue 5356: Raft elects two leaders at the same term',
    url: 'https://github.com/camunda/camunda/issues/5356',
    isRelated: true,
  },
})
