import { describe, expect, test } from 'vitest'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SecretRoles } from '#shared/sim/model/secret-roles.ts'
import type { PlayedBy } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { createHarness } from '../probe.ts'

const PERIOD_MS = 1_000
const BOTS: PlayedBy[] = ['bot', 'bot', 'bot', 'bot', 'bot']

function withSecretRoles(change: Partial<SecretRoles> = {}): Mission {
  const mission = missions['quorum-store']!
  const oneSpy: SecretRoles = {
    periodMs: PERIOD_MS,
    assign: ({ nodes, pick }) => ({ [pick(nodes)]: 'spy' }),
    adversaries: ['spy'],
  }
  return { ...mission, setup: { ...mission.setup, secretRoles: { ...oneSpy, ...change } } }
}

function start(seed: number, playedBy = BOTS, mission = withSecretRoles()) {
  const draws: FactOf<'secret-roles'>[] = []
  const sim = startSimulation(
    { mission, faults, sink: fact => void (fact.kind === 'secret-roles' && draws.push(fact)) },
    seed,
    createSettings(mission, seed, playedBy.length, 60_000, 'L2', playedBy),
  )
  return { sim, draws }
}

/** Returns the holder of the role in each of the first five periods. */
function holdersOf(...args: Parameters<typeof start>): string[] {
  const { sim, draws } = start(...args)
  sim.runUntil(5 * PERIOD_MS - 1)
  return draws.flatMap(({ roles }) => Object.keys(roles))
}

const shareOf = (items: readonly boolean[]): number => items.filter(Boolean).length / items.length

test('a secret role passes to its next holder at the end of the period, even if both are down', () => {
  const assign: SecretRoles['assign'] = ({ period }) => ({ [period === 1 ? 'A' : 'B']: 'spy' })
  const { sim, fault } = createHarness({
    mission: { setup: { secretRoles: { periodMs: PERIOD_MS, assign, adversaries: [] } } },
  })
  fault(500, 'c', 'crash', { nodes: ['A', 'B'] }, 5_000)
  const holders = [PERIOD_MS - 1, PERIOD_MS].map(atMs => {
    sim.runUntil(atMs)
    return sim.ids.filter((_, seat) => 'secretRole' in sim.self(seat))
  })
  expect(holders).toEqual([['A'], ['B']])
})

describe('secret roles', { tags: 'slow' }, () => {
  test('are drawn at the start of each period, and only the holder has its role', () => {
    const { sim, draws } = start(1)
    for (let period = 1; period <= 8; period++) {
      sim.runUntil((period - 1) * PERIOD_MS)
      const selves = sim.ids.map((_, seat) => sim.self(seat))
      const holders = selves.filter(self => JSON.stringify(self).includes('spy'))
      expect(holders).toHaveLength(1)
      expect(draws.at(-1)).toMatchObject({ period, node: null, roles: { [holders[0]!.id]: holders[0]!.secretRole } })
    }
  })

  test('depend on the seed', () => {
    expect(holdersOf(1)).toEqual(holdersOf(1))
    expect(holdersOf(1)).not.toEqual(holdersOf(2))
  })

  test('follow the weights of the candidates', () => {
    const mission = withSecretRoles({
      assign: ({ pick }) => ({ [pick(['A', 'B'], node => (node === 'A' ? 3 : 1))]: 'spy' }),
    })
    const holders = seedsUpTo(100).flatMap(seed => holdersOf(seed, BOTS, mission))
    expect(shareOf(holders.map(holder => holder === 'A'))).toBeCloseTo(0.75, 1)
  })

  test('favour a student until they have had a turn', () => {
    const rounds = seedsUpTo(200).map(seed => holdersOf(seed, BOTS.with(0, 'student')))
    const afterTurn = rounds.flatMap(holders => (holders.includes('A') ? holders.slice(holders.indexOf('A') + 1) : []))
    // Without favour, two thirds of the students would get a turn.
    expect(shareOf(rounds.map(holders => holders.includes('A')))).toBeGreaterThan(0.95)
    expect(shareOf(afterTurn.map(holder => holder === 'A'))).toBeCloseTo(0.2, 1)
  })

  test.each([
    [['spy'], false],
    [[], true],
  ])('with the adversaries %j, a reckless spy is graded and blamed: %s', (adversaries, isGraded) => {
    const mission = withSecretRoles({ assign: () => ({ A: 'spy' }), adversaries })
    const { recording } = playPacedClass(mission, {
      seed: 1,
      paceMs: 1_000,
      minutes: 2,
      strategyOf: seat => (seat === 0 ? 'agreeing' : null),
    })
    const watcher = runToCompletion(computeResultInSteps(recording, mission))
    expect(watcher.causes()).not.toEqual([])
    expect(watcher.quality.decisions().length > 0).toBe(isGraded)
    expect(watcher.causes().some(({ blamed }) => blamed !== null)).toBe(isGraded)
  })
})
