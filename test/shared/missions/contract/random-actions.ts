import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { faults } from '#shared/faults/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { deepFreeze } from '../../../helpers/memoize.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { createHistoryChecker } from '../../sim/history-checker.ts'
import { playFuzzed } from '../../sim/fuzz.ts'
import { nodeCountForSeed } from './rounds.ts'

export const FUZZED_ROUNDS = sampleSize({ test: 10, soak: 40 })

/**
 * Plays one round of random legal actions per seed, varying the help level and faults. Throws if a run throws or breaks
 * the simulation model, if an invariant is violated before it is exercised, if a violation has no description, or if a
 * node's view cannot be built after an action.
 */
export function fuzzLegalActions(mission: Mission, firstSeed: Seed, lastSeed: Seed): void {
  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    try {
      playFuzzed(
        mission,
        seed,
        {
          nodes: nodeCountForSeed(mission, seed),
          durationMs: 120_000,
          gapMsMax: 1_500,
          actions: 'legal',
          faults: seed % 4 > 0,
          level: LEVELS[seed % LEVELS.length] ?? 'L0',
        },
        sim => {
          const coverage = watchCoverage(mission, sim.world)
          const historyChecker = createHistoryChecker(cloneJson(sim.world), sim.world.settings, faults)
          return fact => {
            historyChecker.check(fact, sim.world)
            if (fact.kind === 'violated' && coverage.outcomeOf(fact.invariant, fact.atMs).state === 'untried')
              throw new Error(`${fact.invariant} was violated but not exercised`)
            coverage.onFact(fact)
            if (
              fact.kind === 'violated' &&
              !(mission.scoring.invariants[fact.invariant]?.sentence(fact.values) ?? '').endsWith('.')
            )
              throw new Error(`no sentence for ${JSON.stringify(fact)}`)
            // All copies of a disk share the entries of its immutable lists.
            if (fact.kind === 'stored')
              for (const part of mission.protocol.immutableLists ?? [])
                (fact.disk as { readonly [part: string]: unknown[] })[part]!.forEach(deepFreeze)
            if (fact.kind !== 'acted') return
            const { self, isUp } = sim.world.nodes[sim.ids.indexOf(fact.node)] ?? { self: null, isUp: false }
            if (self === null || !isUp) throw new Error(`${fact.node} acted and is not there`)
            for (const message of self.inbox) mission.view.describeMessage(self, message)
            for (const request of self.requests) mission.view.describeRequest(self, request)
            mission.view.badge(self)
            mission.view.lane(self)
          }
        },
      )
    } catch (error) {
      throw new Error(
        `mission ${mission.id}, seed ${seed} of clickAtRandom: ${error instanceof Error ? error.message : String(error)}`,
        { cause: error },
      )
    }
  }
}
