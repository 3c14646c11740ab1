// Puts a node's role, its messages and the facts into words, for the instructor and the replay.

import type { BadgesText, LeaseText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge } from '../../kit/view.ts'
import { parseRole } from '../state.ts'
import type { LeaseTypes } from '../state.ts'

export const createView = ({ view: t, facts, invariants }: LeaseText): ViewDefinition<LeaseTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.message, { ...body, from }),
  describeReply: reply => formatByKind(t.replies, reply),
  describeOperation: ({ kind }) => t.operations[kind],
  describeFact: fact => describeFactByKind(facts, fact),
  invariants,
  badge({ disk, memory, role: name }): Badge<BadgesText> {
    const role = parseRole(name)
    // The memory of a crashed node is empty, so `lease` may be undefined.
    const token = { worker: memory.lease?.token, lock: disk.grant?.token, file: disk.fence }[role] ?? 0
    return {
      fill: role !== 'worker' ? 'third' : token === 0 ? 'empty' : 'full',
      label: token === 0 ? '' : String(token),
      summary: { code: role, token },
    }
  },
})
