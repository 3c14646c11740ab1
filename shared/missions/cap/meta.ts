import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 4,
  part: 'consistency',
  prerequisites: ['quorum-store'],
  icon: { line: 'M2 -15l-4 10l4 10l-4 10M7 -6h10v12h-10z', solid: 'M-17 -6h10v12h-10z' },
}
