import { describe, expect, test } from 'vitest'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { faultBetween } from '#shared/missions/kit/stages.ts'
import { missions } from '#shared/missions/index.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { majorityOf } from '#shared/sim/model/types.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { STORY_CHECKS, storiesToCheck } from '../../review/story/checks.ts'
import { answerCorrectly, BEGINNER_PACE_MS, judgeOption, runDecisionCards } from '../card-students.ts'
import type { DecisionCardRoundOptions, Strategy, Turn } from '../card-students.ts'
import { playCardClass } from '../cause-samples.ts'

type StoreFact = Fact<QuorumStoreTypes>

const mission = missions['quorum-store']!
const ROUND = { seed: 3, stage: 'unguided', paceMs: BEGINNER_PACE_MS } as const

function play(options: Partial<DecisionCardRoundOptions>): StoreFact[] {
  const facts: Fact[] = []
  const { settings } = runDecisionCards(mission, { ...ROUND, ...options, onFact: fact => facts.push(fact) })
  expect(settings.isCooperative).toBe(true)
  expect(facts.filter(fact => fact.kind === 'violated' && isUnsafe(fact))).toEqual([])
  return facts as StoreFact[]
}

const confirmedWrites = (facts: readonly StoreFact[], fromMs = 0) =>
  facts.filter(fact => fact.kind === 'replied' && fact.reply.kind === 'stored' && fact.atMs >= fromMs)

const isReplicaCard = ({ situation }: Turn): boolean => situation.event.on === 'message'

/** Returns a strategy in which these students leave their replica's cards open for a while. */
const leavingOpen =
  (nodes: string, untilMs = Infinity): Strategy =>
  turn =>
    isReplicaCard(turn) && nodes.includes(turn.self.id) && turn.atMs < untilMs ? null : answerCorrectly(turn)

describe('a cooperative round', tierOf(mission), () => {
  test.each([{ nodes: 3 }, { nodes: 4 }, { nodes: 6 }, { nodes: 7 }, { nodes: 5, seats: [0, 3] }])(
    'is safe, needs majorities, and still serves clients in its last minute: %j',
    options => {
      const facts = play(options)
      const sizes = facts.flatMap(fact =>
        fact.kind === 'requested' ? [fact.operation.readQuorum, fact.operation.writeQuorum] : [],
      )
      expect(new Set(sizes)).toEqual(new Set([majorityOf(options.nodes)]))
      expect(confirmedWrites(facts, 120_000)).not.toEqual([])
      const lastMinute = facts.filter(({ atMs }) => atMs >= 180_000)
      expect(lastMinute.filter(fact => fact.kind === 'replied' && fact.reply.kind !== 'failed').length).toBeGreaterThan(
        1,
      )
    },
  )

  test.each([
    ['CDE', []],
    ['DE', expect.arrayContaining(['A'])],
  ])('confirms a write of A or B only if a majority stores it, while %s do not', (nodes, expected) => {
    const facts = play({ strategy: leavingOpen(nodes), untilMs: 100_000 })
    const coordinators = confirmedWrites(facts).map(({ node }) => node)
    expect(coordinators.filter(node => !nodes.includes(node!))).toEqual(expected)
  })

  test('lets a bot that stands in answer the open cards at once', () => {
    const facts = play({ strategy: leavingOpen('ABCDE'), stopsHalfway: 'absent', seed: 1 })
    const first = facts.find(fact => fact.kind === 'acted' && fact.rule === 'compare-versions')
    expect(first?.atMs).toBe(120_000)
    expect(confirmedWrites(facts, 180_000)).not.toEqual([])
  })

  test.each(['crash', 'power-cut'])('asks again for a value whose card a %s has erased', type => {
    const extraSteps = [faultBetween(40_000, 44_000, type, { nodes: ['B', 'C', 'D', 'E'] })]
    const facts = play({ strategy: leavingOpen('ABCDE', 44_000), extraSteps, untilMs: 91_000 })
    expect(confirmedWrites(facts)).toContainEqual(expect.objectContaining({ node: 'A', local: 1 }))
  })

  test.each([...mission.stages.unguided.plans.keys()])(
    'completes a write only on the large side of the partition of plan %i',
    seed => {
      const facts = play({ seed, untilMs: 175_000 })
      const start = facts.find(fact => fact.kind === 'fault-started' && fact.type === 'partition')!
      const end = facts.find(fact => fact.kind === 'fault-ended' && 'fault' in start && fact.fault === start.fault)!
      const during = facts.slice(start.n, end.n)
      const lostTo = (node: string | null) =>
        new Set(
          during.flatMap(fact => (fact.kind === 'lost' && fact.reason === 'cut' && fact.from === node ? fact.to : [])),
        )
      const isOnSmallSide = ({ node }: StoreFact): boolean => lostTo(node).size >= 3
      const stalled = during
        .filter(fact => fact.kind === 'requested')
        .filter(fact => fact.operation.kind === 'write' && isOnSmallSide(fact))
      expect(stalled).not.toEqual([])
      expect(
        during.filter(fact => fact.kind === 'replied' && stalled.some(({ request }) => request === fact.request)),
      ).toEqual([])
      expect(confirmedWrites(during).filter(fact => !isOnSmallSide(fact))).not.toEqual([])
    },
  )

  test('does not persist an acknowledged value under the misconception ack-volatile', () => {
    const kinds = new Set<string>()
    playHeadlessRound(
      mission,
      {
        ...ROUND,
        isCooperative: true,
        nodes: 5,
        durationMs: 60_000,
        rules: 'ack-volatile',
        chaos: 'none',
        skipDigest: true,
      },
      fact => kinds.add(fact.kind === 'acted' ? fact.action.kind : fact.kind),
    )
    expect([kinds.has('overwrite'), kinds.has('stored')]).toEqual([true, false])
  })

  test.each(['keptOlder', 'overwroteNewer'])('blames the harm of %s on the replica, and tells its story', code => {
    const strategy: Strategy = turn =>
      turn.situation.options.flatMap(option => judgeOption(turn, option)).find(({ mistake }) => mistake?.code === code)
        ?.answer ?? answerCorrectly(turn)
    const { watcher, recording } = playCardClass(mission, { ...ROUND, seed: 2, strategy })
    const blamed = watcher.occurrences().map(occurrence => occurrence.blamed?.mistake?.code)
    expect(new Set(blamed)).toEqual(new Set([code]))
    const [checked] = storiesToCheck(mission, { cluster: 0, recording, results: watcher }, [watcher.incidents.best()])
    expect(Object.values(STORY_CHECKS).flatMap(check => check(checked!))).toEqual([])
    expect(checked!.story.steps.find(({ kind }) => kind === 'knowledge')?.sentence).toMatch(/held .* had sent it/)
  })
})
