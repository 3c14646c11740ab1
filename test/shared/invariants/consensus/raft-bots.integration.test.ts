import { describe, expect, test } from 'vitest'
import { withStartPosition } from '#shared/recording/play-headless.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import { integerField } from '#shared/sim/model/fields.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playFuzzed } from '../../sim/fuzz.ts'
import { runMission } from '../missions.ts'
import type { RunFacts } from '../scripted-run.ts'
import { checkRaftInvariants } from './raft-oracle.ts'
import { mission, violations, witnessErrors } from './raft-mission.ts'

const CORRECT_SEEDS = seedsUpTo(sampleSize({ test: 12, soak: 30 }))
const MISCONCEPTION_SEEDS = seedsUpTo(sampleSize({ test: 8, soak: 20 }))
const RANDOM_ACTION_SEEDS = seedsUpTo(sampleSize({ test: 40, soak: 100 }))

const nodesFor = (seed: number): number => 3 + (seed % 5)

/** Plays five minutes with bots under random faults. `rules` is `good` or a misconception. */
const botRun = (rules: string, seed: number, missionId = mission): RunFacts =>
  runMission(
    missionId,
    withStartPosition(missionId, { seed, nodes: nodesFor(seed), rules, chaos: 'random', durationMs: 300_000 }),
  )

/** The mission accepts a commit index up to a million, so a random one would never name an entry. */
const withSmallCommitIndex = {
  ...mission,
  protocol: {
    ...mission.protocol,
    actions: {
      ...mission.protocol.actions,
      commit: { ...mission.protocol.actions['commit'], fields: { index: integerField('Entry', '', 1, 4, 1) } },
    },
  },
} as Mission

/** Plays two minutes in which students perform random actions beside correct bots. Two seeds in three add faults. */
function randomActionRun(seed: number): RunFacts {
  const { facts, settings } = playFuzzed(withSmallCommitIndex, seed, {
    nodes: nodesFor(seed),
    durationMs: 120_000,
    gapMsMax: 500,
    actions: 'any',
    faults: seed % 3 > 0,
    level: 'L3',
  })
  return { facts, cluster: clusterInfoOf(mission, { seed, settings }) }
}

const violatedIn = (run: RunFacts): Set<string> => new Set(violations(run).map(({ invariant }) => invariant))

/**
 * Lists the invariants on which the checkers and the oracle disagree. Two checkers rely on Log Matching, so they may
 * miss a violation once it is violated. They must never report one that the oracle does not see.
 *
 * `leaderCompleteness` also relies on no commit being lost. Runs with `arbitraryCommits` allow for that; runs of bots
 * are held to the stricter comparison.
 */
function disagreements(run: RunFacts, { arbitraryCommits = false } = {}): string[] {
  const violated = violatedIn(run)
  const oracle = checkRaftInvariants(run.facts, run.cluster.nodes)
  return Object.entries(oracle).flatMap(([id, holds]) => {
    if (violated.has(id)) return holds ? [`${id} reported a violation that the oracle does not see`] : []
    const mayMiss =
      (!oracle['log-matching'] && (id === 'leader-completeness' || id === 'no-lost-commit')) ||
      (arbitraryCommits && !oracle['no-lost-commit'] && id === 'leader-completeness')
    return holds || mayMiss ? [] : [`${id} missed a violation`]
  })
}

describe('the Raft invariants in random runs', () => {
  test('correct bots elect leaders and commit entries without a violation', () => {
    const actions: string[] = []
    for (const seed of CORRECT_SEEDS) {
      const run = botRun('good', seed)
      expect([...violatedIn(run)], `seed ${seed}`).toEqual([])
      for (const fact of run.facts)
        if (fact.kind === 'acted' && ['commit', 'become-leader'].includes(fact.action.kind))
          actions.push(fact.action.kind)
    }
    expect(actions.filter(kind => kind === 'commit').length).toBeGreaterThan(3 * CORRECT_SEEDS.length)
    expect(actions.filter(kind => kind === 'become-leader').length).toBeGreaterThan(2 * CORRECT_SEEDS.length)
  })

  test.each(Object.keys(mission.protocol.misconceptions))(
    'agree with the oracle and give minimal witnesses under %s',
    rules => {
      for (const seed of MISCONCEPTION_SEEDS) {
        const run = botRun(rules, seed)
        expect([...disagreements(run), ...witnessErrors(run)], `seed ${seed}`).toEqual([])
      }
    },
  )

  test('agree with the oracle and give minimal witnesses when students act at random', () => {
    const violated = new Set<string>()
    for (const seed of RANDOM_ACTION_SEEDS) {
      const run = randomActionRun(seed)
      expect([...disagreements(run, { arbitraryCommits: true }), ...witnessErrors(run)], `seed ${seed}`).toEqual([])
      for (const id of violatedIn(run)) violated.add(id)
    }
    expect([...violated].toSorted()).toEqual(Object.keys(mission.scoring.invariants).toSorted())
  })

  test.each([
    ['any-log', 'leader-completeness'],
    ['any-log', 'state-machine-safety'],
    ['takes-all', 'log-matching'],
    ['commits-alone', 'no-lost-commit'],
    ['commits-alone', 'quorum-before-ack'],
  ])('%s violates %s', (rules, id) =>
    expect(MISCONCEPTION_SEEDS.some(seed => violatedIn(botRun(rules, seed)).has(id))).toBe(true),
  )

  test.each([
    ['leader-completeness', 'sent', 'any-log'],
    ['no-lost-commit', 'acted', 'commits-alone'],
    ['log-matching', 'stored', 'takes-all'],
    ['state-machine-safety', 'acted', 'takes-all'],
    ['quorum-before-ack', 'stored', 'good'],
  ])('the oracle exposes a checker of %s that ignores %s facts', (id, kind, rules) => {
    const checker = mission.scoring.invariants[id]!
    const faulty = { ...checker, folds: { ...checker.folds, [kind]: () => {} } }
    const missionId = {
      ...mission,
      scoring: { ...mission.scoring, invariants: { ...mission.scoring.invariants, [id]: faulty } },
    }
    const isExposed = (seed: number): boolean =>
      disagreements(botRun(rules, seed, missionId)).some(text => text.startsWith(id))
    expect(MISCONCEPTION_SEEDS.some(isExposed)).toBe(true)
  })
})
