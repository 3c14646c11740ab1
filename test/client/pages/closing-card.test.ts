import { expect, test } from 'vitest'
import { examsInCourse } from '#client/screens/debrief/closing-card.tsx'
import { missions } from '#shared/missions/index.ts'

test.each([
  ['a round before a final round', 'crdt', undefined, [0, 1]],
  ['a final round', 'crdt', 'five-lists', [2]],
  ['the round of a topic that has neither', 'paxos', undefined, [0, 1, 2]],
])('in the course, %s draws from its own exam questions', (_title, id, position, indices) => {
  const mission = missions[id]!
  expect(examsInCourse(mission, position).map(exam => mission.play.closing.exams.indexOf(exam))).toEqual(indices)
})
