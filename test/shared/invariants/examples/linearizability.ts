import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import type { Json, MissionTypes } from '#shared/sim/model/types.ts'
import type { HistorySpec } from '#shared/sim/model/workload.ts'
import { example, replaceStep } from '../example.ts'
import type { Step } from '../scripted-run.ts'

type Call = { f: string; key: string | null; arg: Json }
/** Treats a scripted request as the call itself, and the reply to a read as its result. */
const register: HistorySpec<MissionTypes> = {
  model: 'register',
  init: null,
  call: operation =>
    (operation as unknown as { payload: Call | null }).payload ?? { f: 'read', key: 'idle', arg: null },
  response: (operation, reply) => ({
    status: 'ok',
    result: register.call(operation)?.f === 'write' ? undefined : (reply as unknown as { payload: Json }).payload,
  }),
}
const write = (arg: number): Call => ({ f: 'write', key: 'x', arg })
const read: Call = { f: 'read', key: 'x', arg: null }

/** The write of c0 completes at 2 s. c1 reads twice: during the write and after it. */
const stale: Step[] = [
  { atMs: 1_500, answer: 'c1/1', payload: null },
  { atMs: 2_000, answer: 'c0/1', payload: null },
  { atMs: 3_000, answer: 'c1/2', payload: null },
]

export const linearizability = [
  example(
    'linearizable',
    'a client reads what was there before a write that was answered',
    linearizable(register),
    stale,
    replaceStep(stale, 2, { atMs: 3_000, answer: 'c1/2', payload: 1 }),
    { requests: [[write(1)], [read, read]] },
  ),
]
