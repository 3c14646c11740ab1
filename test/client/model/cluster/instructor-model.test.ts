import { afterEach, describe, expect, test, vi } from 'vitest'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import { lease } from '#shared/missions/lease/index.ts'
import { createTargetContext, dependsOnLeader } from '#shared/chaos/selectors.ts'
import { createClusterClock, EXTRAPOLATION_MS_MAX } from '#client/model/cluster/cluster-clock.ts'
import { createInstructorModel, PANEL_REFRESH_MS } from '#client/model/cluster/instructor-model.ts'
import type { InstructorModel } from '#client/model/cluster/instructor-model.ts'
import { lastEventOf } from '#client/model/cluster/last-event.ts'
import { newsOf, safetyStatusOf } from '#client/model/cluster/projected-cluster.ts'
import { describeSituation } from '#client/pages/projector/cluster-text.ts'
import { formatInvariantStatus } from '#client/model/cluster/format-metric.ts'
import {
  allowedDurations,
  resolveFormValues,
  presetsFor,
  targetSelectorsFor,
  defaultFormValues,
  disallowedReason,
  previewFault,
} from '#client/model/faults/form.ts'
import { parseInstructorHash } from '#client/navigation/instructor-hash.ts'
import type { LabelledFault } from '#shared/describe/faults.ts'
import { describeFault, labelFaults, labelledFaults } from '#shared/describe/faults.ts'
import { faultBetween } from '#shared/missions/kit/stages.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { validateFaultDuration, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { Highlight } from '#shared/sim/model/incident.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { inLanguage } from '../../../helpers/in-language.ts'
import { incidentAt, INITIAL_RESULT } from '../../../shared/analysis/results.ts'
import { playTestRound, withPlan } from '../../../shared/missions/test-rounds.ts'

const election = missions['election'] as Mission
const ids = ['A', 'B', 'C', 'D', 'E']
const badge: NodeBadge = { fill: 'empty', isLeader: false, label: 'T0', summary: { code: 'follower' } }
const leaderBadge: NodeBadge = { fill: 'full', isLeader: true, label: 'T2', summary: { code: 'leader' } }

function simulate(seed: number, rules = 'good'): Fact[] {
  const facts: Fact[] = []
  playTestRound(election, { seed, nodes: 5, durationMs: 300_000, rules, chaos: 'default' }, fact => facts.push(fact))
  return facts
}
const snapshot = (facts: Fact[], clusters = 1) => ({
  clusters: Array.from({ length: clusters }, (_, cluster) => ({
    cluster,
    name: `Cluster ${cluster}`,
    nodes: ids,
    seed: 1,
    clusterParams: {},
    clockOffsetsMs: [0, 0, 0, 0, 0],
    nowMs: 0,
    facts,
    badges: ids.map(() => badge),
    plans: [],
    result: INITIAL_RESULT,
    incidents: [],
    exposed: {},
  })),
})
const open: InstructorModel[] = []
function openModel(facts: Fact[] = [], clusters = 1, mission = election): InstructorModel {
  const model = createInstructorModel(mission, 'L2', snapshot(facts, clusters), 0)
  open.push(model)
  return model
}
afterEach(() => {
  for (const item of open.splice(0)) item.close()
  vi.useRealTimers()
})

/** Returns the facts of the first seed for which the misconception causes a violation. */
function roundWithViolation(): Fact[] {
  for (let seed = 1; seed < 60; seed++) {
    const facts = simulate(seed, 'eager')
    if (facts.some(fact => fact.kind === 'violated')) return facts
  }
  throw new Error('no seed below 60 breaks an invariant')
}

