// What a node remembers of its leaders' silences, so that a student can compare them with the election timeout.

import type { NodeId } from '../../sim/model/types.ts'
import type { Message, Self, Silence } from './state.ts'

/** How many silences the board shows. */
const SILENCES_MAX = 3
/** A gap of fewer heartbeat intervals than this is no silence. */
const SILENT_INTERVALS = 3

/** Returns how long the node has not heard its leader or, if it leads, anybody. */
export function silentForMs({ memory: { role, leader, lastMessage }, clockMs }: Self): number {
  const heardAtMs = Object.values(lastMessage).map(({ atMs }) => atMs)
  if (role === 'leader' && heardAtMs.length > 0) return clockMs - Math.max(...heardAtMs)
  return clockMs - (leader?.atMs ?? clockMs)
}

function silenceEndedBy(self: Self, from: NodeId, { kind, term }: Message): Silence | null {
  const { id, disk, memory, clockMs } = self
  const last = memory.lastMessage[from]
  if (kind === 'heartbeat' && last?.kind === 'heartbeat' && last.term === term)
    return { leader: from, term, ms: clockMs - last.atMs, outcome: term < disk.term ? 'replacedAlive' : 'returned' }
  const ms = silentForMs(self)
  if (memory.role === 'leader')
    return { leader: id, term: disk.term, ms, outcome: term > disk.term ? 'replacedAlive' : 'returned' }
  const previous = memory.leaderHistory.at(-1)
  if (kind !== 'heartbeat' || previous === undefined || previous.id === id || term <= previous.term) return null
  const hasReturned = memory.silences?.some(one => one.term === previous.term && one.outcome === 'replacedAlive')
  return hasReturned ? null : { leader: previous.id, term: previous.term, ms, outcome: 'replaced' }
}

/** Records the silence that a message ends, if any. Call it before the node takes note of the message. */
export function recordSilence(self: Self, from: NodeId, message: Message): void {
  const silence = silenceEndedBy(self, from, message)
  if (silence === null || silence.ms < SILENT_INTERVALS * self.timings.heartbeatIntervalMs) return
  const others = self.memory.silences?.filter(({ term, outcome }) => term !== silence.term || outcome === 'returned')
  self.memory.silences = [...(others ?? []), silence].slice(-SILENCES_MAX)
}
