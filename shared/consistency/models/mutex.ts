import { hashOf } from '../json.ts'
import type { Model, ModelKind } from '../model.ts'
import { otherF, saysNothing, takesNothing } from './refusals.ts'

/** The state is true while the lock is held. */
const make: ModelKind['make'] = (init): Model<boolean> => ({
  init: init === true,
  step: (locked, { f }) => (locked === (f === 'release') ? !locked : undefined),
  equal: (a, b) => a === b,
  hash: hashOf,
  describe: ({ f }) => f,
  partition: ({ key }) => key ?? '',
  pure: () => false,
  amend: locked => ({ f: locked ? 'release' : 'acquire', arg: null }),
})

const refuse: ModelKind['refuse'] = ({ f, arg, result }) => {
  if (f !== 'acquire' && f !== 'release') return otherF('acquire', 'release')
  return takesNothing(f, arg) ?? saysNothing(f, result)
}

const refuseInit: ModelKind['refuseInit'] = init =>
  typeof init === 'boolean' ? null : 'init must be true (locked) or false (free)'

/**
 * A lock without an owner, like the mutex of Knossos. `acquire` requires it to be free, and `release` requires it to be
 * held by any client. A rejected acquire has the status `fail`.
 */
export const mutex: ModelKind = { title: 'Mutex', defaultInit: false, make, refuseInit, refuse }
