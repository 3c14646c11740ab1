import type { Recording } from '#shared/recording/format.ts'
import { faults } from '#shared/faults/index.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import type { Extractor } from '#shared/invariants/common/extractors.ts'
import type { Invariant, InvariantCheck, ClusterInfo } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { durableField, peerField, requestField } from '#shared/sim/model/fields.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import type { MissionModel } from '#shared/sim/model/mission-model.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Json, NodeId, RequestId, Settings, SimMs, Timings } from '#shared/sim/model/types.ts'

/** All facts of a run, and its cluster. */
export interface RunFacts {
  cluster: ClusterInfo
  facts: readonly Fact[]
}

/** A run with its recording and its steps in order. */
export interface RecordedRun extends RunFacts {
  recording: Recording
  mission: MissionModel
  steps: readonly object[]
}

/**
 * The types of a mission whose nodes only follow a script. Payloads are JSON text, so that a recording contains them in
 * full.
 */
interface ScriptedShape {
  disk: { page: Json }
  memory: { [name: string]: never }
  message: { kind: 'told'; payload: Json }
  action:
    | { kind: 'note'; text: string }
    | { kind: 'tell'; to: NodeId; text: string }
    | { kind: 'write'; text: string; durable: boolean }
    | { kind: 'answer'; request: number; text: string }
    | { kind: 'pass'; request: number; to: NodeId }
  operation: { kind: 'asks'; payload: Json }
  reply: { kind: 'answered'; payload: Json }
  refusal: never
}

/** One step of a script. A request is identified by its id, such as `c0/1`, wherever it is waiting. */
export type Step = { atMs: SimMs } &
  /** The node performs an action that only carries an event. */
  (
    | { node: NodeId; note: Json }
    | { node: NodeId; sendTo: NodeId; payload: Json }
    /** Writes to the disk. With `sync`, the write survives a power failure and produces a `stored` fact. */
    | { node: NodeId; write: Json; sync: boolean }
    | { answer: RequestId; payload: Json }
    | { pass: RequestId; to: NodeId }
    | { fault: string; type: string; params: Extract<Input, { kind: 'fault' }>['params']; durationMs: number | null }
    | { heal: string }
  )

/**
 * Overrides of the defaults: three nodes, exact clocks, 100 ms links and 30 ms disks. `requests` lists each client's
 * requests, each sent one second after the previous reply.
 */
export interface ScriptOptions {
  nodes?: number
  timings?: Timings
  requests?: readonly (readonly Json[])[]
  untilMs?: SimMs
  latencyMs?: number
}

/** The result of running a script. */
export interface ScriptedRun extends RecordedRun {
  violations: readonly FactOf<'violated'>[]
}

const textsOf = (steps: readonly Step[]): string[] => [
  ...new Set(
    steps.flatMap(step => {
      const payload =
        'note' in step ? step.note : 'payload' in step ? step.payload : 'write' in step ? step.write : undefined
      return payload === undefined ? [] : [JSON.stringify(payload)]
    }),
  ),
]

const read = (text: string): Json => JSON.parse(text) as Json

/** Lets a test's mission use an invariant that no catalogue describes. Its sentence is the reported values as JSON. */
export const withPlaceholderText = <T>(check: InvariantCheck<T>): Invariant<T> => ({
  ...check,
  name: '',
  statement: '',
  prevention: '',
  sentence: values => JSON.stringify(values),
})

/** Builds the mission for one script, with these invariants. */
function scriptedMission(
  invariants: { readonly [id: string]: InvariantCheck },
  steps: readonly Step[],
  options: ScriptOptions = {},
): MissionModel {
  const { requests = [], timings = {}, latencyMs = 100 } = options
  const text = { type: 'choice', label: 'Text', options: textsOf(steps) } as const
  const mission: MissionModel<ScriptedShape> = {
    id: 'puppets',
    version: 1,
    workload: {
      clientCount: () => requests.length,
      thinkTimeMs: () => [1_000, 1_000],
      deadlineMs: 3_600_000,
      redirectMs: 50,
      operation: (client, n) => ({ kind: 'asks', payload: requests[client]?.[n - 1] ?? null }),
    },
    setup: {
      nodes: { min: 1, defaultCount: 3, max: 9 },
      timings: () => timings,
      latency: { shape: 'constant', ms: latencyMs },
    },
    protocol: {
      initialState: () => ({ disk: { page: null }, memory: {} }),
      messages: {
        told: { family: 'order', subject: message => JSON.stringify(message.payload) },
      },
      onDelivery() {},
      actions: {
        note: { fields: { text }, perform() {} },
        tell: {
          fields: { to: peerField(), text },
          perform: (_self, action, out) => out.send(action.to, { kind: 'told', payload: read(action.text) }),
        },
        write: {
          fields: { text, durable: durableField() },
          perform(self, action, out) {
            self.disk.page = read(action.text)
            if (action.durable) out.sync()
          },
        },
        answer: {
          fields: { request: requestField(), text },
          perform(self, action, out) {
            const on = self.requests.find(candidate => candidate.n === action.request)
            if (on !== undefined) out.reply(on, { kind: 'answered', payload: read(action.text) })
          },
        },
        pass: {
          fields: { request: requestField(), to: peerField() },
          perform(self, action, out) {
            const on = self.requests.find(candidate => candidate.n === action.request)
            if (on !== undefined) out.redirect(on, action.to)
          },
        },
      },
      timers: () => ({}),
      rules: {},
      levels: { L0: [], L1: [], L2: [], L3: [] },
      misconceptions: {},
    },
    scoring: { invariants },
    faults: {
      allowsClockFaults: true,
      randomLimits: {},
    },
  }
  return mission as unknown as MissionModel
}

