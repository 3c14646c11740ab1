import { expect, test } from 'vitest'
import { isServed } from '#shared/analysis/served.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { compareDesignsInSteps } from '#shared/review/debrief/counterfactual.ts'
import { missions } from '#shared/missions/index.ts'
import { SHARD_IDS, shardIdOf } from '#shared/missions/sharding/state.ts'
import type { Reply } from '#shared/missions/sharding/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ReplyCounts } from '#shared/sim/model/view/screen.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { playTestRound, recordTestRound } from '../test-rounds.ts'

const sharding = missions['sharding']!
const replication = await sharding.play.counterfactual!.load()
const plan: HeadlessOptions = {
  seed: 2,
  nodes: 5,
  durationMs: byTier({ test: 150_000, soak: 300_000 }),
  rules: 'good',
  chaos: 'default',
}

function play(mission: Mission): { facts: Fact[]; served: ReplyCounts } {
  const facts: Fact[] = []
  playTestRound(mission, plan, fact => facts.push(fact))
  const replies = facts.filter(fact => fact.kind === 'replied' && isServed(mission, fact))
  const wrong = new Set(
    facts.flatMap(fact =>
      fact.kind === 'violated' && fact.severity === 'severe'
        ? (replies.findLast(({ n }) => fact.before.includes(n) || fact.because.includes(n)) ?? [])
        : [],
    ),
  ).size
  return { facts, served: { right: replies.length - wrong, wrong } }
}
const withMoves = play(sharding)
const withReplicas = play(replication)

test('with replication, one node serves the writes of a shard, two serve its reads, and some read is stale', () => {
  const maxNodes = (kind: Reply['kind']): number => {
    const replies = withReplicas.facts.flatMap(fact =>
      fact.kind === 'replied' && fact.reply.kind === kind ? fact : [],
    )
    const nodesFor = (shardId: number): Set<string> =>
      new Set(replies.filter(({ reply }) => shardIdOf(reply as Reply) === shardId).map(({ node }) => node))
    return Math.max(...SHARD_IDS.map(shardId => nodesFor(shardId).size))
  }
  expect([maxNodes('stored'), maxNodes('value')]).toEqual([1, 2])
  expect(new Set(withReplicas.facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : [])))).toEqual(
    new Set(['linearizable']),
  )
})

test(
  'the fork uses the seed and the faults of its round, and the counts of several rounds are summed',
  tierOf('sharding'),
  () => {
    const recording = recordTestRound(sharding, plan)
    const twice = ({ right, wrong }: ReplyCounts): ReplyCounts => ({ right: 2 * right, wrong: 2 * wrong })
    expect(runToCompletion(compareDesignsInSteps(sharding, replication, [recording, recording]))).toEqual({
      round: twice(withMoves.served),
      fork: twice(withReplicas.served),
    })
  },
)

test(
  'bots play the fork of a student round, and replication beats a class that moved no shard',
  tierOf('sharding'),
  () => {
    const { recording } = playWithStudents(sharding, {
      seed: plan.seed,
      durationMs: plan.durationMs,
      seats: [0, 1, 2, 3, 4],
      mistakePercent: 'idle',
    })
    const { round, fork } = runToCompletion(compareDesignsInSteps(sharding, replication, [recording]))
    expect(fork).toEqual(withReplicas.served)
    expect(round.right).toBeLessThan(fork.right)
  },
)

test('the answer gives both results in both languages', () => {
  for (const {
    play: { counterfactual },
  } of [sharding, spanishMissions['sharding']!])
    expect(counterfactual?.answer({ right: 301, wrong: 2 }, { right: 275, wrong: 4 }).match(/\d+/g)).toEqual([
      '301',
      '2',
      '275',
      '4',
    ])
})
