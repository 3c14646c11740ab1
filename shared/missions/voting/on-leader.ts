import type { MissionStep, PlannedFault } from '../../sim/model/plan.ts'

/** A fault that hits the leader, once somebody has led for so long: with nobody to aim at it waits. */
export const onLeader = (
  step: Omit<PlannedFault, 'do' | 'when'> & { jitterMs: number },
  ledMs: number,
): MissionStep => ({
  do: 'fault',
  ...step,
  when: { kind: 'leader', forMs: ledMs },
})