/**
 * Runs a script in the real simulation, and returns its facts and recording. Throws, with the step's number, if the
 * simulation refuses a step.
 */
export function runScript(
  invariants: { readonly [id: string]: InvariantCheck },
  steps: readonly Step[],
  options: ScriptOptions = {},
): ScriptedRun {
  const { nodes = 3 } = options
  const mission = scriptedMission(invariants, steps, options)
  const ids = nodeIds(nodes)
  const endMs = options.untilMs ?? Math.max(0, ...steps.map(step => step.atMs)) + 10_000
  const settings: Settings = {
    nodes,
    level: 'L0',
    clockOffsetsMs: ids.map(() => 0),
    latency: mission.setup.latency,
    syncMs: 30,
    beliefs: {},
    playedBy: ids.map(() => 'student'),
    hasClients: options.requests !== undefined,
    durationMs: endMs,
  }
  const facts: Fact[] = []
  const inputs: Input[] = []
  const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, 1, settings)
  const seatOf = (node: NodeId): number => ids.indexOf(node)
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
  }
  for (const [stepIndex, step] of steps.entries()) {
    sim.runUntil(step.atMs)
    const from = facts.length
    const act = (seat: number, action: RecordedAction): void => submit({ kind: 'act', atMs: step.atMs, seat, action })
    const seatHolding = (name: RequestId): number =>
      sim.world.nodes.findIndex(node => Object.values(node.requestIds).includes(name))
    if ('note' in step) act(seatOf(step.node), { kind: 'note', text: JSON.stringify(step.note) })
    else if ('sendTo' in step)
      act(seatOf(step.node), { kind: 'tell', to: step.sendTo, text: JSON.stringify(step.payload) })
    else if ('write' in step)
      act(seatOf(step.node), { kind: 'write', text: JSON.stringify(step.write), durable: step.sync })
    else if ('answer' in step)
      act(seatHolding(step.answer), { kind: 'answer', request: step.answer, text: JSON.stringify(step.payload) })
    else if ('pass' in step) act(seatHolding(step.pass), { kind: 'pass', request: step.pass, to: step.to })
    else if ('fault' in step)
      submit({
        kind: 'fault',
        atMs: step.atMs,
        id: step.fault,
        type: step.type,
        params: step.params,
        durationMs: step.durationMs,
      })
    else submit({ kind: 'heal', atMs: step.atMs, id: step.heal })
    const refusal = facts.slice(from).find(fact => fact.kind === 'refused' || fact.kind === 'fault-refused')
    if (refusal !== undefined && 'reason' in refusal)
      throw new Error(`step ${stepIndex} of the script cannot be done: ${JSON.stringify(refusal.reason)}`)
  }
  submit({ kind: 'end', atMs: endMs })
  return {
    cluster: { nodes: ids, timings: mission.setup.timings('L0'), majority: (nodes >> 1) + 1 },
    facts,
    violations: facts.filter(fact => fact.kind === 'violated'),
    recording: recordInputs(mission, 1, settings, inputs),
    mission,
    steps,
  }
}

/** Returns an extractor for notes of the form `{ shows: eventType, ...event }`. */
export function noteExtractor<E>(eventType: string): Extractor<E> {
  return {
    acted(fact) {
      const action = fact.action as ScriptedShape['action']
      if (action.kind !== 'note') return null
      const event = read(action.text) as { shows?: string }
      return event.shows === eventType ? (event as E) : null
    },
  }
}

/** Returns an extractor for delivered messages of one event type. Each duplicate counts as an event. */
export function messageExtractor<E>(eventType: string): Extractor<E> {
  return {
    delivered(fact) {
      const event = (fact.body as ScriptedShape['message']).payload as { shows?: string } | null
      return event?.shows === eventType ? (event as E) : null
    },
  }
}
