import { placeOf } from '../../sim/engine/inbox.ts'
import { fail } from '../../sim/model/assert.ts'
import type { InboxMessage, OpenRequest, Shape } from '../../sim/model/types.ts'

/** What an action is about: a letter, a customer, or nothing. */
export type On<S extends Shape> = InboxMessage<S['message']> | OpenRequest<S['operation']> | null

/** A letter of one of these kinds. */
export type MessageOf<M extends Shape['message'], K extends M['kind']> = InboxMessage<Extract<M, { kind: K }>>

/** Whether it is a letter, and of `kind` if one is given. */
export const isMessage = <M extends Shape['message'], K extends M['kind'] = M['kind']>(
  on: InboxMessage<M> | OpenRequest | null | undefined,
  kind?: K,
): on is InboxMessage<M> & MessageOf<M, K> =>
  on !== null && on !== undefined && 'body' in on && (kind === undefined || on.body.kind === kind)

export const isRequest = <O>(on: InboxMessage | OpenRequest<O> | null): on is OpenRequest<O> =>
  on !== null && 'operation' in on

/** The letter that an action names. Throws if there is none of `kind`: the action's field has seen to it. */
export function messageOf<M extends Shape['message'], K extends M['kind'] = M['kind']>(
  { inbox }: { inbox: readonly InboxMessage<M>[] },
  n: number,
  kind?: K,
): MessageOf<M, K> {
  const found = inbox[placeOf(inbox, n)]
  return isMessage(found, kind) ? found : fail(`letter ${n} is no ${kind ?? 'letter'} in the inbox`)
}

/** The request that an action names. Throws if it does not wait. */
export const requestOf = <O>({ requests }: { requests: readonly OpenRequest<O>[] }, n: number): OpenRequest<O> =>
  requests.find(one => one.n === n) ?? fail(`request ${n} does not wait`)
