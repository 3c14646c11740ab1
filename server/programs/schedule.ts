// The faults of a run. Each one is applied to three nodes in turn, so in a cluster of three it is certain to reach the
// leader. The seed fixes this schedule, but not what the programs do in real time.

import { faults } from '#shared/faults/index.ts'
import type { FaultId } from '#shared/faults/index.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { Timing } from './limits.ts'

const TURNS = 3

const bothWays = (node: string, others: string[], params: FaultParams = {}): FaultParams[] => [
  { ...params, from: [node], to: others },
  { ...params, from: others, to: [node] },
]

/** The faults on offer. Each gives the parameters with which the game's fault of that name affects one node. */
const PARAMS = {
  partition: node => [{ side: [node] }],
  'one-way': (node, others, turn) => bothWays(node, others).toSpliced(turn % 2, 1),
  loss: (node, others) => bothWays(node, others, { share: 50 }),
  duplicate: (node, others) => bothWays(node, others, { share: 50 }),
  latency: (node, others) => bothWays(node, others, { share: 100, shape: 'uniform', extraMs: 500, spreadMs: 500 }),
  crash: node => [{ nodes: [node] }],
  pause: node => [{ nodes: [node] }],
} satisfies { [type in FaultId]?: (node: string, others: string[], turn: number) => FaultParams[] }

export type ProgramFault = keyof typeof PARAMS
export const PROGRAM_FAULTS = Object.keys(PARAMS) as ProgramFault[]

export const isNetworkFault = (type: ProgramFault): boolean => 'link' in faults[type]

export interface ScheduledFault {
  id: string
  type: ProgramFault
  node: string
  /** One set for each direction that is affected. */
  params: readonly FaultParams[]
  durationMs: number
}

/** A fault that has begun. `toMs` is infinite until it ends. */
export interface AppliedFault extends ScheduledFault {
  fromMs: number
  toMs: number
}

/** Lists the faults of a run in the order in which they are applied. */
export function scheduleFaults(
  types: readonly ProgramFault[],
  ids: readonly string[],
  seed: number,
  timing: Timing,
): ScheduledFault[] {
  const rng = createRng(seed, 'schedule')
  return types.flatMap(type => {
    const rankOf = (node: string): number => rng.between(type, node, 0, 1_000_000)
    const shuffled = ids.toSorted((a, b) => rankOf(a) - rankOf(b))
    return Array.from({ length: TURNS }, (_, turn) => {
      const node = shuffled[turn % ids.length]!
      const others = ids.filter(id => id !== node)
      const durationMs = type === 'crash' ? timing.crashMs : timing.faultMs
      return { id: `${type} ${turn}`, type, node, params: PARAMS[type](node, others, turn), durationMs }
    })
  })
}
