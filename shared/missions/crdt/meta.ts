import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 12,
  part: 'consistency',
  prerequisites: ['cap'],
  icon: { line: 'M-16 -12h6l9 12l-9 12h-6M-1 0h5', solid: 'M4 10v-14l4 -6h6l4 6v14z' },
}
