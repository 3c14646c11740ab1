import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 14,
  part: 'failure',
  prerequisites: ['heartbeat'],
  icon: { line: 'M0 -13A13 13 0 1 1 0 13A13 13 0 1 1 0 -13', solid: 'M0 -13A13 13 0 0 0 0 13z' },
}
