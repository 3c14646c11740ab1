import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 1,
  part: 'replication',
  prerequisites: [],
  icon: { line: 'M8 -10h7v7h-7zM8 4h7v7h-7z', solid: 'M-16 -4h9v9h-9zM-5 -13h9v9h-9zM-5 5h9v9h-9z' },
}
