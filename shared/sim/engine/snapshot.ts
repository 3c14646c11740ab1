// Missions mutate a node's state in place, and its observers need copies that stay as they are: the judge looks back
// over the grace period, and a seat view diffs against what its page holds. They all share one chain of snapshots per
// node. The disk and the memory are compared once after each change, and not at all for a node that nobody observes.

import { cloneChanges } from '../../util/json.ts'
import type { Json } from '../../util/json.ts'
import type { Run, SnapshotCache } from '../model/run.ts'
import type { InboxMessage, Self } from '../model/types.ts'
import { nodeAt } from './context.ts'
import { copyListIfChanged } from './disk.ts'
import type { Disk } from './disk.ts'

/** Runs code that may change a node's disk or memory. Snapshots miss a change that is made in any other way. */
export function changeState(run: Run, seat: number, change: () => void): void {
  const cache = run.snapshots[seat] as SnapshotCache
  cache.isStale = true
  cache.openChanges++
  change()
  cache.openChanges--
}

/** Implements `Simulation.snapshot`. */
export function takeSnapshot(run: Run, seat: number): Self {
  const { self } = nodeAt(run, seat)
  const cache = run.snapshots[seat] as SnapshotCache
  const { latest } = cache
  const unchanged = cache.isStale ? null : latest
  // An action emits facts, so an observer may take a snapshot while the action is still changing the state.
  cache.isStale = cache.openChanges > 0
  return (cache.latest = {
    ...self,
    disk: unchanged?.disk ?? copyDisk(run, self.disk as Disk, (latest?.disk ?? {}) as Disk),
    memory: unchanged?.memory ?? cloneChanges(self.memory, latest?.memory),
    inbox: copyInbox(self.inbox, latest?.inbox ?? []),
    requests: copyListIfChanged(self.requests, latest?.requests),
  })
}

/**
 * Copies a disk, but shares the entries of its immutable lists, so that a long log is compared by identity. Unlike
 * `snapshotDisk`, it treats a new order of keys as a change, because observers run mission code on the copy.
 */
function copyDisk({ mission }: Run, disk: Disk, earlier: Disk): Disk {
  const { immutableLists } = mission.protocol
  if (immutableLists === undefined) return cloneChanges(disk, earlier)
  const copy = { ...disk }
  for (const part in disk)
    copy[part] = immutableLists.includes(part)
      ? copyListIfChanged(disk[part] as Json[], earlier[part] as Json[] | undefined)
      : cloneChanges(disk[part], earlier[part])
  return copy
}

/** Copies the messages that are new and unhandled. Only `handled` ever changes, and only once. */
function copyInbox(inbox: readonly InboxMessage[], earlier: readonly InboxMessage[]): InboxMessage[] {
  const firstNumber = earlier[0]?.n ?? 0
  return inbox.map(message => {
    if (message.handled) return message
    const before = earlier[message.n - firstNumber]
    return before?.n === message.n ? before : { ...message }
  })
}