describe("a violation on a class's projector", () => {
  const facts: Fact[] = []
  const mission = withPlan(election, [faultBetween(0, 1_000, 'crash', { nodes: ['D'] })])
  playHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: 30_000, rules: 'good', chaos: 'default' }, fact =>
    facts.push(fact),
  )
  const start = facts.filter(fact => fact.kind === 'fault-started').find(({ type }) => type === 'crash')!
  const crash = { effect: 'crash', start, node: 'D', atMs: start.atMs, endMs: null } as const
  const violation = { ...incidentAt(300_000).violation!, n: facts.length }
  const suspected = { ...incidentAt(300_000), violation, node: 'B', mistake: { severity: 'unsafe' } as Mistake }
  const proven: Highlight = { ...suspected, proof: { kind: 'witness', fact: violation.n } }

  test.each([
    ['no fault that its incident does not cite', proven, ''],
    ['the fault that its incident cites', { ...proven, fault: crash }, 'The fault “Crash: D” played a part.'],
    ['no fault before the fork has run', { ...suspected, fault: crash }, ''],
  ])('blames %s', (_name, incident, cause) => {
    const model = openModel([...facts, violation])
    model.applyResult({ cluster: 0, result: INITIAL_RESULT, incidents: [incident] })
    const cluster = model.clusters[0]!
    const caption = { classCode: null, isClassRound: true }
    const safety = safetyStatusOf(cluster, 0, caption)
    const state = { caption, nowMs: 0, speed: 0, badges: [], safety, ...newsOf(cluster, 0, caption) }
    expect(describeSituation({ mission: election, observer: cluster.observer, nodes: ids }, state)).toBe(
      `Invariant: “${election.scoring.invariants['one-vote']!.statement}” Before the violation, a node departed from the protocol. ${cause}`.trim(),
    )
  })

  test('has its time and the latest fault beside it if only bots play', () => {
    const cluster = openModel([...facts, violation]).clusters[0]!
    const caption = { classCode: null, isClassRound: false }
    const safety = safetyStatusOf(cluster, 0, caption)
    const state = { caption, nowMs: 0, speed: 0, badges: [], safety, ...newsOf(cluster, 0, caption) }
    expect(describeSituation({ mission: election, observer: cluster.observer, nodes: ids }, state)).toMatch(
      /^At 5:00: .* Crash: D, from 0:00 to 0:01\.$/,
    )
  })
})

test("the last event is a node's decision, but on a class's projector the message that it received", () => {
  const facts = simulate(1)
  const decision = facts.find(({ kind, n }) => kind === 'acted' && facts[n - 1]?.kind === 'delivered')!
  const cluster = openModel(facts.slice(0, decision.n + 1)).clusters[0]!
  expect(lastEventOf(cluster, 'all')?.n).toBe(decision.n)
  expect(newsOf(cluster, 0, { classCode: null, isClassRound: true }).lastEvent?.n).toBe(decision.n - 1)
})

