import type { PlanStep } from '../../../sim/model/plan.ts'
import type { StartPosition } from '../../../sim/model/view/position.ts'
import { slotOf } from '../state.ts'
import type { Disk, Paxos } from '../types.ts'
import { closingOf, FLIGHT } from './closing.ts'
import type { Slots } from './closing.ts'
import type { PositionWords } from './words-en.ts'

/**
 * Only A hears both rivals, so both majorities need it. It promises 14 to D and 15 to E, and crashes before it accepts
 * anything. Then D's proposal arrives, and nothing but the promise on A's disk stands between it and a majority.
 */
const NORTH = { promised: 14, accepted: { number: 14, gate: 'north' } } as const
const WEST = { promised: 15, accepted: { number: 15, gate: 'west' } } as const
/** The disks when A is back. */
const SLOTS: Slots = { A: { promised: 15, accepted: null }, B: WEST, C: NORTH, D: NORTH, E: WEST }
/** By then the scene is over, whatever A did. In ms. */
const OVER_MS = 75_000
/** D rests until its customer has left: a new number of D's would take the place of the promise in question. */
const D_RESTS_MS = 60_000

const cut = (from: string[], to: string[]): PlanStep => ({
  do: 'fault',
  atMs: 0,
  type: 'one-way',
  params: { from, to },
  durationMs: OVER_MS,
})

const chaos: readonly PlanStep[] = [
  cut(['B', 'E'], ['C', 'D']),
  cut(['C', 'D'], ['B', 'E']),
  {
    do: 'fault',
    atMs: 0,
    when: { kind: 'reached', milestone: 'a-has-promised' },
    type: 'hold',
    params: { from: ['D'], to: ['A'] },
    durationMs: OVER_MS,
  },
  {
    do: 'fault',
    id: 'a-crashes',
    atMs: 0,
    when: { kind: 'reached', milestone: 'e-has-proposed' },
    type: 'crash',
    params: { nodes: ['A'] },
    durationMs: 7_000,
  },
  { do: 'halt', atMs: 0, when: { kind: 'after', fault: 'a-crashes', ms: 2_000 } },
]

const slotAt = (disks: readonly Disk[], seat: number) => disks[seat] && slotOf(disks[seat], FLIGHT)

/** The position in the words of a language. */
export const lateMessageIn = ({ lateMessage: say, ending }: PositionWords): StartPosition<Paxos> => ({
  ...say.told,
  nodes: 5,
  minutes: 2,
  seats: ['A'],
  initialState: (id, { disk, memory }) => ({ disk: id === 'D' ? { ...disk, restMs: D_RESTS_MS } : disk, memory }),
  firstRequests: [
    { atMs: 1_000, node: 'D', operation: { kind: 'gate', flight: FLIGHT, wish: 'north' } },
    { atMs: 10_000, node: 'E', operation: { kind: 'gate', flight: FLIGHT, wish: 'west' } },
    { atMs: OVER_MS, node: 'A', operation: { kind: 'gate', flight: FLIGHT, wish: 'south' } },
    { atMs: OVER_MS + 15_000, node: 'B', operation: { kind: 'gate', flight: FLIGHT, wish: 'north' } },
  ],
  faultPlan: chaos,
  milestones: {
    'a-has-promised': { isReached: disks => (slotAt(disks, 0)?.promised ?? 0) > 0 },
    'e-has-proposed': { isReached: disks => (slotAt(disks, 4)?.accepted ?? null) !== null },
  },
  closing: closingOf(
    SLOTS,
    message =>
      message.number === NORTH.promised &&
      (message.kind === 'accepted' || (message.kind === 'no' && message.to === 'accept')),
    ending,
    say.closing,
  ),
})
