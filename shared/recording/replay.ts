// Reads recordings and replays them. A replay submits the recorded inputs to a fresh simulation and compares its
// running digest with the recorded digests to detect divergence. It also saves checkpoints of the world, which
// `seek.ts` uses for random access.

import { faults } from '../faults/index.ts'
import { clamp, sumBy } from '../util/arithmetic.ts'
import {
  decodeRecording,
  recordingEndMs,
  RECORDING_CHARS_MAX,
  REPLAY_FACTS_MAX,
  plannedDurationMs,
  DigestVerifier,
} from './format.ts'
import type { RecordingHeader, Recording, SimVersions } from './format.ts'
import { simVersionMismatch, startRecordedSimulation } from './header.ts'
import { createEntryValidator, validateHeader } from './validate.ts'
import { assert, AssertionFailed, fail } from '../sim/model/assert.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import { runToCompletion } from './run-to-completion.ts'
import { SIM_VERSION } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { FactNo, SimMs } from '../sim/model/types.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'

/**
 * The number of facts between checkpoints bounds the work that a seek has to repeat. Within this range it follows the
 * size of the world, so that checkpoints take about `CHECKPOINT_CHARS_PER_FACT`.
 */
const FACTS_PER_CHECKPOINT = { min: 50, max: 1_000 }
const CHECKPOINT_CHARS_PER_FACT = 500
/**
 * Maximum total size of the checkpoints, in characters. Above it, every second checkpoint is dropped and the interval
 * doubles. An hour-long round needs half of this, so only a crafted file exceeds it.
 */
const CHECKPOINTS_CHARS_MAX = 256_000_000
/** Simulated ms between the points at which `replayIncrementally` yields. Slicing does not affect the result. */
const SLICE_MS = 1_000

/** The result of replaying a recording. */
export interface ReplayResult {
  mission: Mission
  recording: Recording
  facts: readonly Fact[]
  violations: readonly FactOf<'violated'>[]
  /** The digest of all facts. `digestOk` is true if every compared digest matched the recording's. */
  digest: string
  digestOk: boolean
  /** Number of recorded digests that were compared. */
  digestsCompared: number
  /**
   * The first fact after the last matching digest, or null if all digests match. The replay diverges at this fact or
   * within the next thousand.
   */
  divergedAtFact: FactNo | null
  /** A description of the damage to the recording, or null. Everything before the damage was replayed. */
  damage: string | null
  endMs: SimMs
  /** `other` for an earlier round, which has only proven facts and no state of its nodes: see `open.ts`. */
  version: 'same' | 'other'
  /** Whether the recording has a `closed` entry, meaning that the round finished. */
  closed: boolean
  /** Snapshots of the world in time order, the first at time 0. An earlier round has none. */
  checkpoints: readonly Checkpoint[]
}

/** The world as JSON, after all events up to `atMs` and the first `inputs` inputs. */
export interface Checkpoint {
  atMs: SimMs
  inputs: number
  world: string
}

/**
 * A parsed recording, or a sentence that explains why the text is not one. `simVersions` is present if the reason is
 * that another version of the simulation made it.
 */
export type ParseRecordingResult =
  | { ok: true; mission: Mission; recording: Recording; damage: string | null }
  | { ok: false; error: string; simVersions?: SimVersions }

/**
 * Parses and validates a recording. If it is damaged, returns the entries before the damage and a description of it.
 *
 * `missions` needs to hold only the one that `recordedMissionId` names. A caller that has not loaded the others passes
 * `knownIds`, which the error for an unknown mission lists.
 */
export function parseRecording(
  missions: MissionsById,
  text: string,
  knownIds: readonly string[] = Object.keys(missions),
): ParseRecordingResult {
  if (text.length > RECORDING_CHARS_MAX)
    return {
      ok: false,
      error: `This is too long for a recording: more than ${RECORDING_CHARS_MAX / 1_000_000} million characters.`,
    }
  const missionOf = ({ missionId }: RecordingHeader): Mission =>
    missions[missionId] ?? fail(`there is no mission ${missionId}`)
  let check: (value: unknown) => string | null = () => 'there is no header'
  let simVersions = null as SimVersions | null
  const result = decodeRecording(
    text,
    value => {
      // Check the version first, because the header of another version may have other fields.
      simVersions = simVersionMismatch(value)
      if (simVersions !== null) return 'another version'
      const error = validateHeader(missions, value, knownIds)
      if (error !== null) return error
      const header = value as RecordingHeader
      check = createEntryValidator(missionOf(header), header)
      return null
    },
    value => check(value),
  )
  if (result.ok) return { ...result, mission: missionOf(result.recording.header) }
  if (simVersions === null) return result
  const { recorded, current } = simVersions
  return {
    ok: false,
    error: `This recording was made with simulation version ${recorded}. This program has version ${current} and cannot replay it.`,
    simVersions,
  }
}

