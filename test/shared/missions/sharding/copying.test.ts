import { expect, test } from 'vitest'
import { watchEarned } from '#shared/analysis/earned.ts'
import { playRound, recordRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { counterfactualSteps } from '#shared/debrief/counterfactual.ts'
import { missions } from '#shared/missions/index.ts'
import { RANGES, rangeOf } from '#shared/missions/sharding/state.ts'
import type { Reply } from '#shared/missions/sharding/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ReplyCounts } from '#shared/sim/model/view/counterfactual.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { playWithStudents } from '../../debrief/students.ts'
import { inSpanish } from '../in-spanish.ts'

const sharding = missions['sharding']!
const copying = await sharding.counterfactual!.load()
const plan: HeadlessOptions = {
  seed: 1,
  nodes: 5,
  durationMs: sampleSize({ test: 150_000, soak: 300_000 }),
  rules: 'good',
  chaos: 'default',
}

function played(mission: Mission): { facts: Fact[]; served: ReplyCounts } {
  const facts: Fact[] = []
  const earned = watchEarned(mission, roundStartOf(plan))
  playRound(mission, plan, fact => facts.push(fact))
  for (const fact of facts) earned.onFact(fact)
  const { right, wrong } = earned.result(plan.durationMs)
  return { facts, served: { right, wrong } }
}
const moved = played(sharding)
const copied = played(copying)

test('with copies nothing moves: one node writes a range, two read it, and some read is old', () => {
  const maxNodes = (kind: Reply['kind']): number => {
    const answers = copied.facts.flatMap(one => (one.kind === 'replied' && one.reply.kind === kind ? one : []))
    const nodesFor = (range: number): Set<string> =>
      new Set(answers.filter(({ reply }) => rangeOf(reply as Reply) === range).map(({ node }) => node))
    return Math.max(...RANGES.map(range => nodesFor(range).size))
  }
  expect([maxNodes('stored'), maxNodes('value')]).toEqual([1, 2])
  expect(new Set(copied.facts.flatMap(one => (one.kind === 'breached' ? one.claim : [])))).toEqual(
    new Set(['linearizable']),
  )
})

test('the fork has the seed and the faults of its round, and rounds add up', () => {
  const recording = recordRound(sharding, plan)
  const twice = ({ right, wrong }: ReplyCounts): ReplyCounts => ({ right: 2 * right, wrong: 2 * wrong })
  expect(runToCompletion(counterfactualSteps(sharding, copying, [recording, recording]))).toEqual({
    round: twice(moved.served),
    fork: twice(copied.served),
  })
})

test('the round is what its students did, and bots play the fork: copies beat a class that moved nothing', () => {
  const { recording } = playWithStudents(sharding, {
    seed: plan.seed,
    durationMs: plan.durationMs,
    seats: [0, 1, 2, 3, 4],
    mistakePercent: 'idle',
  })
  const { round, fork } = runToCompletion(counterfactualSteps(sharding, copying, [recording]))
  expect(fork).toEqual(copied.served)
  expect([round.right < fork.right, fork.right < moved.served.right]).toEqual([true, true])
})

test('both languages tell both results', () => {
  for (const { counterfactual } of [sharding, inSpanish['sharding']!])
    expect(counterfactual?.answer({ right: 301, wrong: 2 }, { right: 275, wrong: 4 }).match(/\d+/g)).toEqual([
      '301',
      '2',
      '275',
      '4',
    ])
})
