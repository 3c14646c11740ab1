import type { Json } from '../../sim/model/json.ts'
import { hashOf, valueText } from '../json.ts'
import type { Model, ModelKind } from '../model.ts'
import { otherF, saysNothing } from './refusals.ts'

const isOwner = (value: Json): boolean => typeof value === 'number' || typeof value === 'string'

/** The state is who holds it, null while it is free. */
const make: ModelKind['make'] = (init): Model => ({
  init,
  step(holder, { f, arg }) {
    if (f === 'acquire') return holder === null ? arg : undefined
    return holder === arg ? null : undefined
  },
  equal: (a, b) => a === b,
  hash: hashOf,
  describe: ({ f, arg, client }) => (arg === client ? f : `${f} for ${valueText(arg)}`),
  partition: ({ key }) => key ?? '',
  pure: () => false,
  amend: (holder, { f, arg }) =>
    holder === null ? { f: 'acquire', arg } : f === 'acquire' ? { f: 'release', arg: holder } : null,
})

const refuse: ModelKind['refuse'] = ({ f, arg, result }) => {
  if (f !== 'acquire' && f !== 'release') return otherF('acquire', 'release')
  return isOwner(arg) ? saysNothing(f, result) : `the arg of ${f} must be the owner, a number or a text, or left out`
}

const refuseInit: ModelKind['refuseInit'] = init =>
  init === null || isOwner(init) ? null : 'init must be null (free) or who holds it, a number or a text'

/**
 * A lock that only its holder can release, and that its holder cannot acquire again: the `OwnerAwareMutex` of Jepsen's
 * test of Hazelcast. `arg` is the owner for whom it is done, usually the client itself.
 */
export const ownedMutex: ModelKind = {
  title: 'Mutex with an owner',
  usualInit: null,
  usualArg: ({ client }) => client,
  make,
  refuseInit,
  refuse,
}
