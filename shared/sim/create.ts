import { assert } from './model/assert.ts'
import { noAttempts } from './network/attempts.ts'
import { clockAt, trueClock } from './engine/clock.ts'
import { drawBetween } from './engine/random.ts'
import { createRng } from './engine/dice.ts'
import type { Level, NodeId, RoundStart, Seed, Settings, Timings } from './model/types.ts'
import { cloneJson } from './model/json.ts'
import {
  CLOCK_OFFSET_MS_MAX,
  DURATION_MS_MIN,
  NODES_MAX,
  TIME_MS_MAX,
  WRONG_COSTS,
  WRONG_COSTS_MAX,
} from './model/limits.ts'
import { push } from './engine/event-queue.ts'
import type { Mission } from './model/scenario.ts'
import { LEVELS, NODE_IDS } from './model/types.ts'
import type { NodeWorld, World } from './model/world.ts'
import type { ClusterInfo } from './model/claim.ts'
import { positionOf, wrongPosition } from './model/shown/position.ts'

export function nodeIds(nodes: number): NodeId[] {
  return NODE_IDS.slice(0, nodes)
}

/**
 * Returns the timings at the start of a round, including the cluster-wide parameters. `parameters` overrides defaults.
 */
export function timingsOf(
  { timings, choices = {} }: Pick<Mission, 'timings' | 'choices'>,
  level: Level,
  nodes: number,
  chosen: Settings['chosen'] = {},
): Timings {
  const own = Object.entries(choices)
  return own.length === 0
    ? timings(level)
    : {
        ...timings(level),
        ...Object.fromEntries(own.map(([name, { defaultValue }]) => [name, chosen[name] ?? defaultValue(nodes)])),
        epoch: 1,
      }
}

/** Returns the seat that gets the role that only one node has, in a mission with roles. */
export const turnIn = ({ seed, settings: { nodes, turn } }: RoundStart): number =>
  turn ?? drawBetween(seed, 'turn', 0, 0, 0, nodes - 1)

/**
 * Returns what invariants and metrics know about the cluster. It reflects the start of the round, not later changes.
 */
export function clusterOf(mission: Mission, round: RoundStart): ClusterInfo {
  const { nodes, level, chosen } = round.settings
  const ids = nodeIds(nodes)
  const roles = mission.cast?.(ids, turnIn(round))
  return {
    nodes: ids,
    timings: timingsOf(mission, level, nodes, chosen),
    majority: (nodes >> 1) + 1,
    ...(roles === undefined ? {} : { roles }),
  }
}

/** Returns the bound on initial clock offsets, in either direction. The timing `clockErrorMs` can tighten it. */
export const clockErrorMs = (timings: Timings): number =>
  Math.min(timings['clockErrorMs'] ?? CLOCK_OFFSET_MS_MAX, CLOCK_OFFSET_MS_MAX)

/** Returns an error message if a cluster-wide parameter is unknown or out of range, otherwise null. */
export function wrongChoice(mission: Mission, nodes: number, chosen: Settings['chosen'] = {}): string | null {
  for (const [name, value] of Object.entries(chosen)) {
    const choice = Object.hasOwn(mission.choices ?? {}, name) ? mission.choices?.[name] : undefined
    const [min, max] = name === WRONG_COSTS ? [0, WRONG_COSTS_MAX] : [choice?.min ?? 1, choice?.max(nodes) ?? 0]
    if (max < min) return `${mission.id} has no ${name} to choose.`
    if (!Number.isInteger(value) || value < min || value > max)
      return `${name} must be a whole number from ${min} to ${max}.`
  }
  return null
}

