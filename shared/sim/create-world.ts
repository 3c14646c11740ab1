import { schedule } from './engine/context.ts'
import { assert } from './model/assert.ts'
import { createAttemptCounters } from './network/send.ts'
import { clockAt, createClock } from './engine/clock.ts'
import { drawBetween } from './engine/random.ts'
import { createRng } from './engine/rng.ts'
import type { Level, NodeId, RoundStart, Seed, Settings, Timings } from './model/types.ts'
import { cloneJson } from '../util/json.ts'
import { CLOCK_OFFSET_MS_MAX, DURATION_MS_MIN, NODES_MAX, TIME_MS_MAX } from './model/limits.ts'
import type { MissionModel } from './model/mission-model.ts'
import { majorityOf, LEVELS, NODE_IDS } from './model/types.ts'
import type { NodeWorld, World } from './model/world.ts'
import type { ClusterInfo } from './model/invariant.ts'
import { clientsOfStage, timingsOfStage } from './model/stages.ts'
import { findStartPosition, validateStartPosition } from './model/start-position.ts'

export function nodeIds(nodes: number): NodeId[] {
  return NODE_IDS.slice(0, nodes)
}

/** Returns how many nodes of a cluster students can play. These are its first nodes. */
export const seatCountOf = ({ setup }: Pick<MissionModel, 'setup'>, nodes: number): number =>
  nodes - (setup.botOnlyNodes ?? 0)

/** Returns the size of a cluster that has `seats` nodes for students. */
export const nodeCountOf = ({ setup }: Pick<MissionModel, 'setup'>, seats: number): number =>
  seats + (setup.botOnlyNodes ?? 0)

/**
 * Returns the timings at the start of a round, including the cluster-wide parameters. `parameters` overrides defaults.
 */
export function initialTimings(
  { setup: { timings, parameters: declared = {} } }: Pick<MissionModel, 'setup'>,
  level: Level,
  nodes: number,
  parameters: Settings['chosen'] = {},
): Timings {
  const entries = Object.entries(declared)
  return entries.length === 0
    ? timings(level)
    : {
        ...timings(level),
        ...Object.fromEntries(
          entries.map(([name, { defaultValue }]) => [name, parameters[name] ?? defaultValue(nodes)]),
        ),
        epoch: 1,
      }
}

/** Returns the seat that gets the role that only one node has, in a mission with roles. */
export const specialSeatOf = ({ seed, settings: { nodes, turn: specialSeat } }: RoundStart): number =>
  specialSeat ?? drawBetween(seed, 'turn', 0, 0, 0, nodes - 1)

/**
 * Returns what invariants and metrics know about the cluster. It reflects the start of the round, not later changes.
 */
export function clusterInfoOf(mission: MissionModel, round: RoundStart): ClusterInfo {
  const { nodes, level, chosen: parameters } = round.settings
  const ids = nodeIds(nodes)
  const roles = mission.setup.assignRoles?.(ids, specialSeatOf(round))
  return {
    nodes: ids,
    timings: { ...initialTimings(mission, level, nodes, parameters), ...timingsOfStage(mission, round.settings) },
    majority: majorityOf(nodes),
    ...(roles === undefined ? {} : { roles }),
  }
}

/** Returns the bound on initial clock offsets, in either direction. The timing `clockErrorMs` can tighten it. */
export const clockErrorMs = (timings: Timings): number =>
  Math.min(timings['clockErrorMs'] ?? CLOCK_OFFSET_MS_MAX, CLOCK_OFFSET_MS_MAX)

/** Returns the allowed range of a cluster-wide parameter. The range is empty if the mission has no such parameter. */
export function parameterRange(mission: MissionModel, nodes: number, name: string): [min: number, max: number] {
  const choice = Object.hasOwn(mission.setup.parameters ?? {}, name) ? mission.setup.parameters?.[name] : undefined
  return [choice?.min ?? 1, choice?.max(nodes) ?? 0]
}

