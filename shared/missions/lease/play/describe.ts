// Puts a node's role, its messages and the facts into words, for the instructor and the replay.

import type { BadgesText, LeaseText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { phaseOf } from '../queries.ts'
import { parseRole } from '../state.ts'
import type { LeaseTypes, Self } from '../state.ts'

/** Says what a worker does under its lease, or else that its token was rejected or that it waits for the lock. */
function summarizeWorker(self: Self): Badge<BadgesText>['summary'] {
  const { lease, previousLease, acquireId } = self.memory
  if (lease) return { code: 'holder', token: lease.token, phase: phaseOf(self) }
  if (typeof previousLease?.rejectedByFence === 'number') return { code: 'rejected', token: previousLease.token }
  return { code: typeof acquireId === 'number' ? 'waiting' : 'worker' }
}

/**
 * Labels every role with its token, so that a worker with an old one stands out against the other lanes. A worker has
 * its token until it gives it up, which may be after its lease has expired.
 */
function lane({ disk: { grant, fence }, memory: { lease, previousLease, acquireId }, role }: Self): Lane<BadgesText> {
  if (role === 'lock')
    return grant === null
      ? { fill: 'empty', label: '', summary: { code: 'lock', token: 0 } }
      : { fill: 'empty', label: `#${grant.token}`, summary: { code: 'tokenGranted', node: grant.node } }
  if (role === 'file') return { fill: 'empty', label: fence === 0 ? '' : `#${fence}`, summary: { code: 'fileServer' } }
  if (lease !== null) return { fill: 'full', label: `#${lease.token}`, summary: { code: 'tokenHeld' } }
  if (typeof previousLease?.rejectedByFence === 'number')
    return { fill: 'third', label: `#${previousLease.token}`, summary: { code: 'tokenRejected' } }
  return { fill: 'empty', label: '', summary: { code: acquireId === null ? 'worker' : 'wantsLock' } }
}

export const createView = ({ view: t, facts, invariants }: LeaseText): ViewDefinition<LeaseTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.message, { ...body, from }),
  describeReply: reply => formatByKind(t.replies, reply),
  describeOperation: ({ kind }) => t.operations[kind],
  describeFact: fact => describeFactByKind(facts, fact),
  invariants,
  lane,
  badge(self): Badge<BadgesText> {
    const { disk, memory } = self
    const role = parseRole(self.role)
    // The memory of a crashed node is empty, so `lease` may be undefined.
    const token = { worker: memory.lease?.token, lock: disk.grant?.token, file: disk.fence }[role] ?? 0
    return {
      fill: role !== 'worker' ? 'third' : token === 0 ? 'empty' : 'full',
      label: token === 0 ? '' : String(token),
      summary: role === 'worker' ? summarizeWorker(self) : { code: role, token, count: disk.count },
    }
  },
})
