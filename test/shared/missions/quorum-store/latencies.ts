import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { quorumStore } from '#shared/missions/quorum-store/index.ts'
import type { Operation } from '#shared/missions/quorum-store/state.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const SEEDS = 40
export interface Latency {
  readQuorum: number
  writeQuorum: number
  readS: [median: number, p99: number]
  writeS: [median: number, p99: number]
}

const percentileSeconds = (values: number[], percent: number): number =>
  Math.round(
    (values.toSorted((a, b) => a - b)[Math.max(0, Math.ceil((values.length * percent) / 100) - 1)] ?? NaN) / 1_000,
  )

/**
 * Measures the latency of reads and writes with the given R and W, in whole seconds. Five correct bots play forty
 * rounds of five minutes without faults.
 */
export function measureLatency(readQuorum: number, writeQuorum: number): Latency {
  const {
    setup: { parameters },
  } = quorumStore
  const mission = {
    ...quorumStore,
    setup: {
      ...quorumStore.setup,
      parameters: {
        readQuorum: { ...parameters?.['readQuorum'], defaultValue: () => readQuorum },
        writeQuorum: { ...parameters?.['writeQuorum'], defaultValue: () => writeQuorum },
      },
    },
  } as unknown as Mission
  const latenciesMs: { [kind in Operation['kind']]: number[] } = { read: [], write: [] }
  for (let seed = 1; seed <= SEEDS; seed++) {
    const kinds = new Map<string, Operation['kind']>()
    playHeadlessRound(
      mission,
      { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'none', skipDigest: true },
      fact => {
        if (fact.kind === 'requested') kinds.set(fact.request, (fact.operation as Operation).kind)
        if (fact.kind === 'replied') latenciesMs[kinds.get(fact.request) ?? 'read'].push(fact.tookMs)
      },
    )
  }
  return {
    readQuorum,
    writeQuorum,
    readS: [percentileSeconds(latenciesMs.read, 50), percentileSeconds(latenciesMs.read, 99)],
    writeS: [percentileSeconds(latenciesMs.write, 50), percentileSeconds(latenciesMs.write, 99)],
  }
}

/** Every R and W with R + W = N + 1, for five replicas. */
export const MINIMAL_QUORUM_SIZES: readonly (readonly [readQuorum: number, writeQuorum: number])[] = [
  [1, 5],
  [2, 4],
  [3, 3],
  [4, 2],
  [5, 1],
]
