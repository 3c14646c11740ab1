// Ranks the violations of a class by how much they are worth discussing.

import { harmsSoon } from '../../../analysis/root-cause.ts'
import type { ResultWatcher } from '../../../analysis/stars.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { RootCause } from '../../../sim/model/results.ts'
import { isDiscussed } from './trace.ts'

interface WatchedRound {
  results: ResultWatcher
}

/** One violation for which a node is to blame. */
export interface Case<Round extends WatchedRound = WatchedRound> {
  round: Round
  cause: RootCause
  node: string
  /** The kind of the wrong move, or `late`. */
  mistake: string
}

/** Returns the cases among `causes`, which by default has one entry for each violation of the round. */
export const casesOf = <Round extends WatchedRound>(
  mission: Mission,
  round: Round,
  causes = round.results.occurrences(),
): Case<Round>[] =>
  causes.flatMap(cause => {
    const { decision, effect } = cause
    if (!isDiscussed(mission, effect) || !('node' in decision)) return []
    const mistake = decision.kind === 'late' ? 'late' : decision.move.action.kind
    return [{ round, cause, node: decision.node, mistake }]
  })

export const isSevere = ({ cause }: Case): boolean => cause.effect.severity === 'severe'

export const isLiveness = ({ cause }: Case): boolean => cause.effect.severity === 'liveness'

const isSeenByClient = (item: Case): boolean =>
  isSevere(item) && item.cause.effect.because.some(n => item.round.results.trace.facts[n]?.kind === 'replied')

/** Orders cases by how well they teach, the best first. */
export const compareCases = (a: Case, b: Case): number =>
  Number(isSeenByClient(b)) - Number(isSeenByClient(a)) ||
  Number(isSevere(b)) - Number(isSevere(a)) ||
  Number(harmsSoon(b.cause)) - Number(harmsSoon(a.cause)) ||
  a.cause.atMs - b.cause.atMs ||
  // Of the violations by one decision, the one with the shortest proof is the easiest to picture.
  a.cause.effect.because.length - b.cause.effect.because.length

/** Groups cases by their kind of mistake, the most frequent first. A node that repeats a mistake counts once. */
function rankMistakes<C extends Case>(cases: readonly C[]): C[][] {
  const sorted = cases.toSorted(compareCases)
  const countCauses = (group: readonly Case[]): number =>
    group.filter((a, index) => index === group.findIndex(b => a.round === b.round && a.node === b.node)).length
  return [...new Set(sorted.map(({ mistake }) => mistake))]
    .map(mistake => sorted.filter(item => item.mistake === mistake))
    .map(group => ({ group, count: countCauses(group) }))
    .toSorted((a, b) => b.count - a.count)
    .map(({ group }) => group)
}

/** Returns groups of cases in the order of preference. What really did harm comes first, however rare its mistake. */
export function rankCases<C extends Case>(cases: readonly C[]): C[][] {
  const unsafe = rankMistakes(cases.filter(item => !isLiveness(item)))
  return [
    ...unsafe.map(group => group.filter(isSeenByClient)),
    ...unsafe.map(group => group.filter(item => isSevere(item) && !isSeenByClient(item))),
    ...unsafe.map(group => group.filter(item => !isSevere(item))),
    ...rankMistakes(cases.filter(isLiveness)),
  ]
}
