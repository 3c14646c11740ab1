import { describe, expect, test } from 'vitest'
import { isQuestionForClass, momentAt } from '#client/model/replay/moment.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { ReplayLists, storedRowsOf } from '#client/model/replay/rows.ts'
import type { Row } from '#client/model/replay/rows.ts'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { NEEDLESS, unsafe } from '#shared/sim/model/mistake.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { replay } from '../../../helpers/recordings.ts'
import { playDecisionCards } from '../../../shared/missions/card-students.ts'

const source = memoize(() => {
  const recording = playDecisionCards(missions['quorum-store']!, {
    seed: 3,
    stage: 'guided',
    seats: [0],
    extraSteps: [{ do: 'fault', id: 'x', atMs: 20_000, type: 'crash', params: { nodes: ['B'] }, durationMs: 4_000 }],
    untilMs: 30_000,
  })
  const round = runToCompletion(buildReplayRound(replay(recording)))
  return { round, lists: new ReplayLists(round, null, null), featured: null }
})

const momentOfRow = (row: Row) => momentAt(source(), { showsCluster: false, row, node: 'A', atMs: row.atMs })

/** Returns the moment of A's first right answer, as if the score had taken it differently. */
function momentOfAnswer(changes: Partial<NodeDecision>) {
  const first = source()
    .round.evaluation!.quality.decisions()
    .find(({ isCounted, mistake }) => isCounted && mistake === null)!
  const decision = { ...first, label: 'Store', ...changes }
  return momentOfRow({ kind: 'answer', id: 'answer', atMs: decision.atMs, decision, isHarmful: false })
}

describe('the headline of a moment', () => {
  test.each<[string, Partial<NodeDecision>, string]>([
    ['calls a scored right answer correct', {}, 'Node A answered correctly: Store'],
    ['does not call a press correct that the score leaves out', { isCounted: false }, 'Node A pressed “Store”'],
    [
      'says that a press was withdrawn after a warning',
      { kind: 'warned', mistake: NEEDLESS },
      'Node A pressed “Store”, was warned, and did not press it again',
    ],
    [
      'names no press for an overdue card',
      { kind: 'late', isCounted: false },
      'Node A left a question unanswered for 10 seconds',
    ],
  ])('%s', (_title, changes, headline) => expect(momentOfAnswer(changes).headline).toBe(headline))

  test.each([
    ['a right', {}],
    ['a wrong', { mistake: NEEDLESS }],
    ['an unsafe', { mistake: unsafe('earlyAck', {}) }],
  ])('gives the stored verdict of %s answer', (verdict, fields) => {
    const [row] = storedRowsOf('A', { kinds: [{ about: 'request', choice: 'store', ...fields }], list: [[1_000, 0]] })
    expect(momentOfRow(row!).headline).toBe(`Node A gave ${verdict} answer`)
  })

  test('says that its node is down from the crash until the restart', () => {
    const headlineAt = (atMs: number) =>
      momentAt(source(), { showsCluster: false, row: null, node: 'B', atMs }).headline
    const down = 'Node B was down from 0:20 to 0:24'
    expect([19_999, 20_000, 23_999, 24_000].map(headlineAt)).toEqual(['', down, down, ''])
  })
})

test.each([
  ['covers the answer to a mistake', { mistake: NEEDLESS }, true],
  ['does not cover a right answer', {}, false],
])('a projector %s', (_title, changes, expected) => expect(isQuestionForClass(momentOfAnswer(changes))).toBe(expected))
