import { describe, expect, test } from 'vitest'
import { manualRulesOf, PacedStudent } from '#shared/analysis/paced-student.ts'
import type { PacedStudentOptions } from '#shared/analysis/paced-student.ts'
import type { NodeWorld } from '#shared/sim/model/world.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { partial } from '../../helpers/partial.ts'
import { factOf } from './facts.ts'
import { createTinyMission, pingOf, requestOf, selfOf } from './tiny-mission.ts'

const mission = createTinyMission()

/** Returns a student with a pace of one second, who began to think at time 0 about a ping. A request follows it. */
function setUp(options: Partial<PacedStudentOptions> = {}) {
  const self = selfOf({ inbox: [pingOf(1)], requests: [requestOf(1)] })
  const node = partial<NodeWorld>({ isUp: true, playedBy: 'student', pausedAtMs: null })
  const sim = partial<Simulation>({ ids: ['A'], world: { nodes: [node] }, self: () => self })
  const pressed: object[] = []
  const student = new PacedStudent({
    mission,
    level: 'L0',
    seat: 0,
    sim: () => sim,
    rules: manualRulesOf(mission, 'L0'),
    paceMs: 1_000,
    random: () => 0.5,
    press: action => void pressed.push(action),
    ...options,
  })
  student.observe(factOf('delivered', { inboxNumber: 1 }))
  student.observe(factOf('requested', { local: 1 }))
  student.step(0)
  const pressesAt = (...timesMs: number[]) =>
    timesMs.map(ms => {
      student.step(ms)
      return pressed.splice(0)
    })
  return { student, self, node, pressesAt }
}

const PONG = { kind: 'pong', message: 1 }

describe('PacedStudent', () => {
  test('thinks for 0.5 to 1.5 times the pace', () => {
    expect([0, 1].map(draw => setUp({ random: () => draw }).student.doneAtMs)).toEqual([500, 1_500])
  })

  test('answers one event at a time, the oldest first', () => {
    expect(setUp().pressesAt(999, 1_000, 2_000)).toEqual([[], [PONG], [{ kind: 'accept', request: 1 }]])
  })

  test('does not start over if a duplicate replaces the message', () => {
    const { self, pressesAt } = setUp()
    self.inbox = [pingOf(2)]
    expect(pressesAt(1_000)).toEqual([[{ ...PONG, message: 2 }]])
  })

  test('drops a request that has gone meanwhile', () => {
    const { self, pressesAt } = setUp()
    pressesAt(1_000)
    self.requests = []
    expect(pressesAt(2_000)).toEqual([[]])
  })

  test.each([{ isUp: false }, { playedBy: 'bot' }, { pausedAtMs: 0 }])('does nothing at a node with %o', state => {
    const { node, pressesAt } = setUp()
    Object.assign(node, state)
    expect(pressesAt(1_000)).toEqual([[]])
  })

  test('forgets everything in a crash', () => {
    const { student, pressesAt } = setUp()
    student.observe(factOf('crashed'))
    expect(pressesAt(1_000, 2_000)).toEqual([[], []])
  })

  test('slips by refusing, and only in a decision', () => {
    expect(setUp({ slipPercent: 51 }).pressesAt(1_000, 2_000)).toEqual([[PONG], [{ kind: 'refuse', request: 1 }]])
  })

  test('presses only after the lag', () => {
    expect(setUp({ lag: { ms: 300, toPressed: action => action } }).pressesAt(1_000, 1_299, 1_300)).toEqual([
      [],
      [],
      [PONG],
    ])
  })

  test('applies the rules of a misconception by hand, even where the help level automates them', () => {
    expect([manualRulesOf(mission, 'L3'), manualRulesOf(mission, 'L3', 'hasty')]).toMatchObject([
      [],
      [{ sentence: 'Accept at once.' }],
    ])
  })
})