/** The simulation and mission versions of a recording and of this program. */
export interface RecordedAndCurrentVersions {
  recorded: { simulation: number; mission: number }
  current: { simulation: number; mission: number }
}

export function versionsOf(
  mission: MissionModel,
  header: Pick<RecordingHeader, 'simVersion' | 'missionVersion'>,
): RecordedAndCurrentVersions {
  return {
    recorded: { simulation: header.simVersion, mission: header.missionVersion },
    current: { simulation: SIM_VERSION, mission: mission.version },
  }
}

/** Returns true if matching digests cover every fact. */
export function isVerified({
  digestOk,
  digestsCompared,
  closed,
}: Pick<ReplayResult, 'digestOk' | 'digestsCompared' | 'closed'>): boolean {
  return digestOk && digestsCompared > 0 && closed
}

/**
 * Replays a recording incrementally, so that a page stays responsive. Each `next()` runs at most one second of
 * simulated time and yields the progress, from 0 to 1. A failed assertion stops the replay and is reported as `damage`.
 * Throws for an earlier round. For a recording from outside, use `openRecordingInSteps`.
 */
export function* replayIncrementally(
  mission: Mission,
  recording: Recording,
  damage: string | null = null,
): Generator<number, ReplayResult, void> {
  const { header, entries } = recording
  assert(mission.id === header.missionId, `${mission.id} cannot replay a recording of ${header.missionId}`)
  const facts: Fact[] = []
  let checkpoints: Checkpoint[] = []
  const digests = new DigestVerifier(entries)
  const recordedMs = recordingEndMs(recording)
  const sim: Simulation = startRecordedSimulation(
    {
      mission,
      faults,
      sink: fact => {
        // Checked for each fact and not for each slice, because any number of facts can occur at one instant.
        if (facts.length >= REPLAY_FACTS_MAX) throw new AssertionFailed(`it has more than ${REPLAY_FACTS_MAX} facts`)
        facts.push(fact)
        digests.check(fact.n, () => sim.digest())
      },
    },
    header,
  )
  let closed = false
  let inputs = 0
  let nextCheckpointFacts = 0
  let intervalFactor = 1
  const saveCheckpoint = (): void => {
    const json = JSON.stringify(sim.world)
    checkpoints.push({ atMs: sim.world.nowMs, inputs, world: json })
    while (checkpoints.length > 2 && sumBy(checkpoints, ({ world }) => world.length) > CHECKPOINTS_CHARS_MAX) {
      checkpoints = checkpoints.filter((_, index) => index % 2 === 0)
      intervalFactor *= 2
    }
    const { min, max } = FACTS_PER_CHECKPOINT
    nextCheckpointFacts = facts.length + intervalFactor * clamp(json.length / CHECKPOINT_CHARS_PER_FACT, min, max)
  }
  saveCheckpoint()

  function* runTo(atMs: SimMs): Generator<number, void, void> {
    while (sim.world.nowMs < atMs && !sim.world.ended) {
      if (facts.length >= nextCheckpointFacts) saveCheckpoint()
      sim.runUntil(Math.min(atMs, sim.world.nowMs + SLICE_MS))
      yield recordedMs === 0 ? 1 : sim.world.nowMs / recordedMs
    }
  }

  try {
    for (const entry of entries) {
      if (entry.t === 'input') {
        yield* runTo(entry.input.atMs)
        sim.submit(entry.input)
        inputs++
      } else if (entry.t === 'closed') {
        yield* runTo(entry.atMs)
        sim.runUntil(Math.max(entry.atMs, sim.world.nowMs))
        digests.compare(entry.facts, entry.digest === sim.digest() && entry.facts === facts.length)
        closed = true
      }
    }
    yield* runTo(recordedMs)
    sim.runUntil(Math.max(recordedMs, sim.world.nowMs))
    // A digest proves that the run reached its fact, even if the next input was lost. Continue up to the last digest.
    const lengthMs = plannedDurationMs(recording)
    for (
      let nextMs = sim.nextAtMs();
      nextMs !== null && facts.length <= digests.last && nextMs <= lengthMs;
      nextMs = sim.nextAtMs()
    ) {
      yield* runTo(nextMs)
      sim.runUntil(nextMs)
    }
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
    damage ??= `This recording cannot be replayed beyond ${sim.world.nowMs} ms: ${error.message}.`
  }
  if (facts.length <= digests.last) digests.compare(digests.last, false)

  return {
    mission,
    recording,
    facts,
    violations: facts.filter(fact => fact.kind === 'violated'),
    checkpoints,
    damage,
    closed,
    digest: sim.digest(),
    digestOk: digests.divergedAt === null,
    digestsCompared: digests.compared,
    divergedAtFact: digests.divergedAt,
    endMs: sim.world.nowMs,
    version: 'same',
  }
}

/** Replays a recording synchronously and compares every digest. `damage` is the value from `parseRecording`. */
export function replay(mission: Mission, recording: Recording, damage: string | null = null): ReplayResult {
  return runToCompletion(replayIncrementally(mission, recording, damage))
}
