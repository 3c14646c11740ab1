import { durableField, integerField, messageField, peerField, requestField } from '#shared/sim/model/fields.ts'
import { faults } from '#shared/faults/index.ts'
import type { Level, MissionTypes, PlayedBy, Seed, Settings } from '#shared/sim/model/types.ts'
import type { MissionWorkload } from '#shared/sim/model/workload.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Rule, Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { EMPTY_PLAY, EMPTY_STAGES, EMPTY_STORY } from '../missions/empty-play.ts'

/**
 * A minimal mission that exercises every mechanism of the simulation: messages, a number on disk, a timer and clients.
 */
interface Probe {
  disk: { value: number }
  memory: { notes: string[]; ringAtMs: number | null; started: number }
  message: { kind: 'note'; text: string }
  action:
    | { kind: 'say'; to: string; text: string }
    | { kind: 'write'; value: number; to: string; durable: boolean }
    | { kind: 'wind'; inMs: number }
    | { kind: 'aim'; atMs: number }
    | { kind: 'answer'; message: number }
    | { kind: 'serve'; request: number }
    | { kind: 'pass'; request: number; to: string }
    | { kind: 'mark' }
  operation: { kind: 'ask'; n: number }
  reply: { kind: 'told'; value: number }
  refusal: { code: 'page-full'; value: number }
}

const rules: { [id: string]: Rule<Probe> } = {
  answer: {
    on: ['message note'],
    category: 'handler',
    sentence: '',
    when: (_self, event) =>
      event.on === 'message' && !event.message.handled && !event.message.body.text.startsWith('re'),
    act: (_self, event) => (event.on === 'message' ? [{ kind: 'answer', message: event.message.n }] : []),
  },
  serve: {
    on: ['request'],
    category: 'decision',
    sentence: '',
    when: self => self.requests.length > 0,
    act: self => self.requests.map(item => ({ kind: 'serve', request: item.n })),
  },
  mark: {
    on: ['timer ring', 'start'],
    category: 'routine',
    sentence: '',
    when: () => true,
    act: () => [{ kind: 'mark' }],
  },
}

export const probe: Mission<Probe> = {
  id: 'probe',
  catalogues: {},
  version: 1,
  lesson: { brief: '', ruleCard: { title: '', rules: [] }, cues: {}, questions: [], glossary: {} },
  workload: {
    clientCount: () => 1,
    thinkTimeMs: () => [1_000, 1_000],
    deadlineMs: 5_000,
    findAnomaly: () => null,
    guarantee: { name: '', invariants: [] },
    redirectMs: 50,
    operation: (_client, n) => ({ kind: 'ask', n }),
  },
  setup: {
    nodes: { min: 2, defaultCount: 3, max: 9 },
    timings: () => ({}),
    speed: () => 1,
    latency: { shape: 'constant', ms: 100 },
  },
  protocol: {
    refusals: { 'page-full': ({ value }) => `The page is full: it has ${value}.` },
    initialState: () => ({ disk: { value: 0 }, memory: { notes: [], ringAtMs: null, started: 0 } }),
    messages: { note: { label: 'note', family: 'ask', subject: message => message.text } },
    onDelivery(self, from, message) {
      self.memory.notes.push(`${from}:${message.text}`)
    },
    actions: {
      say: {
        fields: { to: peerField(), text: { type: 'choice', label: 'Text', options: ['x', 'y', 'z', 're'] } },
        label: () => 'Say',
        isOffered: () => true,
        perform: (_self, action, out) => out.send(action.to, { kind: 'note', text: action.text }),
      },
      write: {
        fields: { value: integerField('Value', '', 0, 99, 1), to: peerField(), durable: durableField() },
        label: () => 'Write',
        isOffered: () => true,
        perform(self, action, out) {
          self.disk.value = action.value
          if (action.durable) out.sync()
          out.send(action.to, { kind: 'note', text: `re wrote ${action.value}` })
        },
      },
      wind: {
        fields: { inMs: integerField('In', 'ms', 0, 60_000, 1_000) },
        label: () => 'Wind',
        isOffered: () => true,
        perform(self, action) {
          self.memory.ringAtMs = self.clockMs + action.inMs
        },
      },
      aim: {
        fields: { atMs: integerField('At', 'ms', 0, 100_000, 1_000) },
        label: () => 'Aim',
        isOffered: () => true,
        perform(self, action) {
          self.memory.ringAtMs = action.atMs
        },
      },
      answer: {
        fields: { message: messageField('note') },
        label: () => 'Answer',
        isOffered: () => true,
        perform(self, action, out) {
          const target = self.inbox.find(item => item.n === action.message)
          if (target !== undefined) out.send(target.from, { kind: 'note', text: `re ${target.body.text}` })
        },
      },
      serve: {
        fields: { request: requestField() },
        label: () => 'Serve',
        isOffered: () => true,
        perform(self, action, out) {
          const target = self.requests.find(item => item.n === action.request)
          if (target !== undefined) out.reply(target, { kind: 'told', value: self.disk.value })
        },
      },
      pass: {
        fields: { request: requestField(), to: peerField() },
        label: () => 'Pass',
        isOffered: () => true,
        perform(self, action, out) {
          const target = self.requests.find(item => item.n === action.request)
          if (target !== undefined) out.redirect(target, action.to)
        },
      },
      mark: {
        fields: {},
        label: () => 'Mark',
        isOffered: () => true,
        refusal: self => (self.disk.value === 99 ? { code: 'page-full', value: 99 } : null),
        perform(self) {
          self.memory.started++
        },
      },
    },
    timers: self => ({ ring: self.memory.ringAtMs }),
    rules,
    levels: { L0: [], L1: ['mark'], L2: ['mark', 'answer'], L3: ['mark', 'answer', 'serve'] },
    misconceptions: { silent: { statement: '', replaces: { answer: null }, violates: [], heldBy: 'one' } },
    judge: () => null,
  },
  scoring: {
    centralMistakes: [],
    invariants: {},
    metrics: {},
    couldCause: () => true,
    involvedFacts: (_incident, defaults) => defaults,
  },
  view: {
    describeMessage: () => '',
    describeRequest: () => '',
    describeOperation: ({ kind }) => kind,
    describeFact: () => null,
    describeReply: () => '',
    badge: () => ({ fill: 'empty', isLeader: false, label: '', summary: null }),
    lane: () => ({ fill: 'empty', isLeader: false, label: '', summary: null }),
    describeHarm: ({ code }) => code,
    symptoms: {},
    describeComplaint: ({ code }) => code,
    describeBadge: () => '',
    describeMistake: (node, { code }) => ({ sentence: `${node} ${code}` }),
  },
  play: EMPTY_PLAY,
  story: EMPTY_STORY,
  stages: EMPTY_STAGES,
  faults: {
    allowsClockFaults: true,
    adversary: ({ heldMs }) => (heldMs < 1_000 ? 'hold' : 'deliver'),
    suggested: [],
    randomLimits: {},
  },
}

