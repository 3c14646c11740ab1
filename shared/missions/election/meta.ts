import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 5,
  part: 'coordination',
  prerequisites: ['heartbeat'],
  icon: { line: 'M0 6V-15', solid: 'M-9 6a9 9 0 1 0 18 0a9 9 0 1 0 -18 0M0 -16l13 4.5l-13 4.5z' },
}
