import { nodeAt, schedule, emitLocal } from '../engine/context.ts'
import { snapshotDisk } from '../engine/disk.ts'
import { rescheduleTimers } from './timers.ts'
import type { Disk } from '../engine/disk.ts'
import { fail } from '../model/assert.ts'
import type { Run } from '../model/run.ts'
import type { Effects } from '../model/mission-model.ts'
import type { MissionTypes } from '../model/types.ts'
import type { OutgoingMessage } from '../model/world.ts'
import { transmit } from '../network/send.ts'
import { sendToClient } from './client-replies.ts'

/** Sends a message, reply or redirect now. The caller must have waited for any preceding fsync. */
export function sendOutgoing(run: Run, seat: number, out: OutgoingMessage): void {
  if (out.kind === 'send') transmit(run, seat, out.to, out.body)
  else sendToClient(run, seat, out)
}

/** Sets cluster-wide parameters on all nodes. Crashed and paused nodes get the values too, but no `chosen` fact. */
function setParameters(run: Run, seat: number, values: { readonly [name: string]: number }): void {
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
    if (node.isUp && node.pausedAtMs === null)
      emitLocal(run, node, { kind: 'chosen', by, values }, node.self.id === by ? [] : [decision])
  }
  // Timers may depend on the parameters. Those of the acting node are rescheduled after its action.
  for (const other of world.nodes.keys()) if (other !== seat) rescheduleTimers(run, other)
}

/** Creates the interface through which a seat's actions send, reply and sync. Called once per seat. */
export function createEffects(run: Run, seat: number): Effects<MissionTypes> {
  const node = nodeAt(run, seat)
  const sendOrHold = (out: OutgoingMessage): void => {
    const { pendingSyncs } = node
    // Check the length first, because reading index -1 of an empty array is slow.
    if (pendingSyncs.length === 0) sendOutgoing(run, seat, out)
    else pendingSyncs[pendingSyncs.length - 1]?.out.push(out)
  }
  const seatOf = (to: string): number => {
    const target = run.seatById.get(to)
    if (target === undefined || target === seat) fail(`${node.self.id} cannot send to ${to}`)
    return target
  }
  const takeRequest = (localNumber: number): string => {
    const index = node.self.requests.findIndex(request => request.n === localNumber)
    const id = node.requestIds[localNumber]
    if (index < 0 || id === undefined) fail(`request ${localNumber} is not pending at ${node.self.id}`)
    node.self.requests.splice(index, 1)
    delete node.requestIds[localNumber]
    return id
  }
  return {
    send: (to, message) => sendOrHold({ kind: 'send', to: seatOf(to), body: message }),
    reply: (request, reply) =>
      sendOrHold({ kind: 'reply', localNumber: request.n, request: takeRequest(request.n), reply }),
    redirect: (request, to) =>
      sendOrHold({ kind: 'redirect', localNumber: request.n, request: takeRequest(request.n), to: seatOf(to) }),
    choose: values => setParameters(run, seat, values),
    sync: () => {
      node.pendingSyncs.push({
        disk: snapshotDisk(
          node.self.disk as Disk,
          (node.pendingSyncs.at(-1)?.disk ?? node.syncedDisk) as Disk,
          run.mission.protocol.immutableLists,
        ),
        out: [],
      })
      schedule(run, run.world.nowMs + run.world.settings.syncMs, {
        kind: 'synced',
        seat,
        restartCount: node.restartCount,
      })
    },
  }
}
