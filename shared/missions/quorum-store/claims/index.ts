import {
  linearizable,
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../../../invariants/index.ts'
import type { SessionStep } from '../../../invariants/replication/session-step.ts'
import type { Extractor } from '../../../invariants/common/extractors.ts'
import { clientName } from '../../../invariants/common/format.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { HistorySpec } from '../../../sim/model/mission.ts'
import type { QuorumStore, Reply } from '../types.ts'
import { noLostWrite } from './no-lost-write.ts'
import { quorumBeforeAck } from './quorum-before-ack.ts'

/** Each key is one register. An answer that it failed is sure only where nothing was sent to be stored. */
export const history: HistorySpec<QuorumStore> = {
  model: 'register',
  init: null,
  call: operation =>
    operation.kind === 'write'
      ? { f: 'write', key: operation.key, arg: operation.value }
      : { f: 'read', key: operation.key, arg: null },
  response(_operation, reply) {
    switch (reply.kind) {
      case 'stored':
        return { status: 'ok', result: undefined }
      case 'value':
        return { status: 'ok', result: reply.value }
      case 'failed':
        return { status: reply.sure ? 'fail' : 'info', result: undefined }
    }
  },
}

/** What a customer's answers show of the versions that it read and made. */
const steps: Extractor<SessionStep> = {
  replied(fact) {
    const reply = fact.reply as Reply
    return reply.kind === 'failed'
      ? null
      : {
          session: clientName(fact.customer),
          key: reply.key,
          kind: reply.kind === 'stored' ? 'wrote' : 'read',
          version: reply.version,
        }
  },
}

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  linearizable: linearizable(history) as unknown as Invariant,
  'no-lost-write': noLostWrite as unknown as Invariant,
  'read-your-writes': readYourWrites(steps) as unknown as Invariant,
  'monotonic-reads': monotonicReads(steps) as unknown as Invariant,
  'monotonic-writes': monotonicWrites(steps) as unknown as Invariant,
  'writes-follow-reads': writesFollowReads(steps) as unknown as Invariant,
  'quorum-before-ack': quorumBeforeAck as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
