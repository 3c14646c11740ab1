import { describe, expect, test } from 'vitest'
import { actionsOf, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { findBoardErrors } from '../board-errors.ts'
import { answerCorrectly, BEGINNER_PACE_MS, runDecisionCards } from '../card-students.ts'
import { measurePace } from '../pace.ts'
import { spanishMissions } from '../spanish-missions.ts'

const mission = missions['lease']!

/** Returns the complaints in a class that always takes this action. A is the lock service, C the file server. */
function complaintsAfter(kind: string): FactOf<'complained'>[] {
  const complaints: FactOf<'complained'>[] = []
  runDecisionCards(mission, {
    seed: 1,
    stage: 'guided',
    turn: 0,
    strategy: turn => actionsOf(turn.situation.options).find(action => action.kind === kind) ?? answerCorrectly(turn),
    onFact: fact => fact.kind === 'complained' && complaints.push(fact),
  })
  return complaints
}

describe('a client', tierOf(mission), () => {
  test.each([
    ['accept-write', 'countFell', 'C'],
    ['answer-from-cache', 'countFell', expect.stringMatching(/[BDE]/)],
    ['grant-next', 'twoHolders', 'A'],
  ])('answers a careless %s with %s, to the node that erred', (kind, code, node) => {
    expect(complaintsAfter(kind)[0]).toMatchObject({ complaint: { code }, nodes: expect.arrayContaining([node]) })
  })

  test('is protected from late writes by the fencing token', () => {
    expect(complaintsAfter('write')).toEqual([])
  })
})

test('no seat of a class of beginners waits more than 45 s for a decision', tierOf(mission), () => {
  const seats = measurePace(mission, 1, 'unguided', BEGINNER_PACE_MS)
  expect(seats.filter(({ longestGapMs }) => longestGapMs > 45_000)).toEqual([])
})

describe('the unguided board', () => {
  function boardOf(role: string, inLanguage = mission, size = WIDE_BOARD) {
    const { self } = runScript(inLanguage, createScriptedNode(inLanguage, role), inLanguage.play.coach(role)[1]!.script)
    const situation = situationsOf(inLanguage, 'L2', self)[0]!
    return inLanguage.play.board(self, { size, situation, isUnguided: true, explored: {}, names: {} })
  }

  test.each([
    ['worker', /49\ss used of 36\ss/],
    ['lock', /37\ss of 36\ss \+ 4\ss/],
    ['file', /C writes 144 with token 8\. B writes 142 with token 7/],
  ])('gives the %s the facts without a verdict', (role, facts) => {
    expect(boardOf(role).summary).toMatch(facts)
    expect(boardOf(role).summary).not.toMatch(/expiry|Highest|stale/)
  })

  test.each(['worker', 'lock', 'file'])('of the %s fits both sizes in both languages', role => {
    for (const inLanguage of [mission, spanishMissions['lease']!])
      for (const size of [WIDE_BOARD, COMPACT_BOARD])
        expect(findBoardErrors(boardOf(role, inLanguage, size), size)).toEqual([])
  })
})