/** Returns an error message if a cluster-wide parameter is unknown or out of range, otherwise null. */
function validateParameters(mission: MissionModel, nodes: number, parameters: Settings['chosen'] = {}): string | null {
  for (const [name, value] of Object.entries(parameters)) {
    const [min, max] = parameterRange(mission, nodes, name)
    if (max < min) return `${mission.id} has no ${name} to choose.`
    if (!Number.isInteger(value) || value < min || value > max)
      return `${name} must be a whole number from ${min} to ${max}.`
  }
  return null
}

/** Returns an error message if the seed or the settings are invalid for this mission, otherwise null. */
export function validateSettings(mission: MissionModel, seed: Seed, settings: Settings): string | null {
  const isInRange = (value: number, min: number, max: number): boolean =>
    Number.isInteger(value) && value >= min && value <= max
  const { nodes } = settings
  if (!isInRange(seed, 0, Number.MAX_SAFE_INTEGER))
    return `The seed must be a whole number from 0 to ${Number.MAX_SAFE_INTEGER}.`
  const isPositionSize = nodes === findStartPosition(mission, settings.position)?.nodes
  if (!isPositionSize && !isInRange(nodes, mission.setup.nodes.min, Math.min(mission.setup.nodes.max, NODES_MAX)))
    return `${mission.id} is played by ${mission.setup.nodes.min} to ${mission.setup.nodes.max} nodes, not ${nodes}.`
  if (!LEVELS.includes(settings.level)) return `The level must be one of ${LEVELS.join(', ')}.`
  const parameterError = validateParameters(mission, nodes, settings.chosen)
  if (parameterError !== null) return parameterError
  const errorMs = clockErrorMs(initialTimings(mission, settings.level, nodes, settings.chosen))
  if (
    settings.clockOffsetsMs.length !== nodes ||
    !settings.clockOffsetsMs.every(ms => isInRange(ms, -errorMs, errorMs))
  ) {
    return `There must be ${nodes} clock offsets of at most ${errorMs} ms either way.`
  }
  if (settings.playedBy.length !== nodes || !settings.playedBy.every(by => by === 'bot' || by === 'student'))
    return `There must be ${nodes} seats, each played by a bot or a student.`
  if (settings.playedBy.includes('student', seatCountOf(mission, nodes)))
    return `Students can play only the first ${seatCountOf(mission, nodes)} nodes of ${mission.id}.`
  if (!isInRange(settings.syncMs, 0, 10_000)) return 'The disk latency must be 0 to 10000 ms.'
  if (!isInRange(settings.durationMs, DURATION_MS_MIN, TIME_MS_MAX))
    return `A round lasts from ${DURATION_MS_MIN} to ${TIME_MS_MAX} ms.`
  const positionError = validateStartPosition(mission, settings.position, nodes)
  if (positionError !== null) return positionError
  if (settings.isCooperative && (settings.stage && mission.stages?.[settings.stage]?.cooperative) === undefined)
    return `This stage of ${mission.id} has no cooperative setup.`
  if (settings.turn !== undefined && !isInRange(settings.turn, 0, nodes - 1))
    return `There is no seat ${settings.turn}.`
  for (const [seat, misconception] of Object.entries(settings.beliefs)) {
    if (!isInRange(Number(seat), 0, nodes - 1)) return `There is no seat ${seat}.`
    const known = Object.keys(mission.protocol.misconceptions)
    if (!known.includes(misconception))
      return `The misconceptions of ${mission.id} are ${known.join(', ')}; not ${misconception}.`
  }
  return null
}

/**
 * Creates the world at time 0. Throws `AssertionFailed` if the settings are invalid, so validate external input with
 * `validateSettings` first.
 */
