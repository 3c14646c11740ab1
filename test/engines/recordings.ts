import { recordRound } from '#shared/recording/play-headless.ts'
import type { RoundPlan } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { tables } from './tables.ts'
import type { Given, History } from './answer.ts'
import type { Expected } from './compare.ts'

/** The rounds that every engine plays again: all missions, sizes, levels, kinds of chaos and rules. */

/** How many rounds there are; their seeds count from 1. */
export const ROUNDS = 200
export const MINUTES: readonly number[] = [1, 2, 3, 5]
/** Every kind of chaos has its place here, or this does not compile. */
type Chaos = Extract<RoundPlan['chaos'], string>
export const CHAOS = Object.keys({ none: true, default: true, monkey: true } satisfies Record<Chaos, true>) as Chaos[]

export interface Round {
  scenario: Scenario
  plan: Required<Omit<RoundPlan, 'position' | 'chosen'>> & { chaos: Chaos }
}

/** Everything goes by turns, so that each mission meets all of it, however many missions there are. */
function roundOf(seed: Seed): Round {
  const missions = Object.values(scenarios)
  const inTurn = <T>(all: readonly T[], turn: number): T => all[turn % all.length]!
  const scenario = inTurn(missions, seed)
  const turn = Math.floor(seed / missions.length)
  const { min, max } = scenario.nodes
  // Lists of one length would go in step, so each begins its next lap one place on.
  const one = <T>(all: readonly T[]): T => inTurn(all, turn + Math.floor(turn / all.length))
  return {
    scenario,
    plan: {
      seed,
      nodes: min + (turn % (max - min + 1)),
      durationMs: one(MINUTES) * 60_000,
      level: inTurn(LEVELS, turn),
      chaos: inTurn(CHAOS, turn),
      rules: one(['good', ...Object.keys(scenario.misconceptions)]),
    },
  }
}

/** All rounds, in the order of their seeds. */
export function rounds(): Round[] {
  return Array.from({ length: ROUNDS }, (_, n) => roundOf(n + 1))
}

/** What a recording says of its own history. Throws when it has no end. */
function historyTold(recording: Recording): History {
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

/** Plays the rounds here: the work for the engines, and the answer that each must give. */
export function record(played: readonly Round[]): { work: Given[]; expected: Expected } {
  const recordings = played.map(({ scenario, plan }) => recordRound(scenario, plan))
  return {
    work: recordings.map(recording => ({ seed: recording.header.seed, text: encodeRecording(recording) })),
    expected: {
      tables: tables(),
      rounds: recordings.map(recording => ({ seed: recording.header.seed, history: historyTold(recording) })),
    },
  }
}
