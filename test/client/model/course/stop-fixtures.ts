import type { LessonPart, CourseEntry } from '#shared/missions/meta.ts'

/** The planned course in order, whether or not its missions exist. */
const PLANNED: readonly [id: string, part: LessonPart, ...needs: string[]][] = [
  ['quorum-store', 'replication'],
  ['heartbeat', 'failure'],
  ['logical-clocks', 'time'],
  ['cap', 'consistency', 'quorum-store'],
  ['election', 'coordination', 'heartbeat'],
  ['lease', 'coordination', 'election'],
  ['exactly-once', 'coordination', 'heartbeat'],
  ['sharding', 'replication', 'quorum-store'],
  ['latency-budget', 'observability', 'exactly-once'],
  ['crdt', 'consistency', 'cap', 'logical-clocks'],
  ['replicated-log', 'coordination', 'election'],
  ['paxos', 'coordination', 'replicated-log'],
  ['byzantine', 'failure', 'heartbeat'],
  ['truetime', 'time', 'logical-clocks'],
]

export const fourteenStops: readonly CourseEntry[] = PLANNED.map(([id, part, ...prerequisites], index) => ({
  id,
  part,
  prerequisites,
  classNumber: index + 1,
  plan: index === 0 ? 'lesson' : 'game',
  icon: { solid: '' },
}))
export const eightStops = fourteenStops.filter(({ id, classNumber }) => classNumber <= 9 && id !== 'lease')
export const fourStops = eightStops.filter(({ id, classNumber }) => classNumber <= 5 && id !== 'cap')
