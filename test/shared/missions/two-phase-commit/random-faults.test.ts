import { describe, expect, test } from 'vitest'
import { generateRandomPlan } from '#shared/chaos/random-plan.ts'
import { faults } from '#shared/faults/index.ts'
import { twoPhaseCommit } from '#shared/missions/two-phase-commit/model.ts'
import { INITIAL_BALANCE, balanceOf, findInDoubt, statusOf } from '#shared/missions/two-phase-commit/state.ts'
import type { CommitTypes, Self } from '#shared/missions/two-phase-commit/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { MissionModel } from '#shared/sim/model/mission-model.ts'
import type { ScriptContext } from '#shared/sim/model/workload.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

/** The faults and the clients stop here, and the rest of a run lets the last transactions end. */
const HEAL_MS = 300_000
const END_MS = 400_000
const RUN_COUNT = sampleSize({ test: 40, soak: 500 })

const { setup, workload, protocol } = twoPhaseCommit
const { randomLimits } = twoPhaseCommit.faults
/** Even seeds draw only from these faults, so that many transactions meet a recovery. */
const RECOVERY_LIMITS = { 'power-cut': { durationMs: [200, 5_000] }, restart: {}, loss: randomLimits['loss']! } as const

const script = (context: ScriptContext<CommitTypes>) => (context.nowMs < HEAL_MS ? workload.script!(context) : null)
const mission = { ...twoPhaseCommit, workload: { ...workload, script } } as unknown as MissionModel

/** Runs three to five nodes under random faults, and returns the facts and the nodes' final states. */
function play(seed: number, misconception?: string) {
  const ids = nodeIds(3 + (seed % 3))
  const facts: Fact[] = []
  const sim = startSimulation({ mission, faults, sink: fact => void facts.push(fact), skipDigest: true }, seed, {
    nodes: ids.length,
    level: 'L3',
    durationMs: END_MS,
    latency: setup.latency,
    // Slow enough for power failures to interrupt it.
    syncMs: 500,
    hasClients: true,
    clockOffsetsMs: ids.map(() => 0),
    playedBy: ids.map(() => 'bot'),
    beliefs: misconception === undefined ? {} : Object.fromEntries(ids.map((_, seat) => [seat, misconception])),
  })
  for (const step of generateRandomPlan(seed, seed % 2 === 0 ? RECOVERY_LIMITS : randomLimits, ids, 0, HEAL_MS))
    if (step.do === 'fault') sim.submit({ ...step, kind: 'fault' } as Input)
  sim.runUntil(END_MS)
  return { facts: facts as Fact<CommitTypes>[], nodes: ids.map((_, seat) => sim.self(seat) as Self) }
}

const isViolation = ({ kind }: Fact): boolean => kind === 'violated'

/** Names the paths through the protocol that a run took, once for each time. */
function* pathsOf(facts: readonly Fact<CommitTypes>[]): Generator<string> {
  const inDoubt = new Map<string, boolean>()
  for (const fact of facts) {
    if (fact.kind === 'stored') inDoubt.set(fact.node, findInDoubt(fact) !== undefined)
    if (fact.kind === 'restarted' && inDoubt.get(fact.node)) yield 'recovery in doubt'
    if (fact.kind === 'acted' && fact.action.kind === 'decide') yield `${fact.rule}: ${fact.action.decision}`
    if (fact.kind === 'fault-started') yield fact.type
  }
}

const summaries = memoize(() =>
  seedsUpTo(RUN_COUNT).map(seed => {
    const { facts, nodes } = play(seed)
    const committed = nodes.flatMap(({ disk }) => disk.log).filter(({ kind }) => kind === 'commit')
    const balances = nodes.map(balanceOf)
    return {
      seed,
      paths: [...pathsOf(facts)],
      holds: {
        'never violates atomicity': !facts.some(isViolation),
        'ends every transaction once the faults heal': nodes.every(
          node => findInDoubt(node) === undefined && node.memory.polls.length === 0,
        ),
        'commits everywhere what it commits anywhere': committed.every(({ transaction }) =>
          nodes.every(node => statusOf(node, transaction) === 'commit'),
        ),
        'conserves money': balances.reduce((sum, balance) => sum + balance) === nodes.length * INITIAL_BALANCE,
        'leaves no account overdrawn': balances.every(balance => balance >= 0),
      },
    }
  }),
)

describe('two-phase commit under random faults', () => {
  test.each([
    'never violates atomicity',
    'ends every transaction once the faults heal',
    'commits everywhere what it commits anywhere',
    'conserves money',
    'leaves no account overdrawn',
  ] as const)('%s', property =>
    expect(summaries().flatMap(({ seed, holds }) => (holds[property] ? [] : seed))).toEqual([]),
  )

  test('meets every fault, and takes each path to a decision in many runs', () => {
    const runsWith = (path: string): number => summaries().filter(({ paths }) => paths.includes(path)).length
    const paths = ['commit: commit', 'abort: abort', 'vote-timeout: abort', 'answer: abort', 'recovery in doubt']
    expect(Object.keys(randomLimits).filter(fault => runsWith(fault) === 0)).toEqual([])
    expect(paths.filter(path => runsWith(path) < RUN_COUNT / 4)).toEqual([])
  })

  test.each(Object.keys(protocol.misconceptions))('violates atomicity with the misconception %s', misconception =>
    expect(seedsUpTo(RUN_COUNT).some(seed => play(seed, misconception).facts.some(isViolation))).toBe(true),
  )
})
