import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 3,
  part: 'time',
  prerequisites: [],
  icon: {
    line: 'M-15 -8H15M-15 8H15M-7 -8L6 7',
    solid: 'M-11 -8a4 4 0 1 0 8 0a4 4 0 1 0 -8 0M3 8a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
  },
}
