import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { tables } from './tables.ts'
import type { ReplayJob, History } from './protocol.ts'
import type { ExpectedResult } from './compare.ts'

/**
 * The rounds that every engine replays, covering all missions, cluster sizes, help levels, fault modes and rule sets.
 */

/** Number of rounds. Their seeds start at 1. */
export const ROUNDS = 200
export const MINUTES: readonly number[] = [1, 2, 3, 5]
/** The `satisfies` below fails to compile unless every fault mode is listed. */
type FaultMode = Extract<HeadlessOptions['chaos'], string>
export const FAULT_MODES = Object.keys({ none: true, default: true, random: true } satisfies Record<
  FaultMode,
  true
>) as FaultMode[]

export interface TestRound {
  mission: Mission
  plan: Required<Omit<HeadlessOptions, 'stage' | 'isCooperative' | 'position' | 'parameters' | 'skipDigest'>> & {
    chaos: FaultMode
  }
}

/** Cycles through all options, so that each mission gets every value however many missions there are. */
function roundOf(seed: Seed): TestRound {
  const missionList = Object.values(missions)
  const cycle = <T>(values: readonly T[], turn: number): T => values[turn % values.length]!
  const mission = cycle(missionList, seed)
  const turn = Math.floor(seed / missionList.length)
  const { min, max } = mission.setup.nodes
  // Lists of equal length would advance in lockstep, so shift by one on each lap.
  const staggered = <T>(values: readonly T[]): T => cycle(values, turn + Math.floor(turn / values.length))
  return {
    mission,
    plan: {
      seed,
      nodes: min + (turn % (max - min + 1)),
      durationMs: staggered(MINUTES) * 60_000,
      level: cycle(LEVELS, turn),
      chaos: cycle(FAULT_MODES, turn),
      rules: staggered(['good', ...Object.keys(mission.protocol.misconceptions)]),
    },
  }
}

/** Returns all rounds in seed order. */
export function allTestRounds(): TestRound[] {
  return Array.from({ length: ROUNDS }, (_, n) => roundOf(n + 1))
}

/** Returns the digests stored in a recording. Throws if it is not closed. */
function recordedHistory(recording: Recording): History {
  const end = recording.entries.find(entry => entry.t === 'closed')
  if (end === undefined) throw new Error('the recording has no end')
  return {
    facts: end.facts,
    digests: recording.entries.flatMap(entry =>
      entry.t === 'digest' ? [[entry.fact, entry.digest] as [number, string]] : [],
    ),
    last: end.digest,
  }
}

/** Records the rounds in this process. Returns the jobs for the engines and the expected result. */
export function recordRounds(testRounds: readonly TestRound[]): { work: ReplayJob[]; expected: ExpectedResult } {
  const recordings = testRounds.map(({ mission, plan }) => recordHeadlessRound(mission, plan))
  return {
    work: recordings.map(recording => ({ seed: recording.header.seed, text: encodeRecording(recording) })),
    expected: {
      tables: tables(),
      rounds: recordings.map(recording => ({ seed: recording.header.seed, history: recordedHistory(recording) })),
    },
  }
}
