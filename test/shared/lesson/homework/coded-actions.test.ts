// test/corpus pins the lists themselves, and checks the codes of each release.

import { describe, expect, test } from 'vitest'
import { codedKindsOf } from '#shared/lesson/homework/code/coded-actions.ts'
import { decodeSolution, encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { missionOf, missions } from '#shared/missions/index.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { WAIT_KIND, WARNED_KIND } from '#shared/sim/model/wait.ts'
import { readMission } from '../../../corpus/files.ts'

type Actions = [kind: string, spec: Mission['protocol']['actions'][string]][]

describe('the actions of a homework code', () => {
  const { exercise, code } = readMission('3.0.0', 'election').codes[0]!
  const mission = missionOf({ missionId: 'election' })
  const actions: Actions = Object.entries(mission.protocol.actions)
  const taskWith = (changed: Actions): HomeworkTask => ({
    exercise,
    mission: { ...mission, protocol: { ...mission.protocol, actions: Object.fromEntries(changed) } },
  })
  const solutionOf = (task: HomeworkTask) => {
    const decoded = decodeSolution(code, [task])
    return decoded.ok ? decoded.solution : fail(decoded.refusal.code)
  }
  const solution = solutionOf({ exercise, mission })
  // Enough to need another bit per move.
  const added: Actions = Array.from({ length: 32 }, (_, n) => [`new-${n}`, actions[0]![1]])

  test.each(Object.values(missions))('include the wait and the warned press in $id', one => {
    expect(codedKindsOf(one).slice(-2)).toEqual([WAIT_KIND, WARNED_KIND])
  })

  test.each([
    ['the buttons are reordered', actions.toReversed()],
    ['actions are added', [...added, ...actions]],
  ])('keep their numbers when %s', (_change, changed) => {
    expect(solutionOf(taskWith(changed))).toEqual(solution)
    expect(encodeSolution(taskWith(changed), solution)).toBe(code)
  })

  test('exclude an action that was added later', () => {
    const moves = [{ atMs: 0, action: { kind: 'new-0' } }]
    expect(() => encodeSolution(taskWith([...actions, ...added]), { ...solution, moves })).toThrow('cannot hold')
  })
})
