import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoResult, validateNoArg } from './validation.ts'

/** The state is true while the lock is held. */
const create: ModelKind['create'] = (init): Model<boolean> => ({
  ...jsonStatePerKey,
  init: init === true,
  step: (locked, { f }) => (locked === (f === 'release') ? !locked : undefined),
  describe: ({ f }) => f,
  isReadOnly: () => false,
  synthesize: locked => ({ f: locked ? 'release' : 'acquire', arg: null }),
})

const validate: ModelKind['validate'] = ({ f, arg, result }) => {
  if (f !== 'acquire' && f !== 'release') return unknownOperationError('acquire', 'release')
  return validateNoArg(f, arg) ?? validateNoResult(f, result)
}

const validateInit: ModelKind['validateInit'] = init =>
  typeof init === 'boolean' ? null : 'init must be true (locked) or false (free)'

/**
 * A lock without an owner, like the mutex of Knossos. `acquire` requires it to be free, and `release` requires it to be
 * held by any client. A rejected acquire has the status `fail`.
 */
export const mutex: ModelKind = { defaultInit: false, create, validateInit, validate }
