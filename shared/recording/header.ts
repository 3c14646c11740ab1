import { drawBetween } from '../sim/engine/random.ts'
import { createRng } from '../sim/engine/rng.ts'
import { clockErrorMs, nodeIds, initialTimings, seatCountOf } from '../sim/create-world.ts'
import { assert } from '../sim/model/assert.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { Level, PlayedBy, Seed, Settings } from '../sim/model/types.ts'
import { SIM_VERSION, startSimulation } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { SimulationDeps } from '../sim/assemble.ts'
import { VERSION } from '../version.ts'
import { decodeRecording, RECORDING_FORMAT } from './format.ts'
import type { Recording, RecordingHeader, SimVersions } from './format.ts'

/**
 * Builds the settings of a round. `playedBy` need not list the mission's bot-only nodes. Clock offsets are drawn from
 * the seed, within the mission's clock error bound.
 */
export function createSettings(
  mission: MissionModel,
  seed: Seed,
  nodes: number,
  durationMs: number,
  level: Level,
  playedBy: readonly PlayedBy[],
  misconceptions: Settings['beliefs'] = {},
  parameters?: Settings['chosen'],
): Settings {
  const errorMs = clockErrorMs(initialTimings(mission, level, nodes, parameters))
  return {
    nodes,
    level,
    durationMs,
    beliefs: misconceptions,
    playedBy: [
      ...playedBy.slice(0, seatCountOf(mission, nodes)),
      ...Array<PlayedBy>(mission.setup.botOnlyNodes ?? 0).fill('bot'),
    ],
    hasClients: true,
    syncMs: 30,
    latency: mission.setup.latency,
    ...(parameters === undefined ? {} : { chosen: parameters }),
    clockOffsetsMs:
      mission.setup.drawClockOffsets?.(nodeIds(nodes), createRng(seed, 'clocks')) ??
      Array.from({ length: nodes }, (_, seat) => drawBetween(seed, 'clock offset', seat, 0, -errorMs, errorMs)),
  }
}

/**
 * Returns the seats that hold the misconception `rules`. Any other name stands for the correct rules, and gives none.
 * `believer` is `all`, `one` for a seat that is drawn from the seed, or a node. Default: the misconception's `heldBy`.
 */
export function drawBeliefs(
  mission: MissionModel,
  rules: string,
  seed: Seed,
  nodes: number,
  believer?: string,
): Settings['beliefs'] {
  const misconception = mission.protocol.misconceptions[rules]
  if (misconception === undefined) return {}
  const heldBy = believer ?? misconception.heldBy
  const drawn = drawBetween(seed, 'who believes it', 0, 0, 0, seatCountOf(mission, nodes) - 1)
  const holder = heldBy === 'one' ? drawn : nodeIds(nodes).indexOf(heldBy)
  const seats = heldBy === 'all' ? Array.from({ length: nodes }, (_, seat) => seat) : [holder]
  return Object.fromEntries(seats.map(seat => [String(seat), rules]))
}

export function createHeader(
  mission: MissionModel,
  seed: Seed,
  settings: Settings,
  cluster: string,
  round: number,
): RecordingHeader {
  return {
    format: RECORDING_FORMAT,
    appVersion: VERSION,
    simVersion: SIM_VERSION,
    missionId: mission.id,
    missionVersion: mission.version,
    seed,
    settings,
    nodes: nodeIds(settings.nodes),
    cluster,
    round,
  }
}

/**
 * Returns both versions if `header`, which need not be valid, names another simulation version than this program's.
 * Such a recording cannot be replayed. Returns null otherwise.
 */
export function simVersionMismatch(header: unknown): SimVersions | null {
  if (typeof header !== 'object' || header === null || !('simVersion' in header)) return null
  const { simVersion: recorded } = header
  return typeof recorded === 'number' && recorded !== SIM_VERSION ? { recorded, current: SIM_VERSION } : null
}

/** Returns whether `header`, which need not be valid, names this program's versions of the simulation and mission. */
export const isCurrentVersion = (mission: Pick<MissionModel, 'version'> | undefined, header: unknown): boolean =>
  mission !== undefined &&
  Reflect.get(Object(header), 'simVersion') === SIM_VERSION &&
  Reflect.get(Object(header), 'missionVersion') === mission.version

/** Throws unless this program has the rules by which a recording was made. Other rules would give another round. */
export function assertCurrentVersion(mission: MissionModel, header: RecordingHeader): void {
  assert(isCurrentVersion(mission, header), `another version of ${mission.id} made this recording`)
}

/** Starts the simulation of a recorded round. Throws for an earlier round, which must not be simulated. */
export function startRecordedSimulation(deps: SimulationDeps, header: RecordingHeader): Simulation {
  assertCurrentVersion(deps.mission, header)
  return startSimulation(deps, header.seed, header.settings)
}

/** Decodes a recording without validating its entries. Returns null if it is damaged, or if its header is refused. */
function decodeIntact(text: string, accepts: (header: unknown) => boolean): Recording | null {
  const validateHeader = (header: unknown): string | null => (accepts(header) ? null : 'refused')
  const result = decodeRecording(text, validateHeader, () => null)
  return result.ok && result.damage === null ? result.recording : null
}

/**
 * Parses a recording that another version of `mission` made, without asking whether this version would allow its
 * settings and inputs. Returns null for any other text. Only the checksums are verified, so it must not be simulated.
 */
export function parseOutdatedRecording(text: string, mission: MissionModel): Recording | null {
  const isOutdated = (header: unknown): boolean =>
    Reflect.get(Object(header), 'missionId') === mission.id && !isCurrentVersion(mission, header)
  return decodeIntact(text, isOutdated)
}

/**
 * Parses a recording of `mission` that this program wrote, on the server or in the browser. Returns null if it is
 * damaged, or if it is from another mission or version and so would not replay exactly.
 *
 * The checksums stand in for a schema, which spares a student's page the validator. For a file from anywhere else,
 * use `parseRecording`.
 */
export function parseOwnRecording(text: string, mission: MissionModel): Recording | null {
  const isExpected = (header: unknown): boolean =>
    Reflect.get(Object(header), 'format') === RECORDING_FORMAT &&
    Reflect.get(Object(header), 'missionId') === mission.id &&
    isCurrentVersion(mission, header)
  return decodeIntact(text, isExpected)
}
