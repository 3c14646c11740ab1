import { describe, expect, test } from 'vitest'
import { computeResultInSteps } from '#shared/analysis/stars.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import { tunedPolicy } from '#shared/missions/latency-budget/state.ts'
import type { ClusterPolicy } from '#shared/missions/latency-budget/state.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { texts } from '#text/missions/latency-budget'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { play } from '../../analysis/scripted-students.ts'
import type { PlayOptions } from '../../analysis/scripted-students.ts'
import { startCluster } from './cluster.ts'

const mission = missions['latency-budget']!

const watch = (options: PlayOptions) => runToCompletion(computeResultInSteps(play(mission, options).recording, mission))

describe('the third star at L3', () => {
  /** Returns the inputs with which A moves all three sliders to the tuned policy, except for `changes`. */
  function sliders(atMs: number, changes: Partial<ClusterPolicy> = {}): Input[] {
    const { hedgeDelayMs, giveUpDelayMs, queueLimit } = { ...tunedPolicy('L3'), ...changes }
    return [
      { kind: 'set-hedge-delay', hedgeDelayMs },
      { kind: 'set-give-up-delay', giveUpDelayMs },
      { kind: 'set-queue-limit', queueLimit },
    ].map(action => ({ kind: 'act', atMs, seat: 0, action }))
  }
  const shortfallAfter = (extraInputs: Input[], seed = 1, minutes = 7) =>
    watch({ seed, level: 'L3', strategy: 'idle', minutes, extraInputs }).result().shortfall

  test('goes to the tuned policy in at least 95% of rounds', () => {
    const seeds = seedsUpTo(sampleSize({ test: 1, soak: 4 }))
    const missed = seeds.filter(seed => shortfallAfter(sliders(1_000), seed, 20) !== null)
    expect(missed.length, `seeds ${missed.join()}`).toBeLessThanOrEqual(0.05 * seeds.length)
  })

  test.each<[string, Partial<ClusterPolicy>, string]>([
    ['giving up after 20 s', { hedgeDelayMs: 40_000, giveUpDelayMs: 20_000 }, 'goal-missed'],
    ['giving up just as the budget ends', { hedgeDelayMs: 40_000, giveUpDelayMs: 30_000 }, 'goal-missed'],
    ['shedding every GET that would wait', { queueLimit: 1 }, 'goal-missed'],
    ['hedging every GET', { hedgeDelayMs: 2_000 }, 'goal-missed'],
    ['a low p99 that takes too many GETs', { hedgeDelayMs: 3_000, queueLimit: 12 }, 'goal-missed'],
    ['hedging late', { hedgeDelayMs: 25_000 }, 'goal-missed'],
  ])('is not earned by %s', (_what, changes, shortfall) =>
    expect(shortfallAfter(sliders(1_000, changes))).toBe(shortfall),
  )

  test('goes to the delay that the coach teaches, whatever was tried before', () => {
    const { hedgeDelayMs } = tunedPolicy('L2')
    const trials = [...sliders(1_000, { hedgeDelayMs: 3_000 }), ...sliders(60_000, { hedgeDelayMs })]
    expect(shortfallAfter(trials, 1, 10)).toBeNull()
  })

  test('is not earned by restarting the measurement just before the end', () =>
    expect(shortfallAfter(sliders(410_000, { hedgeDelayMs: 39_000 }))).toBe('goal-missed'))
})

describe('root causes', () => {
  test('a timeout costs no star for safety', () => {
    const watcher = watch({ seed: 1, level: 'L2', strategy: 'idle', minutes: 2, chaos: false })
    expect(watcher.causes().map(({ violations }) => violations[0]?.invariant)).toEqual(['bounded-wait'])
    expect(watcher.result().safety.violations).toBe(0)
  })

  test('an incomplete page is traced to the reply, not to an early hedge for the same page', () => {
    const { act, watcher, awaitRequest } = startCluster('L2')
    const request = awaitRequest()
    act(0, { kind: 'hedge', request })
    act(0, { kind: 'reply-complete', request })
    expect(watcher.result().moves.wrong).toBe(2)
    expect(watcher.causes()[0]?.blamed).toMatchObject({
      node: 'A',
      mistake: { code: 'incompletePage', values: { count: 0, missing: 'picture-text-prices' } },
    })
  })

  test('a wrong move at a slow node is named as the cause, but is not counted against the student', () => {
    const { sim, act, after, watcher, awaitRequest } = startCluster('L2')
    const request = awaitRequest()
    const params = { nodes: ['A'], workMs: 500 }
    sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: 'slow', type: 'slow-node', params, durationMs: 20_000 })
    act(0, { kind: 'reply-complete', request })
    after(5_000)
    expect(watcher.causes()).toMatchObject([{ blamed: { kind: 'move', node: 'A' } }])
    expect(watcher.result().moves.wrong).toBe(0)
  })

  test('the witness of a long queue gives its length at each step', () => {
    const strategyOf = (seat: number) => (seat === 0 ? 'endless-line' : null)
    const { watcher, facts } = playPacedClass(mission, { seed: 1, paceMs: 500, strategyOf, minutes: 1 })
    const cause = watcher.occurrences().find(({ effect }) => effect.invariant === 'short-line')!
    expect(mission.view.describeMistake(cause.blamed!.node, cause.blamed!.mistake!).sentence).toBe(
      texts.mistakes.queueOverflow.sentence({ node: 'A', count: 3 }),
    )
    expect(describeFact(facts[cause.effect.because.at(-1)!]!, mission, cause.effect)).toBe(
      'Node A adds a GET to its queue, which now holds 4. The limit is 3.',
    )
  })
})
