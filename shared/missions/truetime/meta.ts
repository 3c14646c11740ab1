import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 13,
  part: 'time',
  prerequisites: ['logical-clocks'],
  icon: { line: 'M-8 -11H-14V11H-8M8 -11H14V11H8M-14 0H14', solid: 'M-2 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0' },
}
