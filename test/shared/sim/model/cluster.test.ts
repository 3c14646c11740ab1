import { describe, expect, test } from 'vitest'
import { createWorld, validateSettings } from '#shared/sim/create-world.ts'
import type { Invariant, ClusterInfo } from '#shared/sim/model/invariant.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { createHarness, probe, withOverrides } from '../probe.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { createMetricFolds } from '#shared/analysis/mission-metrics.ts'
import { recordHeadlessRound, faultStepsOf } from '#shared/recording/play-headless.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { fakePosition } from './fake-position.ts'
import { testPlanOf } from '../../missions/test-plans.ts'

/** Tests what a mission can define for the whole cluster: roles, contacted nodes, start positions and parameters. */

const cast: NonNullable<Mission['setup']['assignRoles']> = (nodes, specialSeat) =>
  Object.fromEntries(nodes.map((id, seat) => [id, seat === specialSeat ? 'lock' : 'worker']))

describe('a cluster', () => {
  test('draws its roles from the seed; each node knows its own, and invariants know all', () => {
    let received: ClusterInfo | null = null
    const invariant: Invariant = {
      name: '',
      statement: '',
      severity: 'minor',
      prevention: '',
      sentence: () => '',
      init: (cluster: ClusterInfo) => {
        received = cluster
        return {}
      },
      folds: {},
      coverage: { init: () => ({ exercisedCount: 0 }), folds: {} },
    }
    const rolesFor = (seed: number) =>
      createHarness({
        seed,
        mission: { setup: { assignRoles: cast }, scoring: { invariants: { invariant } } },
      }).sim.world.nodes.map(({ self }) => self.role ?? '')
    expect(rolesFor(1).toSorted()).toEqual(['lock', 'worker', 'worker'])
    expect(received).toMatchObject({ roles: Object.fromEntries(rolesFor(1).map((role, seat) => ['ABC'[seat], role])) })
    expect(rolesFor(1)).toEqual(rolesFor(1))
    expect(new Set(Array.from({ length: 20 }, (_, seed) => rolesFor(seed + 1).indexOf('lock')))).toEqual(
      new Set([0, 1, 2]),
    )
    expect(createHarness().sim.world.nodes[0]?.self).not.toHaveProperty('role')
  })

  test('receives requests at the nodes that the mission names, or at all by default', () => {
    const contactedNodes = (contactNodes?: Mission['workload']['contactNodes']) => {
      const workload = contactNodes === undefined ? {} : { contactNodes }
      const harness = createHarness({
        hasClients: true,
        mission: { setup: { assignRoles: cast }, workload },
      })
      harness.sim.runUntil(60_000)
      return new Set(harness.factsOfKind('requested').map(({ node }) => node))
    }
    expect(contactedNodes()).toEqual(new Set(['A', 'B', 'C']))
    expect(contactedNodes(roles => Object.keys(roles).filter(id => roles[id] === 'worker')).size).toBe(2)
  })

  test('can begin in a start position, whose disks appear as the first facts', () => {
    const positions = {
      seven: fakePosition({ initialState: (id, { memory }) => ({ disk: { value: id === 'A' ? 8 : 7 }, memory }) }),
    }
    const { sim, facts } = createHarness({ position: 'seven', mission: { setup: { positions } } })
    sim.runUntil(1_000)
    expect(facts.slice(0, 3).map(fact => [fact.kind, fact.node, 'disk' in fact ? fact.disk : null])).toEqual([
      ['stored', 'A', { value: 8 }],
      ['stored', 'B', { value: 7 }],
      ['stored', 'C', { value: 7 }],
    ])
    expect(validateSettings(probe as unknown as Mission, 1, { ...sim.world.settings, position: 'eight' })).toMatch(
      /has no start position eight/,
    )
  })

  test('has cluster-wide parameters that are set before the round or by one node for all', () => {
    const parameters = { size: { label: 'Size', min: 1, max: () => 9, defaultValue: () => 3 } }
    const actions = {
      grow: {
        fields: {},
        label: () => '',
        isOffered: () => true,
        perform: (_self: unknown, _action: unknown, out: { choose(values: object): void }) => out.choose({ size: 5 }),
      },
    }
    const mission = { setup: { parameters }, protocol: { actions } }
    const { sim, act, factsOfKind } = createHarness({ mission })
    const sizes = () => sim.world.nodes.map(({ self }) => self.timings['size'])
    expect([sizes(), createHarness({ mission, chosen: { size: 4 } }).sim.world.nodes[2]?.self.timings['size']]).toEqual(
      [[3, 3, 3], 4],
    )
    act(1_000, 1, { kind: 'grow' })
    act(2_000, 2, { kind: 'grow' })
    expect(sizes()).toEqual([5, 5, 5])
    expect(factsOfKind('chosen').map(({ node, by }) => [node, by])).toEqual([
      ['A', 'B'],
      ['B', 'B'],
      ['C', 'B'],
    ])
  })
})

