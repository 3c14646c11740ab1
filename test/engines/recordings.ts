import { recordRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { tables } from './tables.ts'
import type { Given, History } from './answer.ts'
import type { Expected } from './compare.ts'

/**
 * The rounds that every engine replays, covering all missions, cluster sizes, help levels, fault modes and rule sets.
 */

/** Number of rounds. Their seeds start at 1. */
export const ROUNDS = 200
export const MINUTES: readonly number[] = [1, 2, 3, 5]
/** The `satisfies` below fails to compile unless every fault mode is listed. */
type Chaos = Extract<HeadlessOptions['chaos'], string>
export const CHAOS = Object.keys({ none: true, default: true, monkey: true } satisfies Record<Chaos, true>) as Chaos[]

export interface Round {
  mission: Mission
  plan: Required<Omit<HeadlessOptions, 'position' | 'parameters'>> & { chaos: Chaos }
}

/** Cycles through all options, so that each mission gets every value however many missions there are. */
function roundOf(seed: Seed): Round {
  const missions = Object.values(scenarios)
  const inTurn = <T>(all: readonly T[], turn: number): T => all[turn % all.length]!
  const mission = inTurn(missions, seed)
  const turn = Math.floor(seed / missions.length)
  const { min, max } = mission.nodes
  // Lists of equal length would advance in lockstep, so shift by one on each lap.
  const one = <T>(all: readonly T[]): T => inTurn(all, turn + Math.floor(turn / all.length))
  return {
    mission,
    plan: {
      seed,
      nodes: min + (turn % (max - min + 1)),
      durationMs: one(MINUTES) * 60_000,
      level: inTurn(LEVELS, turn),
      chaos: inTurn(CHAOS, turn),
      rules: one(['good', ...Object.keys(mission.misconceptions)]),
    },
  }
}

/** Returns all rounds in seed order. */
export function rounds(): Round[] {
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
export function record(played: readonly Round[]): { work: Given[]; expected: Expected } {
  const recordings = played.map(({ mission, plan }) => recordRound(mission, plan))
  return {
    work: recordings.map(recording => ({ seed: recording.header.seed, text: encodeRecording(recording) })),
    expected: {
      tables: tables(),
      rounds: recordings.map(recording => ({ seed: recording.header.seed, history: recordedHistory(recording) })),
    },
  }
}
