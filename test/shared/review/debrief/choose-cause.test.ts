import { describe, expect, test } from 'vitest'
import { analyseRoundInSteps, chooseCauseInSteps } from '#shared/review/debrief/cause/choose.ts'
import { causeVoteCommand, isVoteOn } from '#shared/review/debrief/cause/vote.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as heartbeatTexts } from '#text/missions/heartbeat'
import { texts as storeTexts } from '#text/missions/quorum-store'
import { inLanguage } from '../../../in-language.ts'
import { memoize } from '../../../memoize.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

type Round = ReturnType<typeof playPacedClass>

const quorumStore = missions['quorum-store']!

function choose(mission: Mission, rounds: readonly Round[]) {
  const analysed = rounds.map(({ recording }) => runToCompletion(analyseRoundInSteps(mission, recording)))
  return runToCompletion(chooseCauseInSteps(mission, analysed))
}

/** Plays `quorum-store`. The first `count` students follow the strategy, and the others play correctly. */
const play = memoize((seed: number, strategy: string, count: number = 1): Round =>
  playPacedClass(quorumStore, { seed, paceMs: 3_000, minutes: 2, strategyOf: n => (n < count ? strategy : 'good') }),
)

describe('chooseCauseInSteps', () => {
  /** One node chooses quorums that do not overlap in the first seconds, and a client reads an old value. */
  const early = memoize(() => play(3, 'no-overlap'))
  /** Several nodes answer without a quorum, later. */
  const frequent = memoize(() => play(1, 'agreeing', 5))

  test('explains a violation that a client saw', { tags: 'slow' }, () => {
    expect(choose(quorumStore, [play(1, 'good'), early()])).toMatchObject({
      source: 'class',
      origin: { recording: early().recording },
      slide: {
        mistake: storeTexts.mistakes.noOverlap.headline({ node: 'A' }),
        symptom: storeTexts.play.cause.symptoms.staleRead.symptom,
      },
    })
  })

  test('shows the write that the read missed, between the choice of quorums and that read', () => {
    const round = playPacedClass(quorumStore, { seed: 1, paceMs: 500, minutes: 0.2, strategyOf: () => null })
    expect(choose(quorumStore, [round])?.slide.moments).toMatchObject([
      { step: 'decision' },
      { step: 'context', title: expect.stringContaining('answers a') },
      { step: 'effect', title: expect.stringContaining('answers a') },
    ])
  })

  test('prefers the most frequent root cause that a client saw to the earliest', { tags: 'slow' }, () => {
    const repeated = { ...frequent(), recording: { ...frequent().recording } }
    expect(early().watcher.causes()[0]!.atMs).toBeLessThan(frequent().watcher.causes()[0]!.atMs)
    expect(choose(quorumStore, [early(), frequent(), repeated])?.origin?.recording).toBe(frequent().recording)
  })

  test('prefers a case that a client saw to a more frequent mistake', { tags: 'slow' }, () => {
    const lucky = [1, 2].map(() => ({ ...play(3, 'agreeing'), recording: { ...play(3, 'agreeing').recording } }))
    expect(choose(quorumStore, [...lucky, early()])).toMatchObject({
      source: 'class',
      origin: { recording: early().recording },
    })
  })

  test('never gives two values the same version', { tags: 'slow' }, () => {
    const slides = [[early()], [frequent()], [play(3, 'agreeing')]].map(rounds => choose(quorumStore, rounds)!.slide)
    const cellsOf = ({ moments }: (typeof slides)[number]) =>
      moments.flatMap(({ question }) => [...question.summary.matchAll(/= (\d+), v(\w+)/g)])
    expect(slides.flatMap(cellsOf).some(([, , version]) => /[a-z]$/.test(version!))).toBe(true)
    for (const cells of slides.map(cellsOf))
      expect(new Set(cells.map(([, , version]) => version)).size).toBe(new Set(cells.map(([cell]) => cell)).size)
  })

  test('skips a cause that the mission cannot explain', () => {
    const explainCause: Mission['play']['explainCause'] = cause =>
      cause.decision.kind === 'acted' && cause.decision.action.kind === 'set-quorum-sizes'
        ? quorumStore.play.explainCause(cause)
        : null
    const mission = { ...quorumStore, play: { ...quorumStore.play, explainCause } }
    expect(choose(mission, [frequent(), early()])?.origin?.recording).toBe(early().recording)
  })

  test('shows a wrong move that no client noticed', { tags: 'slow' }, () => {
    const lucky = play(3, 'agreeing')
    expect(lucky.watcher.occurrences().filter(({ effect }) => effect.severity === 'severe')).toEqual([])
    expect(choose(quorumStore, [lucky])).toMatchObject({
      source: 'unnoticed',
      origin: { recording: lucky.recording },
      slide: { mistake: storeTexts.mistakes.earlyAck.headline({ node: 'A' }) },
    })
  })

  describe('in a mission that is about liveness', { tags: 'slow' }, () => {
    const heartbeat = missions['heartbeat']!
    const playHeartbeat = (strategy: string): Round =>
      playPacedClass(heartbeat, { seed: 1, paceMs: 3_000, minutes: 1.5, strategyOf: () => strategy })

    test('explains a crash that nobody detected', () => {
      expect(choose(heartbeat, [playHeartbeat('trusting')])).toMatchObject({
        source: 'class',
        slide: { symptom: heartbeatTexts.play.cause.missedCrash.symptom },
      })
    })

    test('lets bots show a timeout that is too short if nobody broke a rule', () => {
      const round = playPacedClass(heartbeat, { seed: 1, paceMs: 500, minutes: 0.2, strategyOf: () => null })
      expect(choose(heartbeat, [round])).toMatchObject({
        source: 'bots',
        slide: { mistake: expect.stringContaining('too short a timeout') },
      })
    })

    test('still prefers an unsafe violation, however rare', () => {
      const [slow, unsafe] = [playHeartbeat('trusting'), playHeartbeat('fire-and-forget')]
      const rounds = [slow, playHeartbeat('trusting'), unsafe]
      expect(choose(heartbeat, rounds)?.origin?.recording).toBe(unsafe.recording)
    })
  })

  test('returns null without recordings', () => {
    expect(choose(quorumStore, [])).toBeNull()
  })

  test('lets a page in another language recognise the vote, and no other question', { tags: 'slow' }, () => {
    const { slide } = choose(quorumStore, [early()])!
    const spanish = causeVoteCommand(inLanguage('es', () => choose(quorumStore, [early()]))!.slide)
    expect(spanish.options[spanish.right.option]).toBe('Nodo A')
    expect([isVoteOn(slide, spanish), isVoteOn(slide, { options: ['Yes', 'No', 'Maybe'] })]).toEqual([true, false])
  })
})
