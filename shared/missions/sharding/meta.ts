import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 8,
  part: 'replication',
  prerequisites: ['quorum-store'],
  icon: { line: 'M-16 -6h7v12h-7zM9 -6h7v12h-7z', solid: 'M-5 -13h10v15h-10z' },
}