describe('InstructorModel', () => {
  test('gives the same state for one snapshot and for incremental facts', () => {
    const facts = roundWithViolation()
    const whole = openModel(facts)
    const pieces = openModel()
    for (let offset = 0; offset < facts.length; offset += 7) {
      expect(
        pieces.applyFacts(
          { cluster: 0, nowMs: facts[offset]?.atMs ?? 0, facts: facts.slice(offset, offset + 7), badges: {} },
          0,
        ),
      ).toBe('taken')
    }
    expect(pieces.clusters[0]?.p99Ms()).toBe(whole.clusters[0]?.p99Ms())
    expect(pieces.clusters[0]?.invariantStatuses(300_000)).toEqual(whole.clusters[0]?.invariantStatuses(300_000))
    expect(pieces.clusters[0]?.missionMetrics(300_000)).toEqual(whole.clusters[0]?.missionMetrics(300_000))
  })

  test('gives a late projector view every fault and crash, although it has discarded the old messages', () => {
    const round = simulate(1)
    const last = round.at(-1)!
    const later = Array.from({ length: 5_000 }, (_, index) => ({ ...last, n: last.n + 1 + index }))
    const facts = openModel([...round, ...later]).clusters[0]!.factsFrom(0)
    const isFault = ({ kind }: Fact): boolean => kind.startsWith('fault-') || kind === 'crashed'
    expect(round.filter(isFault)).not.toEqual([])
    expect(facts.filter(isFault)).toEqual(round.filter(isFault))
    expect(facts.filter(({ kind }) => kind === 'sent')).toEqual([])
  })

  test('tells the projector "safe" whether or not an answer was risky or students were away', () => {
    const model = openModel()
    const safety = { causes: 0, violations: 0, isExercised: true, isLucky: true, isUnattended: true } as const
    model.applyResult({ cluster: 0, result: { ...INITIAL_RESULT, safety } })
    expect(safetyStatusOf(model.clusters[0]!, 0, { classCode: null, isClassRound: true }).verdict).toBe('safe')
  })

  test('tells a crash of the leader from one that found no leader', () => {
    const crash = faultBetween(0, 1_000, 'crash', { nodes: ['leader'] })
    const mission = withPlan(election, [crash, { ...crash, when: { kind: 'leader', forMs: 1_000 } }])
    const facts: Fact[] = []
    playHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: 90_000, rules: 'good', chaos: 'default' }, fact =>
      facts.push(fact),
    )
    const { observer, leaderlessFaults } = openModel(facts).clusters[0]!
    expect(observer.faults.map(({ id }) => leaderlessFaults.has(id))).toEqual([true, false])
  })

  test('detects a gap without changing state, and ignores duplicate facts', () => {
    const facts = simulate(1)
    const model = openModel(facts.slice(0, 50))
    const before = structuredClone(model.clusters[0]?.metrics())
    expect(model.applyFacts({ cluster: 0, nowMs: 0, facts: facts.slice(51, 60), badges: {} }, 0)).toBe('gap')
    expect(
      model.applyFacts(
        { cluster: 0, nowMs: 0, facts: [...facts.slice(50, 55), ...facts.slice(56, 60)], badges: {} },
        0,
      ),
    ).toBe('gap')
    expect(model.clusters[0]?.metrics()).toEqual(before)
    expect(model.applyFacts({ cluster: 0, nowMs: 0, facts: facts.slice(40, 60), badges: {} }, 0)).toBe('taken')
    expect(model.applyFacts({ cluster: 0, nowMs: 0, facts: facts.slice(60), badges: {} }, 0)).toBe('taken')
    expect(model.clusters[0]?.metrics()).toEqual(openModel(facts).clusters[0]?.metrics())
    expect(model.applyFacts({ cluster: 7, nowMs: 0, facts: [], badges: {} }, 0)).toBe('gap')
  })

  test('updates the invariant status on a violation', () => {
    const facts = roundWithViolation()
    const model = openModel(facts)
    const violation = facts.find(fact => fact.kind === 'violated')
    if (violation?.kind !== 'violated') throw new Error('no violation')
    const invariantStatus = model.clusters[0]
      ?.invariantStatuses(300_000)
      .find(item => item.invariant === violation.invariant)
    expect(invariantStatus?.status).toEqual({
      state: 'broken',
      times: facts.filter(item => item.kind === 'violated' && item.invariant === violation.invariant).length,
    })
  })

  test('shows invariant status only once it is exercised', () => {
    const actual = (facts: Fact[]): { invariantStatuses: { [invariant: string]: string } } => {
      const cluster = openModel(facts).clusters[0]!
      return {
        invariantStatuses: Object.fromEntries(
          cluster.invariantStatuses(60_000).map(item => [item.invariant, formatInvariantStatus(item.status, 60_000)]),
        ),
      }
    }
    expect(actual([])).toMatchObject({
      invariantStatuses: {
        'one-vote': 'not tested',
        'quorum-to-lead': 'not tested',
        'leader-returns': 'due in 3:00',
      },
    })
    const ended: Fact = { n: 0, atMs: 5, kind: 'ended', node: null, before: [], because: [] }
    expect(actual([ended])).toMatchObject({
      invariantStatuses: { 'leader-returns': 'not due yet' },
    })
    expect(actual(simulate(1))).toMatchObject({
      invariantStatuses: { 'quorum-to-lead': expect.stringMatching(/^held (once|twice|\d+ times)$/) as string },
    })
  })

  test('batches facts into one refresh within 100 ms', () => {
    vi.useFakeTimers()
    const model = openModel()
    const facts = simulate(1)
    vi.advanceTimersByTime(PANEL_REFRESH_MS)
    const before = model.version.value
    for (const fact of facts.slice(0, 40)) model.applyFacts({ cluster: 0, nowMs: 0, facts: [fact], badges: {} }, 0)
    expect(model.version.value).toBe(before)
    vi.advanceTimersByTime(PANEL_REFRESH_MS)
    expect(model.version.value).toBe(before + 1)
  })

  test('derives the leader from facts, not from badges', () => {
    const model = openModel()
    const heartbeats: Fact[] = []
    const actual: (readonly string[] | undefined)[] = []
    const expected: (string | null)[][] = []
    for (const fact of simulate(3)) {
      model.applyFacts({ cluster: 0, nowMs: fact.atMs, facts: [fact], badges: { B: leaderBadge } }, 0)
      if (fact.kind === 'sent' && fact.body.kind === 'heartbeat') heartbeats.push(fact)
      // There is a single leader until the mission's plan partitions it at 60 s.
      if (fact.atMs >= 60_000) continue
      actual.push(model.clusters[0]?.leaders())
      expected.push(heartbeats.slice(0, 1).map(({ node }) => node))
    }
    expect(actual).toEqual(expected)
    expect(new Set(heartbeats.map(({ node }) => node)).size).toBeGreaterThan(1)
    expect(model.clusters[0]?.leaders()[0]).toBe(heartbeats.at(-1)?.node)
  })

  test('replaces the badge array only when a badge changes', () => {
    const model = openModel()
    const first = model.clusters[0]?.badges
    model.applyFacts({ cluster: 0, nowMs: 1, facts: [], badges: {} }, 0)
    expect(model.clusters[0]?.badges).toBe(first)
    model.applyFacts({ cluster: 0, nowMs: 1, facts: [], badges: { D: leaderBadge } }, 0)
    expect(model.clusters[0]?.badges.map(item => item.isLeader)).toEqual([false, false, false, true, false])
  })

  test('stores the latest plans per cluster', () => {
    const model = openModel([], 2)
    const plan = { name: 'p7', fromMs: 5_000, steps: [{ do: 'halt', atMs: 1 }], seed: null } as const
    model.plans({ cluster: 1, plans: [plan] })
    expect(model.clusters.map(({ plans }) => plans)).toEqual([[], [plan]])
    model.plans({ cluster: 1, plans: [] })
    expect(model.clusters.map(({ plans }) => plans)).toEqual([[], []])
  })

  test('keeps the incidents when an update has only the result', () => {
    const model = openModel([], 2)
    const incidents = [incidentAt(5_000)]
    model.applyResult({ cluster: 1, result: INITIAL_RESULT, incidents })
    model.applyResult({ cluster: 1, result: { ...INITIAL_RESULT, availability: { served: 1, ended: 1 } } })
    expect(model.clusters).toMatchObject([
      { result: { availability: { served: 0 } }, incidents: [] },
      { result: { availability: { served: 1 } }, incidents },
    ])
  })

  test('stays with an incident when a better one comes, however much later', () => {
    const model = openModel([])
    model.applyResult({ cluster: 0, result: INITIAL_RESULT, incidents: [incidentAt(1)] })
    model.applyTimes({ nowMs: [300_000] }, 0)
    model.applyResult({ cluster: 0, result: INITIAL_RESULT, incidents: [incidentAt(2)] })
    expect(model.clusters[0]!.shownIncident?.id).toBe('1')
  })

  test.each([
    ['quorum-store', 'p', { registers: { p: { value: '7', version: [3, 'A'] } } }, { key: 'p', value: '7' }],
    [
      'paxos',
      '1',
      { acceptorStates: [1, 2].map(flight => ({ flight, promisedBallot: 11, accepted: null })) },
      { flight: 1 },
    ],
    ['cap', 'chat', { ledgers: {}, posts: [] }, { code: 'posts' }],
  ])("shows the incident's subject on the badges of %s", (id, subject, disk, summary) => {
    const model = openModel(
      [{ kind: 'stored', n: 0, atMs: 0, node: 'B', disk, before: [], because: [] }],
      1,
      missions[id],
    )
    model.applyResult({ cluster: 0, result: INITIAL_RESULT, incidents: [{ ...incidentAt(1), subject }] })
    expect(model.clusters[0]!.badges[1]).toMatchObject({ summary })
  })

  test('keeps the incident that the instructor has chosen across an update', () => {
    const model = openModel([])
    const update = { cluster: 0, result: INITIAL_RESULT, incidents: [incidentAt(1), incidentAt(2)] }
    model.applyResult(update)
    model.showIncident(0, incidentAt(2))
    model.applyResult(update)
    expect(model.clusters[0]!.shownIncident?.id).toBe('2')
  })

  test('replaces a violation of liveness at once', () => {
    const model = openModel([])
    for (const incident of [incidentAt(1, 'liveness'), incidentAt(2)])
      model.applyResult({ cluster: 0, result: INITIAL_RESULT, incidents: [incident] })
    expect(model.clusters[0]!.shownIncident?.id).toBe('2')
  })
})