/** Returns an error message if the seed or the settings are invalid for this mission, otherwise null. */
export function wrongSettings(mission: Mission, seed: Seed, settings: Settings): string | null {
  const whole = (value: number, min: number, max: number): boolean =>
    Number.isInteger(value) && value >= min && value <= max
  const { nodes } = settings
  if (!whole(seed, 0, Number.MAX_SAFE_INTEGER))
    return `The seed must be a whole number from 0 to ${Number.MAX_SAFE_INTEGER}.`
  if (!whole(nodes, mission.nodes.min, Math.min(mission.nodes.max, NODES_MAX)))
    return `${mission.id} is played by ${mission.nodes.min} to ${mission.nodes.max} nodes, not ${nodes}.`
  if (!LEVELS.includes(settings.level)) return `The level must be one of ${LEVELS.join(', ')}.`
  const choice = wrongChoice(mission, nodes, settings.chosen)
  if (choice !== null) return choice
  const errorMs = clockErrorMs(timingsOf(mission, settings.level, nodes, settings.chosen))
  if (settings.clockOffsetsMs.length !== nodes || !settings.clockOffsetsMs.every(ms => whole(ms, -errorMs, errorMs))) {
    return `There must be ${nodes} clock offsets of at most ${errorMs} ms either way.`
  }
  if (settings.playedBy.length !== nodes || !settings.playedBy.every(by => by === 'bot' || by === 'student'))
    return `There must be ${nodes} seats, each played by a bot or a student.`
  if (!whole(settings.syncMs, 0, 10_000)) return 'A disk takes 0 to 10000 ms.'
  if (!whole(settings.durationMs, DURATION_MS_MIN, TIME_MS_MAX))
    return `A round lasts from ${DURATION_MS_MIN} to ${TIME_MS_MAX} ms.`
  const position = wrongPosition(mission, settings.position, nodes)
  if (position !== null) return position
  if (settings.turn !== undefined && !whole(settings.turn, 0, nodes - 1)) return `There is no seat ${settings.turn}.`
  for (const [seat, belief] of Object.entries(settings.beliefs)) {
    if (!whole(Number(seat), 0, nodes - 1)) return `There is no seat ${seat}.`
    const wrong = wrongBelief(mission, belief)
    if (wrong !== null) return wrong
  }
  return null
}

/** Returns an error message if `misconception` is not one of the mission's, otherwise null. */
export const wrongBelief = (
  { id, misconceptions }: Pick<Mission, 'id' | 'misconceptions'>,
  belief: string,
): string | null =>
  Object.hasOwn(misconceptions, belief)
    ? null
    : `The misconceptions of ${id} are ${Object.keys(misconceptions).join(', ')}; not ${belief}.`

/**
 * Creates the world at time 0. Throws `AssertionFailed` if the settings are invalid, so validate external input with
 * `validateSettings` first.
 */
export function createWorld(mission: Mission, seed: Seed, settings: Settings): World {
  const error = wrongSettings(mission, seed, settings)
  assert(error === null, error ?? '')
  const { nodes: ids, timings, roles } = clusterOf(mission, { seed, settings })
  const position = positionOf(mission, settings.position)
  const nodes = ids.map((id, seat): NodeWorld => {
    const clock = trueClock(settings.clockOffsetsMs[seat] as number)
    const peers = ids.filter(other => other !== id)
    const clockMs = clockAt(clock, 0)
    const rng = createRng(seed, id)
    const fresh = mission.state(id, peers, clockMs, timings, false, rng)
    const begun = position?.state(id, { ...fresh, clockMs, timings }) ?? fresh
    const disk = cloneJson(begun.disk)
    const memory = position === undefined ? fresh.memory : cloneJson(begun.memory)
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
      belief: settings.beliefs[seat] ?? null,
      up: true,
      crashedBy: null,
      pausedAtMs: null,
      runsSinceMs: 0,
      syncedDisk: cloneJson(disk),
      lastReportedDisk: {},
      barriers: [],
      workMs: 0,
      workAtMs: null,
      held: [],
      fresh: [],
      fired: {},
      lastFact: -1,
      attempts: noAttempts(),
      messageCount: 0,
      requests: 0,
      origins: [],
      requestIds: {},
      boots: 0,
    }
  })
  const world: World = {
    missionId: mission.id,
    seed,
    settings: cloneJson(settings),
    nowMs: 0,
    order: 0,
    facts: 0,
    digest: [0, 0],
    nodes,
    queue: [],
    faults: [],
    parked: [],
    lanes: {},
    clients: [],
    invariants: {},
    broken: {},
    ended: false,
  }
  for (let seat = 0; seat < settings.nodes; seat++)
    push(world.queue, { atMs: 0, order: world.order++, event: { kind: 'start', seat } })
  const clientCount = settings.customers ? mission.workload.clientCount(settings.nodes, settings.level) : 0
  const firstSeat = drawBetween(seed, 'first seat', 0, 0, 0, settings.nodes - 1)
  for (let client = 0; client < clientCount; client++) {
    // Clients start their round-robin evenly spread over the nodes, so that every node soon gets a request.
    const turn = firstSeat + Math.floor((client * settings.nodes) / clientCount)
    world.clients.push({ n: 0, lastFact: -1, knows: null, turn, open: null })
    const byMs = mission.workload.firstByMs?.(client) ?? mission.workload.gapMs(settings.level)[1]
    const atMs = position?.firstRequests?.[client]?.atMs ?? drawBetween(seed, 'first request', client, 0, 1_000, byMs)
    push(world.queue, { atMs, order: world.order++, event: { kind: 'ask', client } })
  }
  return world
}
