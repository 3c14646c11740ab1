import { NODE_IDS } from '../../sim/model/types.ts'
import type { ClockMs } from '../../sim/model/types.ts'
import { CLOSED_MS, PERIOD_MS, timingOf } from './timings.ts'
import type { Self } from './types.ts'

/** The desk at which a node hands out parts to its peers: one at a time, and not while it is closed. */

/** For how long the node's desk stays closed, in ms; 0 while it is open. Desks close in turn, by their own clocks. */
export function closedForMs({ id, peers, clockMs }: Self): number {
  const shiftMs = Math.floor((NODE_IDS.indexOf(id) * PERIOD_MS) / (peers.length + 1))
  return Math.max(0, CLOSED_MS - ((clockMs + shiftMs) % PERIOD_MS))
}

/** When a part is ready on which the desk begins now. What it has begun before it closes, it finishes. */
export const readyAtMs = (self: Self): ClockMs => self.clockMs + closedForMs(self) + timingOf(self.timings, 'workMs')

export const placesOf = (self: Self): number => timingOf(self.timings, 'places')
export const isFull = (self: Self): boolean => self.memory.line.length >= placesOf(self)
export const isReady = ({ memory, clockMs }: Self): boolean => memory.line.length > 0 && clockMs >= memory.readyAtMs
