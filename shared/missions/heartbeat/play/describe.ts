// What the screens show of a node: its badge, its inbox and its clients' jobs.

import type { BadgesText, FactsText, HeartbeatText, ViewText } from '#text/missions/heartbeat'
import type { Fact } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { peerOfTimer, refutesSuspicion } from '../protocol.ts'
import type { HeartbeatTypes, Message, Self } from '../state.ts'

function describeMessage(self: Self, message: InboxMessage<Message>, t: ViewText): string {
  const { from, body } = message
  if (body.kind === 'job') return t.jobFrom({ peer: from, job: body.job })
  if (body.kind === 'result') return t.resultFrom({ peer: from, job: body.job })
  if (refutesSuspicion(self, message)) return t.heartbeatFromSuspect({ peer: from })
  return t.heartbeat({ peer: from, seq: body.seq })
}

function describeFact(fact: Fact<HeartbeatTypes>, t: FactsText): string | null {
  const { timeout, ...timerFired } = t.timerFired
  const peer = fact.kind === 'timer' ? peerOfTimer(fact.name) : null
  if (fact.kind === 'timer' && peer !== null) return timeout({ node: fact.node, peer })
  return describeFactByKind({ ...t, timerFired }, fact)
}

/** Lists the node's suspects for the instructor view. `memory` is empty while the node is crashed. */
function badge({ memory }: { memory: Partial<Self['memory']> }): Badge<BadgesText> {
  const suspected = Object.entries(memory.peers ?? {}).flatMap(([peer, { belief }]) =>
    belief === 'suspected' ? [peer] : [],
  )
  return {
    fill: suspected.length === 0 ? 'empty' : 'third',
    label: suspected.length === 0 ? '' : `?${suspected.length > 4 ? suspected.length : suspected.join('')}`,
    summary: suspected.length === 0 ? { code: 'trustsAll' } : { code: 'suspects', peers: suspected.join(' ') },
  }
}

/** The badge's summary already names the suspects. */
const lane = (self: Self): Lane<BadgesText> => ({ ...badge(self), label: '' })

export const createView = ({ view: t, facts, invariants }: HeartbeatText): ViewDefinition<HeartbeatTypes> => ({
  describeMessage: (self, message) => describeMessage(self, message, t),
  describeReply: t.jobDone,
  describeOperation: t.job,
  describeFact: fact => describeFact(fact, facts),
  badge,
  lane,
  invariants,
})
