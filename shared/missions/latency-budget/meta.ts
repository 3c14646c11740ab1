import type { MissionMeta } from '../meta.ts'

export const meta: MissionMeta = {
  classNumber: 9,
  part: 'observability',
  prerequisites: ['exactly-once'],
  icon: { solid: 'M-17 12h6v-10h-6zM-9 12h6v-24h-6zM-1 12h6v-13h-6zM7 12h4v-5h-4zM14 12h3v-3h-3z' },
}
