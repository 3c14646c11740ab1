import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Seed, Json, Level, NodeId, PlayedBy, Settings, MissionTypes } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FaultField, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Field } from '#shared/sim/model/fields.ts'
import { INTERCEPT_MODES } from '#shared/sim/model/inputs.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { NodeWorld } from '#shared/sim/model/world.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'

/** A seeded generator of integers from `min` to `max`. */
export type RandomInt = (min: number, max: number) => number
export function createRandomInt(seed: Seed, purpose: string): RandomInt {
  let n = 0
  return (min, max) => drawBetween(seed, `test ${purpose}`, n++, 0, min, max)
}
const pickOne = <T>(randomInt: RandomInt, list: readonly T[]): T => {
  const item = list[randomInt(0, list.length - 1)]
  if (item === undefined) throw new Error('nothing to choose from')
  return item
}

/** Values that are invalid for most fields, or easily mistaken for something else. */
const JUNK: readonly Json[] = [
  null,
  true,
  -1,
  0,
  2.5,
  1e21,
  -9_007_199_254_740_991,
  '',
  'A',
  'Z',
  'toString',
  [],
  ['A'],
  {},
  { kind: 'heartbeat' },
  '\u0000',
  'x'.repeat(200),
]

function sampleField(field: Field, node: NodeWorld, randomInt: RandomInt): Json | undefined {
  switch (field.type) {
    case 'message': {
      const matching = node.self.inbox.filter(
        message => field.kinds.length === 0 || field.kinds.includes(message.body.kind),
      )
      return matching.length === 0 ? undefined : toGlobalMessageId(node, pickOne(randomInt, matching).n)
    }
    case 'request':
      return node.self.requests.length === 0 ? undefined : node.requestIds[pickOne(randomInt, node.self.requests).n]
    case 'peer':
      return pickOne(randomInt, node.self.peers)
    case 'integer':
      return randomInt(field.min, field.max)
    case 'choice':
      return pickOne(randomInt, field.options)
    case 'stamp':
      return Array.from({ length: node.self.peers.length + 2 }, () => randomInt(0, 30))
    case 'durable':
      return randomInt(0, 3) > 0
  }
}

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
const specsOf = (mission: Mission): [string, Spec][] =>
  Object.entries(mission.protocol.actions as { [kind: string]: Spec })

/** Returns a random action that the page currently offers at this node, or null if there is none. */
function offeredAction(mission: Mission, node: NodeWorld, randomInt: RandomInt): RecordedAction | null {
  const { self } = node
  // A crashed node's screen has no buttons.
  if (!node.isUp) return null
  const offers: RecordedAction[] = []
  for (const [kind, spec] of specsOf(mission)) {
    const subjects = 'message' in spec.fields ? self.inbox : 'request' in spec.fields ? self.requests : [null]
    for (const target of subjects) {
      if (!spec.isOffered(self, target)) continue
      const action: RecordedAction = { kind }
      for (const [name, field] of Object.entries(spec.fields)) {
        action[name] =
          target !== null && field.type === 'message'
            ? toGlobalMessageId(node, target.n)
            : target !== null && field.type === 'request'
              ? node.requestIds[target.n]
              : field.type === 'durable'
                ? true
                : sampleField(field, node, randomInt)
      }
      offers.push(action)
    }
  }
  return offers.length === 0 ? null : pickOne(randomInt, offers)
}

/** Returns an arbitrary action, which may have an unknown kind, or missing, extra or invalid fields. */
function arbitraryAction(mission: Mission, node: NodeWorld, randomInt: RandomInt): RecordedAction {
  const [kind, spec] = pickOne(randomInt, specsOf(mission))
  const action: RecordedAction = {
    kind: randomInt(0, 19) === 0 ? pickOne(randomInt, ['fly', '', 'constructor', '__proto__']) : kind,
  }
  for (const [name, field] of Object.entries(spec.fields)) {
    const value = randomInt(0, 9) === 0 ? pickOne(randomInt, JUNK) : sampleField(field, node, randomInt)
    if (value !== undefined) action[name] = value
  }
  if (randomInt(0, 19) === 0) action['more'] = pickOne(randomInt, JUNK)
  return action
}

function sampleParam(field: FaultField, ids: readonly NodeId[], randomInt: RandomInt): Json {
  switch (field.type) {
    case 'nodes': {
      const subset = ids.filter(() => randomInt(0, 1) === 1)
      return subset.length === 0 || (field.proper && subset.length === ids.length) ? [pickOne(randomInt, ids)] : subset
    }
    case 'node':
      return pickOne(randomInt, ids)
    case 'integer':
      return randomInt(field.min, field.max)
    case 'choice':
      return pickOne(randomInt, field.options)
  }
}