const heartbeat = missions['heartbeat'] as Mission

test('metrics receive the same roles and parameters as the nodes', () => {
  const store = missions['quorum-store'] as Mission
  const spy = { ...Object.values(store.scoring.metrics)[0]!, init: (cluster: ClusterInfo) => ({ cluster }) }
  const mission = withOverrides(store, { setup: { assignRoles: cast }, scoring: { metrics: { spy } } })
  const [name = ''] = Object.keys(mission.setup.parameters ?? {})
  const world = createWorld(
    mission,
    5,
    createSettings(mission, 5, 3, 60_000, 'L2', ['bot', 'bot', 'bot'], {}, { [name]: 1 }),
  )
  expect(createMetricFolds(mission, world)[0]?.state).toMatchObject({
    cluster: { timings: { [name]: 1 }, roles: Object.fromEntries(world.nodes.map(({ self }) => [self.id, self.role])) },
  })
})

test('a start position supplies its own fault plan and is stored in the recording', () => {
  const faultPlan = testPlanOf(heartbeat).slice(0, 1)
  const mission = {
    ...heartbeat,
    setup: { ...heartbeat.setup, positions: { late: fakePosition({ faultPlan }) } },
  }
  const plan = { seed: 1, nodes: 3, durationMs: 60_000, rules: 'good', chaos: 'default', position: 'late' } as const
  expect(faultStepsOf(mission, plan)).toEqual(faultPlan)
  expect(recordHeadlessRound(mission, plan).header.settings.position).toBe('late')
})

test("initial clock offsets stay within the mission's bound, and larger ones are rejected", () => {
  const mission: Mission = {
    ...heartbeat,
    setup: { ...heartbeat.setup, timings: level => ({ ...heartbeat.setup.timings(level), clockErrorMs: 200 }) },
  }
  const settingsAt = (seed: number) => createSettings(mission, seed, 3, 60_000, 'L2', ['bot', 'bot', 'bot'])
  const furthestMs = Math.max(...seedsUpTo(50).flatMap(seed => settingsAt(seed).clockOffsetsMs.map(Math.abs)))
  expect(furthestMs).toBeGreaterThan(150)
  expect(furthestMs).toBeLessThanOrEqual(200)
  expect(validateSettings(mission, 1, { ...settingsAt(1), clockOffsetsMs: [0, -201, 0] })).toMatch(/at most 200 ms/)
})

describe('a change of a cluster-wide parameter', () => {
  /** Every node's timer is due when its clock reads the parameter, which node A can raise by 1 s. */
  function createCluster() {
    const parameters = { dueMs: { label: '', min: 1, max: () => 99_000, defaultValue: () => 15_000 } }
    const raise = {
      fields: {},
      label: () => '',
      isOffered: () => true,
      perform: ({ timings }: Self, _action: unknown, out: { choose(values: object): void }) =>
        out.choose({ dueMs: Number(timings['dueMs']) + 1_000 }),
    }
    const timers = ({ timings }: Self) => ({ ring: timings['dueMs'] ?? null })
    const mission = { setup: { parameters }, protocol: { actions: { raise }, timers } }
    const harness = createHarness({ hasClients: true, mission })
    return { ...harness, raise: (atMs: number) => harness.act(atMs, 0, { kind: 'raise' }) }
  }

  test('starts a new epoch only after the first client request', () => {
    const { sim, raise } = createCluster()
    const epochs = [500, 1_500].map(atMs => {
      raise(atMs)
      return sim.self(1).timings['epoch']
    })
    expect(epochs).toEqual([1, 2])
  })

  test('moves the timers of all nodes', () => {
    const { sim, raise, factsOfKind } = createCluster()
    raise(500)
    sim.runUntil(10_000)
    expect(factsOfKind('timer').map(({ node, atMs }) => `${node} ${atMs}`)).toEqual(['A 6000', 'B 6000', 'C 6000'])
  })

  test('applies to a crashed and a paused node, but neither observes it', () => {
    const { sim, fault, raise, factsOfKind } = createCluster()
    fault(100, 'c', 'crash', { nodes: ['B'] }, 1_000)
    fault(100, 'p', 'pause', { nodes: ['C'] }, 1_000)
    raise(500)
    expect([1, 2].map(seat => sim.self(seat).timings['dueMs'])).toEqual([16_000, 16_000])
    expect(factsOfKind('chosen').map(({ node }) => node)).toEqual(['A'])
  })
})
