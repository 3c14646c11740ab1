import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 10,
  part: 'coordination',
  prerequisites: ['election'],
  icon: {
    line: 'M5 -3h6v6h-6z',
    solid: 'M-16 -14h8v8h-8zm10 0h8v8h-8zm10 0h8v8h-8zM-16 -4h8v8h-8zm10 0h8v8h-8zM-16 6h8v8h-8zm10 0h8v8h-8z',
  },
}
