import { describe, expect, test } from 'vitest'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts } from '#text/missions/latency-budget'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { play } from '../../analysis/scripted-students.ts'
import type { PlayOptions } from '../../analysis/scripted-students.ts'
import { startCluster } from './cluster.ts'

const mission = missions['latency-budget']!

const watch = (options: PlayOptions) => runToCompletion(computeResultInSteps(play(mission, options).recording, mission))

describe('root causes', () => {
  test('a timeout does not count against safety', () => {
    const watcher = watch({ seed: 1, level: 'L2', strategy: 'idle', minutes: 2, chaos: false })
    expect(watcher.causes().map(({ violations }) => violations[0]?.invariant)).toEqual(['bounded-wait'])
    expect(watcher.result().safety.violations).toBe(0)
  })

  test('an incomplete page is traced to the reply, not to an early hedge for the same page', () => {
    const { act, watcher, awaitRequest } = startCluster()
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
    const { sim, act, after, watcher, awaitRequest } = startCluster()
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
