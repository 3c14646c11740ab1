import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { clockAt, createClock } from '#shared/sim/engine/clock.ts'
import type { Fact, FactKind } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { NodeId, Settings } from '#shared/sim/model/types.ts'
import { visibleTo } from '#shared/seat/visibility.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import { playFuzzed } from '../sim/fuzz.ts'
import { possibleFactKinds } from '../missions/fact-kinds.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { describeEachMission, sampleMissions, thresholds, tierOf } from '../../helpers/missions.ts'

/**
 * The only fields that a student may receive, by kind of fact. Null means that the fact is hidden. This duplicates
 * `visibility.ts` on purpose, so that exposing a field also requires a change here.
 */
const allowed: { readonly [K in FactKind]: readonly string[] | null } = {
  requested: ['request', 'operation'],
  sent: ['to', 'body'],
  delivered: ['inboxNumber', 'from', 'body'],
  acted: ['action', 'rule'],
  chosen: ['by', 'values'],
  refused: ['reason'],
  stored: [],
  timer: ['name'],
  replied: ['request', 'reply'],
  redirected: ['request', 'to'],
  expired: ['request'],
  crashed: [],
  restarted: [],
  resumed: ['pausedMs', 'heldCount'],
  'complaint-received': ['complaint', 'wasServedHere'],
  complained: null,
  asked: null,
  unreachable: null,
  lost: null,
  held: null,
  released: null,
  caught: null,
  'fault-toggled': null,
  'fault-extended': null,
  'clock-changed': null,
  paused: null,
  'fault-started': null,
  'fault-ended': null,
  'fault-refused': null,
  'seat-changed': null,
  'level-changed': null,
  'secret-roles': null,
  violated: null,
  ended: null,
}

const clock = createClock(1_234)
const visibleAt = (fact: Fact, node: NodeId): VisibleFact | null => visibleTo(fact, { node, clock })

const SEEDS = sampleSize({ test: 30, soak: 60 })

/** Returns an error if what the student at `node` receives of a fact differs from what is allowed, otherwise null. */
function visibilityError(fact: Fact, node: NodeId, visible: VisibleFact | null): string | null {
  const fields = allowed[fact.kind]
  const allowedKeys = fact.node !== node || fields === null ? null : ['atMs', 'kind', ...fields].toSorted().join()
  const actualKeys = visible === null ? null : Object.keys(visible).toSorted().join()
  return actualKeys === allowedKeys &&
    (visible === null || (visible.kind === fact.kind && visible.atMs === clockAt(clock, fact.atMs)))
    ? null
    : `${node} sees ${actualKeys} of ${JSON.stringify(fact)}`
}

