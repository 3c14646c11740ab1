// What the screens show of a node: its suspicions, its timeouts, its inbox and its clients' jobs.

import { formatSeconds, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { NodeBadge, PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact } from '../../kit/view.ts'
import type { HeartbeatText } from '../en.ts'
import { hasManualTimeout, peerState, refutesSuspicion, silentSinceMs, suspects, timeoutMsFor } from '../protocol.ts'
import type { HeartbeatTypes, Message, Self } from '../state.ts'

type ViewText = HeartbeatText['view']

function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const { belief, lastHeardAtMs } = peerState(self, peer)
  const timeoutMs = timeoutMsFor(self, peer)
  if (belief === 'alive' && lastHeardAtMs === null) return { belief: 'silent', lastHeardAtMs, note: null }
  const note = t.peerTimeout(formatSecondsWithUnit(timeoutMs, 'whole'))
  return { belief, lastHeardAtMs: silentSinceMs(self, peer), note }
}

function timeoutsRow(self: Self, t: ViewText): StudentView['statePanel'][number] {
  const timeoutsMs = self.peers.map(peer => timeoutMsFor(self, peer))
  const minMs = Math.min(...timeoutsMs)
  const maxMs = Math.max(...timeoutsMs)
  const max = formatSecondsWithUnit(maxMs, 'whole')
  const manual = self.peers.filter(peer => hasManualTimeout(self, peer))
  return {
    label: t.statePanel.timeouts,
    value: minMs === maxMs ? max : `${formatSeconds(minMs, 'whole')}-${max}`,
    note: manual.length === 0 ? '' : minMs === maxMs ? t.sameForAll : t.setManually(manual.join(' ')),
    where: manual.length === 0 ? 'memory' : 'disk',
  }
}

const summarize = (suspected: readonly NodeId[], t: ViewText): string =>
  suspected.length === 0 ? t.trustsAll : t.suspects(suspected.join(' '))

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
        value: formatSecondsWithUnit(self.disk.heartbeatIntervalMs, 'whole'),
        where: 'disk',
      },
      { label: t.statePanel.heartbeatsSent, value: String(self.memory.heartbeatSeq), where: 'memory' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
  }
}

function describeMessage(self: Self, message: InboxMessage<Message>, t: ViewText): string {
  const { from, body } = message
  if (body.kind === 'job') return t.jobFrom(from, body.job)
  if (body.kind === 'result') return t.resultFrom(from, body.job)
  if (refutesSuspicion(self, message)) return t.heartbeatFromSuspect(from)
  return t.heartbeat(from, body.seq)
}

function describeWrongMove({ node, action }: FactOf<'acted', HeartbeatTypes>, t: HeartbeatText['wrongMoves']) {
  const extra: { readonly [field: string]: unknown } = action
  const seconds = (field: string): number => Number(extra[field]) / 1_000
  switch (action.kind) {
    case 'suspect': {
      if (extra['wasSuspected'] === true) return t.suspectAgain(node, action.peer)
      // Rounded apart, so that the two times never read as equal.
      const silenceS = Math.floor(seconds('silenceMs'))
      const limitS = Math.ceil(seconds('silenceMinMs'))
      return t.suspect(node, action.peer, silenceS, limitS, Number(extra['cancelledCount']))
    }
    case 'set-timeout':
    case 'set-all-timeouts':
      return t.shortTimeout(node, seconds('timeoutMs'))
    case 'reply':
      return t.reply(node, Number(extra['job']))
    default:
      return null
  }
}

/** Lists the node's suspects for the instructor view. `memory` is empty while the node is crashed. */
function badge(memory: Partial<HeartbeatTypes['memory']>, t: ViewText): NodeBadge {
  const suspected = Object.entries(memory.peers ?? {}).flatMap(([peer, { belief }]) =>
    belief === 'suspected' ? [peer] : [],
  )
  return {
    fill: suspected.length === 0 ? 'empty' : 'third',
    isLeader: false,
    label: suspected.length === 0 ? '' : `?${suspected.join('')}`,
    summary: summarize(suspected, t),
  }
}

export const createView = ({ view: t, facts, wrongMoves }: HeartbeatText): ViewDefinition<HeartbeatTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (self, message) => describeMessage(self, message, t),
  describeRequest: (_self, request) => t.job(request.operation.job),
  describeReply: ({ job }) => t.jobDone(job),
  describeOperation: ({ job }) => t.job(job),
  describeWrongMove: move => describeWrongMove(move, wrongMoves),
  describeFact: fact => describeMissionFact(facts, fact),
  badge: ({ memory }) => badge(memory, t),
})
