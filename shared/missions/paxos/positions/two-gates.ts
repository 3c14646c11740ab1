import type { StartPosition } from '../../../sim/model/view/position.ts'
import type { Paxos } from '../types.ts'
import { closingOf, FLIGHT } from './closing.ts'
import type { Slots } from './closing.ts'
import type { PositionWords } from './words-en.ts'

/**
 * B got promises for 12 from A, B and C, and E got them for 15 from C, D and E. West is chosen, and nobody knows. A
 * hears only B and C: two reports say south, the highest says west, and its customer wants north.
 */
const SOUTH = { promised: 12, accepted: { number: 12, gate: 'south' } } as const
const WEST = { promised: 15, accepted: { number: 15, gate: 'west' } } as const
const SLOTS: Slots = { A: SOUTH, B: SOUTH, C: WEST, D: WEST, E: WEST }
/** For so long D and E are away, and no other customer comes. In ms. */
const AWAY_MS = 45_000

/** The position in the words of a language. */
export const twoGatesIn = ({ twoGates: say, ending }: PositionWords): StartPosition<Paxos> => ({
  ...say.told,
  nodes: 5,
  minutes: 2,
  seats: ['A'],
  initialState(id, { disk, memory }) {
    const slot = SLOTS[id]
    return { disk: { ...disk, slots: slot === undefined ? [] : [{ flight: FLIGHT, ...slot }] }, memory }
  },
  firstRequests: [
    { atMs: 2_000, node: 'A', operation: { kind: 'gate', flight: FLIGHT, wish: 'north' } },
    ...['D', 'B', 'E'].map((node, at) => ({
      atMs: AWAY_MS + 12_000 * (at + 1),
      node,
      operation: { kind: 'gate', flight: FLIGHT, wish: 'south' } as const,
    })),
  ],
  faultPlan: [{ do: 'fault', atMs: 0, type: 'partition', params: { side: ['D', 'E'] }, durationMs: AWAY_MS }],
  closing: closingOf(SLOTS, ({ kind }) => kind === 'accept', ending, say.closing),
})