describe('ClusterClock', () => {
  test('is stopped initially and then runs at the set speed', () => {
    const clock = createClusterClock(1_000, 0)
    expect(clock.at(500)).toBe(1_000)
    clock.setSpeed(2, 500)
    expect(clock.at(600)).toBe(1_200)
  })
  test('ignores backward jitter but follows a real jump', () => {
    const clock = createClusterClock(0, 0)
    clock.setSpeed(1, 0)
    expect(clock.at(500)).toBe(500)
    clock.sync(480, 500)
    expect(clock.at(510)).toBe(500)
    expect(clock.at(540)).toBe(520)
    clock.sync(100_000, 600)
    expect(clock.at(600)).toBe(100_000)
    clock.sync(20, 700)
    expect(clock.at(700)).toBe(20)
  })
  test('stops when the server is silent', () => {
    const clock = createClusterClock(0, 0)
    clock.setSpeed(1, 0)
    expect(clock.at(60_000)).toBe(EXTRAPOLATION_MS_MAX)
  })
  test("shows exactly the server's time while paused", () => {
    const clock = createClusterClock(0, 0)
    clock.setSpeed(4, 0)
    clock.at(1_000)
    clock.setSpeed(0, 1_000)
    clock.sync(3_960, 1_010)
    expect(clock.at(5_000)).toBe(3_960)
  })
  test('does not count a pause as silence', () => {
    const clock = createClusterClock(0, 0)
    clock.setSpeed(1, 0)
    clock.setSpeed(0, 100)
    clock.setSpeed(1, 90_000)
    expect(clock.at(90_100)).toBe(200)
  })
})

