import { describe, expect, test } from 'vitest'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { texts } from '#text/missions/truetime'
import { tierOf } from '../../../helpers/missions.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import { findBoardErrors, textsOf } from '../board-errors.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { afterReadAt120 } from './scripts.ts'

const mission = missions['truetime']!
const { play } = mission
const [, commitWait] = play.coach(undefined)

const selfAfter = (...steps: readonly ScriptStep[]) => runScript(mission, createScriptedNode(mission), steps).self
const boardAfter = (...steps: readonly ScriptStep[]) =>
  play.board(selfAfter(...steps), { size: COMPACT_BOARD, situation: null, explored: {}, names: {} })

function debriefOf(recording: Recording) {
  const steps = buildDebriefInSteps(mission, recording, 1)
  let step = steps.next()
  while (step.done !== true) step = steps.next()
  return step.value
}

describe('the board of truetime', () => {
  const committed = [...commitWait!.script, ...commitWait!.sequel]

  test('says for a while how long a commit took', () => {
    expect(textsOf(boardAfter(...committed))).toContain(texts.play.board.committedAfter({ seconds: 10 }))
    expect(textsOf(boardAfter(...committed, { afterMs: 7_000 }))).not.toContain(
      texts.play.board.committedAfter({ seconds: 10 }),
    )
  })

  test('says whether a read or a write raised the last used timestamp', () => {
    expect(textsOf(boardAfter(...committed))).toContain(texts.play.board.lastUsed({ timestamp: 118, isRead: false }))
    expect(textsOf(boardAfter(...afterReadAt120))).toContain(
      texts.play.board.lastUsed({ timestamp: 120, isRead: true }),
    )
  })

  test('offers a poll, but not while the last may still be answered', () => {
    const offersPoll = (...steps: ScriptStep[]): boolean =>
      boardAfter(...committed, ...steps).marks.some(({ handle }) => handle?.kind === 'act')
    const poll = { act: { kind: 'poll' } }
    expect([offersPoll(), offersPoll(poll), offersPoll(poll, { afterMs: 10_000 })]).toEqual([true, false, true])
  })

  test('shows that a poll is under way', () => {
    expect(textsOf(boardAfter(...committed))).not.toContain(texts.play.board.polling)
    expect(textsOf(boardAfter(...committed, { act: { kind: 'poll' } }))).toContain(texts.play.board.polling)
  })
})

test('the card that reads the clock by hand shows the request, and not an earlier reply of a time master', () => {
  const reply = { kind: 'time-reply', sentAtMs: 0, timeMs: 0 }
  const self = selfAfter({ from: 'E', message: reply }, ...afterReadAt120, {
    set: ({ memory }) => void Object.assign(memory, { started: {} }),
  })
  const request = self.requests[0]!
  expect(situationsOf(mission, 'L0', self).find(({ key }) => key.startsWith('read-clock'))).toMatchObject({
    facts: mission.view.describeRequest(self, request),
    deadlineMs: request.deadlineAtMs,
  })
})

describe('the debrief of truetime', () => {
  test('shows the same read with two answers after a write below it', () => {
    const self = selfAfter(...afterReadAt120)
    const action = { kind: 'assign', request: 1, source: 'latest' }
    const { mistake } = judgeUnprompted(mission, self, action)
    const truth = { nodes: [{ self }] } as unknown as GlobalState
    const panels = play.explain({ self, situation: null, action, mistake, violation: null, truth }, {})
    expect([panels.truth, panels.advice].map(({ board }) => textsOf(board).at(-1))).toEqual(
      [50, 40].map(value => `Read at 120 gets ${value}`),
    )
    expect(panels.truth.caption).toMatch(/^A read at 120 had returned 40\. .* returns 50/)
  })

  test.each([
    ['its latest', [], /^True time was only .* at B could get \*\*118,/],
    ['a supposed one', [{ afterMs: 20_000 }], /^At B, “latest” was 14\d, but it could have been 117\./],
  ])('shows a lower timestamp at another node after an unnoticed early commit: %s', (_name, otherSteps, caption) => {
    const assign = { act: { kind: 'assign', request: 1, source: 'after-last' } }
    const self = selfAfter(...afterReadAt120, assign, { afterMs: 4_000 })
    const other = { ...selfAfter(...afterReadAt120, ...otherSteps), id: 'B' }
    const truth = { nodes: [{ self }, { self: other }] } as unknown as GlobalState
    const action = { kind: 'commit', request: 1 }
    const { mistake } = judgeUnprompted(mission, self, action)
    const explanation = play.explain({ self, situation: null, action, mistake, violation: null, truth }, {})
    expect(explanation.truth.caption).toMatch(caption)
    expect(textsOf(explanation.truth.board)).toContain(texts.play.pictures.risk.outcome({ node: 'B' }))
  })

  test(
    'opens on the bad clock if its student was only late, and does not list that as a mistake',
    tierOf(mission),
    () => {
      const setup = { seed: 1, seats: [1], position: 'bad-clock', durationMs: 180_000, reactionS: [8, 14] } as const
      const { firstReview, reviews } = debriefOf(playWithStudents(mission, setup).recording)
      expect(firstReview?.kind).toBe('broken-assumption')
      expect(reviews.filter(({ source }) => source?.mistake)).toEqual([])
    },
  )

  test.each([1, 2, 3])('opens on the bad clock if its student made no mistake (seed %i)', tierOf(mission), seed => {
    const { recording } = playWithStudents(mission, { seed, seats: [1], position: 'bad-clock', durationMs: 180_000 })
    const { kind, getMoment } = debriefOf(recording).firstReview!
    expect(kind).toBe('broken-assumption')
    const { decision } = getMoment()
    expect(play.explain(decision, {}).decision).toBe(texts.play.debrief.badClock.leftOwnInterval)
    const panels = [mission, spanishMissions['truetime']!].flatMap(language => {
      const { truth, advice } = language.play.explain(decision, {})
      return [truth, advice]
    })
    expect(panels.flatMap(({ board }) => findBoardErrors(board, COMPACT_BOARD))).toEqual([])
  })
})