export function createWorld(mission: MissionModel, seed: Seed, settings: Settings): World {
  const error = validateSettings(mission, seed, settings)
  assert(error === null, error ?? '')
  const { nodes: ids, timings, roles } = clusterInfoOf(mission, { seed, settings })
  const position = findStartPosition(mission, settings.position)
  const nodes = ids.map((id, seat): NodeWorld => {
    const clock = createClock(settings.clockOffsetsMs[seat] as number)
    const peers = ids.filter(other => other !== id)
    const clockMs = clockAt(clock, 0)
    const rng = createRng(seed, id)
    const initial = mission.protocol.initialState({ id, peers, clockMs, timings, restarted: false, rng })
    if (settings.stage !== undefined)
      mission.stages?.[settings.stage]?.prepareNode?.(
        { ...initial, id, peers, clockMs, timings, inbox: [], requests: [] },
        rng,
        ids.filter((_, other) => settings.playedBy[other] === 'student'),
      )
    if (settings.turn !== undefined) mission.setup.giveHeadStart?.(initial, seat === settings.turn)
    const startState = position?.initialState(id, { ...initial, clockMs, timings }) ?? initial
    const disk = cloneJson(startState.disk)
    const memory = position === undefined ? initial.memory : cloneJson(startState.memory)
    const role = roles?.[id]
    return {
      self: {
        id,
        peers,
        clockMs,
        disk,
        memory,
        inbox: [],
        requests: [],
        timings,
        ...(roles === undefined || role === undefined ? {} : { role, roles }),
      },
      clock,
      playedBy: settings.playedBy[seat] ?? 'bot',
      level: settings.level,
      misconception: settings.beliefs[seat] ?? null,
      isUp: true,
      crashedBy: null,
      pausedAtMs: null,
      runningSinceMs: 0,
      syncedDisk: cloneJson(disk),
      lastReportedDisk: {},
      pendingSyncs: [],
      processingMs: 0,
      processedAtMs: null,
      backlog: [],
      newlyEnabledRules: [],
      firedTimers: {},
      lastFact: -1,
      attempts: createAttemptCounters(),
      messageCount: 0,
      requestCount: 0,
      origins: [],
      requestIds: {},
      restartCount: 0,
    }
  })
  const world: World = {
    missionId: mission.id,
    seed,
    settings: cloneJson(settings),
    nowMs: 0,
    nextSequence: 0,
    factCount: 0,
    digest: [0, 0],
    nodes,
    queue: [],
    faults: [],
    heldMessages: [],
    rateLimiters: {},
    clients: [],
    invariants: {},
    violations: {},
    ended: false,
  }
  if (mission.setup.secretRoles !== undefined) schedule({ world }, 0, { kind: 'secret-roles', period: 1 })
  for (let seat = 0; seat < settings.nodes; seat++) schedule({ world }, 0, { kind: 'start', seat })
  const workload = clientsOfStage(mission, settings)
  const clientCount = settings.hasClients ? workload.clientCount(settings.nodes, settings.level) : 0
  const firstSeat = drawBetween(seed, 'first seat', 0, 0, 0, settings.nodes - 1)
  for (let client = 0; client < clientCount; client++) {
    // Clients start their round-robin evenly spread over the nodes, so that every node soon gets a request.
    const roundRobinIndex = firstSeat + Math.floor((client * settings.nodes) / clientCount)
    world.clients.push({ n: 0, lastFact: -1, roundRobinIndex, history: [], pending: null })
    if (workload.script !== undefined) {
      schedule({ world }, 0, { kind: 'run-script', client })
      continue
    }
    const [fromMs, byMs] = workload.firstRequestMs?.(client) ?? [1_000, workload.thinkTimeMs(settings.level)[1]]
    const atMs =
      position?.firstRequests?.[client]?.atMs ??
      workload.schedule?.(client, settings.nodes, settings.level)?.firstAtMs ??
      drawBetween(seed, 'first request', client, 0, fromMs, byMs)
    schedule({ world }, atMs, { kind: 'ask', client })
  }
  return world
}
