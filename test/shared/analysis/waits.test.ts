import { describe, expect, test } from 'vitest'
import { countMoves, isLate } from '#shared/analysis/decisions/decision-quality.ts'
import { countGradedMoves, gradeDecisionsInSteps } from '#shared/analysis/decisions/graded-decisions.ts'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { isSoundWait } from '#shared/analysis/decisions/waits.ts'
import { computeResultInSteps } from '#shared/analysis/stars.ts'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { BitReader, BitWriter } from '#shared/lesson/homework/code/bits.ts'
import { readMoves, writeMoves } from '#shared/lesson/homework/code/moves.ts'
import { qualityPercentOf } from '#shared/lesson/homework/result.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { isWait, WAIT_KIND } from '#shared/sim/model/wait.ts'
import { answerCorrectly, playDecisionCards } from '../missions/card-students.ts'
import type { Strategy } from '../missions/card-students.ts'
import { computeDecisionQuality } from './decisions.ts'
import { sampledMissions } from '../../missions.ts'

type Act = Extract<Input, { kind: 'act' }>

const ROUND_MS = 180_000
const quorumStore = missions['quorum-store']!
const alwaysWait: Strategy = ({ situation }) => waitActionFor(situation)

const play = (mission: Mission, strategy: Strategy, seed = 1): Recording =>
  playDecisionCards(mission, { seed, seats: [0], durationMs: ROUND_MS, strategy })
const qualityOf = (recording: Recording, mission = quorumStore) => computeDecisionQuality(recording, mission)[0]!

function gradedMovesOf(recording: Recording, mission = quorumStore) {
  const played = qualityOf(recording, mission)
  return countGradedMoves(played, runToCompletion(gradeDecisionsInSteps(recording, mission, played)))
}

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
  const honest = play(quorumStore, answerCorrectly)
  const withoutWaits = mapWaits(honest, () => [])

  test('is a right move if waiting is allowed, and affects no other decision', () => {
    const { decisions, actions } = qualityOf(honest)
    expect(decisions.filter(isSoundWait).length).toBeGreaterThan(0)
    expect(countMoves(decisions.filter(decision => !isSoundWait(decision)))).toEqual(
      countMoves(qualityOf(withoutWaits).decisions),
    )
    expect(actions).toEqual(qualityOf(withoutWaits).actions)
  })

  test('counts once if it is repeated', () => {
    expect(gradedMovesOf(mapWaits(honest, wait => [wait, wait, wait]))).toEqual(gradedMovesOf(honest))
  })

  test('counts for nothing if it matches no situation', () => {
    const action = { kind: WAIT_KIND, situation: waitActionFor({ key: 'no such key', revision: '' })['situation'] }
    expect(gradedMovesOf(mapWaits(honest, wait => [{ ...wait, action }]))).toEqual(gradedMovesOf(withoutWaits))
  })

  test('is late if waiting is not allowed, and is not counted again when its offer times out', () => {
    const waiting = play(quorumStore, alwaysWait)
    const late = qualityOf(waiting).decisions.filter(isLate)
    const lateIfIdle = qualityOf(mapWaits(waiting, () => [])).decisions.filter(isLate)
    expect(late[0]!.atMs).toBeLessThan(lateIfIdle[0]!.atMs)
    expect(late.length).toBeLessThanOrEqual(lateIfIdle.length + 1)
  })

  test('is sound if it was sound during the grace period', () => {
    const lateCountAfter = (delayMs: number): number => {
      const { header, entries } = mapWaits(honest, wait => [{ ...wait, atMs: wait.atMs + delayMs }])
      const timeOf = (entry: Recording['entries'][number]): number =>
        entry.t === 'input' ? entry.input.atMs : Infinity
      return gradedMovesOf({ header, entries: entries.toSorted((a, b) => timeOf(a) - timeOf(b)) }).late
    }
    expect(lateCountAfter(1_500)).toBe(lateCountAfter(0))
  })

  test('is described as a decision', () => {
    const facts: Fact[] = []
    runToCompletion(
      watchReplayInSteps(honest, quorumStore, ROUND_MS, () => ({ onFact: fact => void facts.push(fact) })),
    )
    const wait = facts.find(fact => fact.kind === 'acted' && isWait(fact.action))!
    expect(describeFact(wait, quorumStore)).toBe('A decides to wait.')
  })

  test('survives a homework code', () => {
    const moves = [{ atMs: 4_000, action: waitActionFor({ key: 'request 1', revision: 'query 2 2' }) }]
    const writer = new BitWriter()
    writeMoves(writer, moves, quorumStore, ['A', 'B', 'C'])
    expect(readMoves(new BitReader(writer.bits), quorumStore, ['A', 'B', 'C'])).toEqual(moves)
  })
})

const missionsWithCards = Object.values(sampledMissions).filter(({ setup }) => setup.defaultLevel !== 'L3')

describe.each(missionsWithCards)('waiting in $id', mission => {
  test('is not also an action of the mission', () => {
    expect(Object.keys(mission.protocol.actions)).not.toContain(WAIT_KIND)
  })

  test.each([1, 2])('at every card earns no star and no grade (seed %i)', seed => {
    const waiting = play(mission, alwaysWait, seed)
    expect(runToCompletion(computeResultInSteps(waiting, mission)).result().stars).toBe(0)
    expect(qualityPercentOf(gradedMovesOf(waiting, mission))).toBe(0)
    expect(qualityPercentOf(gradedMovesOf(play(mission, answerCorrectly, seed), mission))).toBeGreaterThanOrEqual(90)
  })
})
