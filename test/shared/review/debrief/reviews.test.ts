import { afterEach, describe, expect, test, vi } from 'vitest'
import { startRetry } from '#client/solo/retry-game.ts'
import { actionsOf, completeAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { buildDebriefInSteps, openDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { createRetryScript } from '#shared/review/debrief/retry.ts'
import { kindOf } from '#shared/missions/kit/play.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts } from '#text/student-debrief'
import { playMessyRound } from '../story/messy-round.ts'
import { answerCarelessly, answerCorrectly, playDecisionCards } from '../../missions/card-students.ts'
import type { Strategy } from '../../missions/card-students.ts'
import { withTestPlan } from '../../missions/test-rounds.ts'
import { playWithPlantedMistake } from './planted-mistake.ts'

const quorumStore = missions['quorum-store']!
const debriefOf = (recording: Recording, seat = 0) => runToCompletion(buildDebriefInSteps(quorumStore, recording, seat))
const play = (strategy: Strategy, seed = 1, seats = [0]): Recording =>
  playDecisionCards(withTestPlan(quorumStore), {
    seed,
    seats,
    durationMs: 180_000,
    strategy,
  })

test('the debrief of an idle student keeps its first review while the others are computed', () => {
  const { debrief, remainingSteps } = runToCompletion(
    openDebriefInSteps(
      quorumStore,
      play(() => null),
      0,
    ),
  )
  expect(runToCompletion(remainingSteps).reviews[0]).toBe(debrief.reviews[0])
})

describe('the reviewed decision', () => {
  test('is a sound wait if the student made no mistake', () => {
    expect(debriefOf(play(answerCorrectly)).reviews).toMatchObject([{ decision: { action: 'nothing', mistake: null } }])
  })

  test('is an unanswered card of an idle student', () => {
    const { decision, kind } = debriefOf(play(() => null)).reviews[0]!
    expect([kind, decision.action, decision.mistake?.code]).toEqual(['delay', 'nothing', 'delay'])
    expect(quorumStore.protocol.judge(decision.self, decision.situation!.event, 'nothing') === null).toBe(false)
  })

  test("is the student's best incident, followed by the best of other mistakes", { tags: 'slow' }, () => {
    const { recording, results } = playMessyRound(quorumStore, 2)
    const own = [...results.incidents.ranked(({ node }) => node === 'B')]
    const lessons = own.filter(one => one === own.find(({ mistake }) => mistake?.code === one.mistake?.code))
    expect(debriefOf(recording, 1).reviews).toMatchObject(
      lessons.slice(0, 3).map(({ id, subject, violation, complaint }) => ({
        incident: { id, complaint },
        decision: { subject, violation },
      })),
    )
  })

  test('is the wait that hid a card, to which the violation is traced', () => {
    const mission = missions['latency-budget']!
    const round = playWithPlantedMistake(mission, 4)!
    const { reviews } = runToCompletion(buildDebriefInSteps(mission, round.recording, round.seat))
    expect(reviews).toMatchObject([{ atMs: round.mistake.atMs, decision: { violation: { severity: 'liveness' } } }])
  })

  test('is a harmless wrong action rather than an earlier delay that lost a client', () => {
    const { reviews } = debriefOf(
      play(turn => {
        if (turn.atMs < 60_000) return null
        const right = answerCorrectly(turn)
        return right?.kind === 'reply-value'
          ? (actionsOf(turn.situation.options).find(({ kind }) => kind === 'write-back') ?? right)
          : right
      }),
    )
    expect(reviews.slice(0, 2).map(({ kind }) => kind)).toEqual(['mistake', 'delay'])
  })
})

describe('a retry', { tags: 'slow' }, () => {
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  test.each([true, false])('stops at the same card, judges the new choice (sound: %s) and ends', async isSound => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    vi.stubGlobal('document', { documentElement: { dataset: {} } })
    const recording = play(answerCarelessly(40), 2, [0, 1, 2, 3, 4])
    const review = debriefOf(recording).reviews.find(({ decision }) => decision.action !== 'nothing')!
    const script = createRetryScript(recording, 0, review)!
    const retry = startRetry({ mission: quorumStore, recording, seat: 0, script })
    const { sim } = retry.link
    await vi.advanceTimersByTimeAsync(0)
    expect(sim.world.nowMs).toBe(review.atMs - 5_000)
    await vi.advanceTimersByTimeAsync(30_000)
    const self = sim.self(0)
    expect([sim.world.nowMs, self, retry.isSound.value]).toEqual([review.atMs, review.decision.self, null])
    const situation = situationsOf(quorumStore, 'L2', self).find(({ key }) => key === script.situation.key)!
    const turn = { mission: quorumStore, level: 'L2', self, situation, atMs: review.atMs, draw: () => 0 } as const
    const repeated = actionsOf(situation.options).find(({ kind }) => kind === kindOf(review.decision.action))
    const action = completeAction(quorumStore, self, (isSound ? answerCorrectly(turn) : repeated)!)
    expect(await retry.link.request('act', { action } as never)).toEqual({ ok: true })
    await vi.advanceTimersByTimeAsync(20_000)
    expect([retry.isSound.value, sim.world.ended, sim.world.nowMs]).toEqual([isSound, true, review.atMs + 20_000])
    expect(sim.world.nodes.map(({ playedBy }) => playedBy)).toEqual(['student', 'bot', 'bot', 'bot', 'bot'])
    retry.game.close()
  })

  test('says why it refuses a choice before time has stopped', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    vi.stubGlobal('document', { documentElement: { dataset: {} } })
    const recording = play(answerCarelessly(40))
    const script = createRetryScript(recording, 0, debriefOf(recording).reviews[0]!)!
    const retry = startRetry({ mission: quorumStore, recording, seat: 0, script })
    await vi.advanceTimersByTimeAsync(0)
    const action = { kind: 'set-quorum-sizes', readQuorum: 3, writeQuorum: 3 }
    expect(await retry.link.request('act', { action })).toEqual({
      ok: false,
      reason: texts.retry.tooEarly,
    })
    expect(retry.isSound.value).toBeNull()
    retry.game.close()
  })
})
