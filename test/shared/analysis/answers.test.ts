import { describe, expect, test } from 'vitest'
import { countMoves } from '#shared/analysis/decisions/decision-quality.ts'
import { waitActionFor, warnedActionFor } from '#shared/analysis/decisions/situations.ts'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { BitReader, BitWriter } from '#shared/lesson/homework/code/bits.ts'
import { readMoves, writeMoves } from '#shared/lesson/homework/code/moves.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { isWait, WAIT_KIND, WARNED_KIND } from '#shared/sim/model/wait.ts'
import { memoize } from '../../helpers/memoize.ts'
import { answerCorrectly, playDecisionCards, scoreDecisionCards } from '../missions/card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from '../missions/card-students.ts'
import { computeDecisionQuality } from './decisions.ts'

type Act = Extract<Input, { kind: 'act' }>

const ROUND_MS = 180_000
const quorumStore = missions['quorum-store']!
const alwaysWait: Strategy = ({ situation }) => waitActionFor(situation)

const play = (mission: Mission, strategy: Strategy, seed = 1): Recording =>
  playDecisionCards(mission, { seed, seats: [0], durationMs: ROUND_MS, strategy })
const qualityOf = (recording: Recording, mission = quorumStore) => computeDecisionQuality(recording, mission)[0]!

function answersOf(recording: Recording) {
  const { right, wrong } = countMoves(qualityOf(recording).decisions)
  return { right, wrong }
}

const playAlone = (options: Partial<DecisionCardRoundOptions>) =>
  scoreDecisionCards(quorumStore, { seed: 1, stage: 'guided', isSolo: true, ...options })

/** Replaces each wait of a recording with the inputs that `change` returns. */
const mapWaits = ({ header, entries }: Recording, change: (wait: Act) => Act[]): Recording => ({
  header,
  entries: entries.flatMap(entry =>
    entry.t === 'input' && entry.input.kind === 'act' && isWait(entry.input.action)
      ? change(entry.input).map(input => ({ ...entry, input }))
      : [entry],
  ),
})

describe('a wait', () => {
  const honest = memoize(() => play(quorumStore, answerCorrectly))
  const waiting = memoize(() => play(quorumStore, alwaysWait))

  test('is a right answer if it is right', () => {
    const waitCount = qualityOf(honest()).decisions.filter(({ kind }) => kind === 'wait').length
    expect(waitCount).toBeGreaterThan(0)
    expect(answersOf(honest()).right).toBe(answersOf(mapWaits(honest(), () => [])).right + waitCount)
  })

  test('is a wrong answer, and not a late one, if waiting is not allowed', () => {
    expect(answersOf(waiting()).wrong).toBeGreaterThan(0)
    expect(countMoves(qualityOf(waiting()).decisions)).toMatchObject({ late: 0 })
  })

  test('counts once if it is repeated', () => {
    expect(answersOf(mapWaits(waiting(), wait => [wait, wait, wait]))).toEqual(answersOf(waiting()))
  })

  test('counts for nothing if it matches no situation', () => {
    const action = { kind: WAIT_KIND, situation: waitActionFor({ key: 'no such key', revision: '' })['situation'] }
    expect(answersOf(mapWaits(waiting(), wait => [{ ...wait, action }])).wrong).toBe(0)
  })

  test('is sound if it was sound during the grace period', { tags: 'slow' }, () => {
    // The answer changes as replies arrive, and a slow student sometimes presses Wait just after that.
    let wrongAtPressCount = 0
    const strategy: Strategy = turn => {
      if (quorumStore.protocol.judge(turn.self, turn.situation.event, 'nothing') !== null) wrongAtPressCount++
      return alwaysWait(turn)
    }
    const { wrong } = scoreDecisionCards(quorumStore, { seed: 1, paceMs: 6_000, strategy }).result().moves
    expect(wrong).toBeLessThan(wrongAtPressCount)
  })

  test('is described as a decision', () => {
    const facts: Fact[] = []
    runToCompletion(
      watchReplayInSteps(honest(), quorumStore, ROUND_MS, () => ({ onFact: fact => void facts.push(fact) })),
    )
    const wait = facts.find(fact => fact.kind === 'acted' && isWait(fact.action))!
    expect(describeFact(wait, quorumStore)).toBe('Node A decides to wait.')
  })

  test('survives a homework code, as a warned press does', () => {
    const card = { key: 'request 1', revision: 'query 2 2' }
    const moves = [waitActionFor(card), warnedActionFor(card, 2)].map(action => ({ atMs: 4_000, action }))
    const writer = new BitWriter()
    writeMoves(writer, moves, quorumStore, ['A', 'B', 'C'])
    expect(readMoves(new BitReader(writer.bits), quorumStore, ['A', 'B', 'C'])).toEqual(moves)
  })
})

describe('a press that meets a warning', { tags: 'slow' }, () => {
  test('is a wrong answer, and the next press on its card does not count', () => {
    const decisions = playAlone({ paceMs: 1_000, blindStrategy: keys => keys }).quality.decisions()
    const index = decisions.findIndex(({ kind }) => kind === 'warned')
    expect(decisions.slice(index, index + 2)).toMatchObject([
      { isCounted: true, mistake: { severity: 'unsafe' } },
      { isCounted: false, card: { key: decisions[index]?.card?.key } },
    ])
  })

  test('is one wrong move together with its confirmation', () => {
    const decisions = playAlone({ paceMs: 1_000, blindStrategy: () => ['1'] }).quality.decisions()
    const unsafe = decisions.filter(({ mistake }) => mistake?.severity === 'unsafe')
    expect([...new Set(unsafe.map(({ kind, isCounted }) => `${kind} ${isCounted}`))]).toEqual(['move true'])
  })
})

describe('a student who plays alone', () => {
  test('gets three stars at ten seconds a card', () =>
    expect(playAlone({ paceMs: 10_000 }).studentScore(0)).toMatchObject({ stars: 3, percent: 100 }))
})

test('time in the queue is not lateness', { tags: 'slow' }, () => {
  const { quality } = scoreDecisionCards(missions['crdt']!, { seed: 1, paceMs: 5_000 })
  expect(quality.excusedMistakes().map(({ kind }) => kind)).toContain('late')
  expect(countMoves(quality.decisions()).late).toBe(0)
})

test.each(Object.values(missions))('waiting is not also an action of $id', mission => {
  for (const kind of [WAIT_KIND, WARNED_KIND]) expect(mission.protocol.actions).not.toHaveProperty(kind)
})
