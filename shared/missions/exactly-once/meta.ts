import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 7,
  part: 'coordination',
  prerequisites: ['heartbeat'],
  icon: { line: 'M-16 -9H-6L2 -2M-16 9H-6L2 2', solid: 'M3 -7h13v14h-13z' },
}
