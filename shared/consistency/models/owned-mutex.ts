import type { Json } from '../../util/json.ts'
import { formatJson } from '../json.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoResult } from './validation.ts'

const isOwner = (value: Json): boolean => typeof value === 'number' || typeof value === 'string'

/** The state is the holder, or null while the lock is free. */
const create: ModelKind['create'] = (init): Model => ({
  ...jsonStatePerKey,
  init,
  step(holder, { f, arg }) {
    if (f === 'acquire') return holder === null ? arg : undefined
    return holder === arg ? null : undefined
  },
  describe: ({ f, arg, client }) => (arg === client ? f : `${f} for ${formatJson(arg)}`),
  isReadOnly: () => false,
  synthesize: (holder, { f, arg }) =>
    holder === null ? { f: 'acquire', arg } : f === 'acquire' ? { f: 'release', arg: holder } : null,
})

const validate: ModelKind['validate'] = ({ f, arg, result }) => {
  if (f !== 'acquire' && f !== 'release') return unknownOperationError('acquire', 'release')
  return isOwner(arg)
    ? validateNoResult(f, result)
    : `the arg of ${f} must be the owner, a number or a string, or left out`
}

const validateInit: ModelKind['validateInit'] = init =>
  init === null || isOwner(init) ? null : 'init must be null (free) or the holder, a number or a string'

/**
 * A non-reentrant lock that only its holder can release: the `OwnerAwareMutex` of Jepsen's Hazelcast test. `arg` is the
 * owner on whose behalf the client acts, and defaults to the client itself.
 */
export const ownedMutex: ModelKind = {
  defaultInit: null,
  defaultArg: ({ client }) => client,
  create,
  validateInit,
  validate,
}
