import { afterEach, describe, expect, test, vi } from 'vitest'
import { startRetry } from '#client/solo/retry-game.ts'
import { actionsOf, completeAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { buildDebriefInSteps, openDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { createRetryScript } from '#shared/review/debrief/retry.ts'
import { kindOf } from '#shared/missions/kit/play.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts } from '#text/student-debrief'
import { memoize } from '../../../memoize.ts'
import { answerCarelessly, answerCorrectly, playDecisionCards } from '../../missions/card-students.ts'
import type { Strategy } from '../../missions/card-students.ts'
import { withTestPlan } from '../../missions/test-rounds.ts'
import { playWithPlantedMistake } from './planted-mistake.ts'

const quorumStore = missions['quorum-store']!
const debriefOf = (recording: Recording, seat = 0) => runToCompletion(buildDebriefInSteps(quorumStore, recording, seat))
const play = (strategy: Strategy, seed = 1, seats = [0], paceMs?: number): Recording =>
  playDecisionCards(withTestPlan(quorumStore), {
    seed,
    seats,
    durationMs: 180_000,
    strategy,
    ...(paceMs && { paceMs }),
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

  test('is the first unanswered card of an idle student, whose client was lost', () => {
    const { decision, rank } = debriefOf(play(() => null)).reviews[0]!
    expect([rank, decision.action, decision.mistake?.code]).toEqual(['delay-lost-client', 'nothing', 'delay'])
    expect(quorumStore.protocol.judge(decision.self, decision.situation!.event, 'nothing') === null).toBe(false)
  })

  test(
    'is the root cause for the student who is to blame, and the others are told who that was',
    { tags: 'slow' },
    () => {
      const playCarelessly = (seed: number): Recording => play(answerCarelessly(80), seed, [0, 1, 2, 3, 4])
      const recording = playCarelessly([1, 2, 3, 4, 5].find(seed => debriefOf(playCarelessly(seed)).causes.length > 0)!)
      const debriefs = [0, 1, 2, 3, 4].map(seat => debriefOf(recording, seat))
      const cause = debriefs[0]!.causes[0]!
      const blamed = debriefs.find(({ node }) => 'node' in cause.decision && cause.decision.node === node)!
      expect(blamed.reviews[0]).toMatchObject({ atMs: cause.atMs, decision: { violation: cause.effect } })
      expect(debriefs.map(({ causeByOthers }) => causeByOthers)).toEqual(
        debriefs.map(debrief => (debrief === blamed ? null : cause)),
      )
    },
  )

  test('is the wait that hid a card, to which the violation is traced', () => {
    const mission = missions['latency-budget']!
    const round = playWithPlantedMistake(mission, 4)!
    const { causes, reviews } = runToCompletion(buildDebriefInSteps(mission, round.recording, round.seat))
    expect(causes[0]!.atMs).toBe(round.mistake.atMs)
    expect(reviews).toMatchObject([
      { atMs: round.mistake.atMs, rank: 'liveness-violation', decision: { violation: causes[0]!.effect } },
    ])
  })

  const blindClass = memoize(() =>
    playDecisionCards(quorumStore, { seed: 2, stage: 'guided', blindStrategy: () => ['1'], untilMs: 120_000 }),
  )
  const reviewWithComplaint = memoize((seat: number) =>
    debriefOf(blindClass(), seat).reviews.find(({ complaint }) => complaint !== undefined),
  )
  const seatWithComplaint = (): number => [0, 1, 2].find(seat => reviewWithComplaint(seat))!

  test('comes with the complaint that it led to', { tags: 'slow' }, () => {
    const { complaint, atMs } = reviewWithComplaint(seatWithComplaint())!
    expect(complaint?.atMs).toBeGreaterThanOrEqual(atMs)
  })

  test('comes without a complaint that its mistake cannot cause', { tags: 'slow' }, () => {
    const mission = {
      ...quorumStore,
      play: { ...quorumStore.play, complaintCauses: { writeMissed: [], readUndone: [] } },
    }
    const { reviews } = runToCompletion(buildDebriefInSteps(mission, blindClass(), seatWithComplaint()))
    expect(reviews.flatMap(({ complaint }) => complaint ?? [])).toEqual([])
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
    expect(reviews.slice(0, 2).map(({ rank }) => rank)).toEqual(['unsound', 'delay-lost-client'])
  })

  test('is a lost client rather than an earlier harmless mistake, which stays available', () => {
    const { reviews } = debriefOf(
      play(
        turn => {
          const right = answerCorrectly(turn)
          const [rightKind, wrongKind] = turn.atMs < 120_000 ? ['reply-value', 'write-back'] : ['store', 'reply-fail']
          const mistake = actionsOf(turn.situation.options).find(({ kind }) => kind === wrongKind)
          return right?.kind === rightKind ? (mistake ?? right) : right
        },
        1,
        [0],
        8_000,
      ),
    )
    expect(reviews.slice(0, 2)).toMatchObject([{ rank: 'lost-client' }, { rank: 'unsound' }])
    expect(reviews[1]!.atMs).toBeLessThan(reviews[0]!.atMs)
  })
})

test('at L3 the debrief reviews no decision, and measures the last settings', () => {
  const mission = missions['latency-budget']!
  const untouched = playDecisionCards(mission, { seed: 1, level: 'L3', seats: [0], durationMs: 240_000 })
  const change = {
    kind: 'act',
    atMs: 120_000,
    seat: 0,
    action: { kind: 'set-hedge-delay', hedgeDelayMs: 8_000 },
  } as const
  const inputs = [...inputsOf(untouched), change].toSorted((a, b) => a.atMs - b.atMs)
  const changed: Recording = { ...untouched, entries: inputs.map(input => ({ t: 'input', input })) }
  const debriefs = [untouched, changed].map(round => runToCompletion(buildDebriefInSteps(mission, round, 0)))
  expect(debriefs).toMatchObject([
    { reviews: [], metrics: { sinceMs: null, chart: expect.anything() } },
    { reviews: [], metrics: { sinceMs: 120_000 } },
  ])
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
