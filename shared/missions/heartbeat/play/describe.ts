// What the screens show of a node: its suspicions, its timeouts, its inbox and its clients' jobs.

import type { BadgesText, FactsText, HeartbeatText, ViewText } from '#text/missions/heartbeat'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { NodeBadge, PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, peerViews } from '../../kit/view.ts'
import {
  hasManualTimeout,
  peerOfTimer,
  peerState,
  refutesSuspicion,
  silentSinceMs,
  suspects,
  timeoutMsFor,
} from '../protocol.ts'
import type { HeartbeatTypes, Message, Self } from '../state.ts'

function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const { belief, lastHeardAtMs } = peerState(self, peer)
  const timeoutMs = timeoutMsFor(self, peer)
  if (belief === 'alive' && lastHeardAtMs === null) return { belief: 'silent', lastHeardAtMs, note: null }
  const note = t.peerTimeout({ timeoutMs })
  return { belief, lastHeardAtMs: silentSinceMs(self, peer), note }
}

function timeoutsRow(self: Self, t: ViewText): StudentView['statePanel'][number] {
  const timeoutsMs = self.peers.map(peer => timeoutMsFor(self, peer))
  const minMs = Math.min(...timeoutsMs)
  const maxMs = Math.max(...timeoutsMs)
  const manual = self.peers.filter(peer => hasManualTimeout(self, peer))
  return {
    label: t.statePanel.timeouts,
    value: minMs === maxMs ? t.duration({ ms: maxMs }) : t.durationRange({ minMs, maxMs }),
    note: manual.length === 0 ? '' : minMs === maxMs ? t.sameForAll : t.setManually({ peers: manual.join(' ') }),
    where: manual.length === 0 ? 'memory' : 'disk',
  }
}

function studentView(self: Self, t: ViewText): StudentView {
  const suspected = self.peers.filter(peer => suspects(self, peer))
  return {
    statePanel: [
      {
        label: t.statePanel.suspected,
        value: suspected.length === 0 ? t.nobody : suspected.join(' '),
        where: 'memory',
      },
      timeoutsRow(self, t),
      {
        label: t.statePanel.interval,
        value: t.duration({ ms: self.disk.heartbeatIntervalMs }),
        where: 'disk',
      },
      { label: t.statePanel.heartbeatsSent, value: String(self.memory.heartbeatSeq), where: 'memory' },
    ],
    peers: peerViews(self, peer => peerView(self, peer, t)),
  }
}

function describeMessage(self: Self, message: InboxMessage<Message>, t: ViewText): string {
  const { from, body } = message
  if (body.kind === 'job') return t.jobFrom({ peer: from, job: body.job })
  if (body.kind === 'result') return t.resultFrom({ peer: from, job: body.job })
  if (refutesSuspicion(self, message)) return t.heartbeatFromSuspect({ peer: from })
  return t.heartbeat({ peer: from, seq: body.seq })
}

function describeFact(fact: Fact<HeartbeatTypes>, t: FactsText): string | null {
  if (fact.kind !== 'timer') return describeFactByKind(t, fact)
  const peer = peerOfTimer(fact.name)
  if (peer !== null) return t.timerFired.timeout({ node: fact.node, peer })
  return fact.name === 'job' ? t.timerFired.job(fact) : t.timerFired.heartbeat(fact)
}

/** Lists the node's suspects for the instructor view. `memory` is empty while the node is crashed. */
function badge(memory: Partial<HeartbeatTypes['memory']>): NodeBadge<Coded<BadgesText>> {
  const suspected = Object.entries(memory.peers ?? {}).flatMap(([peer, { belief }]) =>
    belief === 'suspected' ? [peer] : [],
  )
  return {
    fill: suspected.length === 0 ? 'empty' : 'third',
    isLeader: false,
    label: suspected.length === 0 ? '' : `?${suspected.join('')}`,
    summary: suspected.length === 0 ? { code: 'trustsAll' } : { code: 'suspects', peers: suspected.join(' ') },
  }
}

export const createView = ({ view: t, facts, invariants }: HeartbeatText): ViewDefinition<HeartbeatTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (self, message) => describeMessage(self, message, t),
  describeRequest: (_self, request) => t.job(request.operation),
  describeReply: t.jobDone,
  describeOperation: t.job,
  describeFact: fact => describeFact(fact, facts),
  badge: ({ memory }) => badge(memory),
  invariants,
})
