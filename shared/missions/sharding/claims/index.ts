import { linearizable } from '../../../invariants/index.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { HistorySpec } from '../../../sim/model/mission.ts'
import type { Sharding } from '../types.ts'
import { answersAfterMoves } from './moves.ts'
import { noLostRange } from './no-lost-range.ts'
import { noOldOwner } from './no-old-owner.ts'
import { oneOwner } from './one-owner.ts'

/** Each key is one register. */
export const history: HistorySpec<Sharding> = {
  model: 'register',
  init: 0,
  call: operation =>
    operation.kind === 'write'
      ? { f: 'write', key: operation.key, arg: operation.value }
      : { f: 'read', key: operation.key, arg: null },
  response: (_operation, reply) => ({ status: 'ok', result: reply.kind === 'value' ? reply.value : undefined }),
}

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  linearizable: { ...linearizable(history), coverage: answersAfterMoves } as unknown as Invariant,
  'one-owner': oneOwner as unknown as Invariant,
  'no-old-owner': noOldOwner as unknown as Invariant,
  'no-lost-range': noLostRange as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