describeEachMission(mission => {
  test('visible facts contain no global message or request ids', () => {
    const { facts } = playFuzzed(mission, 7, {
      nodes: mission.setup.nodes.min,
      durationMs: 120_000,
      gapMsMax: 1_000,
      actions: 'legal',
      faults: true,
      level: 'L2',
    })
    const json = facts
      .flatMap(fact => (fact.node === null ? [] : [JSON.stringify(visibleAt(fact, fact.node))]))
      .join('\n')
    expect(json).toContain('"sent"')
    expect(json).not.toMatch(/#\d|c\d+\/\d/)
  })
})

// Between them, these have leaders, roles and secret roles.
describe.each(sampleMissions('election', 'lease', 'byzantine'))('$id', mission => {
  test(
    "a student sees only their own node's facts, on its clock, with only the allowed fields",
    tierOf(mission),
    () => {
      const kindsCovered = new Set<FactKind>()
      const errors: string[] = []
      for (let seed = 1; seed <= SEEDS; seed++) {
        const { facts } = playFuzzed(mission, seed, {
          nodes: mission.setup.nodes.defaultCount,
          durationMs: Math.max(60_000, mission.workload.deadlineMs + 20_000),
          gapMsMax: 1_500,
          actions: 'any',
          faults: true,
          level: 'L2',
        })
        for (const fact of facts) {
          kindsCovered.add(fact.kind)
          for (const node of ['A', 'B', 'Z']) {
            const error = visibilityError(fact, node, visibleAt(fact, node))
            if (error !== null) errors.push(error)
          }
        }
      }
      expect(errors.slice(0, 5)).toEqual([])
      const rare = possibleFactKinds(mission, ['expired', 'refused', 'resumed', 'lost', 'violated'])
      if (thresholds.contactsCrashedNodes(mission.id)) rare.push('unreachable')
      for (const kind of rare) expect(kindsCovered, `no round had a fact of kind ${kind}`).toContain(kind)
    },
  )

  test('the check detects an extra field and a fact of another node', () => {
    const { facts } = playFuzzed(mission, 1, {
      nodes: mission.setup.nodes.defaultCount,
      durationMs: 60_000,
      gapMsMax: 1_500,
      actions: 'any',
      faults: true,
      level: 'L2',
    })
    const delivered = facts.find(({ kind }) => kind === 'delivered')!
    const node = delivered.node!
    const visible = visibleAt(delivered, node)!
    expect(visibilityError(delivered, node, visible)).toBeNull()
    expect(visibilityError(delivered, node, Object.assign({ message: 'B>A beat #1' }, visible))).toContain('message')
    expect(visibilityError(delivered, 'Z', visible)).toContain('Z sees')
  })

  test('`self` contains only what the node may know', tierOf(mission), () => {
    playFuzzed(
      mission,
      9,
      {
        nodes: mission.setup.nodes.min,
        durationMs: 60_000,
        gapMsMax: 1_000,
        actions: 'any',
        faults: true,
        level: 'L1',
      },
      sim => () => {
        for (const { self } of sim.world.nodes) {
          expect(Object.keys(self).toSorted()).toEqual([
            'clockMs',
            'disk',
            'id',
            'inbox',
            'memory',
            'peers',
            'requests',
            ...(mission.setup.assignRoles === undefined ? [] : ['role', 'roles']),
            ...(self.secretRole === undefined ? [] : ['secretRole']),
            'timings',
          ])
          for (const message of self.inbox)
            expect(Object.keys(message).toSorted()).toEqual(['atMs', 'body', 'from', 'handled', 'n'])
          for (const request of self.requests)
            expect(Object.keys(request).toSorted()).toEqual(['atMs', 'deadlineAtMs', 'n', 'operation'])
        }
      },
    )
  })
})

/** Everything that a student receives, and the external events that reached the node, each with its time. */
interface NodeTrace {
  screen: { atMs: number; visible: string }[]
  stimuli: string[]
  selves: { atMs: number; self: string }[]
}

const EXTERNAL_FACT_KINDS = new Set<FactKind>([
  'delivered',
  'requested',
  'expired',
  'complaint-received',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'stored',
  'seat-changed',
  'level-changed',
])

function traceNode(
  mission: Mission,
  seed: number,
  settings: Settings,
  inputs: readonly Input[],
  seat: number,
): NodeTrace {
  const node = 'ABCDEFG'.charAt(seat)
  const trace: NodeTrace = { screen: [], stimuli: [], selves: [] }
  const sim = startSimulation(
    {
      mission,
      faults,
      sink(fact) {
        if (fact.node !== node) return
        const visible = visibleAt(fact, node)
        if (visible !== null) trace.screen.push({ atMs: fact.atMs, visible: JSON.stringify(visible) })
        // Record only external events. Everything else follows from the node's own behaviour.
        if (EXTERNAL_FACT_KINDS.has(fact.kind))
          trace.stimuli.push(`${fact.atMs} ${JSON.stringify(visible)} ${fact.kind}`)
      },
    },
    seed,
    settings,
  )
  const last = inputs.at(-1)?.atMs ?? 0
  const waiting = [...inputs]
  for (let atMs = 500; atMs <= last; atMs += 500) {
    for (let next = waiting[0]; next !== undefined && next.atMs <= atMs; next = waiting[0]) {
      sim.submit(next)
      waiting.shift()
    }
    sim.runUntil(atMs)
    trace.selves.push({ atMs, self: JSON.stringify(sim.self(seat)) })
  }
  return trace
}

test('events elsewhere change nothing for a student until their effects reach the node', { tags: 'slow' }, () => {
  const mission = missions['election'] as Mission
  const elsewhere: ((atMs: number) => Input)[] = [
    atMs => ({ kind: 'act', atMs, seat: 1, action: { kind: 'start-election' } }),
    atMs => ({ kind: 'fault', atMs, id: 'e', type: 'one-way', params: { from: ['B'], to: ['C'] }, durationMs: null }),
    atMs => ({ kind: 'fault', atMs, id: 'e', type: 'crash', params: { nodes: ['B', 'C'] }, durationMs: 20_000 }),
    atMs => ({ kind: 'fault', atMs, id: 'e', type: 'partition', params: { side: ['A'] }, durationMs: null }),
    atMs => ({
      kind: 'fault',
      atMs,
      id: 'e',
      type: 'latency',
      params: {
        from: ['A', 'B'],
        to: ['B', 'C'],
        extraMs: 9_000,
        spreadMs: 0,
        share: 100,
        shape: 'constant',
        correlation: 0,
      },
      durationMs: null,
    }),
    atMs => ({ kind: 'level', atMs, seat: 2, level: 'L0' }),
    atMs => ({ kind: 'seat', atMs, seat: 2, playedBy: 'student' }),
    atMs => ({ kind: 'bookmark', atMs, text: 'look at B' }),
  ]
  let compared = 0
  let differed = 0
  for (let seed = 1; seed <= 40; seed++) {
    const settings = createSettings(mission, seed, 3, 120_000, 'L2', ['student', 'bot', 'bot'])
    const atMs = 20_000 + 500 * (seed % 40)
    const extra = elsewhere[seed % elsewhere.length]
    if (extra === undefined) throw new Error('nothing to do elsewhere')
    const end: Input = { kind: 'end', atMs: 120_000 }
    const [plain, other] = [
      traceNode(mission, seed, settings, [end], 0),
      traceNode(mission, seed, settings, [extra(atMs), end], 0),
    ]
    const first = plain.stimuli.findIndex((item, n) => item !== other.stimuli[n])
    const divergenceMs = (trace: NodeTrace): number => Number((trace.stimuli[first] ?? `${Infinity}`).split(' ')[0])
    const untilMs = first < 0 ? Infinity : Math.min(divergenceMs(plain), divergenceMs(other))
    if (untilMs < Infinity) differed++
    const before = (trace: NodeTrace): unknown => [
      trace.screen.filter(item => item.atMs < untilMs),
      trace.selves.filter(item => item.atMs < untilMs),
    ]
    compared += plain.screen.filter(item => item.atMs >= atMs && item.atMs < untilMs).length
    expect(before(other), `seed ${seed}`).toEqual(before(plain))
  }
  // The test is meaningful only if there were facts to compare and some differences did reach the node.
  expect(compared).toBeGreaterThan(100)
  expect(differed).toBeGreaterThan(10)
})

test('a clock offset shifts all times that a student sees, so true time stays hidden', () => {
  const mission = missions['election'] as Mission
  const inputs: Input[] = [
    { kind: 'act', atMs: 5_000, seat: 0, action: { kind: 'set-timeout', timeoutMs: 30_000 } },
    { kind: 'act', atMs: 9_000, seat: 0, action: { kind: 'start-election' } },
    { kind: 'fault', atMs: 20_000, id: 'p', type: 'pause', params: { nodes: ['A'] }, durationMs: 10_000 },
    { kind: 'end', atMs: 90_000 },
  ]
  const visibleWithOffset = (offsetMs: number): unknown[] => {
    const settings = {
      ...createSettings(mission, 3, 3, 90_000, 'L2', ['student', 'student', 'student']),
      clockOffsetsMs: [offsetMs, 0, 0],
    }
    const all: unknown[] = []
    const sim = startSimulation(
      {
        mission,
        faults,
        sink(fact) {
          const visible = visibleTo(fact, { node: 'A', clock: createClock(offsetMs) })
          if (visible !== null) all.push({ ...visible, atMs: visible.atMs - offsetMs })
        },
      },
      3,
      settings,
    )
    for (const input of inputs) sim.submit(input)
    return all
  }
  expect(visibleWithOffset(0).length).toBeGreaterThan(20)
  expect(visibleWithOffset(4_321)).toEqual(visibleWithOffset(0))
})
