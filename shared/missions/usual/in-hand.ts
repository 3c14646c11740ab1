import { findInboxIndex } from '../../sim/engine/inbox.ts'
import { fail } from '../../sim/model/assert.ts'
import type { InboxMessage, PendingRequest, MissionTypes } from '../../sim/model/types.ts'

/** What an action is about: a letter, a customer, or nothing. */
export type On<S extends MissionTypes> = InboxMessage<S['message']> | PendingRequest<S['operation']> | null

/** A letter of one of these kinds. */
export type MessageOf<M extends MissionTypes['message'], K extends M['kind']> = InboxMessage<Extract<M, { kind: K }>>

/** Whether it is a letter, and of `kind` if one is given. */
export const isMessage = <M extends MissionTypes['message'], K extends M['kind'] = M['kind']>(
  on: InboxMessage<M> | PendingRequest | null | undefined,
  kind?: K,
): on is InboxMessage<M> & MessageOf<M, K> =>
  on !== null && on !== undefined && 'body' in on && (kind === undefined || on.body.kind === kind)

export const isRequest = <O>(on: InboxMessage | PendingRequest<O> | null): on is PendingRequest<O> =>
  on !== null && 'operation' in on

/** The letter that an action names. Throws if there is none of `kind`: the action's field has seen to it. */
export function messageOf<M extends MissionTypes['message'], K extends M['kind'] = M['kind']>(
  { inbox }: { inbox: readonly InboxMessage<M>[] },
  n: number,
  kind?: K,
): MessageOf<M, K> {
  const found = inbox[findInboxIndex(inbox, n)]
  return isMessage(found, kind) ? found : fail(`letter ${n} is no ${kind ?? 'letter'} in the inbox`)
}

/** The request that an action names. Throws if it does not wait. */
export const requestOf = <O>({ requests }: { requests: readonly PendingRequest<O>[] }, n: number): PendingRequest<O> =>
  requests.find(one => one.n === n) ?? fail(`request ${n} does not wait`)
