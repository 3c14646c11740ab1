import { placeOf } from '../../sim/engine/inbox.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Letter, OpenRequest, Shape } from '../../sim/model/types.ts'

/** What an action is about: a letter, a customer, or nothing. */
export type On<S extends Shape> = Letter<S['message']> | OpenRequest<S['operation']> | null

/** A letter of one of these kinds. */
export type LetterOf<M extends Shape['message'], K extends M['kind']> = Letter<Extract<M, { kind: K }>>

/** Whether it is a letter, and of `kind` if one is given. */
export const isLetter = <M extends Shape['message'], K extends M['kind'] = M['kind']>(
  on: Letter<M> | OpenRequest | null | undefined,
  kind?: K,
): on is Letter<M> & LetterOf<M, K> =>
  on !== null && on !== undefined && 'message' in on && (kind === undefined || on.message.kind === kind)

export const isRequest = <O>(on: Letter | OpenRequest<O> | null): on is OpenRequest<O> =>
  on !== null && 'operation' in on

/** The letter that an action names. Throws if there is none of `kind`: the action's field has seen to it. */
export function letterOf<M extends Shape['message'], K extends M['kind'] = M['kind']>(
  { inbox }: { inbox: readonly Letter<M>[] },
  n: number,
  kind?: K,
): LetterOf<M, K> {
  const found = inbox[placeOf(inbox, n)]
  return isLetter(found, kind) ? found : fail(`letter ${n} is no ${kind ?? 'letter'} in the inbox`)
}

/** The request that an action names. Throws if it does not wait. */
export const requestOf = <O>({ requests }: { requests: readonly OpenRequest<O>[] }, n: number): OpenRequest<O> =>
  requests.find(one => one.n === n) ?? fail(`request ${n} does not wait`)
