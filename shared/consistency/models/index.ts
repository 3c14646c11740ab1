import type { ModelKind } from '../model.ts'
import { casRegister } from './cas-register.ts'
import { counter } from './counter.ts'
import { kv } from './kv.ts'
import { mutex } from './mutex.ts'
import { ownedMutex } from './owned-mutex.ts'
import { queue } from './queue.ts'
import { register } from './register.ts'
import { set } from './set.ts'
import { unorderedQueue } from './unordered-queue.ts'
import { writeOnce } from './write-once.ts'

/** Registry of the models, by the name that history files use. Register a new model here. */
export const models: { readonly [type: string]: ModelKind } = {
  register,
  'cas-register': casRegister,
  'write-once': writeOnce,
  kv,
  mutex,
  'owned-mutex': ownedMutex,
  counter,
  queue,
  'unordered-queue': unorderedQueue,
  set,
}
