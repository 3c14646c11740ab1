import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 11,
  part: 'coordination',
  prerequisites: ['replicated-log'],
  icon: { line: 'M-16 -14H6V6H-16zM-6 -6H16V14H-6z', solid: 'M-6 -6H6V6H-6z' },
}
