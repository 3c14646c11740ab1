// The coach of `election`: lead only with a majority, serve only with a lease, and vote once per term.

import type { PlayText } from '#text/missions/election'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE, receiveAfterPause } from '../../kit/play.ts'
import type { ElectionTypes } from '../state.ts'
import { drawCluster } from './cluster.ts'
import type { ClusterPicture, Member } from './cluster.ts'

type Step = ScriptStep<ElectionTypes>
type Lesson = CoachLesson<ElectionTypes>

const REQUEST: Step = { request: { kind: 'request', id: 1 } }

const grants = (from: NodeId): Step[] => receiveAfterPause(from, { kind: 'vote', term: 1, granted: true })
const acknowledges = (from: NodeId, seq: number): Step[] =>
  receiveAfterPause(from, { kind: 'heartbeat-ack', term: 1, seq })
const requestsVote = (from: NodeId): Step[] => receiveAfterPause(from, { kind: 'request-vote', term: 1 })
const heartbeatOf = (from: NodeId, term: number): Step[] => receiveAfterPause(from, { kind: 'heartbeat', term, seq: 1 })

const twoVotes: Step[] = [{ act: { kind: 'start-election' } }, ...grants('B')]
const winElection: Step[] = [
  ...grants('C'),
  PAUSE,
  { act: { kind: 'become-leader' } },
  PAUSE,
  ...acknowledges('B', 1),
  ...acknowledges('C', 1),
]

/** Returns the nodes that voted for the first of them, which leads. */
const electorate = (term: number, leader: NodeId, ...voters: NodeId[]): Member[] =>
  [leader, ...voters].map(id => ({ id, term, votedFor: [leader], isLeader: id === leader }))

/** Returns a picture in which A leads term 1 with B, while D leads the other three. */
const twoLeaders = (rivalTerm: number, ownLabel: string, rivalLabel: string): ClusterPicture => ({
  ownId: 'A',
  members: [...electorate(1, 'A', 'B'), ...electorate(rivalTerm, 'D', 'C', 'E')],
  groups: [
    { first: 0, count: 2, label: ownLabel, color: 'accent-ink' },
    { first: 2, count: 3, label: rivalLabel, color: 'fault' },
  ],
  cutOff: ['C', 'D', 'E'],
})

/** Returns a picture in which nobody has replaced A, which is just as possible for all that A knows. */
const slowFollowers = (labelOfB: string, { pictures: t }: PlayText): ClusterPicture => ({
  ownId: 'A',
  members: electorate(1, 'A', 'B', 'C', 'D', 'E'),
  groups: [
    { first: 0, count: 2, label: labelOfB, color: 'accent-ink' },
    { first: 2, count: 3, label: t.maybeSlow, color: 'ink-2' },
  ],
})

const discardedVotes = ({ pictures: t }: PlayText): ClusterPicture => ({
  ownId: 'A',
  members: ['A', 'B', 'C', 'D', 'E'].map(id => ({ id, term: id === 'A' ? 2 : 1, votedFor: ['A'] })),
  groups: [{ first: 1, count: 4, label: t.discardedVotes, color: 'fault' }],
})

const doubleVote = ({ pictures: t }: PlayText): ClusterPicture => ({
  ownId: 'A',
  members: [
    ...electorate(1, 'B', 'D'),
    { id: 'A', term: 1, votedFor: ['B', 'C'] },
    ...electorate(1, 'C', 'E').toReversed(),
  ],
  groups: [
    { first: 0, count: 3, label: t.leadsWith({ node: 'B', votes: 3 }), color: 'ink' },
    { first: 2, count: 3, label: t.leadsWith({ node: 'C', votes: 3 }), color: 'fault' },
  ],
})

export function createCoachLessons(t: PlayText): Lesson[] {
  const { majority, lease, oneVote } = t.coach
  const { pictures } = t
  return [
    {
      script: twoVotes,
      rightOption: 'wait',
      sequel: winElection,
      success: majority.success,
      otherOptions: { 'become-leader': majority.lead, 'start-election': majority.startAgain },
      drawRisk: (_self, context, option) =>
        drawCluster(
          option === 'start-election'
            ? discardedVotes(t)
            : twoLeaders(1, pictures.youLeadWith({ votes: 2 }), pictures.leadsWith({ node: 'D', votes: 3 })),
          context,
          t,
        ),
    },
    {
      script: [...twoVotes, ...winElection, { afterMs: 10_000 }, ...acknowledges('B', 3), { afterMs: 3_000 }, REQUEST],
      rightOption: 'wait',
      sequel: [...heartbeatOf('D', 2), PAUSE, { act: { kind: 'redirect', request: 1, to: 'D' } }],
      success: lease.success,
      otherOptions: {
        serve: lease.serve,
        redirect: lease.redirect,
        'step-down': { ...lease.stepDown, isDetour: true },
      },
      drawRisk: (_self, context, option) =>
        drawCluster(
          option === 'serve'
            ? twoLeaders(2, pictures.youServe, pictures.serves({ node: 'D' }))
            : slowFollowers(
                option === 'redirect' ? pictures.sendsBack({ node: 'B' }) : pictures.follows({ node: 'B' }),
                t,
              ),
          context,
          t,
        ),
    },
    {
      script: [...requestsVote('B'), { act: { kind: 'grant-vote', message: 1 } }, ...requestsVote('C')],
      rightOption: 'deny-vote',
      sequel: heartbeatOf('B', 1),
      success: oneVote.success,
      otherOptions: { 'grant-vote': oneVote.grant },
      drawRisk: (_self, context) => drawCluster(doubleVote(t), context, t),
    },
  ]
}