function arbitraryFault(
  registry: FaultRegistry,
  ids: readonly NodeId[],
  id: string,
  randomInt: RandomInt,
): Omit<Extract<Input, { kind: 'fault' }>, 'atMs'> {
  const type = pickOne(randomInt, Object.keys(registry))
  const fault = registry[type]
  const params = Object.fromEntries(
    Object.entries(fault?.fields ?? {}).map(([name, field]) => [
      name,
      randomInt(0, 29) === 0 ? pickOne(randomInt, JUNK) : sampleParam(field, ids, randomInt),
    ]),
  )
  const durationMs = fault?.canLastUntilHealed === true && randomInt(0, 5) === 0 ? null : randomInt(1, 20_000)
  return { kind: 'fault', id, type: randomInt(0, 39) === 0 ? 'earthquake' : type, params, durationMs }
}

export interface FuzzOptions {
  nodes: number
  durationMs: number
  gapMsMax: number
  actions: 'legal' | 'any'
  faults: boolean
  level: Level
}
export interface FuzzedRound {
  settings: Settings
  inputs: Input[]
  facts: Fact[]
  digest: string
}

/** Returns settings with a random mix of students and bots. */
function fuzzSettings(mission: Mission, seed: Seed, options: FuzzOptions): Settings {
  const randomInt = createRandomInt(seed, 'settings')
  const playedBy = Array.from({ length: options.nodes }, (): PlayedBy => (randomInt(0, 2) === 0 ? 'bot' : 'student'))
  return {
    ...createSettings(mission, seed, options.nodes, options.durationMs, options.level, playedBy),
    syncMs: pickOne(randomInt, [0, 1, 30, 400, 3_000]),
  }
}

function nextInput(
  mission: Mission,
  sim: Simulation,
  randomInt: RandomInt,
  options: FuzzOptions,
  n: number,
): Input | null {
  const atMs = sim.world.nowMs + randomInt(0, options.gapMsMax)
  sim.runUntil(atMs)
  const seat = randomInt(0, sim.ids.length - 1)
  const node = sim.world.nodes[seat]
  if (node === undefined) throw new Error(`no seat ${seat}`)
  sim.self(seat)
  const roll = options.actions === 'legal' && !options.faults ? 0 : randomInt(0, 99)
  if (roll < 60) {
    const action =
      options.actions === 'legal' ? offeredAction(mission, node, randomInt) : arbitraryAction(mission, node, randomInt)
    return action === null ? null : { kind: 'act', atMs, seat, action }
  }
  if (roll < 78)
    return options.faults
      ? { ...arbitraryFault(faults, sim.ids, `f${randomInt(0, 9) === 0 ? n - 1 : n}`, randomInt), atMs }
      : null
  if (roll < 82) {
    const id = sim.world.faults.length > 0 && randomInt(0, 3) > 0 ? pickOne(randomInt, sim.world.faults).id : 'nothing'
    if (roll < 80) return { kind: 'heal', atMs, id }
    if (n % 3 === 0) return { kind: 'heal-all', atMs, except: [id] }
    return { kind: 'extend-fault', atMs, id, byMs: n % 3 === 1 ? null : 1 + (atMs % 20_000) }
  }
  if (roll < 83) return { kind: 'halt', atMs }
  if (roll < 84) return { kind: 'set-clocks', atMs }
  if (roll < 90) return { kind: 'seat', atMs, seat, playedBy: pickOne(randomInt, ['student', 'bot'] as const) }
  if (roll < 96) return { kind: 'level', atMs, seat, level: pickOne(randomInt, LEVELS) }
  const inFlight = sim.world.queue.flatMap(({ event }) => (event.kind === 'deliver' ? [event.packet] : []))
  if (roll < 98 && inFlight.length > 0) {
    const { message, copy } = pickOne(randomInt, inFlight)
    return { kind: 'catch', atMs, message, copy, how: pickOne(randomInt, INTERCEPT_MODES) }
  }
  return pickOne<Input>(randomInt, [
    { kind: 'bookmark', atMs, text: 'look' },
    n % 2 === 0 ? { kind: 'speed', atMs, speed: 2 } : { kind: 'cancel-fault', atMs, id: 'plan0' },
    { kind: 'phase', atMs, phase: 'paused' },
    { kind: 'prediction', atMs, seat, n: 1, question: 'who', answer: 'A', confidence: 50 },
  ])
}

/** Plays a round of random inputs, determined by the seed. `watch` receives each fact as it happens. */
export function playFuzzed(
  mission: Mission,
  seed: Seed,
  options: FuzzOptions,
  watch: (sim: Simulation) => (fact: Fact) => void = () => () => {},
): FuzzedRound {
  const settings = fuzzSettings(mission, seed, options)
  const facts: Fact[] = []
  const inputs: Input[] = []
  let observe: (fact: Fact) => void = () => {}
  const sim = startSimulation(
    {
      mission,
      faults,
      sink: fact => {
        facts.push(fact)
        observe(fact)
      },
    },
    seed,
    settings,
  )
  observe = watch(sim)
  const randomInt = createRandomInt(seed, 'inputs')
  for (let n = 0; sim.world.nowMs < options.durationMs; n++) {
    const input = nextInput(mission, sim, randomInt, options, n)
    if (input === null) continue
    inputs.push(input)
    sim.submit(input)
  }
  const end: Input = { kind: 'end', atMs: sim.world.nowMs }
  inputs.push(end)
  sim.submit(end)
  return { settings, inputs, facts, digest: sim.digest() }
}
