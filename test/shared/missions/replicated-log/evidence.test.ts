// What the witnesses and the chains of root causes say.

import { describe, expect, test } from 'vitest'
import { describeFact } from '#shared/describe/facts.ts'
import type { Action } from '#shared/missions/replicated-log/state.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { findEnglishWord } from '../../../helpers/english.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { createNode, mission } from './node.ts'

const spanish = spanishMissions['replicated-log']!
const header = { n: 0, atMs: 0, before: [], because: [] }

const violationWith = (values: FactOf<'violated'>['values']): FactOf<'violated'> => ({
  ...header,
  kind: 'violated',
  node: null,
  invariant: '',
  key: '',
  severity: 'severe',
  values,
})

/** Returns the fact that node A would emit for the action. */
function actedFact(node: ReturnType<typeof createNode>, action: Action): FactOf<'acted'> {
  const extraFields = mission.protocol.actions[action.kind]!.extraFactFields?.(node.self, action)
  return {
    ...header,
    kind: 'acted',
    node: 'A',
    action: { ...action, ...extraFields },
    rule: null,
    message: null,
    request: null,
  }
}

describe('a step of a witness', () => {
  test.each([
    [[], { index: 2, term: 1 }, 'Node B’s log on disk is empty.'],
    [[1], { index: 2, term: 1 }, 'Node B’s log on disk ends at entry 1, without entry 2.'],
    [[1, 3], { index: 2, term: 1 }, 'Node B’s log on disk has an entry of term 3 at index 2, not the one of term 1.'],
    [
      [1, 3],
      { index: 2, term: 3, entryTerm: 2 },
      'Node B’s log on disk has an entry of term 3 at index 2, not the one of term 2.',
    ],
    [[1, 3], { index: 2, term: 3 }, 'Node B’s log on disk has a no-op as entry 2 of term 3, after an entry of term 1.'],
    [[1, 3], {}, 'Node B’s log on disk ends with entry 2 of term 3.'],
  ])('says what is on a disk with the terms %j, for a violation about %j', (terms, values, sentence) => {
    const fact = { ...header, kind: 'stored', node: 'B', disk: createNode(terms).self.disk } as const
    expect(describeFact(fact, mission, violationWith(values))).toBe(sentence)
    expect(findEnglishWord(describeFact(fact, spanish, violationWith(values)))).toBeNull()
  })

  test('says which command was applied at the index in question', () => {
    const a = createNode([1, 1, 1])
    a.self.disk.log[1]!.command = { kind: 'write', client: 1, seq: 1, key: 'x', value: 5 }
    Object.assign(a.self.memory, { lastApplied: 1, commitIndex: 3 })
    expect(describeFact(actedFact(a, { kind: 'apply' }), mission, violationWith({ index: 2 }))).toBe(
      'Node A applies “put x=5” as entry 2.',
    )
  })
})

test('the violations of a leader who commits alone have one cause, which is its commit', tierOf(mission), () => {
  const strategyOf = (seat: number): string => (seat === 0 ? 'commits-alone' : 'good')
  const causes = playPacedClass(mission, { seed: 5, paceMs: 3_000, strategyOf }).watcher.causes()
  expect(causes).toHaveLength(1)
  expect(causes[0]!.violations.length).toBeGreaterThan(3)
  expect(causes[0]!.blamed).toMatchObject({ node: 'A', mistake: { code: 'tooFewReplicas' } })
})
