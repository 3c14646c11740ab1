import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'

/**
 * A command that replaces the fault plans of all clusters with one of 3 KB. No step is due in the first four minutes.
 */
export const LONG_PLAN: InstructorCommand = {
  kind: 'run-plan',
  cluster: null,
  plan: {
    format: PLAN_FORMAT,
    title: 'Long',
    missionId: null,
    seed: 1,
    steps: Array.from({ length: 40 }, (_, n) => ({
      do: 'fault',
      atMs: 240_000 + n * 2_000,
      type: 'crash',
      params: { nodes: ['A'] },
      durationMs: 1_000,
    })),
  },
}
