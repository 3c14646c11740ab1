import { emitAt, nodeAt, schedule, since } from '../engine/context.ts'
import { copyDisk } from '../engine/disk.ts'
import type { Disk } from '../engine/disk.ts'
import { fail } from '../model/assert.ts'
import type { Run } from '../model/run.ts'
import type { Out } from '../model/scenario.ts'
import type { Shape } from '../model/types.ts'
import type { Outgoing } from '../model/world.ts'
import { transmit } from '../network/send.ts'
import { depart } from './client-replies.ts'

/** Sends a message, reply or redirect now. The caller must have waited for any preceding fsync. */
export function release(run: Run, seat: number, out: Outgoing): void {
  if (out.kind === 'send') transmit(run, seat, out.to, out.body)
  else depart(run, seat, out)
}

/** Sets cluster-wide parameters on all nodes. Crashed and paused nodes get the values too, but no `chosen` fact. */
function choose(run: Run, seat: number, values: { readonly [name: string]: number }): void {
  const { world } = run
  const before = nodeAt(run, seat).self.timings
  if (Object.entries(values).every(([name, value]) => before[name] === value)) return
  // Before the first client request, there is no history that a new epoch would have to separate.
  const epoch = (before['epoch'] ?? 1) + (world.clients.some(({ n }) => n > 0) ? 1 : 0)
  const timings = { ...before, ...values, epoch }
  const by = run.ids[seat] as string
  const decision = nodeAt(run, seat).lastFact
  for (const node of world.nodes) {
    node.self.timings = timings
    if (node.up && node.pausedAtMs === null)
      emitAt(run, node, {
        n: 0,
        atMs: 0,
        kind: 'chosen',
        node: node.self.id,
        by,
        values,
        before: since(node),
        because: node.self.id === by ? [] : [decision],
      })
  }
}

/** Creates the interface through which a seat's actions send, reply and sync. Called once per seat. */
export function outOf(run: Run, seat: number): Out<Shape> {
  const node = nodeAt(run, seat)
  const leave = (out: Outgoing): void => {
    const { barriers } = node
    // Check the length first, because reading index -1 of an empty array is slow.
    if (barriers.length === 0) release(run, seat, out)
    else barriers[barriers.length - 1]?.out.push(out)
  }
  const seatOf = (to: string): number => {
    const target = run.seatOf.get(to)
    if (target === undefined || target === seat) fail(`${node.self.id} cannot send to ${to}`)
    return target
  }
  const takeRequest = (local: number): string => {
    const at = node.self.requests.findIndex(one => one.n === local)
    const id = node.requestIds[local]
    if (at < 0 || id === undefined) fail(`request ${local} does not wait at ${node.self.id}`)
    node.self.requests.splice(at, 1)
    delete node.requestIds[local]
    return id
  }
  return {
    send: (to, message) => leave({ kind: 'send', to: seatOf(to), body: message }),
    reply: (request, reply) => leave({ kind: 'reply', local: request.n, request: takeRequest(request.n), reply }),
    redirect: (request, to) =>
      leave({ kind: 'redirect', local: request.n, request: takeRequest(request.n), to: seatOf(to) }),
    choose: values => choose(run, seat, values),
    sync: () => {
      node.barriers.push({
        disk: copyDisk(
          node.self.disk as Disk,
          (node.barriers.at(-1)?.disk ?? node.syncedDisk) as Disk,
          run.mission.settled,
        ),
        out: [],
      })
      schedule(run, run.world.nowMs + run.world.settings.syncMs, { kind: 'synced', seat, boot: node.boots })
    },
  }
}
