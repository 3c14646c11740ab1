import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 6,
  part: 'coordination',
  prerequisites: ['election'],
  icon: { line: 'M-7 -2V-8a7 7 0 0 1 14 0V-2', solid: 'M-12 -2h24v17h-24zM-2 3v7h4v-7z' },
}
