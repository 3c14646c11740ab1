import { describe, expect, test } from 'vitest'
import { crashQuestionOf, FIRST_CRASH_QUESTION_NUMBER, toCrashPredictionInput } from '#shared/seat/prediction.ts'
import { missions } from '#shared/missions/index.ts'
import { createScriptedNode } from '#shared/analysis/scripted-node.ts'
import { createHarness } from '../sim/probe.ts'

const mission = missions['election']!

describe('crash prediction question', () => {
  test('asks for the one value whose durability differs', () => {
    const statePanel = mission.view.student(createScriptedNode(mission).self).statePanel
    expect(crashQuestionOf(statePanel)).toEqual({
      target: 'gone',
      options: ['Term', 'Voted for', 'Timeout'],
      answer: 'Timeout',
    })
  })
  test('is null when all values have the same durability', () => {
    expect(crashQuestionOf([{ label: 'Term', value: '1', where: 'disk' }])).toBeNull()
  })
})

describe('toCrashPredictionInput', () => {
  const lastState = createScriptedNode(mission).self
  const answer = ({ sim } = createHarness(), seat = 0, option = 0) =>
    toCrashPredictionInput({ mission, sim }, seat, lastState, { option, confidence: 75 })

  test("numbers every crash of every node differently, above the instructor's questions", () => {
    const harness = createHarness()
    const numbers = [1_000, 3_000].flatMap(atMs => {
      harness.fault(atMs, 'c', 'crash', { nodes: ['A', 'B'] }, 1_000)
      return [0, 1].map(seat => answer(harness, seat)?.n ?? 0)
    })
    expect(new Set(numbers.filter(n => n >= FIRST_CRASH_QUESTION_NUMBER)).size).toBe(4)
  })

  test('ignores an answer from a node that is up, and an option that does not exist', () => {
    const harness = createHarness()
    harness.fault(1_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    expect([answer(harness, 1), answer(harness, 0, 3)]).toEqual([null, null])
  })
})
