// Messy rounds in which seats change hands, for the tests of contributions.

import { faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { answerCarelessly, settingsOf } from '../../missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../../missions/card-students.ts'
import { playCardClass } from '../../missions/cause-samples.ts'

type Setup = Omit<DecisionCardRoundOptions, 'seed'>

export const setupsOf = ({ setup }: Mission): Setup[] => [
  { stage: 'guided' },
  { stage: 'guided', nodes: 3 },
  { stage: 'unguided', level: 'L0' },
  { stage: 'unguided', level: 'L3' },
  { stage: 'unguided' },
  { stage: 'unguided', nodes: 4 },
  { stage: 'unguided', nodes: 7, seats: [0, 1, 2, 3, 5] },
  { stage: 'unguided', isSolo: true, isSelfPaced: true },
  ...Object.keys(setup.positions ?? {}).map(position => ({ position })),
]

/**
 * Plays careless students under six more faults, in the setup that the seed selects. In a class, a bot stands in at A,
 * and B gets another student while it is paused.
 */
export function playWithSeatChanges(mission: Mission, seed: number) {
  const setups = setupsOf(mission)
  const setup = setups[seed % setups.length]!
  const { durationMs, nodes } = settingsOf(mission, { ...setup, seed })
  const at = (percent: number): number => Math.round((durationMs * percent) / 100)
  const nodeAfter = (offset: number): string => NODE_IDS[(seed + offset) % nodes]!
  const everywhere = { from: ['all'], to: ['all'] }
  return playCardClass(mission, {
    ...setup,
    seed,
    strategy: answerCarelessly(seed % 3 === 0 ? 15 : 40),
    pressesWhilePaused: true,
    extraSteps: [
      faultBetween(at(5), at(95), 'duplicate', { ...everywhere, share: 30 }),
      faultBetween(at(10), at(60), 'loss', { ...everywhere, share: 15 }),
      partitionBetween(at(20), at(28), nodeAfter(0)),
      faultBetween(at(35), at(39), 'crash', { nodes: [nodeAfter(1)] }),
      faultBetween(at(47), at(52), 'pause', { nodes: ['B'] }),
      faultBetween(at(70), at(72), 'power-cut', { nodes: [nodeAfter(2)] }),
    ],
    seatChanges: setup.isSolo
      ? []
      : [
          { kind: 'seat', atMs: at(30), seat: 0, playedBy: 'bot', reason: 'absent' },
          { kind: 'seat', atMs: at(50), seat: 1, playedBy: 'student', handover: 1 },
          { kind: 'seat', atMs: at(65), seat: 0, playedBy: 'student' },
        ],
  })
}
