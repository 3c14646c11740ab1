import { describe, expect, test } from 'vitest'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import { texts } from '#text/challenges/election'
import { describeChallenge, factsOfKind, recountMeanMs } from './contract.ts'

const WINNING_SECONDS = [28, 30, 32, 34]
const SECONDS = [20, 22, 24, 26, ...WINNING_SECONDS, 36, 38, 40, 44, 48, 54, 60]

const timeout = (seconds: number) => ({ timeoutMs: 1_000 * seconds })

const { runOf } = await describeChallenge<ElectionTypes>('election', {
  grid: SECONDS.map(timeout),
  isSafe: () => true,
  recount(facts) {
    const elections = factsOfKind(facts, 'acted').filter(({ action }) => action.kind === 'start-election')
    const heartbeats = factsOfKind(facts, 'delivered').filter(({ body }) => body.kind === 'heartbeat')
    const pauses = factsOfKind(facts, 'paused')
    const replaced = factsOfKind(facts, 'resumed').filter(({ atMs, pausedMs }) =>
      // A message takes at most 6 s, so that is the longest that the silence outlasts the pause.
      elections.some(election => election.atMs > atMs - pausedMs && election.atMs <= atMs + 6_000),
    )
    const waitsMs = factsOfKind(facts, 'crashed').map(crash => {
      const election = elections.find(({ n }) => n > crash.n)!
      const heard = heartbeats.filter(({ from, n }) => from === crash.node && n < election.n)
      const lastHeardMs = new Map(heard.map(({ node, atMs }) => [node, atMs]))
      return election.atMs - Math.min(...lastHeardMs.values())
    })
    const ms = recountMeanMs(waitsMs)!
    const [count, total] = [replaced.length, pauses.length]
    return {
      metrics: [
        { value: ms, sentence: texts.slow({ count: waitsMs.length, ms }) },
        { value: Math.round((100 * count) / total), sentence: texts.replaced({ count, total }) },
      ],
      marked: [count, waitsMs.filter(waitMs => waitMs > 40_000).length],
    }
  },
})

const pausesWith = (seconds: number) => runOf(timeout(seconds)).evidence[0]!.samples

describe('the election timeout of the challenge', () => {
  test('wins from 28 s to 34 s', () =>
    expect(SECONDS.filter(seconds => runOf(timeout(seconds)).attempt.isWon)).toEqual(WINNING_SECONDS))

  test.each(SECONDS)('of %i s meets all 24 pauses and 6 crashes', seconds =>
    expect(runOf(timeout(seconds)).evidence.map(({ samples }) => samples.length)).toEqual([24, 6]),
  )

  test.each(SECONDS)('of %i s marks no shorter silence, and all that outlast its random part', seconds => {
    const misplaced = pausesWith(seconds).filter(({ value, isMarked }) =>
      isMarked ? value < 1_000 * seconds : value > 1_000 * (seconds + 10),
    )
    expect(misplaced).toEqual([])
  })

  test.each(WINNING_SECONDS)('of %i s waits for most pauses, up to 35 s, and not for those over 40 s', seconds => {
    const pauses = pausesWith(seconds)
    expect(pauses.filter(({ value, isMarked }) => value <= 35_000 && !isMarked)).toHaveLength(18)
    expect(pauses.filter(({ value, isMarked }) => value > 40_000 && isMarked)).toHaveLength(6)
  })
})
