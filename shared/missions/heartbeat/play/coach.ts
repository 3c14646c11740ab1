// The coach of `heartbeat`: wait for a late heartbeat, suspect a peer after the timeout, and trust it again.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { suspectPeer } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'
import { after } from './explain.ts'
import { drawStill } from './strips.ts'

type Step = ScriptStep<HeartbeatTypes>

const PEERS: readonly NodeId[] = ['B', 'C', 'D', 'E']
const INTERVAL_S = 6
/** When the lessons stop, in seconds from the start of their scripts. */
const DECISION_S = 45
/** When the first of four clients arrives, so that its job is almost done at the decision. */
const FIRST_CLIENT_S = 27

const heartbeat = (from: NodeId, second: number): Step => ({
  from,
  message: { kind: 'heartbeat', seq: Math.ceil(second / INTERVAL_S) },
})
const request = (job: number): Step => ({ request: { kind: 'run', job } })
/** The jobs are numbered from 1, and go to the peers in order. */
const result = (from: NodeId): Step => ({ from, message: { kind: 'result', job: PEERS.indexOf(from) + 1, attempt: 1 } })

/** Returns the seconds after `fromS` up to `toS`. The peers send heartbeats in turn, except `silent` after `lastS`. */
const elapse = (fromS: number, toS: number, silent: NodeId, lastS: number): Step[] =>
  Array.from({ length: toS - fromS }, (_, n) => fromS + n + 1).flatMap(second => {
    const sender = PEERS[(second - 1) % INTERVAL_S]
    const isHeard = sender !== undefined && (sender !== silent || second <= lastS)
    const job = second - FIRST_CLIENT_S + 1
    return [
      { afterMs: 1_000 },
      ...(isHeard ? [heartbeat(sender, second)] : []),
      ...(job >= 1 && job <= PEERS.length ? [request(job)] : []),
    ]
  })

/** B's last heartbeat arrives 14 s before the decision, and D's 24 s before it. */
const whileBIsSilent = (fromS: number, toS: number): Step[] => elapse(fromS, toS, 'B', DECISION_S - 14)
const whileDIsSilent = (fromS: number, toS: number): Step[] => elapse(fromS, toS, 'D', DECISION_S - 24)

export const createCoachLessons = (t: PlayText): CoachLesson<HeartbeatTypes>[] => [
  {
    script: whileBIsSilent(0, DECISION_S),
    rightOption: 'wait',
    sequel: [{ afterMs: 1_000 }, heartbeat('B', DECISION_S), { afterMs: 1_000 }, result('B')],
    ...t.coach.wait,
    drawRisk: (self, context) =>
      drawStill(after(self, suspectPeer, 'B'), { ...context, focus: 'B', causes: { B: 'held' } }, t),
  },
  {
    script: whileDIsSilent(0, DECISION_S),
    rightOption: 'suspect',
    sequel: [...whileDIsSilent(DECISION_S, DECISION_S + 3), result('B'), result('C')],
    ...t.coach.suspect,
    drawRisk: (self, context) => drawStill(self, { ...context, focus: 'D', causes: { D: 'crashed' } }, t),
  },
  {
    script: [
      ...whileDIsSilent(0, DECISION_S),
      { act: { kind: 'suspect', peer: 'D' } },
      ...whileDIsSilent(DECISION_S, DECISION_S + 6),
      ...['B', 'C', 'E'].map(result),
      heartbeat('D', DECISION_S + 6),
    ],
    rightOption: 'trust',
    sequel: [{ afterMs: 1_000 }, request(5), { afterMs: 1_000 }, request(6)],
    ...t.coach.trust,
    drawRisk: (self, context) => drawStill(self, { ...context, focus: 'D', causes: { D: 'open' } }, t),
  },
]
