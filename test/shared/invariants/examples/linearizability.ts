import { linearizable } from '#shared/invariants/replication/linearizable.ts'
import type { HistorySpec } from '#shared/sim/model/scenario.ts'
import type { Json, MissionTypes } from '#shared/sim/model/types.ts'
import { example, instead } from '../example.ts'
import type { Step } from '../stage.ts'

type Asks = { f: string; key: string | null; arg: Json }
/** Treats a scripted request as the call itself, and the reply to a read as its result. */
const register: HistorySpec<MissionTypes> = {
  model: 'register',
  init: null,
  call: operation => (operation as unknown as { says: Asks | null }).says ?? { f: 'read', key: 'idle', arg: null },
  response: (operation, reply) => ({
    status: 'ok',
    result: register.call(operation)?.f === 'write' ? undefined : (reply as unknown as { says: Json }).says,
  }),
}
const write = (arg: number): Asks => ({ f: 'write', key: 'x', arg })
const read: Asks = { f: 'read', key: 'x', arg: null }

/** The write of c0 completes at 2 s. c1 reads twice: during the write and after it. */
const stale: Step[] = [
  { atMs: 1_500, answer: 'c1/1', says: null },
  { atMs: 2_000, answer: 'c0/1', says: null },
  { atMs: 3_000, answer: 'c1/2', says: null },
]

export const linearizability = [
  example(
    'linearizable',
    'a customer reads what was there before a write that was answered',
    linearizable(register),
    stale,
    instead(stale, 2, { atMs: 3_000, answer: 'c1/2', says: 1 }),
    { asks: [[write(1)], [read, read]] },
  ),
]
