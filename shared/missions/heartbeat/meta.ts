import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 2,
  part: 'failure',
  prerequisites: [],
  icon: { line: 'M0 -14A14 14 0 1 1 -13.2 4.8', solid: 'M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0' },
}