describe('fault form', () => {
  const all = Object.entries(labelledFaults)
  const faultOf = (type: string): LabelledFault => {
    const fault = labelledFaults[type]
    if (fault === undefined) throw new Error(`no fault ${type}`)
    return fault
  }
  /** A mission that allows every fault, so that only invalid parameters are refused. */
  const open: Mission = {
    ...election,
    faults: { ...election.faults, allowsClockFaults: true },
  }

  test.each(all)(
    '%s: default values and presets are valid for every cluster size and leader',
    (_type, fault: LabelledFault) => {
      for (const size of [3, 5, 7])
        for (const leader of ['A', 'C'])
          for (let seed = 0; seed < 20; seed++) {
            const nodes = 'ABCDEFG'.slice(0, size).split('')
            for (const values of [defaultFormValues(fault), ...fault.presets.map(preset => preset.params)]) {
              const params = resolveFormValues(fault, values, createTargetContext(nodes, [leader], seed))
              expect(validateFaultParams(fault, params, nodes)).toBeNull()
              expect(previewFault(fault, params, nodes, open).refusal).toBeNull()
            }
          }
    },
  )
  test.each(all)('%s: offered, default and preset durations are valid', (_type, fault: LabelledFault) => {
    for (const ms of allowedDurations(fault)) expect(validateFaultDuration(fault, ms)).toBeNull()
    for (const ms of [fault.defaultDurationMs, ...fault.presets.flatMap(preset => preset.durationMs ?? [])])
      expect(validateFaultDuration(fault, ms)).toBeNull()
    expect(allowedDurations(fault)).toContain(fault.defaultDurationMs)
  })
  test('resolves a random selector the same for one seed and differently for others', () => {
    const chosen = (seed: number) =>
      JSON.stringify(resolveFormValues(faultOf('crash'), { nodes: ['any'] }, createTargetContext(ids, ['A'], seed)))
    expect(chosen(1)).toBe(chosen(1))
    expect(new Set(Array.from({ length: 40 }, (_, seed) => chosen(seed))).size).toBe(5)
  })
  test('drops duplicate nodes and nodes that the cluster lacks', () => {
    expect(
      resolveFormValues(
        faultOf('crash'),
        { nodes: ['leader', 'B', 'F'] },
        createTargetContext(['A', 'B', 'C'], ['B'], 0),
      ),
    ).toEqual({
      nodes: ['B'],
    })
  })
  test('previews the affected nodes and links, or explains what is missing', () => {
    const apply = (type: string, params: { [name: string]: Json }) => previewFault(faultOf(type), params, ids, open)
    expect(apply('crash', { nodes: ['B'] })).toMatchObject({
      refusal: null,
      aim: { nodes: ['B'], links: [] },
    })
    expect(apply('one-way', { from: ['A'], to: ['B', 'C'] })).toMatchObject({
      sentence: 'Nothing from A reaches B and C. This fault leaves the reverse direction open.',
      aim: {
        nodes: [],
        links: [
          ['A', 'B'],
          ['A', 'C'],
        ],
      },
    })
    expect(apply('crash', { nodes: [] }).refusal).toBe('Nodes: choose at least one node.')
    expect(apply('one-way', { from: ['A'], to: ['A'] }).refusal).toBe('This affects no node.')
  })
  test("reports the mission's restrictions before other errors", () => {
    expect(previewFault(faultOf('clock-bump'), { nodes: [], byMs: 10_000 }, ids, election).refusal).toMatch(
      /clocks cannot be changed/,
    )
    expect(all.filter(([, fault]) => disallowedReason(fault, election) !== null).map(([type]) => type)).toEqual([
      'clock-bump',
      'clock-drift',
    ])
    expect(all.filter(([, fault]) => disallowedReason(fault, open) !== null)).toEqual([])
  })
  test('describes a fault for one node, several nodes and identical ends', () => {
    const apply = (type: string, params: { [name: string]: Json }) => describeFault(type, params)
    expect(['slow-node', 'crash'].map(type => apply(type, { nodes: ['B'], workMs: 3_000 }))).toEqual([
      'At B, processing each event takes 3 s.',
      'Crash of B: memory is lost, the disk is kept.',
    ])
    expect(['slow-node', 'crash'].map(type => apply(type, { nodes: ['B', 'C'], workMs: 3_000 }))).toEqual([
      'At B and C, processing each event takes 3 s.',
      'Crash of B and C: memory is lost, the disk is kept.',
    ])
    expect(apply('bridge', { bridge: 'A', side: ['E'] })).toBe('Only A connects E with the rest.')
    expect(apply('hold', { from: ids, to: ids })).toBe(
      'Messages between A, B, C, D and E are held, and all arrive at once when the fault ends.',
    )
    expect(apply('loss', { from: ['A'], to: ['B', 'C'], share: 10 })).toBe(
      'Of the messages from A to B and C, 10% are dropped.',
    )
  })
  test('does not call the reverse direction open if a node is at both ends of a one-way partition', () => {
    expect(describeFault('one-way', { from: ['A', 'B'], to: ['A', 'B'] })).toBe('Nothing from A and B reaches A and B.')
  })
  test('offers only the suggested presets of a suggested fault, and starts the form from their nodes', () => {
    const presets = presetsFor(faultOf('pause'), lease)
    expect(presets.map(({ id }) => id)).toEqual(['holder'])
    expect(defaultFormValues(faultOf('pause'), presets)).toEqual({ nodes: ['holder'] })
  })
  test('offers a role, in a preset or as a target, only in a mission that has it', () => {
    expect(presetsFor(faultOf('pause'), replicatedLog).map(({ id }) => id)).toEqual(['garbageCollection', 'stall'])
    expect([lease, election].map(mission => targetSelectorsFor(mission).includes('holder'))).toEqual([true, false])
  })
  test('depends on the leader only when a selector refers to it', () => {
    const leaderPresets = Object.entries(labelledFaults).flatMap(([type, fault]) =>
      fault.presets.filter(({ params }) => dependsOnLeader(fault, params, ids)).map(({ title }) => `${type}: ${title}`),
    )
    expect(leaderPresets.filter(item => item.startsWith('crash'))).toEqual([
      'crash: Crash the leader',
      'crash: Crash the leader briefly',
    ])
    expect(dependsOnLeader(faultOf('crash'), { nodes: ['B'] }, ids)).toBe(false)
  })
  test.each(Object.entries({ English: labelledFaults, Spanish: inLanguage('es', labelFaults) }))(
    'leaderless missions have presets for every fault, none mentioning the leader: %s',
    (_, registry) => {
      const titles = (isLeaderless: boolean): string[] =>
        Object.values(registry).flatMap(fault =>
          presetsFor(fault, isLeaderless ? lease : election).map(({ title }) => title),
        )
      expect(titles(false).filter(title => /leader|líder/i.test(title)).length).toBeGreaterThan(5)
      expect(titles(true).filter(title => /leader|líder/i.test(title))).toEqual([])
      for (const fault of Object.values(registry)) expect(presetsFor(fault, lease).length).toBeGreaterThan(0)
    },
  )
})

describe('instructor view URL', () => {
  test('parses a code with or without a secret', () => {
    expect(parseInstructorHash('#K7M4QX.se-cret.x')).toEqual({ code: 'K7M4QX', secret: 'se-cret.x' })
    expect(parseInstructorHash('#k7m4qx')).toEqual({ code: 'K7M4QX', secret: null })
  })
  test.each(['', '#', '#K7M4Q', '#K7M4Q0', '#<b>.x', '#K7M4QXX.s'])('rejects %j', hash =>
    expect(parseInstructorHash(hash)).toBeNull(),
  )
})
