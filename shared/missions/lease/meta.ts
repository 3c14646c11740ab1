import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 6,
  part: 'coordination',
  prerequisites: ['election'],
  icon: {
    line: 'M-12 -15h24M-12 15h24M-9 -15v5L0 0l-9 10v5M9 -15v5L0 0l9 10v5',
    solid: 'M-6 -7h12L0 0zM-9 15L0 7l9 8z',
  },
}