type Group = 'setup' | 'protocol' | 'workload' | 'faults' | 'scoring' | 'view'
export type MissionOverrides<S extends MissionTypes = MissionTypes> = { [G in Group]?: Partial<Mission<S>[G]> }

/** Returns the workload of a mission whose clients are not scripted. */
export function randomWorkloadOf<S extends MissionTypes>({ id, workload }: Mission<S>) {
  return workload.script === undefined ? workload : fail(`the clients of ${id} are scripted`)
}

/** Returns the mission with the given members replaced. Each group keeps its other members. */
export function withOverrides<S extends MissionTypes>(
  mission: Mission<S>,
  overrides: NoInfer<MissionOverrides<S>>,
): Mission<S> {
  return {
    ...mission,
    setup: { ...mission.setup, ...overrides.setup },
    protocol: { ...mission.protocol, ...overrides.protocol },
    workload: { ...mission.workload, ...overrides.workload } as MissionWorkload<S>,
    faults: { ...mission.faults, ...overrides.faults },
    scoring: { ...mission.scoring, ...overrides.scoring },
    view: { ...mission.view, ...overrides.view },
  }
}

export interface Harness {
  sim: Simulation
  facts: Fact[]
  act(atMs: number, seat: number, action: RecordedAction): void
  fault(
    atMs: number,
    id: string,
    type: string,
    params: Extract<Input, { kind: 'fault' }>['params'],
    durationMs: number | null,
  ): void
  factsOfKind<K extends FactKind>(kind: K): FactOf<K>[]
  /** Returns the kinds of a node's facts from `fromMs` on, in order. */
  factKindsAt(node: string, fromMs?: number): string[]
}

/**
 * Creates a cluster of the probe mission with helpers to drive it. The defaults are students at L0, no clock offsets
 * and a 30 ms fsync. `mission` overrides parts of the probe.
 */
export function createHarness(
  overrides: Partial<Settings> & {
    nodes?: number
    player?: PlayedBy
    level?: Level
    seed?: Seed
    registry?: FaultRegistry
    mission?: MissionOverrides
  } = {},
): Harness {
  const { player = 'student', nodes = 3, seed = 1, registry = faults, mission = {}, ...rest } = overrides
  const facts: Fact[] = []
  const settings: Settings = {
    nodes,
    level: 'L0',
    clockOffsetsMs: Array.from({ length: nodes }, () => 0),
    latency: probe.setup.latency,
    syncMs: 30,
    beliefs: {},
    playedBy: Array.from({ length: nodes }, () => player),
    hasClients: false,
    durationMs: 600_000,
    ...rest,
  }
  const sim = startSimulation(
    { mission: withOverrides(probe as unknown as Mission, mission), faults: registry, sink: fact => facts.push(fact) },
    seed,
    settings,
  )
  return {
    sim,
    facts,
    act: (atMs, seat, action) => sim.submit({ kind: 'act', atMs, seat, action }),
    fault: (atMs, id, type, params, durationMs) => sim.submit({ kind: 'fault', atMs, id, type, params, durationMs }),
    factsOfKind: <K extends FactKind>(kind: K) => facts.filter((fact): fact is FactOf<K> => fact.kind === kind),
    factKindsAt: (node, fromMs = 0) =>
      facts.filter(fact => fact.node === node && fact.atMs >= fromMs).map(fact => fact.kind),
  }
}
